/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_ACTIVE_WRITER_H
#define OVNHA_CLI_COPIES_ACTIVE_WRITER_H

#include <limits.h>

#include <ovnha/aside_store.h>
#include <ovnha/deadline.h>
#include <ovnha/sync_status.h>

#include "agent/loop/child.h"
#include "scratch.h"

/* A way to send transactions to the active server from any database node. */
struct ovnha_active_writer {
    char method[PATH_MAX]; /* "unix:" or "tcp:" */
    const char *resource;
    pid_t container; /* in which the local server and the relay run, or 0 */
    struct ovnha_child relay;
    struct ovnha_cli_scratch scratch; /* for the relay's socket */
};

/* `status` is that of the local server at `place`.  Close the writer whatever the result.
 */
enum ovnha_result ovnha_active_writer_open(struct ovnha_active_writer *writer,
                                           const char *resource,
                                           const struct ovnha_aside_place *place,
                                           const struct ovnha_sync_status *status,
                                           ovnha_msec deadline,
                                           struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_active_writer_close(struct ovnha_active_writer *writer);

#endif

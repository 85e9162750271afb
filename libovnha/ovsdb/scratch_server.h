/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SCRATCH_SERVER_H
#define LIBOVNHA_SCRATCH_SERVER_H

#include <sys/types.h>

#include "jsonrpc_socket.h"

/* Internal: the installed ovsdb-server on an empty database in a private temporary
 * directory, for probing its behavior.  It listens only on Unix sockets in that
 * directory, and is killed when the caller exits. */

#define OVNHA_SCRATCH_PATH_SIZE 64

struct ovnha_scratch_server {
    pid_t pid;
    int source_fd; /* listens for the server's replication session, or -1 */
    char directory[OVNHA_SCRATCH_PATH_SIZE / 2];
    char file[OVNHA_SCRATCH_PATH_SIZE];
    char socket[OVNHA_SCRATCH_PATH_SIZE];  /* for clients */
    char control[OVNHA_SCRATCH_PATH_SIZE]; /* for ovnha_unixctl_open() */
};

struct ovnha_scratch_options {
    const char *schema;  /* as JSON text */
    bool is_replica;     /* the caller acts as its active server */
    const char *option;  /* a further option of ovsdb-server, or NULL */
    const char *program; /* runs with the caller's privileges; NULL: ovsdb-server */
};

/* Returns OVNHA_ERR_MISSING if Open vSwitch's programs are not in PATH.  Call
 * ovnha_scratch_server_stop() even after a failure. */
[[nodiscard]] enum ovnha_result
ovnha_scratch_server_start(struct ovnha_scratch_server *server,
                           const struct ovnha_scratch_options *options,
                           ovnha_msec deadline, struct ovnha_err *err);

/* Kills the server and removes its directory. */
void ovnha_scratch_server_stop(struct ovnha_scratch_server *server);

/* Waits for a replica to connect to its source.  A failure leaves nothing to close. */
[[nodiscard]] enum ovnha_result
ovnha_scratch_server_accept(const struct ovnha_scratch_server *server,
                            ovnha_msec deadline, struct jsonrpc_socket *session,
                            struct ovnha_err *err);

#endif

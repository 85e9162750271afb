/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_ORPHANS_H
#define OVNHA_AGENT_HOST_ORPHANS_H

#include <sys/types.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>

/* An orphan is a daemon that still runs although its pidfile and control socket were
 * deleted, for example with the whole run directory.  It is recognized by its command
 * line, in our mount namespace only. */

struct ovnha_orphan_signature {
    const char *program; /* its file name; NULL: ovsdb-server */
    const char *pidfile; /* it was started with --pidfile=PIDFILE */
    const char *source;  /* and with --sync-from=SOURCE, unless this is NULL */
};

bool ovnha_orphan_matches(pid_t pid, const struct ovnha_orphan_signature *signature);

/* Terminates every matching process.  The caller has checked that no process holds the
 * pidfile. */
[[nodiscard]] enum ovnha_result
ovnha_orphans_end(const struct ovnha_orphan_signature *signature, ovnha_msec deadline,
                  struct ovnha_err *err);

#endif

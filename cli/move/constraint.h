/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_CONSTRAINT_H
#define OVNHA_CLI_MOVE_CONSTRAINT_H

#include <sys/types.h>

#include "cli/base/stamp.h"
#include "move.h"
#include "work.h"

/* A temporary location constraint that does not outlive the command.  The command removes
 * it, also after an interruption.  If the command is killed, a guard process does.  If
 * the host is lost, the constraint's rule expires.  The next command removes it, even
 * before that if it can tell that no command needs it (cli/view/own_constraint.h). */

/* A constraint that would do harm after the loss of this host has a lease: it expires
 * soon, unless the command renews it. */
#define OVNHA_CLI_LEASE_MS (30L * 1000)
#define OVNHA_CLI_RENEW_MS (10L * 1000)

struct ovnha_cli_constraint {
    struct ovnha_cli_move_ids ids;
    int fd; /* the pipe to the guard */
    pid_t pid;
};

/* Formats the time that is `lifetime` from now.  The first call asks the daemons. */
void ovnha_cli_expiry(struct ovnha_cli_work *work,
                      const struct ovnha_cli_cluster *cluster, ovnha_msec lifetime,
                      char until[OVNHA_STAMP_SIZE]);

/* Chooses the IDs for a constraint of `kind` (move.h), removes an inactive one of that
 * kind, and starts the guard.  Returns false after reporting an error; otherwise
 * ovnha_cli_constraint_end() must follow. */
bool ovnha_cli_constraint_begin(struct ovnha_cli_work *work,
                                const struct ovnha_cli_cluster *cluster, const char *kind,
                                struct ovnha_cli_constraint *constraint);

/* Fails if a constraint with the same ID exists, so there is one of each kind at most. */
[[nodiscard]] enum ovnha_result ovnha_cli_constraint_add(struct ovnha_cli_work *work,
                                                         const char *xml,
                                                         struct ovnha_err *err);

/* `xml` has the new end.  After a failure, the next renewal is still in time. */
void ovnha_cli_constraint_renew(struct ovnha_cli_work *work, const char *xml);

/* Removes the constraint if it exists.  Returns false after reporting that it remains. */
bool ovnha_cli_constraint_end(struct ovnha_cli_work *work,
                              struct ovnha_cli_constraint *constraint);

/* Creates or replaces a ban of `node` that has no guard, and returns an exit code.  `xml`
 * is NULL if the node's name does not fit into a constraint. */
int ovnha_cli_put_ban(struct ovnha_cli_work *work, const char *node, const char *xml);

#endif

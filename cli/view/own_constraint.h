/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_OWN_CONSTRAINT_H
#define OVNHA_CLI_VIEW_OWN_CONSTRAINT_H

#include "cluster.h"
#include "finding.h"
#include "move_constraint.h"

/* What a command of ovnha keeps in the CIB while it runs, and leaves there if its host is
 * lost.  These constraints are in cluster->own_location and never in cluster->location,
 * so that no check can take one for the administrator's.
 *
 * - ovnha-move-CLONE: a switchover, also as a part of another command.
 * - ovnha-restart-CLONE: ovnha restart, for the databases or one of their services.
 * - ovnha-reinit-RESOURCE-NODE: ovnha reinit.
 *
 * Each has one rule with an end.  The rule's ID ends with "-by-OWNER", except for a
 * reinit.  rollout.h has the parameter sets of an unfinished `ovnha restart --set`. */

#define OVNHA_CLI_OWNER_SIZE 160

/* This process as "HOST-PID.BOOT.NAMESPACE", or as "HOST-PID" if /proc does not say. */
void ovnha_cli_format_owner(char owner[OVNHA_CLI_OWNER_SIZE]);

#define OVNHA_CLI_REINIT_BAN "ovnha-reinit-%s-%s"

/* "switchover", "restart" or "reinit" if that command gives this ID to a constraint of
 * `resource`.  Otherwise NULL. */
const char *ovnha_cli_own_command(const struct ovnha_cli_resource *resource,
                                  const char *id);

/* Fills cluster->own_location, for the databases and their services.  Call it last. */
void ovnha_cli_read_own_locations(struct ovnha_cli_cluster *cluster);

/* Whether its command no longer needs it, so that any command may remove it. */
bool ovnha_cli_is_leftover(const struct ovnha_cli_location *own);

/* Never advises anything but to wait, or to delete the constraint. */
void ovnha_find_own_constraint(struct ovnha_findings *findings,
                               enum ovnha_severity severity,
                               const struct ovnha_cli_location *own);

/* For the status: each constraint that has not expired.  Only one that never will is a
 * warning. */
void ovnha_find_unfinished_commands(struct ovnha_findings *findings,
                                    const struct ovnha_cli_cluster *cluster);

/* Notes each node whose next start has a request of `ovnha reinit`.  No command removes
 * that, because it is also how a node in standby is rebuilt. */
void ovnha_find_reinit_requests(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster);

#endif

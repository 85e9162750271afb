/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_REMOVAL_H
#define OVNHA_CLI_MOVE_REMOVAL_H

#include <ovnha/deadline.h>
#include <ovnha/err.h>

/* The time for each attempt, and between two. */
#define OVNHA_CLI_REMOVAL_MS       (10L * 1000)
#define OVNHA_CLI_REMOVAL_PAUSE_MS 1000

/* Removes the constraint only if it has that rule, and tries until the deadline.  Cannot
 * be interrupted.  A constraint that does not exist counts as removed. */
bool ovnha_cli_remove_constraint(const char *id, const char *rule, ovnha_msec deadline,
                                 struct ovnha_err *err);

#endif

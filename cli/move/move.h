/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_MOVE_H
#define OVNHA_CLI_MOVE_MOVE_H

#include <stdbool.h>

#include "cli/view/move_constraint.h"

/* A role that moves, seen from outside: pure.  Pacemaker is told by one location
 * constraint of our own where the role is to be, and does the rest; this says what its
 * view, read again and again, means. */

enum ovnha_cli_move_state {
    OVNHA_CLI_MOVING,
    OVNHA_CLI_MOVED,   /* role and followers are there, all servers that were up are, and
                        * nothing but scores holds the role there */
    OVNHA_CLI_STRAYED, /* it will not come to that by itself */
};

/* What `now` says of a move to `to` that began with `before`.  `why`: what is waited for,
 * or what has gone wrong. */
enum ovnha_cli_move_state ovnha_cli_move_judge(const struct ovnha_cli_cluster *before,
                                               const struct ovnha_cli_cluster *now,
                                               const char *to, char why[300]);

/* Whether `node` cannot get in sync without an administrator, according to the idle
 * cluster `now`.  Sets `why` only then. */
bool ovnha_cli_cannot_sync(const struct ovnha_cli_cluster *before,
                           const struct ovnha_cli_cluster *now, const char *node,
                           char why[300]);

/* What has happened from one view to the next, a line each: ovnha_cli_tell() takes it. */
struct ovnha_cli_work;
typedef void ovnha_cli_say(struct ovnha_cli_work *to, const char *format, ...)
    OVNHA_PRINTF(2, 3);
void ovnha_cli_move_events(const struct ovnha_cli_cluster *earlier,
                           const struct ovnha_cli_cluster *now, ovnha_cli_say *say,
                           struct ovnha_cli_work *to);

#endif

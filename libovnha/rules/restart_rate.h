/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_RESTART_RATE_H
#define OVNHA_RULES_RESTART_RATE_H

#include <stddef.h>

#include <ovnha/deadline.h>

/* A limit on the restarts of a service.  Its supervisor decides what happens beyond it.
 *
 * `history` holds the times of the last `max` restarts in any order, and starts as zeros.
 */

struct ovnha_restart_rate {
    size_t max;
    int within_ms;
};

/* Whether a restart at `now` stays within the limit. */
bool ovnha_restart_rate_allows(const struct ovnha_restart_rate *rate,
                               const ovnha_msec *history, ovnha_msec now);

/* Records a restart, even one beyond the limit. */
void ovnha_restart_rate_note(const struct ovnha_restart_rate *rate, ovnha_msec *history,
                             ovnha_msec now);

/* Records a restart if the limit allows it, and returns whether it does. */
bool ovnha_restart_rate_try(const struct ovnha_restart_rate *rate, ovnha_msec *history,
                            ovnha_msec now);

#endif

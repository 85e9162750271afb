/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_STAGNATION_H
#define OVNHA_RULES_STAGNATION_H

#include <stddef.h>

#include <ovnha/deadline.h>

/* Measures how long a wait has made no progress.  Only a new record of completed steps is
 * progress, so a step that is undone and repeated does not restart the time. */
struct ovnha_stagnation {
    bool is_waiting;
    size_t most_steps;
    ovnha_msec since;
};

static inline void ovnha_stagnation_observe(struct ovnha_stagnation *stagnation,
                                            bool is_waiting, size_t n_steps,
                                            ovnha_msec now)
{
    const bool goes_on = stagnation->is_waiting && is_waiting;

    if (!goes_on || n_steps > stagnation->most_steps) {
        *stagnation = (struct ovnha_stagnation){
            .is_waiting = is_waiting, .most_steps = n_steps, .since = now};
    }
}

#endif

/* SPDX-License-Identifier: Apache-2.0 */
/* The released rules for restarts of ovn-northd. */
#include <ovnha/northd_watch.h>

#include "../rules/restart_rate.h"

bool ovnha_northd_hangs(struct ovnha_northd_pulse *pulse, bool answered, uint64_t used_ms,
                        ovnha_msec now)
{
    if (answered || used_ms != pulse->used_ms || pulse->since == 0) {
        pulse->since = now;
        pulse->used_ms = used_ms;
        return false;
    }
    return now - pulse->since >= OVNHA_NORTHD_HANGS_MS;
}

bool ovnha_northd_try(struct ovnha_northd_tries *tries, ovnha_msec now)
{
    static const struct ovnha_restart_rate rate = {.max = OVNHA_NORTHD_TRIES,
                                                   .within_ms = OVNHA_NORTHD_TRIES_MS};
    const bool is_allowed = ovnha_restart_rate_try(&rate, tries->at, now);

    tries->next = (tries->next + is_allowed) % OVNHA_NORTHD_TRIES;
    return is_allowed;
}

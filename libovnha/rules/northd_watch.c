/* SPDX-License-Identifier: Apache-2.0 */
/* When ovn-northd costs too much. */
#include <ovnha/northd_watch.h>

#include "northd_excess.h"

bool ovnha_northd_costs(struct ovnha_northd_cost *cost, uint64_t used_ms, ovnha_msec now)
{
    const ovnha_msec passed = now - cost->began;

    if (cost->began != 0 && passed < OVNHA_NORTHD_WINDOW_MS) {
        return false;
    }
    if (cost->began != 0) {
        const bool was_costly = (used_ms - cost->used_ms) * 100 >
                                (uint64_t)passed * OVNHA_NORTHD_COST_PERCENT;

        cost->costly = was_costly ? cost->costly + 1 : 0;
    }
    cost->began = now;
    cost->used_ms = used_ms;
    return cost->costly >= OVNHA_NORTHD_WINDOWS;
}

/* A restarted process has a lower time than before. */
static uint64_t growth(uint64_t *last, uint64_t now)
{
    const uint64_t ms = *last && now > *last ? now - *last : 0;

    *last = now;
    return ms;
}

uint64_t ovnha_northd_excess_ms(struct ovnha_northd_excess *excess, uint64_t northd_ms,
                                uint64_t servers_ms)
{
    const uint64_t used = growth(&excess->northd_ms, northd_ms);
    const uint64_t credit = excess->credit_ms + growth(&excess->servers_ms, servers_ms);
    const uint64_t left = credit > used ? credit - used : 0;

    excess->excess_ms += used > credit ? used - credit : 0;
    excess->credit_ms = left < OVNHA_NORTHD_WINDOW_MS ? left : OVNHA_NORTHD_WINDOW_MS;
    return excess->excess_ms;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* When ovn-northd costs too much. */
#include <ovnha/northd_watch.h>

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

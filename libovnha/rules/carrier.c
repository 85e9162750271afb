/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when a node without a carrier gives up the active role. */
#include "carrier.h"

/* The nodes behind one switch lose their carriers together.  Each has heard of the
 * others' doubt before it gives way. */
#define DOUBT_MS    1000
#define GIVE_WAY_MS 4000
#define BRIDGE_MS   5000 /* longer than the pause between two attempts of a replica */

/* A carrier is trusted again after this time.  It doubles with each further loss as the
 * active node, so that a location preference cannot bring the role back to a bad link. */
#define STEADY_MS     10000
#define DOUBLINGS_MAX 6
#define QUIET_MS      3600000

static bool has_lasted(ovnha_msec since, ovnha_msec ms, ovnha_msec now)
{
    return since && now - since >= ms;
}

static bool has_returned_within(const struct ovnha_carrier *carrier, ovnha_msec ms,
                                ovnha_msec now)
{
    return carrier->up_since && !has_lasted(carrier->up_since, ms, now);
}

void ovnha_carrier_observe(struct ovnha_carrier *carrier, bool is_down, bool is_active,
                           ovnha_msec now)
{
    if (!is_down) {
        if (has_lasted(carrier->down_since, DOUBT_MS, now)) {
            carrier->up_since = now;
        }
        if (has_lasted(carrier->up_since, QUIET_MS, now)) {
            carrier->n_losses = 0;
        }
        carrier->down_since = 0;
        carrier->is_counted = false;
    } else if (!carrier->down_since) {
        carrier->down_since = now;
    } else if (is_active && !carrier->is_counted &&
               has_lasted(carrier->down_since, GIVE_WAY_MS, now)) {
        carrier->n_losses++;
        carrier->is_counted = true;
    }
}

/* A success may be from before the loss, and a bond needs time to fail over, so either
 * result must last. */
void ovnha_bridge_observe(struct ovnha_bridge *bridge, unsigned n_down_ports,
                          enum ovnha_tristate is_reached, ovnha_msec now)
{
    if (!bridge->is_counted || n_down_ports <= bridge->n_harmless ||
        has_lasted(bridge->worked_since, STEADY_MS, now)) {
        *bridge = (struct ovnha_bridge){.n_harmless = n_down_ports, .is_counted = true};
    } else if (is_reached == OVNHA_YES) {
        bridge->worked_since = bridge->worked_since ? bridge->worked_since : now;
        bridge->failed_since = 0;
        bridge->is_down = false;
    } else if (is_reached == OVNHA_NO) {
        bridge->failed_since = bridge->failed_since ? bridge->failed_since : now;
        bridge->worked_since = 0;
        bridge->is_down = has_lasted(bridge->failed_since, BRIDGE_MS, now);
    }
}

bool ovnha_carrier_is_doubtful(const struct ovnha_carrier *carrier, ovnha_msec now)
{
    return has_lasted(carrier->down_since, DOUBT_MS, now) ||
           has_returned_within(carrier, STEADY_MS, now);
}

bool ovnha_carrier_gives_way(const struct ovnha_carrier *carrier, bool is_active,
                             ovnha_msec now)
{
    const unsigned doublings = carrier->n_losses > DOUBLINGS_MAX ? DOUBLINGS_MAX
                               : carrier->n_losses > 0           ? carrier->n_losses - 1
                                                                 : 0;

    if (is_active) {
        return has_lasted(carrier->down_since, GIVE_WAY_MS, now);
    }
    return ovnha_carrier_is_doubtful(carrier, now) ||
           has_returned_within(carrier, (ovnha_msec)STEADY_MS << doublings, now);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Predicts whether a node can take over the active role. */
#include "takeover.h"

#include "lag.h"

static unsigned instance_obstacles(const struct ovnha_takeover_facts *facts)
{
    const bool in_sync =
        !facts->record || ovnha_repl_is_current(facts->record, facts->node);

    return (in_sync ? 0U : OVNHA_OBSTACLE_NOT_IN_SYNC) |
           (facts->behind ? OVNHA_OBSTACLE_BEHIND : 0U) |
           (facts->unwritable ? OVNHA_OBSTACLE_UNWRITABLE : 0U) |
           (facts->no_carrier ? OVNHA_OBSTACLE_NO_CARRIER : 0U) |
           (facts->not_ready ? OVNHA_OBSTACLE_NOT_READY : 0U) |
           (facts->no_score ? OVNHA_OBSTACLE_NO_SCORE : 0U);
}

unsigned ovnha_takeover_obstacles(const struct ovnha_takeover_facts *facts)
{
    if (facts->absent) {
        return OVNHA_OBSTACLE_ABSENT;
    }
    if (facts->unmanaged) {
        return OVNHA_OBSTACLE_UNMANAGED;
    }
    return (facts->banned ? OVNHA_OBSTACLE_BANNED : 0U) |
           (facts->stopped ? OVNHA_OBSTACLE_STOPPED : instance_obstacles(facts));
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Orders two nodes that race to fence each other. */
#include "fencing_turn.h"

enum {
    ACTIVE,
    REPLICA,
    ISOLATED_ACTIVE,
    PROMOTABLE,             /* two turns, by name */
    UNFIT = PROMOTABLE + 2, /* the same */
    ROUND = UNFIT + 2,      /* then the turns repeat */
};

/* With several resources, each node can serve one of them. */
static bool is_only_active_node(const struct ovnha_contender *node)
{
    return node->serves && !node->has_idle_instance;
}

static unsigned turn_of_other_node(const struct ovnha_contender *node)
{
    const unsigned by_name = node->has_lower_name ? 0 : 1;

    if (node->serves) {
        return PROMOTABLE + by_name;
    }
    if (!node->is_promotable) {
        return UNFIT + by_name;
    }
    return node->follows_target ? REPLICA : PROMOTABLE + by_name;
}

/* The active node may have begun another attempt just before the network returned. */
static unsigned first_round(const struct ovnha_contender *node)
{
    if (node->steps_without_network == 0) {
        return 0;
    }
    return (node->steps_without_network + ISOLATED_ACTIVE + ROUND - 1) / ROUND;
}

bool ovnha_awaits_network(const struct ovnha_contender *node)
{
    return node->steps_without_network > 0 && !is_only_active_node(node);
}

unsigned ovnha_fencing_turn(const struct ovnha_contender *node)
{
    if (is_only_active_node(node)) {
        const bool is_fit = node->steps_without_network == 0 && !node->is_late;

        return is_fit ? ACTIVE : ISOLATED_ACTIVE;
    }
    return first_round(node) * ROUND + turn_of_other_node(node);
}

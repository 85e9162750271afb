/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Pacemaker's scheduler what keeps the virtual IP, and so the role, from a node. */
#include "hold_search.h"

#include <stdlib.h>
#include <string.h>

#include "agent/cluster/forecast.h"
#include "cluster_parts.h"
#include "holders.h"
#include "move_constraint.h"
#include "takeover.h"
#include "vip.h"

struct search {
    struct ovnha_forecast_question question;
    xmlDoc *cib; /* without the holders that were lifted so far */
    struct ovnha_forecast during;
};

static bool has_arrived(const struct ovnha_forecast *forecast, const char *to)
{
    return strcmp(forecast->promoted, to) == 0 && !forecast->stranded[0];
}

/* Returns false if the scheduler gives no answer. */
static bool ask(struct search *search, enum ovnha_cli_hold_effect *effect)
{
    const char *to = search->question.to;
    struct ovnha_forecast after;
    struct ovnha_err err;

    if (ovnha_forecast_switchover(search->cib, &search->question, &search->during, &after,
                                  &err) != OVNHA_OK) {
        return false;
    }
    *effect = !has_arrived(&search->during, to) ? OVNHA_HOLD_BLOCKS
              : !has_arrived(&after, to)        ? OVNHA_HOLD_RETURNS
                                                : OVNHA_HOLD_NONE;
    return true;
}

/* Lifts one holder after the other, and names the one that makes the difference.  Other
 * checks explain a role that stays for reasons of its own. */
static struct ovnha_cli_hold explain(struct search *search,
                                     const struct ovnha_cli_holder *holders, size_t n)
{
    struct ovnha_cli_hold hold = {.effect = OVNHA_HOLD_NONE};
    enum ovnha_cli_hold_effect effect;

    if (!ask(search, &hold.effect) || hold.effect == OVNHA_HOLD_NONE) {
        return hold;
    }
    const bool is_stranded = search->during.stranded[0];

    for (size_t i = 0; i < n; i++) {
        ovnha_cli_lift_holder(search->cib, &holders[i]);
        if (ask(search, &effect) && effect < hold.effect) {
            hold.holder = holders[i];
            return hold;
        }
    }
    hold.effect = is_stranded ? hold.effect : OVNHA_HOLD_NONE;
    return hold;
}

static bool is_loosely_tied(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *vip)
{
    for (size_t i = 0; i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *c = &cluster->colocation[i];

        if (ovnha_cli_is_named(vip, c->resource) &&
            ovnha_cli_is_named(cluster->db, c->with) &&
            ovnha_cli_score(c->score) < OVNHA_CLI_INFINITE) {
            return true;
        }
    }
    return !vip->with_promoted;
}

static void search_for(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_node *active, struct ovnha_cli_node *node,
                       ovnha_msec deadline)
{
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(cluster);
    struct ovnha_cli_move_ids ids;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    struct search search = {.question = {.resource = cluster->db->id,
                                         .from = active->name,
                                         .to = node->name,
                                         .constraint = node == active ? NULL : xml,
                                         .deadline = deadline}};
    size_t n;
    struct ovnha_cli_holder *holders = ovnha_cli_find_holders(cluster, node->name, &n);

    if ((n > 0 || (vip && is_loosely_tied(cluster, vip))) &&
        ovnha_cli_constraint_ids(cluster, "forecast", "ovnha", &ids) &&
        ovnha_cli_move_xml(cluster, &ids, node->name, "2999-01-01 00:00:00Z", xml)) {
        search.cib = xmlCopyDoc(cluster->documents->cib, 1);
        node->hold = explain(&search, holders, n);
        xmlFreeDoc(search.cib);
    }
    free(holders);
}

void ovnha_cli_search_holds(struct ovnha_cli_cluster *cluster, ovnha_msec deadline)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);
    const struct ovnha_cli_resource *vip = ovnha_cli_vip(cluster);
    const struct ovnha_cli_location *move = ovnha_cli_move_of(cluster);

    if (!active || !cluster->quorate || cluster->maintenance_mode ||
        active->maintenance || ovnha_cli_impediments(cluster, active) & OVNHA_IS_ABSENT ||
        (move && !move->inactive)) {
        return;
    }
    const bool is_away = vip && (vip->n_on == 0 || strcmp(vip->on[0], active->name) != 0);
    const bool is_managed =
        !(ovnha_cli_impediments(cluster, active) & OVNHA_IS_UNMANAGED);

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (node == active
                ? is_away
                : !is_away && is_managed && ovnha_cli_could_take_over(cluster, node)) {
            search_for(cluster, active, node, deadline);
        }
    }
}

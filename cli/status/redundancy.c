/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a failover is possible, and which absences of nodes are planned. */
#include "redundancy.h"

#include "cli/view/survival.h"

static bool has_record(const struct ovnha_overview *o)
{
    return o->cluster.record_known && ovnha_repl_exists(&o->cluster.record);
}

/* A clean stop removes a node from the voters.  A host that was lost remains one. */
static bool was_shut_down(const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node)
{
    const struct ovnha_voters *voters = &o->cluster.record.voters;

    return !node->seen->online && has_record(o) && voters->n > 0 &&
           !ovnha_voters_find(voters, node->name);
}

static bool is_planned(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;

    if (seen->standby_onfail || seen->blocked) {
        return false;
    }
    return seen->standby || seen->shutdown || was_shut_down(o, node) ||
           (seen->online &&
            (o->cluster.maintenance_mode || seen->maintenance || !seen->managed));
}

static bool is_healthy(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node)
{
    return node->seen->online && ovnha_overview_runs(o, node) &&
           (!has_record(o) || (node->in_sync && !node->unverified));
}

static bool survives_without(const struct ovnha_overview *o,
                             const struct ovnha_cli_node *node)
{
    const struct ovnha_survival survival = ovnha_judge_loss(&o->cluster, o, node);

    return !ovnha_survival_obstacle(&survival);
}

struct ovnha_redundancy ovnha_judge_redundancy(const struct ovnha_overview *o)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&o->cluster);
    struct ovnha_redundancy result = {0};
    size_t n_healthy = 0;

    if (!o->cluster_known) {
        return result;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (!node->in_cluster || node->excluded) {
            continue;
        }
        if (is_planned(o, node)) {
            result.n_planned++;
            result.n_shut_down += !node->seen->standby && was_shut_down(o, node);
        } else if (is_healthy(o, node)) {
            n_healthy++;
        } else {
            result.n_failed++;
        }
    }
    if (o->wanted > 0 && (int64_t)(n_healthy + result.n_planned) >= o->wanted) {
        result.n_failed = 0; /* the other nodes are spares */
    }
    result.has_active = active && active->online;
    result.can_fail_over =
        result.has_active && active->managed && survives_without(o, active);
    return result;
}

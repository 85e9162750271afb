/* SPDX-License-Identifier: Apache-2.0 */
/* Which further facts a decision needs, given those that are known. */
#include <ovnha/facts.h>

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/convert.h>
#include <ovnha/northd.h>
#include <ovnha/source.h>

#include "decisions.h"

/* A replica is not notified of a promotion while its node is in maintenance, and its
 * server reports "replicating" long after the source has gone.  The replication state
 * still reaches the node, and names the new active node. */
static bool missed_a_promotion(const struct ovnha_facts *facts)
{
    return facts->recorded_active[0] &&
           strcmp(facts->recorded_active, facts->memory.promoted) != 0;
}

/* Pacemaker does not reload an instance whose last operation was a demote.  Without any
 * node in the facts, there is nothing to compare the source with. */
static bool missed_a_reload(const struct ovnha_facts *facts)
{
    char method[OVNHA_METHOD_SIZE];

    for (size_t i = 0; facts->n_nodes > 0 && i < facts->settings.n_dbs; i++) {
        ovnha_source_method(facts, i, facts->memory.promoted, method);
        if (strcmp(method, facts->memory.remote[i]) != 0) {
            return true;
        }
    }
    return false;
}

static unsigned active_wants(const struct ovnha_facts *facts)
{
    struct ovnha_plan repairs;

    /* The instance is active, but this node knows of no replication state. */
    if (ovnha_facts_guarded(facts) && facts->helper_runs == OVNHA_YES &&
        !facts->recorded_active[0]) {
        return OVNHA_WANT_CLUSTER | OVNHA_WANT_NODES | OVNHA_WANT_LINEAGE;
    }
    ovnha_plan_init(&repairs);
    ovnha_convert_complete_active(facts, &repairs);
    if (repairs.n_steps > 0) {
        return OVNHA_WANT_CLUSTER | OVNHA_WANT_NODES;
    }
    /* Only this check detects that a promotion lacked an address for the replication
     * listener, or that the listener was closed. */
    const bool has_corosync = facts->memory.guarded != OVNHA_NO;

    return has_corosync && !facts->nodes_known && lacks_listener(facts) ? OVNHA_WANT_NODES
                                                                        : 0;
}

/* A recurring monitor needs no further facts while the instance is unchanged, because a
 * query to the cluster costs more than the rest of the monitor.  Without notifications,
 * only that query tells an unguarded instance of a promotion. */
static unsigned monitor_wants(const struct ovnha_facts *facts)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    if (condition == OVNHA_COPY_ACTIVE) {
        return active_wants(facts);
    }
    if (condition != OVNHA_COPY_BACKUP ||
        (ovnha_source_in_order(facts) && !facts->unnotified &&
         !missed_a_promotion(facts) && !missed_a_reload(facts) &&
         !ovnha_facts_listens(facts) && ovnha_northd_stands_by(facts))) {
        return 0;
    }
    return OVNHA_WANT_CLUSTER | OVNHA_WANT_NODES;
}

unsigned ovnha_facts_wanted(const struct ovnha_facts *facts)
{
    switch (facts->action) {
    case OVNHA_START:
        return OVNHA_WANT_NODES | (facts->promoting[0] ? 0 : OVNHA_WANT_CLUSTER);
    case OVNHA_RELOAD:
        return OVNHA_WANT_NODES | OVNHA_WANT_CLUSTER;
    case OVNHA_PROMOTE:
        return OVNHA_WANT_NODES | (ovnha_facts_guarded(facts) ? OVNHA_WANT_LINEAGE : 0);
    case OVNHA_POST_PROMOTE:
    case OVNHA_FOLLOW:
    case OVNHA_RESTART:
        return OVNHA_WANT_NODES;
    case OVNHA_MONITOR:
        return facts->probe ? 0 : monitor_wants(facts);
    case OVNHA_STOP:
    case OVNHA_DEMOTE:
    case OVNHA_KEEP_NORTHD:
    case OVNHA_LOAD_LATER:
        return 0;
    }
    return 0;
}

/* Whether the action can give a replica its source.  A start cannot, because the servers
 * do not run yet. */
static bool may_follow(const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_POST_PROMOTE || facts->action == OVNHA_FOLLOW ||
           facts->action == OVNHA_RELOAD ||
           (facts->action == OVNHA_MONITOR && !facts->probe &&
            facts->cluster.promoted_known == OVNHA_YES);
}

/* A server that replicates has already compared the schemas itself. */
bool ovnha_facts_wants_schema(const struct ovnha_facts *facts, size_t i,
                              char method[OVNHA_METHOD_SIZE])
{
    const struct ovnha_sync_status *sync = &facts->server[i].sync;
    const char *node = ovnha_source_node(facts);

    method[0] = '\0';
    if (!may_follow(facts) || ovnha_condition(facts) != OVNHA_COPY_BACKUP || !node[0]) {
        return false;
    }
    ovnha_source_method(facts, i, node, method);
    return method[0] &&
           (sync->link != OVNHA_LINK_REPLICATING || strcmp(sync->source, method) != 0);
}

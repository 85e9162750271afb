/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the configured settings that take effect only when an instance restarts. */
#include "pending_restart.h"

#include <stdio.h>
#include <string.h>

#include "judge.h"
#include "relay.h"
#include "vip.h"

constexpr size_t NAMES_SIZE = 64;

/* Lists the databases that `node` runs in the mode `is_synchronous`, contrary to
 * `params`. */
static void list_databases(const struct ovnha_params *params,
                           const struct ovnha_overview_node *node, bool is_synchronous,
                           char names[NAMES_SIZE])
{
    names[0] = '\0';
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const char *name = params->settings.db[i].database->name;
        const struct ovnha_overview_db *db = ovnha_overview_db(node, name);
        const size_t length = strlen(names);

        if (!db || db->gate.configured != is_synchronous) {
            continue;
        }
        if (ovnha_params_is_synchronous(params, i) != is_synchronous) {
            snprintf(names + length, NAMES_SIZE - length, "%s%s", length ? " and " : "",
                     name);
        }
    }
}

static bool find_other_mode(struct ovnha_findings *f, const struct ovnha_params *params,
                            const struct ovnha_overview_node *node)
{
    char weaker[NAMES_SIZE], stricter[NAMES_SIZE];

    list_databases(params, node, false, weaker);
    list_databases(params, node, true, stricter);
    if (weaker[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_IGNORED,
                           node->name,
                           "%s still runs %s asynchronously: a failover from that node "
                           "can lose acknowledged writes",
                           node->name, weaker);
    } else if (stricter[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_STILL_ON,
                           node->name, "%s still runs %s in synchronous mode", node->name,
                           stricter);
    } else if (node->synchronous.durable == params->synchronous_durable) {
        return false;
    } else if (node->synchronous.durable) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_STILL_ON,
                           node->name, "%s still runs in durable mode", node->name);
    } else {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_DURABLE, node->name,
                           "%s still runs without durable mode: a power loss can lose "
                           "acknowledged writes",
                           node->name);
    }
    return true;
}

static bool find_unapplied(struct ovnha_findings *f,
                           const struct ovnha_cli_cluster *cluster, const char *node)
{
    const char *name = ovnha_cli_condition(cluster, cluster->db, node, "unapplied");

    if (name) {
        ovnha_findings_add(
            f, OVNHA_WARNING, OVNHA_FINDING_SETTING_NOT_APPLIED, node,
            "ovnha did not start the servers on %s, so they may lack %.60s "
            "and other parameters",
            node, name);
    }
    return name != NULL;
}

/* `ovnha restart` cannot restart an instance that Pacemaker does not manage. */
static void advise(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_cli_node *node)
{
    const bool is_left_alone = node->online && !node->managed && !node->blocked;

    if (cluster->maintenance_mode || node->maintenance || is_left_alone) {
        ovnha_advise(f, "before 'ovnha restart' can apply the configuration, Pacemaker "
                        "must manage the instance");
        ovnha_by_managing(f, cluster, node);
        return;
    }
    ovnha_advise(f,
                 "when all nodes have the same ovnha, apply the configuration with one "
                 "switchover");
    ovnha_run(f, OVNHA_RESTART_IN_TURN);
}

void ovnha_find_pending_restarts(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    if (!o->cluster_known) {
        return;
    }
    const struct ovnha_params params = ovnha_cli_params_of(o->cluster.db);

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (find_unapplied(f, &o->cluster, node->name)) {
            advise(f, &o->cluster, node->seen);
        }
        if (node->heard == OVNHA_HEARD_ALL && find_other_mode(f, &params, node)) {
            advise(f, &o->cluster, node->seen);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that the instances are all guarded or all unguarded. */
#include "doctor.h"

#include <string.h>

#include <ovnha/role.h>

#include "agent/cib/guard_config.h"
#include "cli/view/judge_listeners.h"

/* A configuration file has no status, and so no bans but its constraints. */
static bool is_banned(const struct ovnha_cli_cluster *cluster, const char *node)
{
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];

        if (ban->never && !ban->promoted_only && strcmp(ban->node, node) == 0 &&
            ovnha_cli_is_named(cluster->db, ban->resource)) {
            return true;
        }
    }
    for (size_t i = 0; i < cluster->n_locations && cluster->n_nodes == 0; i++) {
        const struct ovnha_cli_location *location = &cluster->location[i];

        if (ovnha_cli_score(location->score) <= -OVNHA_CLI_INFINITE &&
            strcmp(location->role, OVNHA_WORD_PROMOTED) != 0 && !location->inactive &&
            strcmp(location->node, node) == 0 &&
            ovnha_cli_is_named(cluster->db, location->resource)) {
            return true;
        }
    }
    return false;
}

/* A cluster may have many remote nodes for other resources; of a running cluster only
 * those with an instance count. */
static bool has_instance(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_guard_node *node)
{
    const struct ovnha_cli_node *state = ovnha_cli_cluster_node(cluster, node->name);

    if (state && ovnha_cli_role_runs(state->role)) {
        return true;
    }
    return !(node->is_remote && cluster->n_nodes > 0) &&
           !is_banned(cluster, node->name) &&
           ovnha_cli_is_true(
               ovnha_cli_cluster_property(cluster, "symmetric-cluster", "true"));
}

/* The agent's rule (guarded_peer.h); an instance that can run is preferred. */
static const struct ovnha_guard_node *
find_guarded(const struct ovnha_cli_cluster *cluster,
             const struct ovnha_guard_config *config,
             const struct ovnha_guard_node *other)
{
    const struct ovnha_guard_node *banned = NULL;

    for (const struct ovnha_guard_node *node = config->node;
         node < config->node + config->n; node++) {
        if (node == other || node->guarded == OVNHA_NO) {
            continue;
        }
        if (has_instance(cluster, node)) {
            return node;
        }
        banned = node;
    }
    return config->has_record ? banned : NULL;
}

static void advise(const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_guard_config *config,
                   const struct ovnha_guard_node *node,
                   const struct ovnha_guard_node *guarded,
                   struct ovnha_findings *findings)
{
    const char *top = ovnha_cli_top_of(cluster->db);

    if (!node->is_remote) {
        ovnha_by_command(findings, "cibadmin --delete --xpath \"//nvpair[@id='%s']\"",
                         config->setting_id);
    } else if (has_instance(cluster, guarded)) {
        ovnha_by(findings, OVNHA_AVOID_NODE, top, node->name);
    } else {
        ovnha_advise(findings, "only if the databases have permanently moved off the "
                               "cluster nodes, and the replicas are up to date");
        ovnha_by_parameter(findings, cluster->db->id, "guard", "no");
    }
}

void ovnha_check_mixed_guard(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    struct ovnha_guard_config config;

    ovnha_cli_cluster_guard(cluster, &config);
    for (size_t i = 0; i < config.n; i++) {
        const struct ovnha_guard_node *node = &config.node[i];
        const struct ovnha_guard_node *guarded = find_guarded(cluster, &config, node);
        const struct ovnha_cli_node *state = ovnha_cli_cluster_node(cluster, node->name);
        const bool is_promoted = state && state->role == OVNHA_CLI_PROMOTED;

        if (node->guarded == OVNHA_YES || !guarded || !has_instance(cluster, node) ||
            (node->guarded == OVNHA_UNKNOWN && !config.setting_id[0])) {
            continue;
        }
        ovnha_say(findings, is_promoted ? OVNHA_CRITICAL : OVNHA_WARNING,
                  "the instance on %s %s protection against promoting outdated data "
                  "(%s), unlike the instance on %s: %s",
                  node->name, node->guarded == OVNHA_NO ? "lacks" : "may lack",
                  node->is_remote ? "Pacemaker Remote" : "guard=no", guarded->name,
                  is_promoted
                      ? "the unprotected instance is promoted, and a stale replica may "
                        "replace its data"
                      : "the unprotected instance replicates, but is never promoted");
        advise(cluster, &config, node, guarded, findings);
    }
}

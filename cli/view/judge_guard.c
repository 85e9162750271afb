/* SPDX-License-Identifier: Apache-2.0 */
/* Finds instances that cannot be guarded, and so cannot start. */
#include "judge_guard.h"

#include <glib.h>

#include "bundle.h"
#include "cluster_parts.h"
#include "relay.h"

#define EFFECT "a running instance can lose writes, and a stopped one cannot start"

static void offer_guard_no(struct ovnha_findings *findings,
                           const struct ovnha_cli_cluster *cluster)
{
    ovnha_then(findings, "or accept that writes can be lost, and that all instances "
                         "restart at once");
    ovnha_run(findings, OVNHA_SET_PARAMETER, cluster->db->id, "guard", "no");
}

void ovnha_find_unguarded_bundle(struct ovnha_findings *findings,
                                 const struct ovnha_cli_cluster *cluster)
{
    if (!ovnha_cli_wants_guard(cluster) || ovnha_cli_is_guarded(cluster)) {
        return;
    }
    ovnha_findings_add(
        findings, OVNHA_CRITICAL, OVNHA_FINDING_UNGUARDED_BUNDLE, "",
        "bundle %s is unguarded, because it %s: " EFFECT, cluster->bundle.id,
        ovnha_cli_proxy(cluster) ? "does not mount " OVNHA_CLI_STATE_MOUNT
                                 : "has no ocf:ovnha:cluster-proxy resource");
    ovnha_advise(findings, "add the cluster proxy and the mounts (\"Bundles\" in "
                           "doc/migration.md)");
    offer_guard_no(findings, cluster);
}

static void find_remote_node(struct ovnha_findings *findings,
                             const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_config_node *node, bool has_cluster_nodes)
{
    const bool runs = ovnha_cli_runs_on(cluster->db, node->name);

    if (!runs && !ovnha_cli_is_placeable(cluster, node)) {
        return;
    }
    ovnha_findings_add(
        findings, runs || !has_cluster_nodes ? OVNHA_CRITICAL : OVNHA_WARNING,
        OVNHA_FINDING_UNGUARDED_NODE, node->name,
        "%s cannot be guarded on %s, which is a Pacemaker Remote node: " EFFECT,
        cluster->db->id, node->name);
    if (has_cluster_nodes) {
        ovnha_advise(findings, "unless you set guard=no and accept that writes can be "
                               "lost, keep the databases on the cluster nodes");
        ovnha_by(findings, OVNHA_AVOID_NODE, ovnha_cli_top_of(cluster->db), node->name);
    } else {
        ovnha_advise(findings, "move the databases to cluster nodes");
        offer_guard_no(findings, cluster);
    }
}

void ovnha_find_unguarded_nodes(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster)
{
    if (!cluster->documents) {
        return;
    }
    const struct ovnha_config *config = &cluster->documents->config;
    const struct ovnha_query on_all_nodes = {
        .scope = OVNHA_SCOPE_PARAMETERS,
        .resource = ovnha_resource_find(config->resources, cluster->db->id)};
    const struct ovnha_nvpair guard = ovnha_config_value(config, &on_all_nodes, "guard");
    bool has_cluster_nodes = false;

    if (guard.is_unknown) {
        ovnha_findings_add(findings, OVNHA_CRITICAL, OVNHA_FINDING_UNGUARDED_NODE, "",
                           "guard differs between the nodes: with guard=no, " EFFECT);
        g_autofree char *path = g_markup_printf_escaped("//nvpair[@id=\"%s\"]", guard.id);

        ovnha_by_command(findings, "cibadmin --delete --xpath %s", path);
        return;
    }
    if (ovnha_cli_in_bundle(cluster) || !ovnha_cli_wants_guard(cluster)) {
        return;
    }
    /* The cluster nodes come first. */
    for (size_t i = 0; i < config->n_nodes; i++) {
        const struct ovnha_config_node *node = &config->node[i];

        if (node->kind == OVNHA_NODE_CLUSTER) {
            has_cluster_nodes |= ovnha_cli_is_placeable(cluster, node);
        } else if (node->kind == OVNHA_NODE_REMOTE) {
            find_remote_node(findings, cluster, node, has_cluster_nodes);
        }
    }
}

void ovnha_find_unguarded(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_findings found = {};

    ovnha_find_unguarded_bundle(&found, cluster);
    ovnha_find_unguarded_nodes(&found, cluster);
    ovnha_findings_take(findings, &found, OVNHA_CRITICAL);
}

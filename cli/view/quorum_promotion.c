/* SPDX-License-Identifier: Apache-2.0 */
/* Describes a site on which the promotion follows the quorum. */
#include "quorum_promotion.h"

#include <string.h>
#include <strings.h>

#include "bundle.h"
#include "cluster_parts.h"
#include "vip.h"

bool ovnha_cli_requires_quorum(const struct ovnha_cli_resource *resource)
{
    const char *requirement = ovnha_cli_meta(resource, "requires");

    return requirement && strcasecmp(requirement, "quorum") == 0;
}

static bool has_synchronous_northbound(const struct ovnha_cli_resource *db)
{
    const unsigned northbound = 1U << (ovnha_database_find("nb") - ovnha_databases);

    return (ovnha_cli_synchronous_databases(db) & northbound) != 0;
}

/* The rule expects lower case, and tells only these two policies from the default. */
static const char *find_policy(const struct ovnha_cli_cluster *cluster)
{
    const char *policy = ovnha_cli_cluster_property(cluster, "no-quorum-policy", "");

    if (strcasecmp(policy, "ignore") == 0) {
        return "ignore";
    }
    return strcasecmp(policy, "freeze") == 0 ? "freeze" : "";
}

size_t ovnha_cli_count_cluster_nodes(const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_config *config = &cluster->documents->config;
    size_t n = 0;

    while (n < config->n_nodes && config->node[n].kind == OVNHA_NODE_CLUSTER) {
        n++;
    }
    return n;
}

struct ovnha_quorum_site ovnha_cli_quorum_site(const struct ovnha_cli_cluster *cluster)
{
    const size_t n_nodes = ovnha_cli_count_cluster_nodes(cluster);

    return (struct ovnha_quorum_site){
        .n_nodes = n_nodes ? n_nodes : 2,
        .quorum = {.has_device = true},
        .is_bundled = ovnha_cli_in_bundle(cluster),
        .requires_quorum = ovnha_cli_requires_quorum(cluster->db),
        .is_synchronous = has_synchronous_northbound(cluster->db),
        .no_quorum_policy = find_policy(cluster)};
}

/* An unmanaged instance keeps serving without quorum. */
static bool is_lost_active_node(const struct ovnha_cli_node *node)
{
    const bool awaits_fencing = node->unclean && !node->online;

    return awaits_fencing && node->managed && node->role == OVNHA_CLI_PROMOTED;
}

static bool has_online_active_node(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].online && cluster->node[i].role == OVNHA_CLI_PROMOTED) {
            return true;
        }
    }
    return false;
}

static void remove_place(struct ovnha_cli_resource *resource, const char *node)
{
    const size_t n = resource->n_on;

    resource->n_on = 0;
    for (size_t i = 0; i < n; i++) {
        if (strcmp(resource->on[i], node) != 0) {
            resource->on[resource->n_on++] = resource->on[i];
        }
    }
}

/* Corosync's settings are unknown here.  Without a device, doctor rejects the site. */
void ovnha_cli_forget_replaced_node(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_quorum_site site = ovnha_cli_quorum_site(cluster);

    if (ovnha_quorum_obstacle(&site) != OVNHA_FOLLOWS_QUORUM) {
        return;
    }
    if (!cluster->quorate || !has_online_active_node(cluster)) {
        return;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (!is_lost_active_node(node)) {
            continue;
        }
        node->role = OVNHA_CLI_NOTHING;
        for (size_t r = 0; r < cluster->n_resources; r++) {
            /* A resource that runs nowhere else is waiting for the fencing. */
            if (cluster->resource[r].n_on > 1) {
                remove_place(&cluster->resource[r], node->name);
            }
        }
    }
}

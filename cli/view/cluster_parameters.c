/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the nodes for which the parameters are evaluated. */

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/utsname.h>

#include "cluster_parts.h"

static const xmlNode *element_of(const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_resource *resource)
{
    return ovnha_resource_find(cluster->documents->config.resources, resource->id);
}

/* In an opt-in cluster, a node needs a constraint.  A bundle's guests need none. */
bool ovnha_cli_is_placeable(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_config_node *node)
{
    const char *symmetric =
        ovnha_cli_cluster_property(cluster, "symmetric-cluster", NULL);

    if (g_hash_table_contains(cluster->documents->forbidden, node->name)) {
        return false;
    }
    if (node->bundle || ovnha_boolean_or(symmetric, true)) {
        return true;
    }
    return g_hash_table_contains(cluster->documents->allowed, node->name);
}

/* A cluster can have many remote nodes for other resources. */
static bool is_candidate(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_config_node *node)
{
    const struct ovnha_cli_node *state = ovnha_cli_cluster_node(cluster, node->name);

    return node->kind != OVNHA_NODE_REMOTE || (state && ovnha_cli_role_runs(state->role));
}

size_t ovnha_cli_cluster_placeable(const struct ovnha_cli_cluster *cluster,
                                   const char **names, size_t max)
{
    const struct ovnha_config *config = &cluster->documents->config;
    const xmlNode *bundle = ovnha_resource_bundle(element_of(cluster, cluster->db));
    size_t n = 0;

    for (size_t i = 0; i < config->n_nodes && n < max; i++) {
        const struct ovnha_config_node *node = &config->node[i];

        if (node->bundle == bundle && is_candidate(cluster, node) &&
            ovnha_cli_is_placeable(cluster, node)) {
            names[n++] = node->name;
        }
    }
    return n;
}

/* Only one of the two names may have a domain. */
static bool is_same_host(const char *a, const char *b)
{
    const size_t length = strcspn(a, ".");

    return strcasecmp(a, b) == 0 ||
           (length == strcspn(b, ".") && (!a[length] || !b[length]) &&
            strncasecmp(a, b, length) == 0);
}

/* This host if it can run the databases, else the promoted node, else any that can. */
static const char *choose_node(const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(cluster);
    const char *names[OVNHA_NODES_MAX];
    const size_t n = ovnha_cli_cluster_placeable(cluster, names, OVNHA_NODES_MAX);
    struct utsname host = {0};

    (void)uname(&host);
    for (size_t i = 0; i < n; i++) {
        if (is_same_host(names[i], host.nodename) ||
            strcmp(names[i], ovnha_cli_name_in_rules(cluster, host.nodename)) == 0) {
            return names[i];
        }
    }
    return promoted ? promoted->name : n > 0 ? names[0] : "";
}

/* The host of a bundle's guest, if it runs; any other node itself. */
static const char *host_of(const struct ovnha_cli_cluster *cluster, const char *node)
{
    const struct ovnha_cli_node *host = ovnha_cli_host_of(cluster, node);

    return host ? host->name : node;
}

/* Rules see the databases of a bundle on a guest, and other resources on its host. */
static struct ovnha_cli_pairs read_on(const struct ovnha_cli_cluster *cluster,
                                      const struct ovnha_cli_resource *resource,
                                      const char *node)
{
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_PARAMETERS,
                                      .resource = element_of(cluster, resource),
                                      .node = resource == cluster->db
                                                  ? ovnha_cli_name_in_rules(cluster, node)
                                                  : host_of(cluster, node)};

    return ovnha_cli_query(cluster, &query);
}

/* Clients connect to the virtual IP of the promoted node. */
static void take_master_ip(const struct ovnha_cli_cluster *cluster,
                           struct ovnha_cli_pairs *params, const char *promoted)
{
    const struct ovnha_cli_pairs there = read_on(cluster, cluster->db, promoted);
    const char *address = ovnha_cli_pairs_get(&there, "master_ip");
    size_t i = 0;

    while (i < params->n && strcmp(params->pair[i].name, "master_ip") != 0) {
        i++;
    }
    if (i < params->n) {
        params->pair[i] = params->pair[--params->n];
    }
    if (address) {
        *OVNHA_CLI_ADD(params->pair, params->n) =
            (struct ovnha_cli_pair){"master_ip", address};
    }
    free(there.pair);
}

void ovnha_cli_read_parameters(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(cluster);
    const char *node = choose_node(cluster);

    for (size_t i = 0; i < cluster->n_resources; i++) {
        struct ovnha_cli_resource *resource = &cluster->resource[i];
        const bool is_db = resource == cluster->db;

        resource->params = read_on(
            cluster, resource, !is_db && resource->n_on == 1 ? resource->on[0] : node);
        if (is_db && promoted) {
            take_master_ip(cluster, &resource->params, promoted->name);
        }
    }
    cluster->rsc_defaults = ovnha_cli_query(
        cluster, &(struct ovnha_query){.scope = OVNHA_SCOPE_DEFAULTS,
                                       .resource = element_of(cluster, cluster->db)});
}

void ovnha_cli_cluster_view_on(const struct ovnha_cli_cluster *cluster, const char *node,
                               struct ovnha_cli_cluster *view)
{
    *view = *cluster;
    view->resource = NULL;
    view->n_resources = 0;
    for (size_t i = 0; i < cluster->n_resources; i++) {
        struct ovnha_cli_resource *resource =
            OVNHA_CLI_ADD(view->resource, view->n_resources);

        *resource = cluster->resource[i];
        resource->params = read_on(cluster, &cluster->resource[i], node);
    }
    // NOLINTNEXTLINE(clang-analyzer-core.NullPointerArithm): `db` is one of the resources
    view->db = view->resource + (cluster->db - cluster->resource);
}

void ovnha_cli_cluster_free_view(struct ovnha_cli_cluster *view)
{
    for (size_t i = 0; i < view->n_resources; i++) {
        free(view->resource[i].params.pair);
    }
    free(view->resource);
}

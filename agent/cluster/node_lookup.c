/* SPDX-License-Identifier: Apache-2.0 */
/* Asks corosync, Pacemaker and the resolver which nodes there are. */
#include "node_lookup.h"

#include <string.h>

#include "agent/base/log.h"
#include "cib.h"
#include "corosync.h"
#include "quorum_settings.h"

/* Without Pacemaker's word corosync's names do. */
static json_t *ask_pacemaker(const struct ovnha_context *context)
{
    struct ovnha_cib *cib = ovnha_cib_new(context->invocation->resource);
    struct ovnha_err err = {""};
    json_t *names = cib ? ovnha_cib_names(cib, &err) : NULL;

    if (!names) {
        ovnha_log(LOG_WARNING, "cannot get the node names from Pacemaker: %s", err.text);
    }
    ovnha_cib_free(cib);
    return names;
}

static bool was_looked_up(const struct ovnha_cluster_nodes *before, const char *host)
{
    for (size_t i = 0; i < before->n; i++) {
        for (size_t k = 0; k < before->node[i].n_links; k++) {
            if (strcmp(before->node[i].link[k].host, host) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* A node keeps its last address while its name cannot be resolved. */
static enum ovnha_result resolve_hosts(const struct ovnha_context *context,
                                       const struct ovnha_cluster_nodes *before,
                                       struct ovnha_cluster_nodes *nodes,
                                       struct ovnha_cluster_node *node,
                                       struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; result == OVNHA_OK && i < node->n_links; i++) {
        struct ovnha_node_link *link = &node->link[i];
        char addr[OVNHA_ADDR_SIZE];
        enum ovnha_family family;
        struct ovnha_err trouble;

        if (!link->host[0] || (before && was_looked_up(before, link->host))) {
            continue;
        }
        if (ovnha_addr_resolve(link->host, addr, &family, &trouble) == OVNHA_OK) {
            memcpy(link->addr, addr, sizeof link->addr);
        } else {
            ovnha_log(LOG_WARNING, "the address of node %s: %s", node->name,
                      trouble.text);
        }
        result = ovnha_nodes_write(context, nodes, err);
    }
    return result;
}

enum ovnha_result ovnha_node_lookup(const struct ovnha_context *context, bool again,
                                    struct ovnha_err *err)
{
    struct ovnha_listed_nodes listed;
    struct ovnha_cluster_nodes nodes, before;
    struct ovnha_quorum_settings quorum;
    enum ovnha_result result = ovnha_corosync_nodes(&listed, err);

    if (result == OVNHA_OK) {
        result = ovnha_quorum_settings_read(&quorum, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    const bool is_first = ovnha_nodes_read(context, &before, NULL) != OVNHA_OK;

    if (is_first) { /* there must be a result even if the CIB does not respond */
        ovnha_nodes_name(&listed, NULL, context->invocation->node, &nodes);
        nodes.quorum = quorum;
        (void)!ovnha_nodes_write(context, &nodes, NULL);
    }
    json_t *names = ask_pacemaker(context);

    ovnha_nodes_name(&listed, names, context->invocation->node, &nodes);
    nodes.quorum = quorum;
    json_decref(names);
    if (!is_first) {
        ovnha_nodes_complete(&nodes, &before);
    }
    result = ovnha_nodes_write(context, &nodes, err);
    for (size_t i = 0; result == OVNHA_OK && i < nodes.n; i++) {
        result =
            resolve_hosts(context, again ? NULL : &before, &nodes, &nodes.node[i], err);
    }
    return result;
}

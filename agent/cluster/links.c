/* SPDX-License-Identifier: Apache-2.0 */
/* Over which of corosync's links a replica follows the active. */
#include "links.h"

#include <string.h>

#include <ovnha/ovsdb.h>
#include <ovnha/text.h>

/* For a host in the same cluster to take a connection; a kernel does that, however busy
 * the server is. */
#define CONNECT_MS 500

const char *ovnha_links_given(const struct ovnha_params *params, const char *node)
{
    const struct ovnha_node_list *given = &params->node_addresses;

    for (size_t i = 0; i < given->n; i++) {
        if (strcmp(given->node[i].name, node) == 0) {
            return given->node[i].addr;
        }
    }
    return "";
}

void ovnha_links_find(const struct ovnha_context *context, const char *name,
                      struct ovnha_cluster_node *node)
{
    const char *given = ovnha_links_given(&context->params, name);
    const struct ovnha_cluster_node *listed;
    struct ovnha_cluster_nodes nodes;

    memset(node, 0, sizeof *node);
    if (given[0]) {
        ovnha_text_copy(node->link[node->n_links++].addr, OVNHA_ADDR_SIZE, given);
    } else if (ovnha_nodes_read(context, &nodes, NULL) == OVNHA_OK &&
               (listed = ovnha_nodes_find(&nodes, name))) {
        *node = *listed;
    }
}

void ovnha_links_add(struct ovnha_cluster_node *node, const char *addr)
{
    for (size_t i = 0; i < node->n_links; i++) {
        if (strcmp(node->link[i].addr, addr) == 0) {
            return;
        }
    }
    if (addr[0] && node->n_links > 0 && node->n_links < OVNHA_LINKS_MAX) {
        ovnha_text_copy(node->link[node->n_links++].addr, OVNHA_ADDR_SIZE, addr);
    }
}

/*
 * The active.
 */

size_t ovnha_links_further_listeners(const struct ovnha_context *context,
                                     const struct ovnha_facts *facts, size_t i,
                                     char methods[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE])
{
    const struct ovnha_db_settings *db = &facts->settings.db[i];
    struct ovnha_cluster_node self;
    size_t n = 0;

    ovnha_links_find(context, facts->self, &self);
    for (size_t k = 1; k < self.n_links; k++) {
        if (self.link[k].addr[0]) {
            ovnha_method_passive(methods[n++], db->protocol, self.link[k].addr,
                                 db->replication_port);
        }
    }
    return n;
}

/*
 * A replica.
 */

static bool is_followed_at(const struct ovnha_facts *facts, const char *addr)
{
    const struct ovnha_db_settings *db = &facts->settings.db[0];
    char method[OVNHA_METHOD_SIZE];

    ovnha_method_active(method, db->protocol, addr, db->replication_port);
    return strcmp(method, facts->memory.remote[0]) == 0;
}

size_t ovnha_links_followed(const struct ovnha_cluster_node *node,
                            const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < node->n_links; i++) {
        if (is_followed_at(facts, node->link[i].addr)) {
            return i;
        }
    }
    return 0;
}

/* Whatever is spoken there. */
static bool is_reached_at(const struct ovnha_facts *facts, const char *addr,
                          ovnha_msec deadline)
{
    const ovnha_msec soon = ovnha_deadline_after(ovnha_now(), CONNECT_MS);
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_ovsdb *db = NULL;

    ovnha_method_active(method, OVNHA_TCP, addr, facts->settings.db[0].replication_port);
    const enum ovnha_result result =
        addr[0] ? ovnha_ovsdb_open(method, soon < deadline ? soon : deadline, &db, NULL)
                : OVNHA_ERR_MISSING;

    ovnha_ovsdb_close(db);
    return result == OVNHA_OK;
}

void ovnha_links_source(const struct ovnha_cluster_node *node,
                        const struct ovnha_facts *facts, ovnha_msec deadline,
                        char addr[OVNHA_ADDR_SIZE])
{
    size_t first = ovnha_links_followed(node, facts);

    for (size_t i = 0; i < node->n_links && node->n_links > 1; i++) {
        const size_t at = (first + i) % node->n_links;

        if (is_reached_at(facts, node->link[at].addr, deadline)) {
            first = at;
            break;
        }
    }
    ovnha_text_copy(addr, OVNHA_ADDR_SIZE, node->link[first].addr);
}

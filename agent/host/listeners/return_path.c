/* SPDX-License-Identifier: Apache-2.0 */
/* Tests whether this node could replicate from one of its replicas. */
#include "return_path.h"

#include <ovnha/endpoint.h>

#include "agent/cluster/links.h"
#include "listener_probe.h"

/* Long enough for one retransmission. */
#define CONNECT_MS 1500

/* A replica does not listen, so a refused connection shows that the path is open. */
static bool is_filtered(const struct ovnha_cluster_node *node, uint16_t port)
{
    char method[OVNHA_METHOD_SIZE];

    for (size_t i = 0; i < node->n_links; i++) {
        ovnha_method_active(method, OVNHA_TCP, node->link[i].addr, port);
        if (ovnha_listener_probe(method, CONNECT_MS, 0) != OVNHA_LISTENER_UNREACHABLE) {
            return false;
        }
    }
    return node->n_links > 0;
}

bool ovnha_return_path_is_blocked(const struct ovnha_context *context, const char *node)
{
    const struct ovnha_settings *settings = &context->params.settings;
    struct ovnha_cluster_node links;

    ovnha_links_find(context, node, &links);
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (is_filtered(&links, settings->db[i].replication_port)) {
            return true;
        }
    }
    return false;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Asks corosync and Pacemaker which nodes there are. */
#include "node_lookup.h"

#include <string.h>

#include "agent/base/log.h"
#include "cib.h"
#include "corosync.h"
#include "corosync_addresses.h"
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

enum ovnha_result ovnha_node_lookup(const struct ovnha_context *context,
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
    for (size_t i = 0; i < nodes.n; i++) {
        struct ovnha_err trouble;

        /* A node keeps its last addresses if Corosync does not answer. */
        if (ovnha_corosync_addresses(&nodes.node[i], &trouble) != OVNHA_OK) {
            ovnha_log(LOG_WARNING, "%s", trouble.text);
        }
    }
    return ovnha_nodes_write(context, &nodes, err);
}

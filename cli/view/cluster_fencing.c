/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the failed attempts to fence each unclean node. */
#include <stdlib.h>
#include <string.h>

#include "cli/base/stamp.h"
#include "cluster_parts.h"

/* The start of the last operation below `element`, in seconds. */
static int64_t last_operation(const xmlNode *element)
{
    int64_t last = strtoll(ovnha_xml_get(element, "last-rc-change"), NULL, 10);

    for (const xmlNode *one = element ? element->children : NULL; one; one = one->next) {
        const int64_t at = one->type == XML_ELEMENT_NODE ? last_operation(one) : 0;

        last = at > last ? at : last;
    }
    return last;
}

/* The history begins with the newest event, and keeps failures until a cleanup.  Those
 * before a success are over.  So are those before the node's last operation, because a
 * node that returns is probed.  A manual attempt may have been a test of a healthy node.
 */
static unsigned count_failures(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_node *node)
{
    const xmlNode *history =
        ovnha_xml_child(xmlDocGetRootElement(cluster->documents->mon), "fence_history");
    const xmlNode *status =
        ovnha_xml_child(xmlDocGetRootElement(cluster->documents->cib), "status");
    const int64_t since =
        last_operation(ovnha_xml_child_by_id(status, "node_state", node->id));
    struct ovnha_stamp end;
    unsigned n = 0;

    for (const xmlNode *event = ovnha_xml_child(history, "fence_event"); event;
         event = ovnha_xml_next(event)) {
        if (!ovnha_xml_attribute_is(event, "target", node->name) ||
            !ovnha_stamp_read(ovnha_xml_get(event, "completed"), 0, &end)) {
            continue;
        }
        if (!ovnha_xml_attribute_is(event, "status", "failed") || end.at / 1000 < since) {
            break;
        }
        n += strstr(ovnha_xml_get(event, "client"), "pacemaker-controld") != NULL;
    }
    return n;
}

void ovnha_cli_read_fencing(struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].unclean) {
            cluster->node[i].failed_fencings = count_failures(cluster, &cluster->node[i]);
        }
    }
}

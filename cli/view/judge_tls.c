/* SPDX-License-Identifier: Apache-2.0 */
/* Reports TLS files that are not loaded, or that peers could not use. */
#include "judge_tls.h"

#include <stdio.h>
#include <string.h>

#include "cluster_parts.h"
#include "judge.h"
#include "relay.h"

static void add(struct ovnha_findings *f, enum ovnha_finding_kind kind, const char *owner,
                const char *node, const char *trouble)
{
    ovnha_findings_add(f, OVNHA_WARNING, kind, node, "TLS of %.64s on %.64s: %s", owner,
                       node, trouble);
    ovnha_advise(f, "%s", OVNHA_SEE("Expired certificate"));
}

void ovnha_find_tls_trouble(struct ovnha_findings *f,
                            const struct ovnha_overview_node *node)
{
    if (node->tls_trouble[0]) {
        add(f, OVNHA_FINDING_TLS_FILES, "the databases", node->name, node->tls_trouble);
    }
}

static void find_on_node(struct ovnha_findings *f,
                         const struct ovnha_cli_cluster *cluster, const char *node,
                         const xmlNode *attributes)
{
    char name[300];

    for (const xmlNode *one = ovnha_xml_child(attributes, "nvpair"); one;
         one = ovnha_xml_next(one)) {
        for (size_t i = 0; i < cluster->n_resources; i++) {
            const struct ovnha_cli_resource *resource = &cluster->resource[i];

            snprintf(name, sizeof name, "ovnha-%s-tls-trouble", resource->id);
            if (ovnha_xml_attribute_is(one, "name", name) &&
                !ovnha_xml_attribute_is(one, "value", "none") &&
                ovnha_cli_runs_on(resource, node)) {
                add(f, OVNHA_FINDING_SERVICE_TLS, resource->id, node,
                    ovnha_xml_get(one, "value"));
            }
        }
    }
}

void ovnha_find_service_tls_trouble(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster)
{
    const xmlNode *status =
        cluster->documents
            ? ovnha_xml_child(xmlDocGetRootElement(cluster->documents->cib), "status")
            : NULL;

    for (const xmlNode *state = ovnha_xml_child(status, "node_state"); state;
         state = ovnha_xml_next(state)) {
        find_on_node(f, cluster, ovnha_xml_get(state, "uname"),
                     ovnha_xml_child(ovnha_xml_child(state, "transient_attributes"),
                                     "instance_attributes"));
    }
}

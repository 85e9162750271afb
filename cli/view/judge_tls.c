/* SPDX-License-Identifier: Apache-2.0 */
/* Reports TLS files that are not loaded, or that peers could not use. */
#include "judge_tls.h"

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

void ovnha_find_service_tls_trouble(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *resource = &cluster->resource[i];

        for (size_t k = 0; k < resource->n_on; k++) {
            const char *node = resource->on[k];
            const char *trouble =
                ovnha_cli_condition(cluster, resource, node, "tls-trouble");

            if (trouble) {
                add(f, OVNHA_FINDING_SERVICE_TLS, resource->id, node, trouble);
            }
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the result of the daemons' readiness and TLS checks. */
#include "judge_readiness.h"

#include "judge.h"
#include "relay.h"

bool ovnha_find_not_ready(struct ovnha_findings *f, const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node)
{
    if (!node->not_ready[0]) {
        return false;
    }
    const char *effect =
        ovnha_overview_is_active(o, node) ? "would be unable to restart a crashed server"
        : ovnha_cli_score(node->seen->score) < 0
            ? "could not serve clients, and cannot be promoted"
            : "could not serve clients, and is the last choice for a promotion";

    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_READY, node->name, "%s %s: %s",
                       node->name, effect, node->not_ready);
    ovnha_advise(f, "fix the cause on %s; it is checked again every 5 s", node->name);
    return true;
}

static void find_tls(struct ovnha_findings *f, enum ovnha_finding_kind kind,
                     const char *owner, const char *node, const char *trouble)
{
    ovnha_findings_add(f, OVNHA_WARNING, kind, node, "TLS of %.64s on %.64s: %s", owner,
                       node, trouble);
    ovnha_advise(f, "%s", OVNHA_SEE("Expired certificate"));
}

void ovnha_find_tls_trouble(struct ovnha_findings *f,
                            const struct ovnha_overview_node *node)
{
    if (node->tls_trouble[0]) {
        find_tls(f, OVNHA_FINDING_TLS_FILES, "the databases", node->name,
                 node->tls_trouble);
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
                find_tls(f, OVNHA_FINDING_SERVICE_TLS, resource->id, node, trouble);
            }
        }
    }
}

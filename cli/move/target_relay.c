/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the relay that takes over the chassis together with the virtual IP. */
#include "target_relay.h"

#include "cli/view/relay.h"

/* Returns NULL if the relay serves on that node. */
static const char *find_problem(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_resource *relay, const char *node)
{
    if (!ovnha_cli_runs_on(relay, node)) {
        return "is not running";
    }
    return ovnha_cli_is_cut_off(cluster, relay->id, node) ? "has no database" : NULL;
}

/* If the active node's relay does not serve either, a move makes nothing worse. */
void ovnha_cli_check_target_relay(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node,
                                  struct ovnha_findings *findings)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    for (size_t i = 0; active && i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *relay = &cluster->resource[i];

        if (!ovnha_cli_is_relay_at_virtual_ip(relay)) {
            continue;
        }
        const char *problem = find_problem(cluster, relay, node->name);

        if (!problem) {
            ovnha_say(findings, OVNHA_FINE, "the relay %s is running on %s", relay->id,
                      node->name);
        } else if (!find_problem(cluster, relay, active->name)) {
            ovnha_say(findings, OVNHA_CRITICAL,
                      "the relay %s %s on %s: chassis that use the virtual IP would not "
                      "be served",
                      relay->id, problem, node->name);
            ovnha_advise(findings, "find the cause: ovnha status");
        }
    }
}

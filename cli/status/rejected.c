/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the parameters that have kept their last valid value. */
#include "rejected.h"

#include <string.h>

#include "agent/base/params.h"
#include "cli/view/relay.h"
#include "cli/view/rollout.h"
#include "libovnha/base/shell_word.h"

static bool is_same(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/* The attribute outlives a stop. */
static bool is_current(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_rejection *rejection)
{
    const struct ovnha_cli_resource *resource =
        ovnha_cli_cluster_resource(cluster, rejection->resource);

    return resource && ovnha_cli_runs_on(resource, rejection->node);
}

/* Lists the nodes with the same rejection as entry `i`.  Returns false unless that entry
 * is the first of them. */
static bool list_nodes(const struct ovnha_cli_cluster *cluster, size_t i, char *nodes,
                       size_t size)
{
    const struct ovnha_cli_rejection *one = &cluster->rejection[i];

    nodes[0] = '\0';
    for (size_t k = 0; k < cluster->n_rejections; k++) {
        const struct ovnha_cli_rejection *other = &cluster->rejection[k];
        const size_t length = strlen(nodes);

        if (is_same(other->resource, one->resource) &&
            is_same(other->values, one->values) && is_current(cluster, other)) {
            if (length == 0 && k != i) {
                return false;
            }
            snprintf(nodes + length, size - length, "%s%s", length ? ", " : "",
                     other->node);
        }
    }
    return nodes[0] != '\0';
}

/* A rejected parameter that `ovnha restart` can change node by node, whereas Pacemaker
 * would restart all instances at once; or NULL. */
static const char *find_changed_in_turn(const struct ovnha_cli_rejection *rejection)
{
    for (size_t i = 0; i < ovnha_n_params; i++) {
        const struct ovnha_param *param = &ovnha_params_table[i];

        if (!param->reloadable && !ovnha_cli_param_must_agree(param->name) &&
            ovnha_cli_rejection_names(rejection, param->name)) {
            return param->name;
        }
    }
    return NULL;
}

static void advise(struct ovnha_findings *findings,
                   const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_cli_rejection *rejection)
{
    const char *resource = rejection->resource, *name = find_changed_in_turn(rejection);
    const struct ovnha_cli_resource *found =
        ovnha_cli_cluster_resource(cluster, resource);

    if (name && cluster->db && is_same(resource, cluster->db->id)) {
        ovnha_advise(
            findings,
            "'ovnha doctor' has the reason; correct the value, or omit it for the default: ovnha restart --set %s=VALUE",
            OVNHA_SHELL(name));
    } else if (found && ovnha_cli_is_relay(found)) {
        ovnha_advise(findings, "the node's log has the reason; correct the value");
        ovnha_run(findings, OVNHA_RESTART_IN_TURN, "--resource", resource, "--set",
                  "NAME=VALUE");
    } else {
        ovnha_advise(findings, "the node's log has the reason; correct the value");
        ovnha_by_parameter(findings, resource, "NAME", "VALUE");
    }
}

void ovnha_find_rejected_parameters(struct ovnha_findings *findings,
                                    const struct ovnha_cli_cluster *cluster)
{
    char nodes[200];

    for (size_t i = 0; i < cluster->n_rejections; i++) {
        const struct ovnha_cli_rejection *one = &cluster->rejection[i];

        if (list_nodes(cluster, i, nodes, sizeof nodes)) {
            ovnha_findings_add(findings, OVNHA_WARNING, OVNHA_FINDING_REJECTED_PARAMETER,
                               "", "%s on %s has rejected %s", one->resource, nodes,
                               one->values);
            advise(findings, cluster, one);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds location preferences that make Pacemaker restart running instances. */
#include "judge_preference.h"

#include <string.h>

#include <glib.h>

#include <ovnha/role.h>

/* Pacemaker's stickiness for a clone instance, unless one is set. */
#define DEFAULT_STICKINESS 1

/* Enough to take the role from an active node, whatever the original score was. */
#define ADVISED_SCORE 200

static bool places_instances(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_location *location)
{
    return !location->inactive && location->node[0] &&
           strcmp(location->role, OVNHA_WORD_PROMOTED) != 0 &&
           ovnha_cli_is_named(cluster->db, location->resource);
}

static long preference(const struct ovnha_cli_cluster *cluster, const char *node)
{
    long sum = 0;

    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *location = &cluster->location[i];

        if (places_instances(cluster, location) && strcmp(location->node, node) == 0) {
            sum += ovnha_cli_score(location->score);
        }
    }
    return sum;
}

static bool outweighs_an_instance(const struct ovnha_cli_cluster *cluster,
                                  const char *node)
{
    const char *set = ovnha_cli_meta(cluster->db, "resource-stickiness");
    const long stickiness = set && set[0] ? ovnha_cli_score(set) : DEFAULT_STICKINESS;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *other = &cluster->node[i];

        if (ovnha_cli_role_runs(other->role) &&
            preference(cluster, node) > preference(cluster, other->name) + stickiness) {
            return true;
        }
    }
    return false;
}

void ovnha_find_instance_preferences(struct ovnha_findings *findings,
                                     const struct ovnha_cli_cluster *cluster,
                                     const char *node)
{
    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *one = &cluster->location[i];

        if (!places_instances(cluster, one) || ovnha_cli_score(one->score) <= 0 ||
            (node && strcmp(one->node, node) != 0) ||
            !outweighs_an_instance(cluster, one->node)) {
            continue;
        }
        ovnha_say(
            findings, OVNHA_WARNING,
            "constraint %s prefers %s for the instances: when %s returns, Pacemaker "
            "can restart the databases on the other nodes",
            one->id, one->node, one->node);
        ovnha_advise(findings, "prefer the node for the active role only");
        /* pcs 0.11 and 0.12 have no syntax for a rule in common. */
        g_autofree char *xml = g_markup_printf_escaped(
            "<rsc_location id=\"%s\" rsc=\"%s\" node=\"%s\" role=\"Promoted\" score=\"%d\"/>",
            one->id, cluster->db->top, one->node, ADVISED_SCORE);

        ovnha_by_pcs(findings,
                     "pcs constraint remove %s && cibadmin -C -o constraints -X %s",
                     one->id, xml);
        ovnha_by_crm(findings,
                     "crm configure delete %s && crm configure location %s %s "
                     "role=Promoted %d: %s",
                     one->id, one->id, cluster->db->top, ADVISED_SCORE, one->node);
    }
}

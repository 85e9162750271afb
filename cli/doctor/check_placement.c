/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of where copies may be, and the active among them. */
#include "doctor.h"

#include <string.h>

#include <ovnha/role.h>

#include "cli/view/judge.h"
#include "cli/view/judge_preference.h"
#include "cli/view/own_constraint.h"

/* The active strikes out who has left the cluster, within seconds; where nobody serves,
 * nobody does, and a record is waited for that no host has any more.  Which nodes there
 * are, only a cluster that runs can tell. */
void ovnha_check_members(const struct ovnha_doctor_facts *facts,
                         struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    for (size_t i = 0; i < cluster->record.voters.n && cluster->n_nodes > 0; i++) {
        const char *node = cluster->record.voters.voter[i].node;

        if (ovnha_cli_cluster_node(cluster, node)) {
            continue;
        }
        if (ovnha_cli_cluster_promoted(cluster)) {
            ovnha_say(findings, OVNHA_WARNING,
                      "%s is no longer a cluster node, but ovnha still counts it toward "
                      "the majority of database nodes that a promotion needs",
                      node);
            ovnha_advise(findings, OVNHA_AWAIT_VOTER_REMOVAL);
        } else {
            ovnha_say(findings, OVNHA_WARNING,
                      "%s was removed from the cluster, but ovnha's own quorum for "
                      "promotions still includes it, which can block the next promotion",
                      node);
            ovnha_advise(findings, "run ovnha status to see which nodes are required");
            ovnha_then(findings, "if no node can be promoted without %s", node);
            ovnha_run(findings, OVNHA_ACCEPT_LOSS);
        }
    }
}

void ovnha_check_constraints(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    for (size_t i = 0; i < cluster->n_locations; i++) {
        const struct ovnha_cli_location *location = &cluster->location[i];
        const struct ovnha_cli_ban ban = {
            .constraint = location->id,
            .node = location->node,
            .promoted_only = strcmp(location->role, OVNHA_WORD_PROMOTED) == 0,
            .never = true};

        if (!ovnha_is_left_behind(location->id) || location->inactive ||
            !location->node[0] || !ovnha_cli_is_named(cluster->db, location->resource)) {
            continue;
        }
        if (ovnha_cli_score(location->score) < 0) {
            ovnha_find_ban(findings, OVNHA_WARNING, &ban, cluster->db->id);
        } else {
            ovnha_find_preference(findings, OVNHA_WARNING, location, cluster->db->id);
        }
    }
}

void ovnha_check_preferences(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    ovnha_find_instance_preferences(findings, facts->cluster, NULL);
}

void ovnha_check_cut_off_move(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    for (size_t i = 0; i < cluster->n_own_locations; i++) {
        ovnha_find_own_constraint(findings, OVNHA_WARNING, &cluster->own_location[i]);
    }
    ovnha_find_reinit_requests(findings, cluster);
}

void ovnha_check_migration_threshold(const struct ovnha_doctor_facts *facts,
                                     struct ovnha_findings *findings)
{
    const char *threshold = ovnha_cli_meta(facts->cluster->db, "migration-threshold");
    const char *forgotten = ovnha_cli_meta(facts->cluster->db, "failure-timeout");
    const long limit = ovnha_cli_score(threshold);

    if (limit == 0 || limit == OVNHA_CLI_INFINITE || ovnha_cli_msec(forgotten) > 0) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "migration-threshold is %s, but failure-timeout is not set: a node that "
              "reaches the threshold cannot run the databases until an administrator "
              "cleans up the failures",
              threshold);
    ovnha_by_instance_meta(findings, facts, "failure-timeout", "10min");
}

void ovnha_check_stickiness(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const char *name = "resource-stickiness";
    const bool set =
        ovnha_cli_pairs_get(&db->meta, name) || ovnha_cli_pairs_get(&db->top_meta, name);

    if (ovnha_cli_score(ovnha_cli_meta(db, name)) < OVNHA_CLI_INFINITE) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "resource-stickiness is INFINITY: it overrides location preferences, and "
              "instances do not move back to a preferred node");
    if (set) {
        ovnha_by_instance_meta(findings, facts, "resource-stickiness", "1");
    } else {
        ovnha_by_pcs(findings, "pcs resource defaults update resource-stickiness=1");
        ovnha_by_crm(findings, "crm configure rsc_defaults resource-stickiness=1");
    }
}

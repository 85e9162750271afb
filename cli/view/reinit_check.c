/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a node's databases may be replaced with the active server's. */
#include "reinit_check.h"

#include <string.h>

#include "judge.h"
#include "judge_guard.h"
#include "judge_synchronous.h"
#include "move_constraint.h"
#include "own_constraint.h"

static bool is_in_sync(const struct ovnha_cli_cluster *cluster, const char *node)
{
    return ovnha_repl_is_listed(&cluster->record, node);
}

static bool check_active(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);
    const struct ovnha_repl_state *record = &cluster->record;

    if (node->role == OVNHA_CLI_PROMOTED) {
        ovnha_say(f, OVNHA_CRITICAL, "%s is the active node", node->name);
        ovnha_advise(f, "move the active role first");
        ovnha_run(f, OVNHA_SWITCH_OVER);
    } else if (!active || !active->online || active->unclean || active->failed ||
               active->pending_op[0] || active->score[0] == '-') {
        ovnha_say(
            f, OVNHA_CRITICAL,
            "there is no healthy active node, so %s may have the only intact databases",
            node->name);
        ovnha_advise(f, "restore service first: ovnha status");
    } else if (ovnha_repl_exists(record) &&
               (strcmp(record->active, active->name) != 0 || record->attempt_node[0] ||
                !is_in_sync(cluster, active->name))) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "%s is promoted, but ovnha has not recorded it as the active node, so "
                  "%s may have the only intact databases",
                  active->name, node->name);
        ovnha_advise(f, "wait for the promotion to finish: ovnha status");
    } else {
        return true;
    }
    return false;
}

static bool is_only_replica(const struct ovnha_cli_cluster *cluster, const char *node)
{
    return is_in_sync(cluster, node) && cluster->record.in_sync.n <= 2;
}

void ovnha_reinit_check(const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    const struct ovnha_cli_location *move = ovnha_cli_move_of(cluster);

    if (!cluster->quorate) {
        ovnha_find_no_quorum(f, cluster);
        return;
    }
    if (!check_active(cluster, node, f)) {
        return;
    }
    if (!node->online || node->unclean || node->pending) {
        (void)ovnha_find_absence(f, OVNHA_CRITICAL, cluster, node);
    }
    (void)ovnha_find_unmanaged(f, OVNHA_CRITICAL, cluster, node);
    ovnha_find_unguarded(f, cluster);
    if (move && !move->inactive) {
        ovnha_find_own_constraint(f, OVNHA_CRITICAL, move);
    }
    if (is_only_replica(cluster, node->name)) {
        ovnha_say(f, OVNHA_WARNING,
                  "%s is the only replica in sync: no node can take over until it has "
                  "been rebuilt",
                  node->name);
    }
    ovnha_find_strict_hold(f, OVNHA_WARNING, cluster, node->name);
}

void ovnha_reinit_check_files(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_node *node, const json_t *answer,
                              struct ovnha_findings *f)
{
    const char *active = ovnha_cli_cluster_promoted(cluster)->name, *db;
    json_t *databases = json_object_get(answer, "databases"), *database;

    if (!databases) {
        ovnha_say(
            f, is_only_replica(cluster, node->name) ? OVNHA_CRITICAL : OVNHA_WARNING,
            "the database files of the active node %s could not be checked", active);
        ovnha_advise(f, "run this command as root on %s", active);
        return;
    }
    if (!json_is_true(json_object_get(answer, "serving"))) {
        ovnha_say(f, OVNHA_CRITICAL, "%s is promoted but is not serving clients", active);
        ovnha_advise(f, "restore service first: ovnha status");
    }
    json_object_foreach(databases, db, database)
    {
        const char *problem = json_string_value(json_object_get(database, "problem"));

        if (problem) {
            ovnha_say(
                f, OVNHA_CRITICAL,
                "%s may have the only intact %s database: on the active node %s, %s",
                node->name, db, active, problem);
            ovnha_advise(f, "wait until that file is repaired, or");
            ovnha_run(f, OVNHA_SWITCH_OVER);
        }
    }
}

const char *ovnha_reinit_obstacle(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node, const char *own)
{
    if (node->standby) {
        return "it is in standby";
    }
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];

        if (ban->never && !ban->promoted_only && strcmp(ban->node, node->name) == 0 &&
            ovnha_cli_is_named(cluster->db, ban->resource) &&
            strncmp(ban->constraint, own, strlen(own)) != 0) {
            return "a location constraint bans the resource from it";
        }
    }
    return NULL;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the progress of a move. */
#include "move.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include <ovnha/role.h>

#include "cli/base/text_codes.h"

/*
 * How far it is.
 */

static bool followers_are_there(const struct ovnha_cli_cluster *before,
                                const struct ovnha_cli_cluster *now, const char *to,
                                char why[300])
{
    for (size_t i = 0; i < now->n_resources; i++) {
        const struct ovnha_cli_resource *one = &now->resource[i];
        const struct ovnha_cli_resource *was =
            ovnha_cli_cluster_resource(before, one->id);

        if (one->with_promoted && was && was->n_on > 0 &&
            (one->n_on != 1 || strcmp(one->on[0], to) != 0)) {
            snprintf(why, 300, "%s is not running on %s yet", one->id, to);
            return false;
        }
    }
    return true;
}

static bool servers_are_up(const struct ovnha_cli_cluster *before,
                           const struct ovnha_cli_cluster *now, char why[300])
{
    for (size_t i = 0; i < before->n_nodes; i++) {
        const struct ovnha_cli_node *node =
            ovnha_cli_cluster_node(now, before->node[i].name);

        if (!ovnha_cli_role_runs(before->node[i].role) || !node || !node->online ||
            node->standby) {
            continue;
        }
        if (!ovnha_cli_role_runs(node->role) || node->pending_op[0]) {
            snprintf(why, 300, "waiting for the databases on %s, which are %s",
                     node->name, node->pending_op[0] ? node->pending_op : "stopped");
            return false;
        }
    }
    return true;
}

/* A promoted node's score is published a moment after its promote has ended.  Until then
 * nothing but the constraint keeps the role from one that has a higher score still. */
static bool would_stay(const struct ovnha_cli_cluster *now,
                       const struct ovnha_cli_node *target, char why[300])
{
    for (size_t i = 0; i < now->n_nodes; i++) {
        const struct ovnha_cli_node *node = &now->node[i];

        if (ovnha_cli_role_runs(node->role) &&
            ovnha_cli_score(node->score) > ovnha_cli_score(target->score)) {
            snprintf(why, 300, "%s still has a higher promotion score (%s) than %s (%s)",
                     node->name, node->score, target->name,
                     target->score[0] ? target->score : "not set");
            return false;
        }
    }
    return true;
}

static bool is_known(const struct ovnha_cli_cluster *before,
                     const struct ovnha_cli_failure *f)
{
    for (size_t i = 0; i < before->n_failures; i++) {
        const struct ovnha_cli_failure *old = &before->failure[i];

        if (strcmp(old->node, f->node) == 0 && strcmp(old->resource, f->resource) == 0 &&
            strcmp(old->task, f->task) == 0 && strcmp(old->when, f->when) == 0) {
            return true;
        }
    }
    return false;
}

/* A new failure on that node: of the databases, or of the start of what follows them. */
static const struct ovnha_cli_failure *new_failure(const struct ovnha_cli_cluster *before,
                                                   const struct ovnha_cli_cluster *now,
                                                   const char *node)
{
    for (size_t i = 0; i < now->n_failures; i++) {
        const struct ovnha_cli_failure *f = &now->failure[i];
        const struct ovnha_cli_resource *failed =
            ovnha_cli_cluster_resource(now, f->resource);
        const bool matters =
            strcmp(f->resource, now->db->id) == 0 ||
            (failed && failed->with_promoted && strcmp(f->task, "start") == 0);

        if (matters && !is_known(before, f) && strcmp(f->node, node) == 0) {
            return f;
        }
    }
    return NULL;
}

enum ovnha_cli_move_state ovnha_cli_move_judge(const struct ovnha_cli_cluster *before,
                                               const struct ovnha_cli_cluster *now,
                                               const char *to, char why[300])
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(now);
    const struct ovnha_cli_node *former = ovnha_cli_cluster_promoted(before);
    const struct ovnha_cli_node *target = ovnha_cli_cluster_node(now, to);
    const struct ovnha_cli_failure *failure = new_failure(before, now, to);

    why[0] = '\0';
    if (!target || !target->online) {
        snprintf(why, 300, "%s has left the cluster", to);
    } else if (failure && strcmp(failure->resource, now->db->id) != 0) {
        snprintf(why, 300, "%s failed to start on %s: %s", failure->resource, to,
                 failure->reason);
    } else if (failure) {
        snprintf(why, 300, "%s on %s failed: %s", failure->task, to, failure->reason);
    } else if (!now->quorate) {
        snprintf(why, 300, "the cluster has lost quorum");
    } else if (promoted && promoted != target &&
               (!former || strcmp(promoted->name, former->name) != 0)) {
        snprintf(why, 300, "Pacemaker has promoted %s instead", promoted->name);
    }
    if (why[0]) {
        return OVNHA_CLI_STRAYED;
    }
    if (promoted != target) {
        snprintf(why, 300, "%s is not promoted yet", to);
        return OVNHA_CLI_MOVING;
    }
    return followers_are_there(before, now, to, why) &&
                   servers_are_up(before, now, why) && would_stay(now, target, why)
               ? OVNHA_CLI_MOVED
               : OVNHA_CLI_MOVING;
}

/* A degraded result lasts until the next monitor.  An old one therefore counts only for
 * an instance that already ran without a score. */
static const struct ovnha_cli_failure *
lasting_failure(const struct ovnha_cli_cluster *before,
                const struct ovnha_cli_cluster *now, const struct ovnha_cli_node *node)
{
    const struct ovnha_cli_node *was = ovnha_cli_cluster_node(before, node->name);
    const bool was_stuck = was && ovnha_cli_role_runs(was->role) &&
                           ovnha_cli_score(was->score) == -OVNHA_CLI_INFINITE;

    for (size_t i = 0; i < now->n_failures; i++) {
        const struct ovnha_cli_failure *f = &now->failure[i];

        if (strcmp(f->node, node->name) != 0 || !ovnha_cli_is_named(now->db, f->resource)) {
            continue;
        }
        if (ovnha_cli_role_runs(node->role)
                ? (ovnha_exit_is_schema_conflict(f->reason) ||
                   ovnha_exit_cause(f->reason) == OVNHA_EXIT_FAILED_DISK) &&
                      (was_stuck || !is_known(before, f))
                : strcmp(f->task, "start") == 0 &&
                      (node->failcount >= OVNHA_CLI_INFINITE || !is_known(before, f))) {
            return f;
        }
    }
    return NULL;
}

bool ovnha_cli_cannot_sync(const struct ovnha_cli_cluster *before,
                           const struct ovnha_cli_cluster *now, const char *node,
                           char why[300])
{
    const struct ovnha_cli_node *one = ovnha_cli_cluster_node(now, node);
    const struct ovnha_cli_failure *failure =
        one && one->online ? lasting_failure(before, now, one) : NULL;

    if (failure && !ovnha_cli_role_runs(one->role) && is_known(before, failure)) {
        snprintf(why, 300, "%.64s cannot start until an earlier failure is cleaned up (%.160s)",
                 node, failure->reason);
        return true;
    }
    if (failure) {
        snprintf(why, 300, "%s %s: %s", node,
                 ovnha_cli_role_runs(one->role) ? "cannot get in sync" : "failed to start",
                 failure->reason);
        return true;
    }
    for (size_t i = 0; i < now->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &now->ban[i];

        if (ban->never && !ban->promoted_only && strcmp(ban->node, node) == 0 &&
            ovnha_cli_is_named(now->db, ban->resource)) {
            snprintf(why, 300, "constraint %s bans the databases from %s",
                     ban->constraint, node);
            return true;
        }
    }
    return false;
}

/*
 * What happens.
 */

static void node_events(const struct ovnha_cli_node *earlier,
                        const struct ovnha_cli_node *now, ovnha_cli_say *say,
                        struct ovnha_cli_work *to)
{
    static const char *const roles[] = {[OVNHA_CLI_NOTHING] = "off",
                                        [OVNHA_CLI_STOPPED] = "stopped",
                                        [OVNHA_CLI_STARTED] = "started",
                                        [OVNHA_CLI_UNPROMOTED] = "a replica",
                                        [OVNHA_CLI_PROMOTED] = "the active node"};

    if (earlier->online != now->online) {
        say(to, "%s %s the cluster", now->name, now->online ? "has joined" : "has left");
    }
    if (earlier->standby != now->standby) {
        say(to, "%s is %s", now->name, now->standby ? "in standby" : "out of standby");
    }
    if (now->pending_op[0] && strcmp(earlier->pending_op, now->pending_op) != 0) {
        say(to, "%s: %s", now->name, now->pending_op);
    }
    /* While an operation is under way Pacemaker may not know the role, and says stopped.
     */
    if (earlier->role != now->role && now->role != OVNHA_CLI_NOTHING &&
        (now->role != OVNHA_CLI_STOPPED || now->standby)) {
        say(to, "%s is %s", now->name, roles[now->role]);
    }
}

void ovnha_cli_move_events(const struct ovnha_cli_cluster *earlier,
                           const struct ovnha_cli_cluster *now, ovnha_cli_say *say,
                           struct ovnha_cli_work *to)
{
    for (size_t i = 0; i < now->n_nodes; i++) {
        const struct ovnha_cli_node *node =
            ovnha_cli_cluster_node(earlier, now->node[i].name);

        if (node) {
            node_events(node, &now->node[i], say, to);
        }
    }
    for (size_t i = 0; i < now->n_resources; i++) {
        const struct ovnha_cli_resource *one = &now->resource[i];
        const struct ovnha_cli_resource *was =
            ovnha_cli_cluster_resource(earlier, one->id);
        const char *is = one->n_on ? one->on[0] : "";

        if (one->with_promoted && was && strcmp(was->n_on ? was->on[0] : "", is) != 0) {
            say(to, is[0] ? "%s is running on %s" : "%s is stopped", one->id, is);
        }
    }
}

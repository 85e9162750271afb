/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether and in which order the instances are restarted. */
#include "restart_check.h"

#include <string.h>

#include <ovnha/text.h>

#include "cli/view/judge.h"
#include "cli/view/judge_guard.h"
#include "cli/view/judge_preference.h"
#include "cli/view/judge_synchronous.h"
#include "cli/view/own_constraint.h"
#include "cli/view/relay.h"
#include "move.h"
#include "preflight.h"

static size_t find(const struct ovnha_restart_queue *queue,
                   const struct ovnha_cli_cluster *cluster, const char *node)
{
    const char *instance = ovnha_cli_name_in_rules(cluster, node);
    size_t i = 0;

    while (i < queue->n && strcmp(queue->instance[i], instance) != 0) {
        i++;
    }
    return i;
}

bool ovnha_restart_has(const struct ovnha_restart_queue *queue,
                       const struct ovnha_cli_cluster *cluster, const char *node)
{
    return find(queue, cluster, node) < queue->n;
}

void ovnha_restart_add(struct ovnha_restart_queue *queue,
                       const struct ovnha_cli_cluster *cluster, const char *node)
{
    if (queue->n < OVNHA_NODES_MAX) {
        ovnha_text_copy(queue->instance[queue->n++], OVNHA_NODE_SIZE,
                        ovnha_cli_name_in_rules(cluster, node));
    }
}

void ovnha_restart_remove(struct ovnha_restart_queue *queue,
                          const struct ovnha_cli_cluster *cluster, const char *node)
{
    const size_t i = find(queue, cluster, node);

    if (i < queue->n) {
        memmove(queue->instance[i], queue->instance[--queue->n], OVNHA_NODE_SIZE);
    }
}

static bool is_out_of_sync(const struct ovnha_cli_cluster *cluster, const char *node)
{
    return ovnha_repl_exists(&cluster->record) &&
           !ovnha_repl_is_listed(&cluster->record, node);
}

bool ovnha_restart_lacks_database(const struct ovnha_cli_cluster *cluster,
                                  const char *node)
{
    return ovnha_cli_condition(cluster, cluster->db, node, "no-database") != NULL;
}

static bool has_failed(const struct ovnha_cli_node *node)
{
    return !ovnha_cli_role_runs(node->role) && node->failcount >= OVNHA_CLI_INFINITE;
}

bool ovnha_restart_is_last_working(const struct ovnha_cli_cluster *cluster,
                                   const char *node)
{
    bool has_broken = false;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *one = &cluster->node[i];

        if (has_failed(one) || ovnha_restart_lacks_database(cluster, one->name)) {
            has_broken = true;
        } else if (ovnha_cli_role_runs(one->role) && strcmp(one->name, node) != 0) {
            return false;
        }
    }
    return has_broken && ovnha_cli_runs_on(cluster->db, node) &&
           !ovnha_restart_lacks_database(cluster, node);
}

static bool is_active(const struct ovnha_cli_cluster *databases, const char *node)
{
    const struct ovnha_cli_node *one = ovnha_cli_cluster_node(databases, node);

    return one && one->role == OVNHA_CLI_PROMOTED;
}

bool ovnha_restart_needs_switchover(const struct ovnha_cli_cluster *databases,
                                    const char *id, const char *node)
{
    struct ovnha_cli_cluster view;

    if (!is_active(databases, node)) {
        return false;
    }
    ovnha_cli_cluster_view_on(databases, node, &view);
    const struct ovnha_cli_resource *one = ovnha_cli_cluster_resource(&view, id);
    const bool needs = one && (one == view.db || one->with_promoted ||
                               ovnha_cli_is_relay_at_virtual_ip(one));

    ovnha_cli_cluster_free_view(&view);
    return needs;
}

static int rank(const struct ovnha_cli_cluster *cluster,
                const struct ovnha_cli_cluster *databases, const char *node)
{
    if (is_active(databases, node)) {
        return 2;
    }
    return is_out_of_sync(cluster, node) || ovnha_restart_lacks_database(cluster, node)
               ? 0
               : 1;
}

const struct ovnha_cli_node *ovnha_restart_next(const struct ovnha_restart_queue *queue,
                                                const struct ovnha_cli_cluster *cluster,
                                                const struct ovnha_cli_cluster *databases)
{
    const struct ovnha_cli_node *next = NULL;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_role_runs(node->role) &&
            ovnha_restart_has(queue, cluster, node->name) &&
            (!next || rank(cluster, databases, node->name) <
                          rank(cluster, databases, next->name))) {
            next = node;
        }
    }
    return next;
}

/* Each node returns once, and Pacemaker would then restart the active node, too. */
static void check_instance_preferences(const struct ovnha_cli_cluster *cluster,
                                       const char *node, struct ovnha_findings *f)
{
    struct ovnha_findings found = {0};

    ovnha_find_instance_preferences(&found, cluster, node);
    for (size_t i = 0; i < found.n; i++) {
        found.worst = found.finding[i].severity = OVNHA_CRITICAL;
    }
    ovnha_findings_take(f, &found, OVNHA_FINE);
}

static void check_active(const struct ovnha_cli_cluster *cluster, const char *active,
                         struct ovnha_findings *f)
{
    const char *successor = ovnha_cli_preflight_successor(cluster, active);

    if (successor[0] && ovnha_cli_role_returns(cluster, active, successor)) {
        ovnha_say(f, OVNHA_FINE,
                  "a constraint prefers %s, so the active role will return to it in a "
                  "second switchover",
                  active);
    }
}

bool ovnha_restart_can_stop(const struct ovnha_restart_queue *queue,
                            const struct ovnha_cli_cluster *cluster,
                            struct ovnha_findings *f)
{
    const struct ovnha_cli_location *other =
        ovnha_cli_constraint_of(cluster, OVNHA_CLI_TO_RESTART);
    bool can_stop = !other || other->inactive;

    if (!can_stop) {
        ovnha_find_own_constraint(f, OVNHA_CRITICAL, other);
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_restart_has(queue, cluster, node->name) &&
            ovnha_find_unmanaged(f, OVNHA_CRITICAL, cluster, node)) {
            can_stop = false;
        }
    }
    return can_stop;
}

/* A repeated command must not give a harmful value or program to one node after another.
 */
void ovnha_restart_check_service(const struct ovnha_restart_queue *queue,
                                 const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_rollout *rollout,
                                 bool sets_values, const char *next,
                                 struct ovnha_findings *f)
{
    for (size_t i = 0; i < cluster->n_nodes && queue->n > 0; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_restart_has(queue, cluster, node->name)) {
            continue;
        }
        if (rollout->n > 0 &&
            !ovnha_cli_rollout_is_pending(cluster, rollout, node->name) &&
            (ovnha_restart_lacks_database(cluster, node->name) ||
             node->failcount >= OVNHA_CLI_INFINITE)) {
            ovnha_say(f, OVNHA_CRITICAL, "%s does not work with the new values on %s",
                      cluster->db->id, node->name);
            ovnha_advise(f, "for the cause and the way back: ovnha status");
        } else if (!sets_values && has_failed(node)) {
            ovnha_say(f, OVNHA_CRITICAL,
                      "%s has failed on %s, and may not start again on the other nodes",
                      cluster->db->id, node->name);
            ovnha_advise(f, "repair that instance first; for the cause: ovnha status");
        }
    }
    if (next && ovnha_restart_is_last_working(cluster, next)) {
        ovnha_say(f, OVNHA_CRITICAL, "%s works only on %s, where it would stop",
                  cluster->db->id, next);
        ovnha_advise(f, "wait for the other instances, or repair them: ovnha status");
    }
}

void ovnha_restart_check(const struct ovnha_restart_queue *queue,
                         const struct ovnha_cli_cluster *cluster,
                         struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);
    const struct ovnha_cli_node *next = ovnha_restart_next(queue, cluster, cluster);
    const bool moves = active && ovnha_restart_has(queue, cluster, active->name);

    if (!next) {
        return;
    }
    ovnha_find_unguarded(f, cluster);
    ovnha_cli_preflight_leave(cluster, moves ? active->name : next->name, f);
    if (moves) {
        check_active(cluster, active->name, f);
    }
    ovnha_find_strict_hold(f, OVNHA_WARNING, cluster, moves ? active->name : next->name);
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_role_runs(node->role) &&
            ovnha_restart_has(queue, cluster, node->name)) {
            check_instance_preferences(cluster, node->name, f);
        }
    }
}

/* With fewer instances than nodes, Pacemaker starts the stopped one on a spare node. */
size_t ovnha_restart_awaited(const struct ovnha_restart_queue *queue,
                             const struct ovnha_cli_cluster *before,
                             const struct ovnha_cli_cluster *stopped, const char *node,
                             const char *awaited[OVNHA_NODES_MAX])
{
    const bool has_moved = ovnha_cli_cluster_count_running(stopped) >=
                           ovnha_cli_cluster_count_running(before);
    size_t n = 0;

    for (size_t i = 0; i < before->n_nodes && n < OVNHA_NODES_MAX; i++) {
        const char *name = before->node[i].name;
        const struct ovnha_cli_node *now = ovnha_cli_cluster_node(stopped, name);

        if (strcmp(name, node) == 0 ? !has_moved
                                    : now && ovnha_cli_role_runs(now->role) &&
                                          !(ovnha_restart_has(queue, before, name) &&
                                            is_out_of_sync(before, name))) {
            awaited[n++] = name;
        }
    }
    return n;
}

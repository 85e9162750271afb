/* SPDX-License-Identifier: Apache-2.0 */
/* Restarts relays and a separate ovn-northd, one node at a time. */
#include "restart_services.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/base/progress.h"
#include "cli/view/judge.h"
#include "cli/view/relay.h"
#include "cli/view/takeover.h"
#include "move.h"
#include "mover.h"

#define LOOK_MS 400

/* The time that a wait leaves for the checks that follow it. */
#define CHECKS_MS 10000

/* An idle relay gets its first transaction ID a second after it has loaded the rows
 * (feeder/README.md).  No chassis can resume there before that. */
#define FIRST_ID_MS 1500

struct ovnha_restart_service {
    struct ovnha_restart_service *next;
    struct ovnha_restart restart;
    struct ovnha_cli_cluster first; /* at the beginning */
    bool is_early;                  /* it restarts with the databases of each node */
    bool is_skipped;                /* Pacemaker does not manage all its instances */
};

/* Makes `work` apply to another resource, until the caller restores the result. */
static const struct ovnha_cli *select_resource(struct ovnha_cli_work *work,
                                               const char *id, struct ovnha_cli *copy)
{
    const struct ovnha_cli *former = work->cli;

    *copy = *former;
    copy->resource = id;
    work->cli = copy;
    return former;
}

static int look_at(struct ovnha_cli_work *work, const char *id,
                   struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli cli;
    const struct ovnha_cli *former = select_resource(work, id, &cli);
    const bool is_known = ovnha_cli_look_when_idle(work, cluster);

    work->cli = former;
    return is_known ? EXIT_OK : EXIT_UNKNOWN;
}

/*
 * Decisions.  `cluster` is read for the service.  `databases` is read for them, and is
 * empty if the cluster has none.
 */

static bool lacks_database(const struct ovnha_cli_cluster *cluster, const char *node)
{
    return ovnha_cli_condition(cluster, cluster->db, node, "no-database") != NULL;
}

static bool has_failed(const struct ovnha_cli_node *node)
{
    return !ovnha_cli_role_runs(node->role) && node->failcount >= OVNHA_CLI_INFINITE;
}

/* Whether the instance on `node` works, and there are others, of which none does. */
static bool is_last_working(const struct ovnha_cli_cluster *cluster, const char *node)
{
    bool has_broken = false;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *one = &cluster->node[i];

        if (has_failed(one) || lacks_database(cluster, one->name)) {
            has_broken = true;
        } else if (ovnha_cli_role_runs(one->role) && strcmp(one->name, node) != 0) {
            return false;
        }
    }
    return has_broken && ovnha_cli_runs_on(cluster->db, node) &&
           !lacks_database(cluster, node);
}

static bool is_active(const struct ovnha_cli_cluster *databases, const char *node)
{
    const struct ovnha_cli_node *one = ovnha_cli_cluster_node(databases, node);

    return one && one->role == OVNHA_CLI_PROMOTED;
}

static bool is_not_ready(const struct ovnha_cli_cluster *databases, const char *node)
{
    const struct ovnha_cli_node *one = ovnha_cli_cluster_node(databases, node);

    return one && ovnha_cli_impediments(databases, one) & OVNHA_IS_NOT_READY;
}

/* Whether a stop of the service on `node` would make the role move. */
static bool needs_switchover(const struct ovnha_cli_cluster *databases, const char *id,
                             const char *node)
{
    struct ovnha_cli_cluster view;
    bool needs = false;

    if (!is_active(databases, node)) {
        return false;
    }
    ovnha_cli_cluster_view_on(databases, node, &view);
    for (size_t i = 0; i < view.n_resources; i++) {
        const struct ovnha_cli_resource *one = &view.resource[i];

        needs |= strcmp(one->id, id) == 0 &&
                 (one->with_promoted || ovnha_cli_is_relay_at_virtual_ip(one));
    }
    ovnha_cli_cluster_free_view(&view);
    return needs;
}

/* An instance without its database is first, and that of the active node is last. */
static const char *choose_next(const struct ovnha_restart *restart,
                               const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_cluster *databases)
{
    const char *next = NULL;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *node = cluster->node[i].name;

        if (ovnha_cli_role_runs(cluster->node[i].role) &&
            ovnha_restart_has(&restart->queue, cluster, node) &&
            (!next || is_active(databases, next) ||
             (lacks_database(cluster, node) && !is_active(databases, node)))) {
            next = node;
        }
    }
    return next;
}

/* A repeated command must not give a harmful value or program to one node after another.
 * `next` is the node whose instance stops next, or NULL. */
static void check_instances(const struct ovnha_restart *restart,
                            const struct ovnha_cli_cluster *cluster, const char *next,
                            struct ovnha_findings *f)
{
    const struct ovnha_cli_location *other =
        ovnha_cli_constraint_of(cluster, OVNHA_CLI_TO_RESTART);

    if (other && !other->inactive) {
        ovnha_restart_find_other(f, other);
    }
    for (size_t i = 0; i < cluster->n_nodes && restart->queue.n > 0; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_restart_has(&restart->queue, cluster, node->name)) {
            (void)ovnha_find_unmanaged(f, OVNHA_CRITICAL, cluster, node);
        } else if (restart->rollout.n > 0 &&
                   !ovnha_cli_rollout_is_pending(cluster, &restart->rollout,
                                                 node->name) &&
                   (lacks_database(cluster, node->name) ||
                    node->failcount >= OVNHA_CLI_INFINITE)) {
            ovnha_say(f, OVNHA_CRITICAL, "%s does not work with the new values on %s",
                      cluster->db->id, node->name);
            ovnha_advise(f, "for the cause and the way back: ovnha status");
        } else if (restart->work->cli->n_sets == 0 && has_failed(node)) {
            ovnha_say(f, OVNHA_CRITICAL,
                      "%s has failed on %s, and may not start again on the other nodes",
                      cluster->db->id, node->name);
            ovnha_advise(f, "repair that instance first; for the cause: ovnha status");
        }
    }
    if (next && is_last_working(cluster, next)) {
        ovnha_say(f, OVNHA_CRITICAL, "%s works only on %s, where it would stop",
                  cluster->db->id, next);
        ovnha_advise(f, "wait for the other instances, or repair them: ovnha status");
    }
}

/* Returns false while it is worth waiting.  `why` is "" if the instances serve. */
static bool has_settled(const struct ovnha_restart_turn *turn,
                        const struct ovnha_cli_cluster *now, char why[300])
{
    for (size_t i = 0; i < turn->n_awaited; i++) {
        if (ovnha_cli_cannot_sync(&turn->stopped, now, turn->awaited[i], why)) {
            return true;
        }
    }
    snprintf(why, 300, "%.100s has not started again", now->db->id);
    for (size_t i = 0; i < now->n_nodes; i++) {
        const char *node = now->node[i].name;

        if (now->node[i].pending_op[0]) {
            return false;
        }
        if (lacks_database(now, node) &&
            !(turn->restart->work->cli->force && lacks_database(turn->before, node)) &&
            !ovnha_restart_has(&turn->restart->queue, now, node)) {
            snprintf(why, 300, "%.100s on %.100s has no database", now->db->id, node);
            return ovnha_cli_is_cut_off(now, now->db->id, node);
        }
    }
    if (now->db->n_on >= turn->before->db->n_on) {
        why[0] = '\0';
    }
    return !why[0];
}

/*
 * One instance.
 */

static int await_start(const struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char why[300] = "a Pacemaker transition is in progress";
    bool is_settled = false;

    ovnha_activity_step("Waiting for %s to have its database", turn->before->db->id);
    while (!is_settled && ovnha_cli_pause(work, LOOK_MS)) {
        struct ovnha_cli_cluster now = {0};

        is_settled =
            ovnha_cli_glance(work, &now) &&
            strcmp(ovnha_cli_cluster_state(now.dc, ovnha_cli_work_limit(work), now.state),
                   "S_IDLE") == 0 &&
            has_settled(turn, &now, why);
        ovnha_cli_cluster_free(&now);
    }
    return why[0] ? ovnha_restart_give_up(work, why) : EXIT_OK;
}

/* An instance that has left with the role only needs its former values removed. */
static int restart_instance(struct ovnha_restart_turn *turn)
{
    struct ovnha_restart *restart = turn->restart;
    int code = EXIT_OK;

    if (ovnha_cli_runs_on(turn->before->db, turn->node)) {
        code = ovnha_restart_stop_and_start(turn);
    } else if (restart->rollout.n > 0) {
        code = ovnha_restart_write_values(restart, "");
        for (; turn->n_awaited < turn->before->db->n_on &&
               turn->n_awaited < OVNHA_NODES_MAX;
             turn->n_awaited++) {
            turn->awaited[turn->n_awaited] = turn->before->db->on[turn->n_awaited];
        }
    }
    if (code == EXIT_OK) {
        ovnha_restart_remove(&restart->queue, turn->before, turn->node);
        code = await_start(turn);
    }
    return code == EXIT_OK && restart->rollout.n > 0 ? ovnha_restart_check_values(turn)
                                                     : code;
}

static int follow_move(struct ovnha_cli_work *work, int moved, void *aux)
{
    struct ovnha_restart_turn turn = *(struct ovnha_restart_turn *)aux;
    const char *id = turn.restart->rollout.service;
    struct ovnha_cli_cluster now = {0};
    struct ovnha_cli cli;
    const struct ovnha_cli *former = select_resource(work, id, &cli);
    int code = ovnha_restart_check_move(work, moved);

    turn.before = &now;
    if (code == EXIT_OK) {
        code = ovnha_cli_glance(work, &now)
                   ? restart_instance(&turn)
                   : ovnha_restart_give_up(work, "Pacemaker is not responding");
    }
    if (code == EXIT_OK) {
        ovnha_cli_tell(work, "%s of %s has restarted", id, turn.node);
        (void)ovnha_cli_pause(work, FIRST_ID_MS);
    }
    work->cli = former;
    ovnha_cli_cluster_free(&turn.stopped);
    ovnha_cli_cluster_free(&now);
    return code;
}

/* The node's daemon has lowered its score while the relay was away. */
static int await_readiness(struct ovnha_cli_work *work, const char *node)
{
    char why[300];
    bool is_ready;

    do {
        struct ovnha_cli_cluster now = {0};

        is_ready = ovnha_cli_glance(work, &now) && !is_not_ready(&now, node);
        ovnha_cli_cluster_free(&now);
    } while (!is_ready && ovnha_cli_pause(work, LOOK_MS));
    snprintf(why, sizeof why, "%s could not serve clients yet", node);
    return is_ready ? EXIT_OK : ovnha_restart_give_up(work, why);
}

static int take_turn(struct ovnha_restart *restart,
                     const struct ovnha_cli_cluster *databases, const char *node)
{
    struct ovnha_cli_work *work = restart->work;
    struct ovnha_restart_turn turn = {.restart = restart, .node = node};
    const struct ovnha_cli_sequel sequel = {follow_move, &turn};
    struct ovnha_cli cli;

    if (!databases->db) {
        return follow_move(work, EXIT_OK, &turn);
    }
    const struct ovnha_cli *former = select_resource(work, databases->db->id, &cli);
    int code = needs_switchover(databases, restart->rollout.service, node)
                   ? ovnha_cli_move_away(work, databases, node, &sequel)
                   : follow_move(work, EXIT_OK, &turn);

    if (code == EXIT_OK && !cli.force && !is_not_ready(databases, node)) {
        code = await_readiness(work, node);
    }
    work->cli = former;
    return code;
}

/*
 * One service.
 */

static int look_at_databases(struct ovnha_cli_work *work,
                             const struct ovnha_cli_cluster *cluster,
                             struct ovnha_cli_cluster *databases)
{
    const struct ovnha_cli_resource *resource =
        ovnha_cli_databases_of(cluster, cluster->db);

    return resource ? look_at(work, resource->id, databases) : EXIT_OK;
}

/* An instance can move when it stops, so the other nodes get the new values first. */
static int prepare(struct ovnha_restart *restart, const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_cli_cluster *databases, const char *node)
{
    struct ovnha_findings findings = {0};

    check_instances(restart, cluster, node, &findings);
    if (needs_switchover(databases, cluster->db->id, node)) {
        ovnha_cli_preflight_leave(databases, node, &findings);
    }
    if (findings.worst == OVNHA_CRITICAL && !restart->work->cli->force) {
        (void)ovnha_cli_tell_findings(restart->work, &findings);
        return ovnha_restart_give_up(restart->work,
                                     "the checks for the next node failed");
    }
    return restart->rollout.n > 0 ? ovnha_restart_write_values(restart, "") : EXIT_OK;
}

/* The other instances may still be reconnecting after a switchover. */
static void await_others(struct ovnha_cli_work *work, const char *node)
{
    bool waits;

    do {
        struct ovnha_cli_cluster now = {0};

        waits = ovnha_cli_glance(work, &now) && is_last_working(&now, node) &&
                ovnha_deadline_left(work->deadline, ovnha_now()) > CHECKS_MS;
        ovnha_cli_cluster_free(&now);
    } while (waits && ovnha_cli_pause(work, LOOK_MS));
}

/* Restarts the instance on `only` within the current deadline.  If that is NULL, restarts
 * all remaining ones, each with its own deadline. */
static int take_turns(struct ovnha_restart *restart, const char *only)
{
    struct ovnha_cli_work *work = restart->work;
    struct ovnha_cli cli;
    const struct ovnha_cli *former =
        select_resource(work, restart->rollout.service, &cli);
    int code = EXIT_OK;

    for (bool is_last = false; code == EXIT_OK && !is_last;) {
        struct ovnha_cli_cluster cluster = {0}, databases = {0};

        if (!only) {
            ovnha_cli_renew_deadline(work);
        } else if (!cli.force) {
            await_others(work, only);
        }
        code = ovnha_cli_look_when_idle(work, &cluster)
                   ? look_at_databases(work, &cluster, &databases)
                   : EXIT_UNKNOWN;
        const char *node = only ? only : choose_next(restart, &cluster, &databases);

        is_last = only || !node;
        if (code == EXIT_OK) {
            code = node ? prepare(restart, &cluster, &databases, node)
                        : ovnha_restart_conclude(restart, &cluster);
        }
        if (code == EXIT_OK && node) {
            code = take_turn(restart, &databases, node);
        }
        if (code == EXIT_OK && node && !restart->is_included) {
            json_array_append_new(json_object_get(work->json, "restarted"),
                                  json_string(node));
        }
        ovnha_cli_cluster_free(&databases);
        ovnha_cli_cluster_free(&cluster);
    }
    work->cli = former;
    return code;
}

void ovnha_restart_service_check(const struct ovnha_restart *restart,
                                 const struct ovnha_cli_cluster *cluster,
                                 struct ovnha_findings *f)
{
    struct ovnha_cli_cluster databases = {0};
    struct ovnha_restart left = *restart;
    const char *id = cluster->db->id;

    if (look_at_databases(restart->work, cluster, &databases) != EXIT_OK) {
        ovnha_say(f, OVNHA_CRITICAL, "the active node is unknown");
    }
    check_instances(restart, cluster, choose_next(restart, cluster, &databases), f);
    for (const char *node; (node = choose_next(&left, cluster, &databases));) {
        const bool moves = needs_switchover(&databases, id, node);

        ovnha_say(f, OVNHA_FINE, "%s will restart on %s%s", id, node,
                  moves ? ", after a switchover" : "");
        if (moves) {
            ovnha_cli_preflight_leave(&databases, node, f);
        }
        ovnha_restart_remove(&left.queue, cluster, node);
    }
    ovnha_cli_cluster_free(&databases);
}

int ovnha_restart_service_run(struct ovnha_restart *restart)
{
    return take_turns(restart, NULL);
}

/*
 * The services of the databases.
 */

int ovnha_restart_services_find(struct ovnha_restart *databases,
                                const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources && databases->work->cli->n_sets == 0;
         i++) {
        const struct ovnha_cli_resource *resource = &cluster->resource[i];

        if (resource->n_on == 0 ||
            ovnha_cli_databases_of(cluster, resource) != cluster->db) {
            continue;
        }
        struct ovnha_restart_service *s = calloc(1, sizeof *s);

        if (!s) {
            abort();
        }
        s->next = databases->services;
        databases->services = s;
        if (look_at(databases->work, resource->id, &s->first) != EXIT_OK) {
            return EXIT_UNKNOWN;
        }
        s->is_early = ovnha_cli_is_relay(resource) || resource->with_promoted;
        s->is_skipped = !resource->managed;
        s->restart.work = databases->work;
        s->restart.is_included = true;
        s->restart.sets = ovnha_cli_rollout_sets(&s->first);
        (void)ovnha_cli_rollout_read(&s->first, &s->restart.rollout);
        ovnha_restart_fill_queue(&s->restart, &s->first);
    }
    return EXIT_OK;
}

void ovnha_restart_services_check(const struct ovnha_restart *databases,
                                  const char *first, struct ovnha_findings *f,
                                  struct ovnha_findings *notes)
{
    for (const struct ovnha_restart_service *s = databases->services; s; s = s->next) {
        if (s->is_skipped) {
            ovnha_say(notes, OVNHA_WARNING, "%s is not managed, and will not restart",
                      s->first.db->id);
            ovnha_advise(notes,
                         "when it is managed on all nodes: ovnha restart --resource %s",
                         s->first.db->id);
            continue;
        }
        ovnha_say(f, OVNHA_FINE, "%s will restart too, one node at a time",
                  s->first.db->id);
        check_instances(&s->restart, &s->first, s->is_early ? first : NULL, f);
        ovnha_restart_note_unfinished(&s->restart, notes);
    }
}

int ovnha_restart_services_on(struct ovnha_restart *databases, const char *node)
{
    int code = EXIT_OK;

    for (struct ovnha_restart_service *s = databases->services; s && code == EXIT_OK;
         s = s->next) {
        if (s->is_early && !s->is_skipped &&
            ovnha_restart_has(&s->restart.queue, &s->first, node)) {
            code = take_turns(&s->restart, node);
        }
    }
    return code;
}

int ovnha_restart_services_finish(struct ovnha_restart *databases)
{
    int code = EXIT_OK;

    for (struct ovnha_restart_service *s = databases->services; s && code == EXIT_OK;
         s = s->next) {
        code = s->is_skipped ? EXIT_OK : take_turns(&s->restart, NULL);
    }
    return code;
}

void ovnha_restart_services_report(const struct ovnha_restart *databases)
{
    for (const struct ovnha_restart_service *s = databases->services; s; s = s->next) {
        for (size_t i = 0; i < s->restart.queue.n; i++) {
            ovnha_cli_tell(databases->work, "%s of %s has not restarted", s->first.db->id,
                           s->restart.queue.instance[i]);
        }
    }
}

void ovnha_restart_services_free(struct ovnha_restart *databases)
{
    for (struct ovnha_restart_service *s; (s = databases->services); free(s)) {
        databases->services = s->next;
        free(s->restart.sets);
        ovnha_cli_cluster_free(&s->first);
    }
}

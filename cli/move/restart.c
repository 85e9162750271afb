/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha restart: restarts the databases and their services one instance at a time. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/view/overview.h"
#include "cli/view/relay.h"
#include "cli/view/rollout.h"
#include "move.h"
#include "mover.h"
#include "restart_turn.h"
#include "restart_values.h"

/*
 * One instance after the other.
 */

static int restart_early_services(struct ovnha_restart *restart, const char *node);

/* Returns `cluster`, or for a service `other`, which the caller frees.  NULL after an
 * error. */
static const struct ovnha_cli_cluster *
look_at_databases(const struct ovnha_restart *restart,
                  const struct ovnha_cli_cluster *cluster,
                  struct ovnha_cli_cluster *other)
{
    if (!restart->rollout.service) {
        return cluster;
    }
    restart->work->cli = &restart->databases;
    const bool is_known =
        !restart->databases.resource || ovnha_cli_look_when_idle(restart->work, other);

    restart->work->cli = &restart->own;
    return is_known ? other : NULL;
}

/* `next` is the node whose instance stops next, or NULL.  Returns false if the checks
 * have ended early. */
static bool check_instances(const struct ovnha_restart *restart,
                            const struct ovnha_cli_cluster *cluster, const char *next,
                            struct ovnha_findings *findings)
{
    if (!ovnha_restart_can_stop(&restart->queue, cluster, findings)) {
        return false;
    }
    if (restart->rollout.service) {
        ovnha_restart_check_service(&restart->queue, cluster, &restart->rollout,
                                    restart->own.n_sets > 0, next, findings);
    } else {
        ovnha_restart_check(&restart->queue, cluster, findings);
    }
    return true;
}

/* The administrator has agreed to the restart of the cluster as it was at the beginning.
 */
static int prepare(const struct ovnha_restart_turn *turn)
{
    struct ovnha_restart *restart = turn->restart;
    const char *service = restart->rollout.service;
    struct ovnha_findings findings = {0};

    if (!service && (ovnha_cli_cluster_count_running(turn->before) < restart->n_running ||
                     !ovnha_cli_cluster_promoted(turn->before))) {
        return ovnha_restart_give_up(restart->work,
                                     "an instance has stopped or lost the active role");
    }
    if (check_instances(restart, turn->before, turn->node, &findings) && service &&
        turn->moves) {
        ovnha_cli_preflight_leave(turn->databases, turn->node, &findings);
    }
    if (findings.worst == OVNHA_CRITICAL && !restart->own.force) {
        (void)ovnha_cli_tell_findings(restart->work, &findings);
        return ovnha_restart_give_up(restart->work,
                                     "the checks for the next node failed");
    }
    /* A service can move when it stops, so the other nodes get the new values first. */
    return service && restart->rollout.n > 0
               ? ovnha_restart_write_values(restart, "")
               : ovnha_restart_check_sets(restart, turn->before);
}

/* If the role will return, the node's services must restart while it is held away.  They
 * get no new deadline, because the constraint that holds it expires after this one. */
static int restart_instance(struct ovnha_restart_turn *turn)
{
    struct ovnha_restart *restart = turn->restart;

    if (restart->rollout.service) {
        turn->before = &turn->moved;
        if (!ovnha_cli_glance(restart->work, &turn->moved)) {
            return ovnha_restart_give_up(restart->work, "Pacemaker is not responding");
        }
    }
    const int code = ovnha_restart_stop_and_start(turn);

    if (code != EXIT_OK) {
        return code;
    }
    ovnha_restart_remove(&restart->queue, turn->before, turn->node);
    if (restart->rollout.service) {
        return ovnha_restart_await_service(turn);
    }
    const char *to = ovnha_cli_preflight_successor(turn->before, turn->node);

    ovnha_cli_tell(restart->work, "starting the instance on %s", turn->node);
    return turn->moves && to[0] && ovnha_cli_role_returns(turn->before, turn->node, to)
               ? restart_early_services(restart, turn->node)
               : EXIT_OK;
}

static int follow_move(struct ovnha_cli_work *work, int moved, void *aux)
{
    struct ovnha_restart_turn *turn = aux;

    if (ovnha_cli_interrupted() || moved == EXIT_UNKNOWN) {
        return EXIT_UNKNOWN;
    }
    if (moved != EXIT_OK && !(moved == EXIT_WARNING && work->cli->force)) {
        return EXIT_CRITICAL;
    }
    work->cli = &turn->restart->own;
    const int code = restart_instance(turn);

    work->cli = &turn->restart->databases;
    return code;
}

static int perform(struct ovnha_restart_turn *turn)
{
    struct ovnha_restart *restart = turn->restart;
    struct ovnha_cli_work *work = restart->work;
    const struct ovnha_cli_sequel sequel = {follow_move, turn};

    work->cli = &restart->databases;
    int code = turn->moves
                   ? ovnha_cli_move_away(work, turn->databases, turn->node, &sequel)
                   : sequel.run(work, EXIT_OK, turn);

    code = code == EXIT_OK ? ovnha_restart_await_readiness(turn) : code;
    work->cli = &restart->own;
    if (code != EXIT_OK) {
        return code;
    }
    ovnha_cli_tell(work, "%s of %s has restarted%s", ovnha_restart_name(restart),
                   turn->node, restart->rollout.service ? "" : " and is in sync");
    if (!restart->first.db) {
        json_array_append_new(json_object_get(work->json, "restarted"),
                              json_string(turn->node));
    }
    return restart->rollout.n > 0 ? ovnha_restart_check_values(turn) : EXIT_OK;
}

/* Restarts the instance on `node`.  If that is "", stores the next node there, or
 * concludes the restart if none is left. */
static int take_turn(struct ovnha_restart *restart, char node[OVNHA_NODE_SIZE])
{
    struct ovnha_cli_cluster cluster = {0}, other = {0};
    struct ovnha_restart_turn turn = {
        .restart = restart, .before = &cluster, .node = node};
    int code = EXIT_UNKNOWN;

    restart->work->cli = &restart->own;
    if (node[0] && !restart->own.force) {
        ovnha_restart_await_others(
            &turn); /* they may be reconnecting after a switchover */
    }
    if (ovnha_cli_look_when_idle(restart->work, &cluster)) {
        turn.databases = look_at_databases(restart, &cluster, &other);
    }
    if (turn.databases) {
        const struct ovnha_cli_node *next =
            ovnha_restart_next(&restart->queue, &cluster, turn.databases);

        if (next && !node[0]) {
            snprintf(node, OVNHA_NODE_SIZE, "%s", next->name);
        }
        turn.moves = ovnha_restart_needs_switchover(turn.databases, cluster.db->id, node);
        code = node[0] ? prepare(&turn) : ovnha_restart_conclude(restart, &cluster);
    }
    code = code == EXIT_OK && node[0] ? perform(&turn) : code;
    ovnha_cli_cluster_free(&turn.stopped);
    ovnha_cli_cluster_free(&turn.moved);
    ovnha_cli_cluster_free(&other);
    ovnha_cli_cluster_free(&cluster);
    return code;
}

static int restart_early_services(struct ovnha_restart *restart, const char *node)
{
    char name[OVNHA_NODE_SIZE];
    int code = EXIT_OK;

    snprintf(name, sizeof name, "%s", node);
    for (struct ovnha_restart *s = restart->next; s && code == EXIT_OK; s = s->next) {
        if (s->is_early && ovnha_restart_has(&s->queue, &s->first, node)) {
            code = take_turn(s, name);
        }
    }
    return code;
}

/* The databases are first, because a new ovn-northd needs the new schema. */
static int take_turns(struct ovnha_restart *restart)
{
    int code = EXIT_OK;

    while (restart && code == EXIT_OK) {
        char node[OVNHA_NODE_SIZE] = "";

        ovnha_cli_renew_deadline(restart->work);
        code = restart->is_skipped ? EXIT_OK : take_turn(restart, node);
        if (!node[0]) {
            restart = restart->next;
        } else if (code == EXIT_OK && !restart->rollout.service) {
            ovnha_cli_renew_deadline(restart->work);
            code = restart_early_services(restart, node);
        }
    }
    return code;
}

/*
 * The command.
 */

/* With --set, an instance that already runs with the values is left alone. */
static void begin(struct ovnha_restart *restart, const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_resource *databases =
        restart->rollout.service ? ovnha_cli_databases_of(cluster, cluster->db)
                                 : cluster->db;

    restart->databases = restart->own;
    restart->databases.resource = databases ? databases->id : NULL;
    restart->n_running = ovnha_cli_cluster_count_running(cluster);
    restart->sets = ovnha_cli_rollout_sets(cluster);
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *node = cluster->node[i].name;

        if (ovnha_cli_role_runs(cluster->node[i].role) &&
            (restart->own.n_sets == 0 ||
             ovnha_cli_rollout_is_pending(cluster, &restart->rollout, node) ||
             ovnha_restart_rejection(cluster, &restart->rollout, node))) {
            ovnha_restart_add(&restart->queue, cluster, node);
        }
    }
}

static bool add_service(struct ovnha_restart *restart,
                        const struct ovnha_cli_resource *resource)
{
    struct ovnha_restart *s = malloc(sizeof *s);

    if (!s) {
        abort();
    }
    *s = (struct ovnha_restart){
        .work = restart->work,
        .own = restart->own,
        .next = restart->next,
        .is_skipped = !resource->managed,
        .is_early = resource->managed &&
                    (ovnha_cli_is_relay(resource) || resource->with_promoted)};
    restart->next = s;
    s->own.resource = resource->id;
    s->work->cli = &s->own;
    const bool is_known = ovnha_cli_look_when_idle(s->work, &s->first);

    s->work->cli = &restart->own;
    if (is_known) {
        (void)ovnha_cli_rollout_read(&s->first, &s->rollout);
        begin(s, &s->first);
    }
    return is_known;
}

static void check_order(const struct ovnha_restart *restart,
                        const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_cluster *databases,
                        struct ovnha_findings *findings, struct ovnha_findings *notes)
{
    struct ovnha_restart_queue queue = restart->queue;
    char order[OVNHA_FINDING_TEXT / 2] = "";
    const struct ovnha_cli_node *node;

    while ((node = ovnha_restart_next(&queue, cluster, databases))) {
        const size_t length = strlen(order);
        const bool moves =
            ovnha_restart_needs_switchover(databases, cluster->db->id, node->name);

        snprintf(order + length, sizeof order - length, "%s%s%s", length ? ", " : "",
                 node->name, moves ? " (after a switchover)" : "");
        if (moves && restart->rollout.service) {
            ovnha_cli_preflight_leave(databases, node->name, findings);
        }
        ovnha_restart_remove(&queue, cluster, node->name);
    }
    ovnha_say(notes, OVNHA_FINE, "%s%s",
              order[0] ? "order of the restarts: "
                       : "every instance already has the values",
              order);
}

/* Covers the whole list.  `first` is the node that restarts first, or NULL. */
static void check_resources(const struct ovnha_restart *restart, const char *first,
                            struct ovnha_findings *findings, struct ovnha_findings *notes)
{
    char command[OVNHA_FINDING_TEXT];

    for (const struct ovnha_restart *r = restart; r; r = r->next) {
        const char *name = ovnha_restart_name(r);

        if (r->is_skipped) {
            ovnha_say(notes, OVNHA_WARNING, "%s is not managed, and will not restart",
                      name);
            ovnha_advise(notes, "when it is managed on all nodes");
            ovnha_run(notes, OVNHA_RESTART_IN_TURN, "--resource", name);
            continue;
        }
        if (r != restart) {
            ovnha_say(notes, OVNHA_FINE, "%s will restart too, one node at a time", name);
            (void)check_instances(r, &r->first, r->is_early ? first : NULL, findings);
        }
        if (r->rollout.n > r->own.n_sets) {
            ovnha_cli_rollout_command(&r->rollout, command);
            ovnha_say(notes, OVNHA_FINE, "this completes an unfinished change: %.600s",
                      command);
        }
    }
}

static const char *find_new_package(const struct ovnha_overview *overview)
{
    for (size_t i = 0; i < overview->n_nodes; i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        for (size_t db = 0; db < node->n_dbs; db++) {
            if (node->db[db].package.installed[0]) {
                return node->name;
            }
        }
    }
    return NULL;
}

/* This needs no confirmation, because the restart is a step of the OVN upgrade. */
static void note_conversion(const struct ovnha_cli_cluster *cluster,
                            struct ovnha_findings *notes)
{
    struct ovnha_overview *overview = ovnha_overview_gather(cluster->db->id, NULL);
    const char *node = find_new_package(overview);

    if (node) {
        ovnha_say(notes, OVNHA_WARNING,
                  "the OVN package on %s has another schema, to which the restart "
                  "converts the databases",
                  node);
        ovnha_advise(notes, "unless already done, check that the nodes can be upgraded "
                            "one at a time: ovnha upgrade-check /usr/share/ovn");
    }
    ovnha_overview_free(overview);
}

/* Prints the checks, and returns EXIT_OK if the restart may begin. */
static int check(const struct ovnha_restart *restart,
                 const struct ovnha_cli_cluster *cluster,
                 const struct ovnha_cli_cluster *databases)
{
    struct ovnha_cli_work *work = restart->work;
    const struct ovnha_cli_node *next =
        ovnha_restart_next(&restart->queue, cluster, databases);
    const char *first = next ? next->name : NULL;
    struct ovnha_findings findings = {0}, notes = {0};

    if (check_instances(restart, cluster, first, &findings)) {
        if (first && !restart->rollout.service) {
            ovnha_cli_preflight_redundancy(cluster, first, &notes);
            note_conversion(cluster, &notes);
        }
        check_order(restart, cluster, databases, &findings, &notes);
        check_resources(restart, first, &findings, &notes);
    }
    const bool fine = ovnha_cli_tell_findings(work, &findings);

    (void)ovnha_cli_tell_findings(work, &notes);
    if (work->cli->dry_run) {
        return ovnha_severities[findings.worst].code;
    }
    if (!fine && !work->cli->force) {
        return ovnha_cli_complain(
            work,
            "not done: the preliminary checks failed; fix the errors or use --force");
    }
    return !fine || ovnha_cli_accepts(work, &findings) ? EXIT_OK : EXIT_CRITICAL;
}

/* `before` is the cluster at the beginning. */
static void report(const struct ovnha_restart *restart,
                   const struct ovnha_cli_cluster *before, int code)
{
    char command[OVNHA_FINDING_TEXT];
    size_t n_left = 0;

    for (const struct ovnha_restart *r = restart; r; r = r->next) {
        for (size_t i = 0; i < r->queue.n; i++, n_left++) {
            ovnha_cli_tell(r->work, "%s of %s has not restarted", ovnha_restart_name(r),
                           r->queue.instance[i]);
        }
    }
    if (code == EXIT_OK) {
        ovnha_cli_tell(restart->work, "all %sinstances %s", n_left ? "other " : "",
                       restart->rollout.n > 0 ? "run with the new values"
                                              : "have restarted");
    } else if (restart->rollout.n > 0) {
        ovnha_cli_rollout_command(&restart->rollout, command);
        ovnha_cli_tell(restart->work,
                       "each node keeps its present values; to continue, run: %.560s",
                       command);
        if (ovnha_cli_rollout_reversal(before, &restart->rollout, command)) {
            ovnha_cli_tell(restart->work, "to go back, run: %.560s", command);
        }
    }
}

static int run(struct ovnha_restart *restart, const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources && restart->own.n_sets == 0; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (one->n_on > 0 && ovnha_cli_databases_of(cluster, one) == cluster->db &&
            !add_service(restart, one)) {
            return EXIT_UNKNOWN;
        }
    }
    struct ovnha_cli_cluster other = {0};
    const struct ovnha_cli_cluster *databases =
        look_at_databases(restart, cluster, &other);
    int code = databases ? check(restart, cluster, databases) : EXIT_UNKNOWN;

    ovnha_cli_cluster_free(&other);
    if (code == EXIT_OK && !restart->own.dry_run) {
        code = take_turns(restart);
        report(restart, cluster, code);
    }
    return code;
}

static int restart_all(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster, const char *operand)
{
    const struct ovnha_cli *cli = work->cli;
    struct ovnha_restart restart = {.work = work, .own = *cli};
    struct ovnha_err err;

    (void)operand;
    json_object_set_new(work->json, "restarted", json_array());
    (void)ovnha_cli_rollout_read(cluster, &restart.rollout);
    if (ovnha_restart_take_values(work, cluster, &restart.rollout, &err) != OVNHA_OK) {
        return ovnha_cli_complain(work, "not done: %s", err.text);
    }
    if (!restart.rollout.service && !ovnha_cli_cluster_promoted(cluster)) {
        return ovnha_cli_complain(
            work, "not done: exactly one node must be active; see 'ovnha status'");
    }
    begin(&restart, cluster);
    const int code = run(&restart, cluster);

    work->cli = cli;
    free(restart.sets);
    for (struct ovnha_restart *s; (s = restart.next); free(s)) {
        restart.next = s->next;
        free(s->sets);
        ovnha_cli_cluster_free(&s->first);
    }
    return code;
}

int ovnha_cli_restart(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, restart_all);
}

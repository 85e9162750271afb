/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha restart: restarts the instances one at a time, the replicas first. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/view/judge_preference.h"
#include "cli/view/overview.h"
#include "move.h"
#include "mover.h"
#include "restart_services.h"
#include "restart_values.h"

/*
 * One instance after the other.
 */

static int await_start(struct ovnha_restart_turn *turn)
{
    struct ovnha_restart *restart = turn->restart;
    struct ovnha_cli_work *work = restart->work;
    char why[300];

    ovnha_restart_remove(&restart->queue, turn->before, turn->node);
    ovnha_cli_tell(work, "starting the instance on %s", turn->node);
    if (!ovnha_cli_await_sync(work, &turn->stopped, NULL, turn->awaited, turn->n_awaited,
                              why)) {
        return ovnha_restart_give_up(work, why);
    }
    ovnha_cli_tell(work, "the instance of %s has restarted and is in sync", turn->node);
    json_array_append_new(json_object_get(work->json, "restarted"),
                          json_string(turn->node));
    return restart->rollout.n > 0 ? ovnha_restart_check_values(turn) : EXIT_OK;
}

/* If the role will return, the services must restart while it is held away.  They
 * get no new deadline, because the constraint that holds it expires after this one. */
static int follow_move(struct ovnha_cli_work *work, int moved, void *aux)
{
    struct ovnha_restart_turn *turn = aux;
    const char *to = ovnha_cli_preflight_successor(turn->before, turn->node);
    int code = ovnha_restart_check_move(work, moved);

    if (code == EXIT_OK) {
        code = ovnha_restart_stop_and_start(turn);
    }
    return code == EXIT_OK && to[0] &&
                   ovnha_cli_role_returns(turn->before, turn->node, to)
               ? ovnha_restart_services_on(turn->restart, turn->node)
               : code;
}

static int take_turn(struct ovnha_restart *restart,
                     const struct ovnha_cli_cluster *cluster,
                     const struct ovnha_cli_node *node)
{
    struct ovnha_restart_turn turn = {
        .restart = restart, .before = cluster, .node = node->name};
    const struct ovnha_cli_sequel sequel = {follow_move, &turn};
    int code = node->role == OVNHA_CLI_PROMOTED
                   ? ovnha_cli_move_away(restart->work, cluster, node->name, &sequel)
                   : ovnha_restart_stop_and_start(&turn);

    if (code == EXIT_OK) {
        code = await_start(&turn);
    }
    ovnha_cli_cluster_free(&turn.stopped);
    ovnha_cli_renew_deadline(restart->work);
    return code == EXIT_OK ? ovnha_restart_services_on(restart, node->name) : code;
}

/* The administrator has agreed to the restart of the cluster as it was at the beginning.
 */
static int check_again(const struct ovnha_restart *restart,
                       const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_findings findings = {0};

    if (ovnha_restart_count_running(cluster) < restart->n_running ||
        !ovnha_cli_cluster_promoted(cluster)) {
        return ovnha_restart_give_up(restart->work,
                                     "an instance has stopped or lost the active role");
    }
    ovnha_restart_check(&restart->queue, cluster, &findings);
    if (findings.worst == OVNHA_CRITICAL && !restart->work->cli->force) {
        (void)ovnha_cli_tell_findings(restart->work, &findings);
        return ovnha_restart_give_up(restart->work,
                                     "the checks for the next node failed");
    }
    return ovnha_restart_check_sets(restart, cluster);
}

static int take_turns(struct ovnha_restart *restart)
{
    int code = EXIT_OK;

    for (bool is_last = false; code == EXIT_OK && !is_last;) {
        struct ovnha_cli_cluster cluster = {0};

        ovnha_cli_renew_deadline(restart->work);
        if (ovnha_cli_look_when_idle(restart->work, &cluster)) {
            const struct ovnha_cli_node *next =
                ovnha_restart_next(&restart->queue, &cluster);

            is_last = !next;
            code = next ? check_again(restart, &cluster)
                        : ovnha_restart_conclude(restart, &cluster);
            if (next && code == EXIT_OK) {
                code = take_turn(restart, &cluster, next);
            }
        } else {
            code = EXIT_UNKNOWN;
        }
        ovnha_cli_cluster_free(&cluster);
    }
    return code == EXIT_OK ? ovnha_restart_services_finish(restart) : code;
}

/*
 * The command.
 */

static void describe(const struct ovnha_restart *restart,
                     const struct ovnha_cli_cluster *cluster,
                     struct ovnha_findings *findings)
{
    struct ovnha_restart_queue queue = restart->queue;
    char order[OVNHA_FINDING_TEXT / 2] = "";
    const struct ovnha_cli_node *node;

    while ((node = ovnha_restart_next(&queue, cluster))) {
        const size_t length = strlen(order);

        snprintf(order + length, sizeof order - length, "%s%s%s", length ? ", " : "",
                 node->name,
                 node->role == OVNHA_CLI_PROMOTED ? " (after a switchover)" : "");
        ovnha_restart_remove(&queue, cluster, node->name);
    }
    ovnha_say(findings, OVNHA_FINE, "%s%s",
              order[0] ? "order of the restarts: "
                       : "every instance already has the values",
              order);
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
                 const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_work *work = restart->work;
    const struct ovnha_cli_node *first = ovnha_restart_next(&restart->queue, cluster);
    struct ovnha_findings findings = {0}, notes = {0};

    if (restart->rollout.service) {
        ovnha_restart_service_check(restart, cluster, &findings);
    } else {
        ovnha_restart_check(&restart->queue, cluster, &findings);
        ovnha_restart_services_check(restart, first ? first->name : NULL, &findings,
                                     &notes);
    }
    if (first && !restart->rollout.service) {
        ovnha_cli_preflight_redundancy(cluster, first->name, &notes);
        note_conversion(cluster, &notes);
    }
    if (!first || !restart->rollout.service) {
        describe(restart, cluster, &notes);
    }
    ovnha_restart_note_unfinished(restart, &notes);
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

    if (code == EXIT_OK) {
        ovnha_cli_tell(restart->work, restart->rollout.n > 0
                                          ? "all instances run with the new values"
                                          : "all instances have restarted");
    } else if (restart->rollout.n > 0) {
        ovnha_cli_rollout_command(&restart->rollout, command);
        ovnha_cli_tell(restart->work,
                       "each node keeps its present values; to continue, run: %.560s",
                       command);
        if (ovnha_cli_rollout_reversal(before, &restart->rollout, command)) {
            ovnha_cli_tell(restart->work, "to go back, run: %.560s", command);
        }
    } else {
        for (size_t i = 0; i < restart->queue.n; i++) {
            ovnha_cli_tell(restart->work, "the instance of %s has not restarted",
                           restart->queue.instance[i]);
        }
    }
    ovnha_restart_services_report(restart);
}

static int restart_all(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster, const char *operand)
{
    struct ovnha_restart restart = {.work = work,
                                    .n_running = ovnha_restart_count_running(cluster)};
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
    ovnha_restart_fill_queue(&restart, cluster);
    int code = ovnha_restart_services_find(&restart, cluster);

    if (code == EXIT_OK) {
        code = check(&restart, cluster);
    }
    if (code == EXIT_OK && !work->cli->dry_run) {
        restart.sets = ovnha_cli_rollout_sets(cluster);
        code = restart.rollout.service ? ovnha_restart_service_run(&restart)
                                       : take_turns(&restart);
        free(restart.sets);
        report(&restart, cluster, code);
    }
    ovnha_restart_services_free(&restart);
    return code;
}

int ovnha_cli_restart(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, "restart", restart_all);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha restart: restarts the instances one at a time, the replicas first.
 *
 * A temporary ban stops an instance.  Its parameters change while it is stopped
 * (cli/view/rollout.h), because Pacemaker does not restart an instance for a new value if
 * its last operation was a demote.  The ban does not outlive the command, and every
 * update of the CIB leaves a complete configuration, so the command can end at any point.
 */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <ovnha/text.h>

#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "cli/view/overview.h"
#include "cleanup.h"
#include "constraint.h"
#include "mover.h"
#include "restart_check.h"
#include "restart_values.h"

#define LOOK_MS 300

#define PATCHES_MAX 20

#define STOP_MS (80L * 1000)

struct restart {
    struct ovnha_cli_work *work;
    struct ovnha_cli_rollout rollout;
    struct ovnha_restart_queue queue;
    size_t n_running; /* at the beginning */
    char *sets;       /* the parameters as this command has found or written them */
};

/* The restart of one instance. */
struct turn {
    struct restart *restart;
    const struct ovnha_cli_cluster *before;
    const char *node;
    ovnha_msec renew_at;              /* of the ban */
    struct ovnha_cli_cluster stopped; /* its failures predate the start */
    size_t n_awaited;
    const char *awaited[OVNHA_NODES_MAX];
};

static int give_up(struct ovnha_cli_work *work, const char *why)
{
    const bool interrupted = ovnha_cli_interrupted();

    ovnha_cli_complain(work, "%s: %s; see 'ovnha status'",
                       interrupted ? "interrupted" : "not finished", why);
    return interrupted ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

/* A patch would overwrite another command's change. */
static int check_sets(const struct restart *restart,
                      const struct ovnha_cli_cluster *cluster)
{
    char *sets = ovnha_cli_rollout_sets(cluster);
    const bool is_same = restart->rollout.n == 0 || strcmp(sets, restart->sets) == 0;

    free(sets);
    return is_same ? EXIT_OK
                   : give_up(restart->work, "another command has changed the parameters");
}

static int note_sets(struct restart *restart)
{
    struct ovnha_cli_cluster now = {0};
    const bool is_known = ovnha_cli_glance(restart->work, &now);

    if (is_known) {
        free(restart->sets);
        restart->sets = ovnha_cli_rollout_sets(&now);
    }
    ovnha_cli_cluster_free(&now);
    return is_known ? EXIT_OK : give_up(restart->work, "Pacemaker is not responding");
}

/* Sets `*try_again` if Pacemaker has refused the patch, and `may_retry` is true. */
static int patch_values(struct restart *restart, const char *released, bool may_retry,
                        bool *try_again)
{
    struct ovnha_cli_work *work = restart->work;
    struct ovnha_cli_cluster now = {0};
    int code = ovnha_cli_glance(work, &now)
                   ? check_sets(restart, &now)
                   : give_up(work, "Pacemaker is not responding");

    *try_again = false;
    if (code == EXIT_OK) {
        char *patch = ovnha_cli_rollout_patch(&now, &restart->rollout, released);
        const char *const argv[] = {"cibadmin", "--patch", "--xml-text", patch, NULL};
        struct ovnha_err err = {""};
        const enum ovnha_result result = ovnha_cli_pacemaker(work, argv, &err);

        *try_again = may_retry && result == OVNHA_ERR_REFUSED;
        if (result != OVNHA_OK && !*try_again) {
            ovnha_err_wrap(&err, "the parameters %s",
                           result == OVNHA_ERR_TIMEOUT ? "may or may not have changed"
                                                       : "cannot be changed");
            code = give_up(work, err.text);
            code = result == OVNHA_ERR_TIMEOUT ? EXIT_UNKNOWN : code;
        }
        free(patch);
    }
    ovnha_cli_cluster_free(&now);
    return code;
}

/* A patch applies only to the CIB that was checked.  Any other update, even of a node
 * attribute, therefore needs another attempt. */
static int write_values(struct restart *restart, const char *released)
{
    bool try_again = true;
    int code = EXIT_OK;

    for (int n = 1; try_again; n++) {
        code = patch_values(restart, released, n < PATCHES_MAX, &try_again);
    }
    return code == EXIT_OK ? note_sets(restart) : code;
}

/*
 * Stopping an instance.
 */

/* The ban has a lease: if this host is lost, the service may need the instance. */
static bool format_ban(struct turn *turn, const struct ovnha_cli_move_ids *ids,
                       char xml[OVNHA_CLI_MOVE_XML_SIZE])
{
    char until[OVNHA_STAMP_SIZE];

    ovnha_cli_expiry(turn->restart->work, turn->before, OVNHA_CLI_LEASE_MS, until);
    turn->renew_at = ovnha_deadline_after(ovnha_now(), OVNHA_CLI_RENEW_MS);
    return ovnha_cli_stop_xml(turn->before, ids->constraint, ids->rule, turn->node, until,
                              xml);
}

/* The checks cannot see a command that has not created its ban yet.  Returns false if the
 * ban of another command does not explain a refusal. */
static bool report_other_ban(struct ovnha_cli_work *work,
                             const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_cli_cluster now = {0};
    struct ovnha_findings found = {0};
    const struct ovnha_cli_location *other =
        ovnha_cli_glance_at_last(work, &now)
            ? ovnha_cli_constraint_of(&now, OVNHA_CLI_TO_RESTART)
            : NULL;

    if (other && strcmp(other->rule, ids->rule) != 0) {
        ovnha_restart_find_other(&found, other);
        ovnha_cli_complain(work, "not finished: %s; %s", found.finding[0].text,
                           found.finding[0].advice);
    }
    ovnha_cli_cluster_free(&now);
    return found.n > 0;
}

static int ban(struct turn *turn, const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    struct ovnha_err err = {"the node name cannot be used in a constraint"};

    ovnha_cli_tell(work, "stopping the instance on %s (constraint %s)", turn->node,
                   ids->constraint);
    if (format_ban(turn, ids, xml) &&
        ovnha_cli_constraint_add(work, xml, &err) == OVNHA_OK) {
        return EXIT_OK;
    }
    if (report_other_ban(work, ids)) {
        return EXIT_CRITICAL;
    }
    ovnha_err_wrap(&err, "cannot create the constraint %s", ids->constraint);
    return give_up(work, err.text);
}

static void renew_ban(struct turn *turn, const struct ovnha_cli_move_ids *ids)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    if (ovnha_deadline_passed(turn->renew_at, ovnha_now()) &&
        format_ban(turn, ids, xml)) {
        ovnha_cli_constraint_renew(turn->restart->work, xml);
    }
}

/* Returns false while it is worth waiting.  `why` is "" if the instance has stopped. */
static bool has_settled(const struct turn *turn, struct ovnha_cli_cluster *now,
                        char why[300])
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(now, turn->node);

    if (!node || !node->online || node->blocked) {
        snprintf(why, 300, "%s has %s", turn->node,
                 node && node->blocked ? "failed to stop" : "left the cluster");
        return true;
    }
    if (ovnha_cli_role_runs(node->role) || node->pending_op[0] ||
        strcmp(ovnha_cli_cluster_state(now->dc, ovnha_cli_work_limit(turn->restart->work),
                                       now->state),
               "S_IDLE") != 0) {
        return false;
    }
    why[0] = '\0';
    return true;
}

/* The caller frees `now`. */
static int await_stop(struct turn *turn, const struct ovnha_cli_move_ids *ids,
                      struct ovnha_cli_cluster *now)
{
    struct ovnha_cli_work *work = turn->restart->work;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), STOP_MS);
    char why[300];

    snprintf(why, sizeof why, "Pacemaker has not stopped the instance on %s yet",
             turn->node);
    ovnha_activity_step("Waiting for the instance on %s to stop", turn->node);
    while (ovnha_cli_pause(work, LOOK_MS) &&
           !ovnha_deadline_passed(deadline, ovnha_now()) &&
           !(ovnha_cli_glance(work, now) && has_settled(turn, now, why))) {
        ovnha_cli_cluster_free(now);
        renew_ban(turn, ids);
    }
    return why[0] ? give_up(work, why) : EXIT_OK;
}

static int stop_and_release(struct turn *turn, const struct ovnha_cli_move_ids *ids)
{
    struct restart *restart = turn->restart;
    struct ovnha_cli_cluster *stopped = &turn->stopped;
    int code = ban(turn, ids);

    if (code == EXIT_OK) {
        code = await_stop(turn, ids, stopped);
    }
    if (code == EXIT_OK) {
        turn->n_awaited = ovnha_restart_awaited(&restart->queue, turn->before, stopped,
                                                turn->node, turn->awaited);
        code = ovnha_cli_clean_up_schema_conflict(restart->work, stopped, turn->node);
    }
    if (code == EXIT_OK && restart->rollout.n > 0) {
        code = write_values(restart, ovnha_cli_name_in_rules(turn->before, turn->node));
    }
    return code;
}

/* `moved` is the exit code of the switchover, if there was one. */
static int stop_and_start(struct ovnha_cli_work *work, int moved, void *aux)
{
    struct turn *turn = aux;
    struct ovnha_cli_constraint constraint;

    if (ovnha_cli_interrupted()) {
        return EXIT_UNKNOWN;
    }
    if (moved != EXIT_OK && !(moved == EXIT_WARNING && work->cli->force)) {
        return moved == EXIT_UNKNOWN ? moved : EXIT_CRITICAL;
    }
    if (!ovnha_cli_constraint_begin(work, turn->before, OVNHA_CLI_TO_RESTART,
                                    &constraint)) {
        return EXIT_CRITICAL;
    }
    const int code = stop_and_release(turn, &constraint.ids);

    return ovnha_cli_constraint_end(work, &constraint) || code != EXIT_OK ? code
                                                                          : EXIT_CRITICAL;
}

/*
 * One instance after the other.
 */

static int check_values(const struct turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    struct ovnha_cli_cluster now = {0};
    int code = ovnha_cli_glance(work, &now)
                   ? EXIT_OK
                   : give_up(work, "cannot read whether the values were accepted");

    for (size_t i = 0; i < turn->n_awaited && code == EXIT_OK; i++) {
        const char *node = turn->awaited[i];
        const char *rejected =
            ovnha_restart_rejection(&now, &turn->restart->rollout, node);

        if (rejected && !ovnha_restart_has(&turn->restart->queue, &now, node)) {
            code = ovnha_cli_complain(work,
                                      "not finished: %s has rejected %s; its log has the "
                                      "reason: correct the node or the value",
                                      node, rejected);
        }
    }
    ovnha_cli_cluster_free(&now);
    return code;
}

static int await_start(struct turn *turn)
{
    struct restart *restart = turn->restart;
    struct ovnha_cli_work *work = restart->work;
    char why[300];

    ovnha_restart_remove(&restart->queue, turn->before, turn->node);
    ovnha_cli_tell(work, "starting the instance on %s", turn->node);
    if (!ovnha_cli_await_sync(work, &turn->stopped, NULL, turn->awaited, turn->n_awaited,
                              why)) {
        return give_up(work, why);
    }
    ovnha_cli_tell(work, "the instance of %s has restarted and is in sync", turn->node);
    json_array_append_new(json_object_get(work->json, "restarted"),
                          json_string(turn->node));
    return restart->rollout.n > 0 ? check_values(turn) : EXIT_OK;
}

static int take_turn(struct restart *restart, const struct ovnha_cli_cluster *cluster,
                     const struct ovnha_cli_node *node)
{
    struct turn turn = {.restart = restart, .before = cluster, .node = node->name};
    const struct ovnha_cli_sequel sequel = {stop_and_start, &turn};
    int code = node->role == OVNHA_CLI_PROMOTED
                   ? ovnha_cli_move_away(restart->work, cluster, node->name, &sequel)
                   : stop_and_start(restart->work, EXIT_OK, &turn);

    if (code == EXIT_OK) {
        code = await_start(&turn);
    }
    ovnha_cli_cluster_free(&turn.stopped);
    return code;
}

/* The administrator has agreed to the restart of the cluster as it was at the beginning.
 */
static int check_again(const struct restart *restart,
                       const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_findings findings = {0};

    if (ovnha_restart_count_running(cluster) < restart->n_running ||
        !ovnha_cli_cluster_promoted(cluster)) {
        return give_up(restart->work, "an instance has stopped or lost the active role");
    }
    ovnha_restart_check(&restart->queue, cluster, &findings);
    if (findings.worst == OVNHA_CRITICAL && !restart->work->cli->force) {
        (void)ovnha_cli_tell_findings(restart->work, &findings);
        return give_up(restart->work, "the checks for the next node failed");
    }
    return check_sets(restart, cluster);
}

/* Sets remain if no running instance needed the values, as after a later plain update. */
static int conclude(struct restart *restart, const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_rollout left;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_role_runs(node->role) &&
            ovnha_cli_rollout_is_pending(cluster, &restart->rollout, node->name)) {
            return give_up(restart->work, "an instance has other values again");
        }
    }
    return ovnha_cli_rollout_read(cluster, &left) ? write_values(restart, "") : EXIT_OK;
}

static int take_turns(struct restart *restart)
{
    int code = EXIT_OK;

    for (bool is_last = false; code == EXIT_OK && !is_last;) {
        struct ovnha_cli_cluster cluster = {0};

        ovnha_cli_renew_deadline(restart->work);
        if (ovnha_cli_look_when_idle(restart->work, &cluster)) {
            const struct ovnha_cli_node *next =
                ovnha_restart_next(&restart->queue, &cluster);

            is_last = !next;
            code = next ? check_again(restart, &cluster) : conclude(restart, &cluster);
            if (next && code == EXIT_OK) {
                code = take_turn(restart, &cluster, next);
            }
        } else {
            code = EXIT_UNKNOWN;
        }
        ovnha_cli_cluster_free(&cluster);
    }
    return code;
}

/*
 * The command.
 */

/* With --set, an instance that already runs with the values is left alone. */
static void fill_queue(struct restart *restart, const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *node = cluster->node[i].name;

        if (ovnha_cli_role_runs(cluster->node[i].role) &&
            (restart->work->cli->n_sets == 0 ||
             ovnha_cli_rollout_is_pending(cluster, &restart->rollout, node) ||
             ovnha_restart_rejection(cluster, &restart->rollout, node))) {
            ovnha_restart_add(&restart->queue, cluster, node);
        }
    }
}

static void describe(const struct restart *restart,
                     const struct ovnha_cli_cluster *cluster,
                     struct ovnha_findings *findings)
{
    struct ovnha_restart_queue queue = restart->queue;
    char order[OVNHA_FINDING_TEXT / 2] = "", command[OVNHA_FINDING_TEXT];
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
    if (restart->rollout.n > restart->work->cli->n_sets) {
        ovnha_cli_rollout_command(&restart->rollout, command);
        ovnha_say(findings, OVNHA_FINE, "this completes an unfinished change: %.600s",
                  command);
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
static int check(const struct restart *restart, const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_work *work = restart->work;
    const struct ovnha_cli_node *first = ovnha_restart_next(&restart->queue, cluster);
    struct ovnha_findings findings = {0}, notes = {0};

    ovnha_restart_check(&restart->queue, cluster, &findings);
    if (first) {
        ovnha_cli_preflight_redundancy(cluster, first->name, &notes);
        note_conversion(cluster, &notes);
    }
    describe(restart, cluster, &notes);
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
static void report(const struct restart *restart, const struct ovnha_cli_cluster *before,
                   int code)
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
}

static int restart_all(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster, const char *operand)
{
    struct restart restart = {.work = work,
                              .n_running = ovnha_restart_count_running(cluster)};
    struct ovnha_err err;

    (void)operand;
    json_object_set_new(work->json, "restarted", json_array());
    (void)ovnha_cli_rollout_read(cluster, &restart.rollout);
    if (ovnha_restart_take_values(work, cluster, &restart.rollout, &err) != OVNHA_OK) {
        return ovnha_cli_complain(work, "not done: %s", err.text);
    }
    if (!ovnha_cli_cluster_promoted(cluster)) {
        return ovnha_cli_complain(
            work, "not done: exactly one node must be active; see 'ovnha status'");
    }
    fill_queue(&restart, cluster);
    int code = check(&restart, cluster);

    if (code == EXIT_OK && !work->cli->dry_run) {
        restart.sets = ovnha_cli_rollout_sets(cluster);
        code = take_turns(&restart);
        free(restart.sets);
        report(&restart, cluster, code);
    }
    return code;
}

int ovnha_cli_restart(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, "restart", restart_all);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Stops and starts one instance of the databases or of a service.
 *
 * A temporary ban stops an instance.  Its parameters change while it is stopped
 * (cli/view/rollout.h), because Pacemaker does not restart an instance for a new value if
 * its last operation was a demote.  The ban does not outlive the command, and every
 * update of the CIB leaves a complete configuration, so the command can end at any point.
 */
#include "restart_turn.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "constraint.h"
#include "restart_values.h"

#define LOOK_MS 300

#define PATCHES_MAX 20

#define STOP_MS (80L * 1000)

int ovnha_restart_give_up(struct ovnha_cli_work *work, const char *why)
{
    const bool interrupted = ovnha_cli_interrupted();

    ovnha_cli_complain(work, "%s: %s; see 'ovnha status'",
                       interrupted ? "interrupted" : "not finished", why);
    return interrupted ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

/* A patch would overwrite another command's change. */
int ovnha_restart_check_sets(const struct ovnha_restart *restart,
                             const struct ovnha_cli_cluster *cluster)
{
    char *sets = ovnha_cli_rollout_sets(cluster);
    const bool is_same = restart->rollout.n == 0 || strcmp(sets, restart->sets) == 0;

    free(sets);
    return is_same ? EXIT_OK
                   : ovnha_restart_give_up(restart->work,
                                           "another command has changed the parameters");
}

static int note_sets(struct ovnha_restart *restart)
{
    struct ovnha_cli_cluster now = {0};
    const bool is_known = ovnha_cli_glance(restart->work, &now);

    if (is_known) {
        free(restart->sets);
        restart->sets = ovnha_cli_rollout_sets(&now);
    }
    ovnha_cli_cluster_free(&now);
    return is_known ? EXIT_OK
                    : ovnha_restart_give_up(restart->work, "Pacemaker is not responding");
}

/* Sets `*try_again` if Pacemaker has refused the patch, and `may_retry` is true. */
static int patch_values(struct ovnha_restart *restart, const char *released,
                        bool may_retry, bool *try_again)
{
    struct ovnha_cli_work *work = restart->work;
    struct ovnha_cli_cluster now = {0};
    int code = ovnha_cli_glance(work, &now)
                   ? ovnha_restart_check_sets(restart, &now)
                   : ovnha_restart_give_up(work, "Pacemaker is not responding");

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
            code = ovnha_restart_give_up(work, err.text);
            code = result == OVNHA_ERR_TIMEOUT ? EXIT_UNKNOWN : code;
        }
        free(patch);
    }
    ovnha_cli_cluster_free(&now);
    return code;
}

/* A patch applies only to the CIB that was checked.  Any other update, even of a node
 * attribute, therefore needs another attempt. */
int ovnha_restart_write_values(struct ovnha_restart *restart, const char *released)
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
static bool format_ban(struct ovnha_restart_turn *turn,
                       const struct ovnha_cli_move_ids *ids,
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

static int ban(struct ovnha_restart_turn *turn, const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    const char *service = turn->restart->rollout.service;
    struct ovnha_err err = {"the node name cannot be used in a constraint"};

    ovnha_cli_tell(work, "stopping %s on %s (constraint %s)",
                   service ? service : "the instance", turn->node, ids->constraint);
    if (format_ban(turn, ids, xml) &&
        ovnha_cli_constraint_add(work, xml, &err) == OVNHA_OK) {
        return EXIT_OK;
    }
    if (report_other_ban(work, ids)) {
        return EXIT_CRITICAL;
    }
    ovnha_err_wrap(&err, "cannot create the constraint %s", ids->constraint);
    return ovnha_restart_give_up(work, err.text);
}

static void renew_ban(struct ovnha_restart_turn *turn,
                      const struct ovnha_cli_move_ids *ids)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    if (ovnha_deadline_passed(turn->renew_at, ovnha_now()) &&
        format_ban(turn, ids, xml)) {
        ovnha_cli_constraint_renew(turn->restart->work, xml);
    }
}

/* Returns false while it is worth waiting.  `why` is "" if the instance has stopped. */
static bool has_settled(const struct ovnha_restart_turn *turn,
                        struct ovnha_cli_cluster *now, char why[300])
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
static int await_stop(struct ovnha_restart_turn *turn,
                      const struct ovnha_cli_move_ids *ids, struct ovnha_cli_cluster *now)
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
    return why[0] ? ovnha_restart_give_up(work, why) : EXIT_OK;
}

static int stop_and_release(struct ovnha_restart_turn *turn,
                            const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_restart *restart = turn->restart;
    struct ovnha_cli_cluster *stopped = &turn->stopped;
    int code = ban(turn, ids);

    if (code == EXIT_OK) {
        code = await_stop(turn, ids, stopped);
    }
    if (code == EXIT_OK) {
        turn->n_awaited = ovnha_restart_awaited(&restart->queue, turn->before, stopped,
                                                turn->node, turn->awaited);
    }
    if (code == EXIT_OK && restart->rollout.n > 0) {
        code = ovnha_restart_write_values(
            restart, ovnha_cli_name_in_rules(turn->before, turn->node));
    }
    return code;
}

int ovnha_restart_check_move(const struct ovnha_cli_work *work, int moved)
{
    if (ovnha_cli_interrupted() || moved == EXIT_UNKNOWN) {
        return EXIT_UNKNOWN;
    }
    return moved == EXIT_OK || (moved == EXIT_WARNING && work->cli->force)
               ? EXIT_OK
               : EXIT_CRITICAL;
}

int ovnha_restart_stop_and_start(struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    struct ovnha_cli_constraint constraint;

    if (ovnha_cli_interrupted()) {
        return EXIT_UNKNOWN;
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
 * Before and after.
 */

/* With --set, an instance that already runs with the values is left alone. */
void ovnha_restart_fill_queue(struct ovnha_restart *restart,
                              const struct ovnha_cli_cluster *cluster)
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

void ovnha_restart_note_unfinished(const struct ovnha_restart *restart,
                                   struct ovnha_findings *findings)
{
    char command[OVNHA_FINDING_TEXT];

    if (restart->rollout.n > restart->work->cli->n_sets) {
        ovnha_cli_rollout_command(&restart->rollout, command);
        ovnha_say(findings, OVNHA_FINE, "this completes an unfinished change: %.600s",
                  command);
    }
}

int ovnha_restart_check_values(const struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    struct ovnha_cli_cluster now = {0};
    int code =
        ovnha_cli_glance(work, &now)
            ? EXIT_OK
            : ovnha_restart_give_up(work, "cannot read whether the values were accepted");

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

/* Sets remain if no running instance needed the values, as after a later plain update. */
int ovnha_restart_conclude(struct ovnha_restart *restart,
                           const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_rollout left;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_role_runs(node->role) &&
            ovnha_cli_rollout_is_pending(cluster, &restart->rollout, node->name)) {
            return ovnha_restart_give_up(restart->work,
                                         "an instance has other values again");
        }
    }
    return ovnha_cli_rollout_read(cluster, &left)
               ? ovnha_restart_write_values(restart, "")
               : EXIT_OK;
}

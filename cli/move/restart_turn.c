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
#include "cli/view/own_constraint.h"
#include "cli/view/relay.h"
#include "cli/view/takeover.h"
#include "libovnha/base/cleanup.h"
#include "cleanup.h"
#include "constraint.h"
#include "mover.h"
#include "restart_values.h"

#define LOOK_MS 300

#define PATCHES_MAX 20

#define STOP_MS (80L * 1000)

/* The time that a wait leaves for the checks that follow it. */
#define CHECKS_MS 10000

/* An idle relay gets its first transaction ID a second after it has loaded the rows
 * (feeder/README.md).  No chassis can resume there before that. */
#define FIRST_ID_MS 1500

const char *ovnha_restart_name(const struct ovnha_restart *restart)
{
    return restart->rollout.service ? restart->rollout.service : "the instance";
}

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
    OVNHA_AUTO_FREE char *sets = ovnha_cli_rollout_sets(cluster);
    const bool is_same = restart->rollout.n == 0 || strcmp(sets, restart->sets) == 0;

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
        ovnha_find_own_constraint(&found, OVNHA_CRITICAL, other);
        ovnha_cli_complain(work, "not finished: %s; %s", found.finding[0].text,
                           ovnha_remedy_render(&found.finding[0].remedy).advice);
    }
    ovnha_cli_cluster_free(&now);
    return found.n > 0;
}

static int ban(struct ovnha_restart_turn *turn, const struct ovnha_cli_move_ids *ids)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    struct ovnha_err err = {"the node name cannot be used in a constraint"};

    ovnha_cli_tell(work, "stopping %s on %s (constraint %s)",
                   ovnha_restart_name(turn->restart), turn->node, ids->constraint);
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

static bool is_idle(const struct ovnha_restart_turn *turn, struct ovnha_cli_cluster *now)
{
    const struct ovnha_cli_limit limit = ovnha_cli_work_limit(turn->restart->work);

    return strcmp(ovnha_cli_cluster_state(now->dc, limit, now->state), "S_IDLE") == 0;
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
    if (ovnha_cli_role_runs(node->role) || node->pending_op[0] || !is_idle(turn, now)) {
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
        code = ovnha_cli_clean_up_schema_conflict(restart->work, stopped, turn->node);
    }
    if (code == EXIT_OK && restart->rollout.n > 0) {
        code = ovnha_restart_write_values(
            restart, ovnha_cli_name_in_rules(turn->before, turn->node));
    }
    return code;
}

int ovnha_restart_stop_and_start(struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    struct ovnha_cli_constraint constraint;

    if (ovnha_cli_interrupted()) {
        return EXIT_UNKNOWN;
    }
    /* An instance that has left with the role only needs its former values removed. */
    if (turn->restart->rollout.service &&
        !ovnha_cli_runs_on(turn->before->db, turn->node)) {
        turn->n_awaited = ovnha_restart_awaited(&turn->restart->queue, turn->before,
                                                turn->before, turn->node, turn->awaited);
        return turn->restart->rollout.n > 0
                   ? ovnha_restart_write_values(turn->restart, "")
                   : EXIT_OK;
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
 * Waiting for a service.
 */

/* Returns false while it is worth waiting.  Empties `why` if all is well. */
typedef bool condition(const struct ovnha_restart_turn *turn,
                       struct ovnha_cli_cluster *now, char why[300]);

static bool await(const struct ovnha_restart_turn *turn, condition *is_met, char why[300])
{
    bool is_over;

    snprintf(why, 300, "Pacemaker is busy or not responding");
    do {
        struct ovnha_cli_cluster now = {0};

        is_over = ovnha_cli_glance(turn->restart->work, &now) && is_met(turn, &now, why);
        ovnha_cli_cluster_free(&now);
    } while (!is_over && ovnha_cli_pause(turn->restart->work, LOOK_MS));
    return !why[0];
}

static bool has_others(const struct ovnha_restart_turn *turn,
                       struct ovnha_cli_cluster *now, char why[300])
{
    why[0] = '\0'; /* the checks report the result */
    return !ovnha_restart_is_last_working(now, turn->node) ||
           ovnha_deadline_left(turn->restart->work->deadline, ovnha_now()) <= CHECKS_MS;
}

static bool serves(const struct ovnha_restart_turn *turn, struct ovnha_cli_cluster *now,
                   char why[300])
{
    if (!is_idle(turn, now)) {
        return false;
    }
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
        if (ovnha_restart_lacks_database(now, node) &&
            !(turn->restart->work->cli->force &&
              ovnha_restart_lacks_database(turn->before, node)) &&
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

static bool is_not_ready(const struct ovnha_cli_cluster *databases, const char *node)
{
    const struct ovnha_cli_node *one = ovnha_cli_cluster_node(databases, node);

    return one && ovnha_cli_impediments(databases, one) & OVNHA_IS_NOT_READY;
}

/* The node's daemon has lowered its score while the relay was away. */
static bool is_ready_again(const struct ovnha_restart_turn *turn,
                           struct ovnha_cli_cluster *now, char why[300])
{
    why[0] = '\0';
    if (is_not_ready(now, turn->node) && !is_not_ready(turn->databases, turn->node)) {
        snprintf(why, 300, "%s could not serve clients yet", turn->node);
    }
    return !why[0];
}

void ovnha_restart_await_others(const struct ovnha_restart_turn *turn)
{
    char why[300];

    (void)await(turn, has_others, why);
}

int ovnha_restart_await_service(const struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char why[300];

    ovnha_activity_step("Waiting for %s to have its database", turn->before->db->id);
    if (!await(turn, serves, why)) {
        return ovnha_restart_give_up(work, why);
    }
    (void)ovnha_cli_pause(work, FIRST_ID_MS);
    return EXIT_OK;
}

/*
 * After the start.
 */

int ovnha_restart_await_readiness(const struct ovnha_restart_turn *turn)
{
    struct ovnha_cli_work *work = turn->restart->work;
    char why[300];
    const bool is_ready =
        turn->restart->rollout.service
            ? !turn->databases->db || work->cli->force || await(turn, is_ready_again, why)
            : ovnha_cli_await_sync(work, &turn->stopped, NULL, turn->awaited,
                                   turn->n_awaited, why);

    return is_ready ? EXIT_OK : ovnha_restart_give_up(work, why);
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

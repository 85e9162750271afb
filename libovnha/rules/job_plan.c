/* SPDX-License-Identifier: Apache-2.0 */
/* Plans a job: whether it is refused, what is prepared, and the role change. */
#include "job_plan.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/recovery.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "barred_sources.h"
#include "busy_rule.h"
#include "decisions.h"
#include "forced_promotion.h"
#include "hung_disk_plan.h"
#include "reinit_rule.h"
#include "resync_rules.h"

static bool is_recurring_monitor(const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_MONITOR && !facts->probe;
}

/*
 * Refusals.  They have no steps, so the instance keeps its sessions and its score.
 */

bool ovnha_job_wants_mounts(enum ovnha_action action, bool is_probe)
{
    return action == OVNHA_PROMOTE || (action == OVNHA_MONITOR && !is_probe);
}

bool ovnha_job_wants_guarded_peers(const struct ovnha_facts *facts)
{
    if (!facts->settings.guard || ovnha_facts_guarded(facts)) {
        return false;
    }
    if (facts->action == OVNHA_MONITOR) {
        return ovnha_condition(facts) == OVNHA_COPY_BACKUP;
    }
    return facts->action == OVNHA_DEMOTE;
}

/* The failure makes Pacemaker restart the instance on the files that are mounted now. */
static bool refuse_moved_files(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (!ovnha_job_wants_mounts(facts->action, facts->probe) ||
        !facts->moved_directory[0]) {
        return false;
    }
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_PROTECT_FILES);
    ovnha_plan_end(plan,
                   facts->action == OVNHA_MONITOR && facts->expected == OVNHA_ROLE_ACTIVE
                       ? OVNHA_OUTCOME_FAILED_PROMOTED
                       : OVNHA_OUTCOME_FAILED,
                   "a mount or a directory has changed under the servers, so they must "
                   "be restarted on the files in %s",
                   facts->moved_directory);
    return true;
}

/*
 * The role change.
 */

static bool lacks_northd(const struct ovnha_facts *facts)
{
    return is_recurring_monitor(facts) && facts->memory.northd &&
           !facts->memory.northd_paused && facts->northd == OVNHA_NORTHD_ABSENT &&
           ovnha_condition(facts) == OVNHA_COPY_ACTIVE;
}

/* The daemon handles a crash first, once in an operation.  A dead server's file has the
 * acknowledged writes, which the replicas can get when it runs again.  And Pacemaker
 * would keep a monitor's failure long after the recovery. */
static bool awaits_daemon(const struct ovnha_facts *facts)
{
    const bool asks = facts->action == OVNHA_MONITOR || facts->action == OVNHA_DEMOTE;
    const bool has_crashed =
        ovnha_recovery_is_due(facts) || ovnha_busy_hides_crash(facts);

    return facts->helper_runs == OVNHA_YES && !facts->has_recovered &&
           ((asks && ovnha_facts_guarded(facts) && has_crashed) || lacks_northd(facts));
}

/* Only the step that compares the schemas itself can choose a feeder because of them. */
static void plan_feeders(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const bool may_reconnect = facts->action == OVNHA_FOLLOW && plan->n_steps == 0;

    for (struct ovnha_step *step = plan->step; step < plan->step + plan->n_steps;
         step++) {
        if (step->kind == OVNHA_STEP_FOLLOW && facts->db[step->db].resync.is_wider &&
            strcmp(step->text, facts->settings.hold) != 0) {
            step->kind = OVNHA_STEP_FOLLOW_OR_HOLD;
        }
    }
    for (size_t i = 0; i < facts->settings.n_dbs && may_reconnect; i++) {
        if (ovnha_resync_has_lost_source(facts, i)) {
            struct ovnha_step *step = ovnha_plan_add(plan, OVNHA_STEP_FOLLOW_OR_HOLD, i);

            ovnha_text_copy(step->text, sizeof step->text, facts->memory.remote[i]);
        }
    }
}

/* Whether database `i` is waiting for its source, or will be after the plan. */
static bool connects(const struct ovnha_facts *facts, const struct ovnha_plan *plan,
                     size_t i)
{
    const struct ovnha_sync_status *sync = &facts->server[i].sync;
    const char *source = sync->link == OVNHA_LINK_CONNECTING ? sync->source : "";

    for (const struct ovnha_step *step = plan->step; step < plan->step + plan->n_steps;
         step++) {
        if ((step->kind == OVNHA_STEP_FOLLOW ||
             step->kind == OVNHA_STEP_FOLLOW_OR_HOLD) &&
            step->db == i) {
            source = step->text;
        }
    }
    return source[0] && strcmp(source, facts->settings.hold) != 0;
}

/* The download of a new ovn-northd would block the server for longer than a large resume
 * takes.  The daemon starts it once the replica is in sync. */
static void postpone_northd(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    bool resumes = false;
    size_t n = 0;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_resync_facts *resync = &facts->db[i].resync;

        resumes =
            resumes || (resync->bytes >= OVNHA_RESUME_MIN_BYTES &&
                        ovnha_resync_uses_feeder(resync) && connects(facts, plan, i));
    }
    for (size_t k = 0; k < plan->n_steps; k++) {
        if (!resumes || plan->step[k].kind != OVNHA_STEP_START_NORTHD_PAUSED) {
            plan->step[n++] = plan->step[k];
        }
    }
    plan->n_steps = n;
}

static bool has_step(const struct ovnha_plan *plan, enum ovnha_step_kind kind, size_t i)
{
    for (size_t k = 0; k < plan->n_steps; k++) {
        if (plan->step[k].kind == kind && plan->step[k].db == i) {
            return true;
        }
    }
    return false;
}

/* A replica is in sync only with the source that it remembers.  If that could not be
 * saved, no other step would note it again while the session lasts. */
static void note_forgotten_sources(const struct ovnha_facts *facts,
                                   struct ovnha_plan *plan)
{
    const bool applies = is_recurring_monitor(facts) &&
                         ovnha_condition(facts) == OVNHA_COPY_BACKUP &&
                         has_step(plan, OVNHA_STEP_REMEMBER, 0);

    for (size_t i = 0; i < facts->settings.n_dbs && applies; i++) {
        const struct ovnha_sync_status *sync = &facts->server[i].sync;
        char source[OVNHA_METHOD_SIZE];

        ovnha_source_method(facts, i, ovnha_source_node(facts), source);
        if (sync->link == OVNHA_LINK_REPLICATING && strcmp(sync->source, source) == 0 &&
            strcmp(facts->memory.remote[i], source) != 0 &&
            !has_step(plan, OVNHA_STEP_SET_PROBE, i)) {
            struct ovnha_step *step = ovnha_plan_add(plan, OVNHA_STEP_SET_PROBE, i);

            step->number = facts->settings.replica_probe_ms;
            step->tolerated = true;
        }
    }
}

bool ovnha_job_wants_ports(const struct ovnha_facts *facts)
{
    struct ovnha_plan plan = {};

    if (!facts->synchronous || ovnha_condition(facts) != OVNHA_COPY_ACTIVE) {
        return false;
    }
    ovnha_decide_steps(facts, &plan);
    for (size_t k = 0; k < plan.n_steps; k++) {
        if (plan.step[k].kind == OVNHA_STEP_WRITE_ROWS ||
            plan.step[k].kind == OVNHA_STEP_OPEN_REPLICAS) {
            return true;
        }
    }
    return false;
}

/* ovsdb-server waits until a port is free, but a gate fails.  So the listeners that give
 * up a port close first, and the other steps are decided as if they were closed. */
static void decide_with_free_ports(const struct ovnha_facts *facts,
                                   struct ovnha_facts *judged, struct ovnha_plan *plan)
{
    struct ovnha_plan all;

    ovnha_plan_init(&all);
    for (size_t i = 0; i < judged->settings.n_dbs; i++) {
        if (facts->db[i].has_reassigned_port && ovnha_job_wants_ports(facts)) {
            ovnha_plan_add(&all, OVNHA_STEP_CLOSE_CLIENTS, i);
            ovnha_plan_add(&all, OVNHA_STEP_CLOSE_REPLICAS, i);
            judged->server[i].clients_open = false;
            judged->server[i].replica_port = OVNHA_REPLICA_PORT_CLOSED;
            judged->server[i].replica_address[0] = '\0';
        }
    }
    ovnha_decide_steps(judged, plan);
    for (size_t k = 0; k < plan->n_steps; k++) {
        *ovnha_plan_add(&all, plan->step[k].kind, plan->step[k].db) = plan->step[k];
    }
    memcpy(plan->step, all.step, all.n_steps * sizeof all.step[0]);
    plan->n_steps = all.n_steps;
}

bool ovnha_job_kills_hung(enum ovnha_action action)
{
    return action == OVNHA_DEMOTE || action == OVNHA_STOP;
}

/* Each step for a hung server would use up its time, during which no node is active.  The
 * server is killed first, and the steps are those for a dead one. */
static void kill_hung(struct ovnha_facts *judged, struct ovnha_plan *plan)
{
    if (!ovnha_job_kills_hung(judged->action) || !ovnha_condition_hangs(judged) ||
        ovnha_condition(judged) != OVNHA_COPY_SILENT) {
        return;
    }
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_KILL_HUNG);
    for (size_t i = 0; i < judged->settings.n_dbs; i++) {
        if (judged->server[i].stalled == OVNHA_HUNG) {
            judged->server[i] =
                (struct ovnha_server_facts){.presence = OVNHA_PRESENCE_ABSENT,
                                            .stale_pidfile = true,
                                            .clients_open = judged->synchronous};
        }
    }
}

static void plan_role_change(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    struct ovnha_facts judged = *facts;

    kill_hung(&judged, plan);
    /* A stop ends a feeder with its server, even if that has exited cleanly. */
    for (size_t i = 0; i < judged.settings.n_dbs && judged.action == OVNHA_STOP; i++) {
        struct ovnha_server_facts *server = &judged.server[i];

        server->stale_pidfile =
            server->stale_pidfile ||
            (facts->db[i].resync.has_feeder && server->presence == OVNHA_PRESENCE_ABSENT);
    }
    ovnha_barred_sources_apply(&judged);
    decide_with_free_ports(facts, &judged, plan);
    plan_feeders(facts, plan);
    note_forgotten_sources(facts, plan);
    postpone_northd(facts, plan);
    ovnha_forced_promotion_add_failure_steps(facts, plan);
}

/* Pacemaker records a failed reload as a failed start, which bans the instance until a
 * cleanup.  The next monitor reports a broken server, or applies the parameters. */
static bool postpones_reload(const struct ovnha_facts *facts)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    return facts->action == OVNHA_RELOAD && facts->helper_runs == OVNHA_YES &&
           (condition == OVNHA_COPY_SILENT || condition == OVNHA_COPY_PARTIAL ||
            condition == OVNHA_COPY_STOPPED);
}

static void plan_unless_refused(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    ovnha_plan_init(plan);
    if (refuse_moved_files(facts, plan)) {
        return;
    }
    if (ovnha_hung_disk_decides(facts)) {
        ovnha_hung_disk_plan(facts, plan);
        return;
    }
    plan->awaits_daemon = awaits_daemon(facts);
    if (!postpones_reload(facts) && !ovnha_forced_promotion_refuse(facts, plan)) {
        plan_role_change(facts, plan);
    }
}

/*
 * Gates.
 */

/* A gate that fails after the new generation has opened makes the failover start again
 * from that generation.  Such gates are therefore checked before the first step. */
static unsigned find_late_gates(const struct ovnha_plan *plan)
{
    bool is_open = false;
    unsigned dbs = 0;

    for (size_t k = 0; k < plan->n_steps; k++) {
        is_open = is_open || plan->step[k].kind == OVNHA_STEP_RECORD_OPEN;
        if (is_open && plan->step[k].kind == OVNHA_STEP_OPEN_CLIENTS) {
            dbs |= 1U << plan->step[k].db;
        }
    }
    return dbs;
}

unsigned ovnha_job_wants_gate_checks(const struct ovnha_facts *facts)
{
    struct ovnha_plan plan;

    if (!facts->synchronous) {
        return 0;
    }
    plan_unless_refused(facts, &plan);
    return find_late_gates(&plan);
}

static void refuse_obstructed_gate(const struct ovnha_facts *facts,
                                   struct ovnha_plan *plan)
{
    const unsigned dbs = find_late_gates(plan);

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (dbs & 1U << i && facts->db[i].gate_obstacle.text[0]) {
            plan->n_steps = 0;
            plan->n_failure_steps = 0;
            ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED, "%s",
                           facts->db[i].gate_obstacle.text);
            return;
        }
    }
}

/*
 * The whole plan.
 */

/* Pacemaker replaces neither a manual promotion nor a node that has regained quorum. */
bool ovnha_job_wants_readiness(const struct ovnha_facts *facts,
                               const struct ovnha_plan *plan)
{
    return facts->helper_runs == OVNHA_YES && find_late_gates(plan) &&
           (facts->action == OVNHA_PROMOTE ? !facts->promotion.is_manual
                                           : ovnha_recovery_is_due(facts));
}

static void plan_reinit(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (!ovnha_reinit_is_possible(facts) || !facts->reinit.request[0]) {
        return;
    }
    const char *objection = ovnha_reinit_start_objection(facts);

    if (objection) {
        ovnha_text_copy(plan->objection, sizeof plan->objection, objection);
        ovnha_plan_add_preparation(plan, OVNHA_PREPARE_REFUSE_REINIT);
    } else {
        ovnha_plan_add_preparation(plan, OVNHA_PREPARE_MOVE_FILES);
        ovnha_plan_add_preparation(plan, OVNHA_PREPARE_FINISH_REINIT);
    }
}

void ovnha_job_decide(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    plan_unless_refused(facts, plan);
    refuse_obstructed_gate(facts, plan);
    plan_reinit(facts, plan);
}

static const bool is_tolerated[OVNHA_PREPARATIONS_N] = {
    [OVNHA_PREPARE_PROTECT_FILES] = true,
    [OVNHA_PREPARE_REFUSE_REINIT] = true,
    [OVNHA_PREPARE_STOP_GATES] = true,
};

enum ovnha_result ovnha_job_prepare(const struct ovnha_plan *plan,
                                    ovnha_preparation_run *run, void *aux,
                                    struct ovnha_err *err)
{
    for (size_t k = 0; k < plan->n_preparations; k++) {
        const enum ovnha_result result = run(plan->preparation[k], aux, err);

        if (result != OVNHA_OK && !is_tolerated[plan->preparation[k]]) {
            return result;
        }
    }
    return OVNHA_OK;
}

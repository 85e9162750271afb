/* SPDX-License-Identifier: Apache-2.0 */
/* Has one thing done at a time: by a worker what may block, by the helper what is about
 * the record. */
#include "private.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/base/log_qb.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"

/* For what its plan has for the case of a failure, after it was ended. */
#define UNDO_MS 3000

/* From an operation's deadline to that of its worker, which has to say what came of it.
 */
#define GRACE_MS 300

/* For one that is dropped: it kills what it has begun first. */
#define END_MS 1000

/* The share of the remaining time for a wait after which the job continues in any case.
 * A replica that has not caught up by then is left out. */
#define RECORD_PERCENT 50

/* Replicas that keep making progress must leave time to close the listeners. */
#define HANDOVER_PERCENT 90

static const char for_something_else[] = "cancelled in favor of another operation on "
                                         "this resource";

static void go_on(struct resident *r);
static void abort_job(struct resident *r, bool begins_again);

/* The time for an absent voter to return, or for the CIB to show that it is off. */
#define VOTES_MS 2000

static bool promotes_by_order(const struct resident *r)
{
    return ovnha_resident_is_promoting(r) && r->pacemaker->calls.call[0]->is_order;
}

/*
 * Workers.
 */

/* The agent's, and nothing of ours: the servers that are started get it, too. */
static void take_environment(json_t *environment)
{
    const char *name;
    json_t *value;

    clearenv();
    json_object_foreach(environment, name, value)
    {
        (void)setenv(name, json_string_value(value), 1);
    }
}

static void work(int fd, void *aux)
{
    struct resident_job *job = &((struct resident *)aux)->pacemaker->job;
    char *argv[] = {NULL, job->operation->name, NULL};
    struct ovnha_invocation invocation;

    ovnha_log_qb_fini(); /* the helper's, whose descriptors are closed */
    if (job->environment) {
        take_environment(job->environment);
    }
    ovnha_invocation_read(2, argv, ovnha_env_variable, NULL, &invocation);
    ovnha_log_qb_init(&invocation);
    ovnha_log_begin(&invocation, ovnha_log_qb_write);
    /* The first worker of a restart in place exits, so that the servers that it has
     * started outlive an aborted job.  Any other waits, which saves starting the next. */
    const bool may_wait = job->kind == RESIDENT_OPERATION || job->operation->is_planned;

    do {
        ovnha_operation_go_on(job->operation, &invocation);
    } while (may_wait && !job->operation->is_over &&
             job->operation->parts.result == OVNHA_OK && ovnha_worker_wait(fd));
    ovnha_log_qb_fini();
}

static enum ovnha_result take_worker(struct resident *r, struct ovnha_err *err)
{
    qb_loop_poll_del(r->loop, r->pacemaker->job.worker.pidfd);
    qb_loop_poll_del(r->loop, r->pacemaker->job.worker.fd);
    return ovnha_worker_take(&r->pacemaker->job.worker, err);
}

static int32_t worker_waits(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;

    (void)events;
    if (!ovnha_worker_waits(&r->pacemaker->job.worker)) {
        qb_loop_poll_del(r->loop, fd); /* it ends */
    } else if (!r->pacemaker->job.is_cancelled) {
        r->pacemaker->job.has_turn = true;
        go_on(r);
    }
    return 0;
}

static int32_t worker_ended(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    struct resident_job *job = &r->pacemaker->job;
    struct ovnha_err err = {""};

    (void)fd;
    (void)events;
    const enum ovnha_result result = take_worker(r, &err);

    /* A worker that only waited has not failed; another worker continues. */
    if (result != OVNHA_OK && !job->has_turn) {
        qb_log(LOG_ERR, "%s: %s", ovnha_action_to_str(job->operation->action), err.text);
        ovnha_operation_fail(job->operation, result, &err);
    }
    job->has_turn = false;
    if (!job->recording) {
        go_on(r);
    }
    return 0;
}

/* What is undone when its time is over needs some, too. */
static void give_time_to_undo(struct ovnha_operation *operation)
{
    const ovnha_msec least = ovnha_deadline_after(ovnha_now(), UNDO_MS);

    if (operation->parts.result != OVNHA_OK && operation->deadline < least) {
        operation->deadline = least;
    }
}

static void start_worker(struct resident *r)
{
    struct resident_job *job = &r->pacemaker->job;
    struct ovnha_err err;

    enum ovnha_result result = ovnha_worker_start(
        &job->worker, r->context,
        ovnha_deadline_after(job->operation->deadline, GRACE_MS), work, r, &err);

    if (result == OVNHA_OK && (qb_loop_poll_add(r->loop, QB_LOOP_HIGH, job->worker.pidfd,
                                                POLLIN, r, worker_ended) != 0 ||
                               qb_loop_poll_add(r->loop, QB_LOOP_HIGH, job->worker.fd,
                                                POLLIN, r, worker_waits) != 0)) {
        (void)ovnha_worker_end(&job->worker, END_MS);
        (void)!take_worker(r, &err);
        result = ovnha_fail(&err, OVNHA_ERR_SYSTEM,
                            "cannot add the worker process to the event loop");
    }
    if (result != OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
        ovnha_operation_break_off(job->operation, err.text);
        ovnha_resident_wake(r); /* the next turn ends it */
    }
}

/* The one that waits, unless something has failed: its deadline leaves no time to undo.
 */
static void have_work_done(struct resident *r)
{
    if (r->pacemaker->job.worker.pid > 0) {
        r->pacemaker->job.has_turn =
            r->pacemaker->job.operation->parts.result != OVNHA_OK;
        ovnha_worker_go_on(&r->pacemaker->job.worker, !r->pacemaker->job.has_turn);
    } else {
        give_time_to_undo(r->pacemaker->job.operation);
        start_worker(r);
    }
}

/*
 * The record.
 */

static void end_recording(struct resident *r, enum ovnha_result result, const char *text)
{
    struct ovnha_err err;

    r->pacemaker->job.recording = NULL;
    ovnha_text_copy(err.text, sizeof err.text, text);
    ovnha_operation_end_record(r->pacemaker->job.operation, result, &err);
    go_on(r);
}

static void recorded(bool refused, const char *text, void *aux)
{
    struct resident *r = aux;
    struct ovnha_attempted *attempted = &r->pacemaker->job.operation->attempted;

    if (!refused && ovnha_roles_promotion(r)->attempt_node[0]) {
        ovnha_text_copy(attempted->generation, OVNHA_UUID_SIZE,
                        ovnha_roles_promotion(r)->attempt.uuid);
        ovnha_text_copy(attempted->parent, OVNHA_UUID_SIZE,
                        ovnha_roles_promotion(r)->generation.uuid);
    }
    end_recording(r, refused ? OVNHA_ERR_REFUSED : OVNHA_OK, text);
}

/* Running servers may still use earlier TLS files.  After a refusal they would not start
 * again, and the other nodes may be unable to promote without this one's vote. */
static bool refusal_helps(struct resident *r, const struct ovnha_readiness *readiness)
{
    /* The role is returning from a node that has served less. */
    if (ovnha_reachability_has_measured(r, OVNHA_IS_NOT_READY) &&
        !readiness->is_about_tls && !readiness->is_fatal) {
        return false;
    }
    return (!readiness->is_about_tls || ovnha_resident_is_restarting(r) ||
            ovnha_peers_can_commit_record(r, ovnha_sync_record(r))) &&
           ovnha_takeover_find(r, OVNHA_IS_NOT_READY) >= SUCCESSOR_PENDING;
}

void ovnha_pacemaker_attempt_if_ready(struct resident *r, struct ovnha_request *request)
{
    const struct ovnha_readiness *readiness = &r->pacemaker->job.operation->readiness;

    if (readiness->hindrance.text[0] && refusal_helps(r, readiness)) {
        ovnha_request_refuse(request, readiness->hindrance.text);
    } else {
        ovnha_resident_attempt(r, request);
    }
}

/* The attempt is refused while a busy server's marker cannot be read. */
static void attempt_recorded(bool refused, const char *text, void *aux)
{
    struct resident *r = aux;
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const bool is_candidate = decision->verdict.candidacy == OVNHA_MAY;
    /* A candidate is refused only if it lags behind an active node that still runs. */
    const bool is_overtaken = is_candidate && decision->response == OVNHA_RESPONSE_REFUSE;

    if (refused && ovnha_busy_hides_roles(ovnha_instance_facts(r))) {
        r->pacemaker->job.recording = NULL;
        r->pacemaker->job.awaits_server = true;
    } else if (refused && promotes_by_order(r) &&
               (!is_candidate || is_overtaken || !ovnha_view(r)->is_known)) {
        /* The servers are still read-only, so the promote can be skipped after all. */
        r->pacemaker->calls.call[0]->has_stalled =
            is_overtaken || !ovnha_view(r)->is_known ||
            decision->sound_role != OVNHA_ROLE_BACKUP;
        r->pacemaker->job.recording = NULL;
        abort_job(r, true);
    } else {
        recorded(refused, text, r);
    }
}

/* Nothing was promoted, so both records are made of a copy that is open all the time. */
static void renewed(bool refused, const char *text, void *aux)
{
    struct resident *r = aux;

    r->pacemaker->job.recording = refused ? NULL : ovnha_request_new(recorded, r);
    if (r->pacemaker->job.recording) {
        ovnha_resident_renew_open(r, r->pacemaker->job.recording);
    } else {
        end_recording(r, OVNHA_ERR_REFUSED, text);
    }
}

/* What else there is to do for an attempt needs time, too; the last ones have all of it.
 */
static const struct {
    enum ovnha_step_kind kind;
    int percent;
    void (*begin)(struct resident *r, struct ovnha_request *request);
    ovnha_request_answered *answered;
} recorded_steps[] = {
    {OVNHA_STEP_RECORD_ATTEMPT, RECORD_PERCENT, ovnha_pacemaker_attempt_if_ready,
     attempt_recorded},
    {OVNHA_STEP_RECORD_OPEN, 100, ovnha_resident_open, recorded},
    {OVNHA_STEP_AWAIT_BARRIER, RECORD_PERCENT, ovnha_resident_raise_barrier, recorded},
    {OVNHA_STEP_RECORD_HANDOVER, HANDOVER_PERCENT, ovnha_resident_hand_over, recorded},
    {OVNHA_STEP_ADOPT, RECORD_PERCENT, ovnha_resident_renew, renewed},
};

/* It may be answered before this returns. */
static void record(struct resident *r, enum ovnha_step_kind kind)
{
    const size_t last = sizeof recorded_steps / sizeof recorded_steps[0] - 1;
    struct resident_job *job = &r->pacemaker->job;
    size_t i = 0;

    while (i < last && recorded_steps[i].kind != kind) {
        i++;
    }
    if (kind == OVNHA_STEP_RECORD_ATTEMPT) {
        ovnha_standby_check_promotion(r);
    }
    job->recorded_by = ovnha_deadline_part(job->operation->deadline, ovnha_now(),
                                           recorded_steps[i].percent);
    job->recording = ovnha_request_new(recorded_steps[i].answered, r);
    if (job->recording) {
        recorded_steps[i].begin(r, job->recording);
    } else {
        end_recording(r, OVNHA_ERR_SYSTEM, "out of memory");
    }
}

/*
 * From part to part.
 */

/* The journal has the jobs that change a role.  The detail is the reason of a failure. */
static void note_role_step(struct resident *r, const struct ovnha_operation *operation)
{
    const enum ovnha_action action = operation->action;
    const char *reason =
        operation->answer.reason[0] ? operation->answer.reason : "unknown";

    if (action != OVNHA_PROMOTE && action != OVNHA_DEMOTE && action != OVNHA_RESTART) {
        return;
    }
    const bool has_failed =
        operation->begins_again || operation->answer.code != OVNHA_OCF_SUCCESS;

    ovnha_journal_note(
        r, (struct ovnha_event){.kind = OVNHA_EVENT_OPERATION,
                                .subject = ovnha_action_to_str(action),
                                .detail = has_failed ? reason : "",
                                .ms = ovnha_now() - r->pacemaker->job.began_at});
}

static void end(struct resident *r)
{
    resident_job_over *over = r->pacemaker->job.over;
    const struct ovnha_operation *operation = r->pacemaker->job.operation;

    /* All servers may be busy from now on. */
    if (ovnha_resident_is_promoting(r) && !operation->begins_again &&
        operation->answer.code == OVNHA_OCF_SUCCESS) {
        ovnha_instance_service_observed(r, true);
    }
    note_role_step(r, operation);
    r->pacemaker->job.kind = RESIDENT_IDLE;
    r->pacemaker->job.awaits_server = false;
    if (over) {
        over(r, operation);
    }
    ovnha_resident_wake(r);
}

static void go_on(struct resident *r)
{
    const struct ovnha_operation *operation = r->pacemaker->job.operation;
    struct ovnha_plan part;

    r->pacemaker->job.awaits_server = false;
    if (operation->is_over) {
        end(r);
    } else if (ovnha_operation_next(operation, &part) &&
               ovnha_step_records(part.step[0].kind)) {
        record(r, part.step[0].kind);
    } else {
        have_work_done(r);
    }
}

enum ovnha_result ovnha_resident_share_job_memory(struct resident *r,
                                                  struct ovnha_err *err)
{
    void *memory = mmap(NULL, sizeof *r->pacemaker->job.operation, PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    if (memory == MAP_FAILED) {
        return ovnha_fail_errno(err, errno,
                                "cannot allocate shared memory for worker processes");
    }
    r->pacemaker->job.operation = memory;
    return OVNHA_OK;
}

bool ovnha_resident_is_idle(struct resident *r)
{
    if (r->pacemaker->job.aborted > 0 &&
        waitpid(r->pacemaker->job.aborted, NULL, WNOHANG) != 0) {
        r->pacemaker->job.aborted = 0;
    }
    return r->pacemaker->job.kind == RESIDENT_IDLE && r->pacemaker->job.aborted == 0 &&
           !ovnha_synchronous_is_busy(r);
}

/* What a worker needs to recognize a hung disk at once, and to plan for it. */
static void add_disk_facts(const struct resident *r, struct ovnha_helper_facts *known)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        known->stall[i] = ovnha_instance_facts(r)->server[i].stall;
    }
    known->others_can_commit = ovnha_peers_can_commit_record(r, ovnha_sync_record(r));
    known->can_fence = !ovnha_view_lacks_fencing(r);
}

bool ovnha_resident_begin_job(struct resident *r, enum resident_job_kind kind,
                              const struct ovnha_operation *operation,
                              json_t *environment, resident_job_over *over)
{
    assert(kind != RESIDENT_IDLE);
    if (!ovnha_resident_is_idle(r)) {
        return false;
    }
    r->pacemaker->job.kind = kind;
    r->pacemaker->job.began_at = ovnha_now();
    r->pacemaker->job.is_cancelled = r->pacemaker->job.has_turn = false;
    r->pacemaker->job.environment = environment;
    r->pacemaker->job.over = over;
    *r->pacemaker->job.operation = *operation;
    r->pacemaker->job.operation->readiness =
        (struct ovnha_readiness){.tls_stamp = ovnha_takeover_checked_tls(r)};
    r->pacemaker->job.knows_hung_disk = *ovnha_instance_hung_disk(r) != '\0';
    r->pacemaker->job.operation->helper.announced = *ovnha_peers_active_listeners(r);
    add_disk_facts(r, &r->pacemaker->job.operation->helper);
    ovnha_sync_bar_sources(r, &r->pacemaker->job.operation->helper.barred);
    start_worker(r);
    return true;
}

bool ovnha_resident_may_begin(struct resident *r)
{
    return !r->pacemaker->calls.is_stopping && ovnha_resident_is_idle(r);
}

/* What has died comes first, since a demote can hand over more then; and a monitor is to
 * find what is right. */
static bool comes_first(const struct resident *r, enum resident_job_kind kind)
{
    for (size_t i = 0; i < r->pacemaker->calls.n && kind != RESIDENT_RESTART; i++) {
        if (r->pacemaker->calls.call[i]->operation.action != OVNHA_MONITOR) {
            return false;
        }
    }
    return true;
}

bool ovnha_resident_begin_own_job(struct resident *r, enum resident_job_kind kind,
                                  enum ovnha_action action, int ms,
                                  resident_job_over *over)
{
    struct ovnha_operation *operation =
        ovnha_resident_may_begin(r) && comes_first(r, kind) ? calloc(1, sizeof *operation)
                                                            : NULL;
    bool begun = false;

    if (operation) {
        operation->action = action;
        ovnha_text_copy(operation->name, sizeof operation->name,
                        ovnha_action_to_str(action));
        operation->deadline = ovnha_deadline_after(ovnha_now(), ms);
        operation->helper.runs = operation->helper.has_recovered = true;
        operation->helper.controls_northd = ovnha_standby_controls_northd(r);
        operation->helper.announces_active =
            action == OVNHA_POST_PROMOTE ||
            (action == OVNHA_LOAD_LATER && ovnha_decision(r)->holder_serves &&
             strcmp(ovnha_instance_facts(r)->memory.promoted,
                    ovnha_sync_record(r)->active) != 0);
        ovnha_text_copy(operation->helper.active, OVNHA_NODE_SIZE,
                        ovnha_sync_record(r)->active);
        begun = ovnha_resident_begin_job(r, kind, operation, NULL, over);
    }
    free(operation);
    return begun;
}

static void give_up_recording(struct resident *r, const char *why)
{
    ovnha_request_abandon(r->pacemaker->job.recording);
    end_recording(r, OVNHA_ERR_TIMEOUT, why);
}

/* A job that began earlier would wait for the blocked server until its deadline.  A
 * monitor notices the hang by itself. */
static void interrupt_for_hung_disk(struct resident *r)
{
    struct resident_job *job = &r->pacemaker->job;

    if (job->kind == RESIDENT_IDLE || job->knows_hung_disk ||
        !*ovnha_instance_hung_disk(r)) {
        return;
    }
    job->knows_hung_disk = true;
    if (job->operation->action == OVNHA_DEMOTE) {
        abort_job(r, true);
    } else if (job->operation->action != OVNHA_MONITOR) {
        ovnha_resident_cancel_job(r);
    }
}

static void await_server(struct resident *r)
{
    if (!ovnha_busy_hides_roles(ovnha_instance_facts(r))) {
        go_on(r);
    } else if (ovnha_deadline_passed(r->pacemaker->job.recorded_by, ovnha_now())) {
        end_recording(r, OVNHA_ERR_TIMEOUT, "timed out waiting for a busy server");
    }
}

/* Voters that are off cannot return, because Pacemaker starts no instance meanwhile. */
static bool lacks_votes(struct resident *r)
{
    struct ovnha_duty_facts facts;

    if (ovnha_decision(r)->lacks_votes && !ovnha_peers_awaits_evidence(r)) {
        return true;
    }
    ovnha_resident_duty_facts(r, &facts);
    return ovnha_repl_lacks_voters(&facts);
}

void ovnha_resident_keep_job(struct resident *r)
{
    struct resident_job *job = &r->pacemaker->job;

    interrupt_for_hung_disk(r);
    const bool awaits_votes = job->recording && promotes_by_order(r);
    const bool is_attempt = ovnha_sync_record(r)->attempt_node[0];
    const bool is_short = awaits_votes && lacks_votes(r);

    if (ovnha_resident_lasts(&job->short_since, is_short, VOTES_MS) ||
        (awaits_votes && is_attempt &&
         ovnha_deadline_passed(job->recorded_by, ovnha_now()))) {
        r->pacemaker->calls.call[0]->has_stalled = true;
        abort_job(r, true);
    } else if (job->awaits_server) {
        await_server(r);
    } else if (job->kind != RESIDENT_IDLE && job->worker.pid == 0 && !job->recording) {
        end(r); /* no worker could be started */
    } else if (job->recording && ovnha_deadline_passed(job->recorded_by, ovnha_now())) {
        give_up_recording(r, "timed out waiting for the other nodes");
    }
}

void ovnha_resident_cancel_job(struct resident *r)
{
    struct resident_job *job = &r->pacemaker->job;

    /* What has failed already is being undone. */
    if (job->kind == RESIDENT_IDLE || job->is_cancelled ||
        job->operation->parts.result != OVNHA_OK) {
        return;
    }
    job->is_cancelled = true;
    job->operation->deadline = ovnha_deadline_after(ovnha_now(), UNDO_MS);
    if (job->recording) {
        give_up_recording(r, for_something_else);
    } else if (job->awaits_server) {
        end_recording(r, OVNHA_ERR_TIMEOUT, for_something_else);
    } else {
        (void)ovnha_worker_end(&job->worker, 0);
    }
}

static void abort_job(struct resident *r, bool begins_again)
{
    struct resident_job *job = &r->pacemaker->job;
    struct ovnha_err err;

    if (job->recording) {
        ovnha_request_abandon(job->recording);
        job->recording = NULL;
    }
    if (job->worker.pid > 0) {
        if (!ovnha_worker_end(&job->worker, END_MS)) {
            job->aborted = job->worker.pid;
        }
        (void)!take_worker(r, &err);
    }
    if (job->kind != RESIDENT_IDLE) {
        ovnha_operation_break_off(job->operation, for_something_else);
        job->operation->begins_again = begins_again;
        end(r);
    }
}

void ovnha_pacemaker_interrupt_monitor(struct resident *r)
{
    const struct resident_job *job = &r->pacemaker->job;
    const bool is_gathering = job->kind == RESIDENT_OPERATION && !job->is_cancelled &&
                              job->operation->action == OVNHA_MONITOR &&
                              !job->operation->is_planned;
    const bool waits = is_gathering && ovnha_instance_condition(r) == OVNHA_COPY_SILENT;

    if (!waits) {
        return;
    }
    /* If the monitor then finds a crash, it must still wait for the recovery. */
    struct ovnha_helper_facts *known = &r->pacemaker->calls.call[0]->operation.helper;
    const bool has_recovered = known->has_recovered;

    abort_job(r, true);
    known->has_recovered = has_recovered;
}

void ovnha_resident_abort_job(struct resident *r)
{
    abort_job(r, false);
}

void ovnha_resident_release_job(struct resident *r)
{
    ovnha_resident_abort_job(r);
    if (r->pacemaker->job.operation) {
        munmap(r->pacemaker->job.operation, sizeof *r->pacemaker->job.operation);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* ovn-northd, between operations: it is looked at without ever waiting for it, and put
 * right by a worker.
 *
 * Only one that an operation has left here is looked after.  Its death is known by its
 * pidfd; whether it hangs, by a question once a second and by its progress.
 * Another is only asked: people want to know what runs.
 */

#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/cpu_clock.h>
#include <ovnha/log_line.h>

#include "agent/host/service/northd_silence.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/view.h"
#include "libovnha/rules/restart_rate.h"

#define ASK_EVERY_MS 1000

/* Added while the cluster is idle and northd has the right status.  Its exit is noticed
 * without asking. */
#define CALM_DELAY_MS 3000

/* It is not what it is to be: for longer than a start, or a resume, takes. */
#define WRONG_MS 2000

/* For the worker; a monitor waits for it. */
#define KEEP_MS 5000

/* An ovn-northd without the lock is restarted, and a monitor then waits for it. */
#define STANDBY_MS 60000

/* From the last request for a paused ovn-northd until the switchover has surely ended. */
#define REQUESTED_MS 120000

static const struct ovnha_restart_rate restart_rate = {.max = NORTHD_RESTARTS_MAX,
                                                       .within_ms = 60000};

/*
 * Questions.
 */

static void hang_up(struct resident *r)
{
    ovnha_control_link_close(&r->instance->northd.link);
}

/* The memory report has the cells of a database once its download is complete.  Before
 * Open vSwitch 3.0 it has one sum. */
static void reported_memory(enum ovnha_result result, const char *text, void *aux)
{
    struct resident *r = aux;

    r->instance->northd.unanswered = false;
    r->instance->northd.has_loaded =
        result == OVNHA_ERR_REFUSED ||
        (result == OVNHA_OK &&
         (strstr(text, "idl-cells-OVN_Southbound:") || strstr(text, "idl-cells:")));
    hang_up(r);
}

/* An error reply is a response, but has no status. */
static void replied(enum ovnha_result result, const char *text, void *aux)
{
    static const struct ovnha_unixctl_command memory = {.method = "memory/show"};
    struct resident *r = aux;
    struct ovnha_control_link *link = &r->instance->northd.link;

    if (result == OVNHA_OK || result == OVNHA_ERR_REFUSED) {
        const char *status = result == OVNHA_OK ? strstr(text, "Status: ") : NULL;

        r->instance->northd.status =
            ovnha_standby_hear(r, ovnha_run_northd_status_of(status ? status : ""));
        r->instance->northd.replied_at = ovnha_now();
        r->instance->northd.stall.pid = 0;
        r->instance->northd.unanswered = false;
        r->instance->northd.standby_until =
            ovnha_resident_lasts(&r->instance->northd.standby_since,
                                 r->instance->northd.status == OVNHA_NORTHD_STANDBY,
                                 WRONG_MS)
                ? ovnha_deadline_after(ovnha_now(), STANDBY_MS)
                : 0;
    }
    link->callback = reported_memory;
    if (result != OVNHA_OK || r->instance->northd.status != OVNHA_NORTHD_PAUSED ||
        r->instance->northd.has_loaded || !ovnha_control_link_send(link, &memory, NULL)) {
        hang_up(r);
    }
}

/* Returns whether ovn-northd now owes a response: it has the request, has stopped
 * listening, or has a full backlog.  A local failure does not count against it. */
static bool request_status(struct resident *r)
{
    static const struct ovnha_unixctl_command status = {.method = "status"};
    struct ovnha_control_link *link = &r->instance->northd.link;
    char path[OVNHA_PATH_SIZE];

    *link = (struct ovnha_control_link){
        .loop = r->loop, .priority = QB_LOOP_MED, .callback = replied, .aux = r};
    ovnha_run_northd_control(r->context, r->instance->northd.pid, path);
    const enum ovnha_result result = ovnha_control_link_open(link, path);

    if (result == OVNHA_OK && ovnha_control_link_send(link, &status, NULL)) {
        return true;
    }
    hang_up(r);
    return result == OVNHA_ERR_REFUSED || result == OVNHA_ERR_TIMEOUT;
}

static enum ovnha_northd_status wanted(const struct resident *r)
{
    return r->instance->facts.memory.northd_paused ? OVNHA_NORTHD_PAUSED
                                                   : OVNHA_NORTHD_ACTIVE;
}

/* One that has not answered by the next question still has the last one: each that was
 * given up would stand before the next in its queue. */
static void ask(struct resident *r)
{
    const ovnha_msec now = ovnha_now();
    const bool is_calm = !ovnha_resident_is_stirred(r) &&
                         !r->instance->northd.unanswered &&
                         r->instance->northd.status == wanted(r);

    if (!ovnha_deadline_passed(r->instance->northd.ask_at + (is_calm ? CALM_DELAY_MS : 0),
                               now)) {
        return;
    }
    r->instance->northd.ask_at = ovnha_deadline_after(now, ASK_EVERY_MS);
    r->instance->northd.unanswered = r->instance->northd.link.ctl || request_status(r);
}

/*
 * What follows from the answers.
 */

/* What it did before says nothing of what it does from now on. */
static void forget_faults(struct resident *r)
{
    r->instance->northd.right_at = ovnha_now();
    r->instance->northd.stalled = OVNHA_NOT_STALLED;
}

static void forget(struct resident *r, pid_t pid)
{
    ovnha_instance_ask_northd_again(r);
    r->instance->northd.has_loaded =
        r->instance->northd.has_loaded && pid == r->instance->northd.pid;
    r->instance->northd.pid = pid;
    r->instance->northd.status = OVNHA_NORTHD_UNKNOWN;
    forget_faults(r);
}

/* What an operation has left here to be kept, outside of operations. */
static bool is_to_be_kept(const struct resident *r)
{
    const struct ovnha_memory *memory = &r->instance->facts.memory;
    const enum ovnha_condition condition = ovnha_condition(&r->instance->facts);

    if (!r->instance->facts.settings.manage_northd || !memory->northd ||
        ovnha_pacemaker_job(r) != RESIDENT_IDLE) {
        return false;
    }
    return memory->northd_paused
               ? condition == OVNHA_COPY_BACKUP && memory->role == OVNHA_ROLE_BACKUP &&
                     (ovnha_facts_northd_waits_hot(&r->instance->facts) ||
                      r->instance->northd.pid > 0)
               : condition == OVNHA_COPY_ACTIVE && memory->role == OVNHA_ROLE_ACTIVE;
}

/* Somebody started it, and no operation has taken it over yet, nor may in maintenance. */
static bool is_only_shown(const struct resident *r)
{
    return r->instance->facts.settings.manage_northd &&
           !r->instance->facts.memory.northd &&
           ovnha_pacemaker_job(r) != RESIDENT_NORTHD && r->instance->northd.pid > 0;
}

/* One that has not answered yet is not wrong. */
static bool may_be_right(const struct resident *r)
{
    return r->instance->northd.status == wanted(r) ||
           r->instance->northd.status == OVNHA_NORTHD_UNKNOWN;
}

/* Time counts only up to the last reply.  An ovn-northd that was on standby may have got
 * its lock since, and does not reply while it computes. */
static bool is_wrong(struct resident *r, ovnha_msec now)
{
    if (may_be_right(r)) {
        r->instance->northd.right_at = now;
    }
    return ovnha_deadline_passed(r->instance->northd.right_at + WRONG_MS,
                                 r->instance->northd.replied_at);
}

/* Why it is to be put right, or NULL. */
static const char *find_fault(struct resident *r)
{
    uint64_t used_ms;
    const ovnha_msec now = ovnha_now();

    if (r->instance->northd.pid <= 0) {
        return "the process is not running";
    }
    if (!r->instance->northd.unanswered) {
        r->instance->northd.stalled = OVNHA_STILL;
    } else if (ovnha_deadline_passed(r->instance->northd.ask_at, now)) {
        r->instance->northd.stalled = ovnha_northd_silence_observe(
            &r->instance->northd.stall, r->instance->northd.pid);
    }
    ask(r);
    if (!ovnha_cpu_clock_used(r->instance->northd.pid, &used_ms)) {
        return NULL; /* if it has ended, the kernel tells us */
    }
    if (is_wrong(r, now)) {
        return "its status does not match this node's role";
    }
    return r->instance->northd.stalled == OVNHA_HUNG ? "the process is hung" : NULL;
}

/*
 * What is done about it.
 */

static bool may_be_put_right(struct resident *r)
{
    return ovnha_resident_is_managed(r) &&
           ovnha_restart_rate_try(&restart_rate, r->instance->northd.restarted_at,
                                  ovnha_now());
}

static void look_afresh(struct resident *r, const struct ovnha_operation *operation)
{
    (void)operation;
    forget(r, 0);
}

static void keep(struct resident *r, const char *fault)
{
    if (ovnha_resident_begin_own_job(r, RESIDENT_NORTHD, OVNHA_KEEP_NORTHD, KEEP_MS,
                                     look_afresh)) {
        qb_log(LOG_WARNING, OVNHA_LINE_NORTHD, (int)r->instance->northd.pid,
               ovnha_northd_status_to_str(r->instance->northd.status), fault);
    }
}

/* The plan after a promotion starts it, and leaves a working replication alone. */
static void start_paused(struct resident *r, const char *why)
{
    if (r->instance->northd.pid <= 0 && ovnha_instance_is_confirmed(r) &&
        ovnha_resident_may_begin(r) && may_be_put_right(r) &&
        ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_POST_PROMOTE, KEEP_MS, NULL)) {
        qb_log(LOG_INFO, "starting a paused ovn-northd %s", why);
    }
}

static void find(struct resident *r)
{
    const struct ovnha_daemon_paths paths = ovnha_context_northd(r->context);
    const pid_t watched = r->instance->watch.pin[OVNHA_DB_MAX].pid;
    struct ovnha_daemon daemon;

    if (watched > 0 && watched == r->instance->northd.pid) {
        return; /* it has not exited */
    }
    if (ovnha_daemon_look(&paths, &daemon, NULL) != OVNHA_OK ||
        (daemon.presence != OVNHA_PRESENCE_ABSENT && daemon.pid <= 0)) {
        daemon.pid = r->instance->northd.pid;
    } else if (daemon.restarting) {
        daemon.pid = 0; /* up to 10 s later, which is too late */
    }
    if (daemon.pid != r->instance->northd.pid) {
        forget(r, daemon.pid);
    }
    ovnha_resident_watch_northd(r, r->instance->northd.pid);
}

void ovnha_resident_keep_northd(struct resident *r)
{
    const char *fault;

    if (r->instance->facts.settings.manage_northd) {
        find(r);
        ovnha_standby_run(r);
    }
    if (r->instance->facts.memory.role == OVNHA_ROLE_BACKUP) {
        r->instance->northd.standby_since = r->instance->northd.standby_until = 0;
    }
    if (ovnha_instance_northd_is_due(r)) {
        start_paused(r, "now that this replica has resumed");
    }
    if (is_only_shown(r) || (ovnha_standby_owes_resume(r) && !is_to_be_kept(r))) {
        ask(r);
        forget_faults(r);
        return;
    }
    if (!is_to_be_kept(r)) {
        forget(r, r->instance->northd.pid);
        return;
    }
    fault = find_fault(r);
    if (fault && may_be_put_right(r)) {
        keep(r, fault);
    }
}

static bool computes(const struct resident *r)
{
    return r->instance->northd.pid > 0 && r->instance->northd.unanswered &&
           r->instance->facts.memory.northd && r->instance->northd.stalled != OVNHA_HUNG;
}

enum ovnha_northd_status ovnha_resident_northd_status(const struct resident *r)
{
    if (!r->instance->northd.pid) {
        return OVNHA_NORTHD_ABSENT;
    }
    if (computes(r)) {
        return wanted(r);
    }
    return r->instance->northd.unanswered ? OVNHA_NORTHD_SILENT
                                          : r->instance->northd.status;
}

void ovnha_instance_warm_northd(struct resident *r)
{
    struct ovnha_err err;

    if (!ovnha_instance_northd_is_cold(r)) {
        return;
    }
    if (ovnha_run_northd_request(
            r->context, ovnha_deadline_after(ovnha_now(), REQUESTED_MS), &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    } else {
        start_paused(r, "for a switchover to this node");
    }
    ovnha_resident_wake(r);
}

void ovnha_resident_release_northd(struct resident *r)
{
    ovnha_standby_stop(r);
    ovnha_loop_timer_close(r->instance->early.timer);
    hang_up(r);
}

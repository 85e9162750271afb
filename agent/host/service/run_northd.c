/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, pauses, resumes and ends ovn-northd. */
#include "run_northd.h"

#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include <ovnha/cpu_clock.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "libovnha/base/earlier.h"
#include "libovnha/ovsdb/file_lock.h"
#include "northd_lock.h"
#include "ovn_ctl.h"
#include "ovn_services.h"

/* Between two looks, each of which wakes it up, too: 23.03 may sleep on over a resume. */
#define LOOK_AGAIN_MS 10

/* The time limit for a query to an ovn-northd that is about to carry out a command. */
#define GLANCE_MS 30

/* One answer; longer than one that has nothing to compute ever takes. */
#define ANSWER_MS 1000

/* The wait for an ovn-northd that delays a role change, and with it the clients.  With
 * 10,000 logical switches, it computes for a second at a time and does not respond. */
#define PAUSE_MS 200
#define TERM_MS  100

/* For the monitor of one that was killed to leave, too. */
#define MONITOR_MS 200

/* How long one that is told to become active, or is loading, may say that it is not. */
#define RESUME_MS 1000
#define LOAD_MS   10000

/* The share of the remaining time for ovn-northd.  Waiting for it must not make the
 * promotion time out. */
#define AWAIT_PERCENT 60

static ovnha_msec in_ms(int ms, ovnha_msec deadline)
{
    return ovnha_deadline_earlier(ovnha_deadline_after(ovnha_now(), ms), deadline);
}

/*
 * What it says.
 */

enum ovnha_northd_status ovnha_run_northd_status_of(const char *reply)
{
    static const enum ovnha_northd_status statuses[] = {
        OVNHA_NORTHD_ACTIVE, OVNHA_NORTHD_STANDBY, OVNHA_NORTHD_PAUSED};

    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        char line[64];

        snprintf(line, sizeof line, "Status: %s",
                 ovnha_northd_status_to_str(statuses[i]));
        if (strncmp(reply, line, strlen(line)) == 0) {
            return statuses[i];
        }
    }
    return OVNHA_NORTHD_SILENT;
}

/* Its control socket is named after its pid (ovn-northd(8)). */
void ovnha_run_northd_control(const struct ovnha_context *context, pid_t pid,
                              char path[OVNHA_PATH_SIZE])
{
    snprintf(path, OVNHA_PATH_SIZE, "%s/ovn-northd.%d.ctl", context->params.ovn_rundir,
             (int)pid);
}

enum ovnha_northd_status ovnha_run_northd_look(const struct ovnha_context *context,
                                               ovnha_msec deadline, pid_t *pid)
{
    const struct ovnha_daemon_paths paths = ovnha_context_northd(context);
    struct ovnha_daemon daemon;
    char control[OVNHA_PATH_SIZE], *reply;
    const enum ovnha_result result = ovnha_daemon_look(&paths, &daemon, NULL);
    enum ovnha_northd_status status = OVNHA_NORTHD_SILENT;

    if (pid) {
        *pid = result == OVNHA_OK ? daemon.pid : 0;
    }
    if (result != OVNHA_OK) {
        return OVNHA_NORTHD_UNKNOWN;
    }
    if (daemon.presence == OVNHA_PRESENCE_ABSENT) {
        return OVNHA_NORTHD_ABSENT;
    }
    ovnha_run_northd_control(context, daemon.pid, control);
    if (ovnha_ask_daemon(control, &(struct ovnha_unixctl_command){.method = "status"}, 1,
                         &reply, deadline, NULL) == OVNHA_OK) {
        status = ovnha_run_northd_status_of(reply);
    }
    free(reply);
    return status;
}

/* The policy keeps the niceness.  Leaving it takes the privilege that has made that
 * negative. */
void ovnha_run_northd_set_idle(const struct ovnha_context *context, bool is_idle)
{
    const pid_t pid = ovnha_pidfile_holder(context->paths.northd_pidfile);

    if (pid > 0 && getpriority(PRIO_PROCESS, (id_t)pid) < 0 &&
        sched_getscheduler(pid) == (is_idle ? SCHED_OTHER : SCHED_IDLE)) {
        (void)sched_setscheduler(pid, is_idle ? SCHED_IDLE : SCHED_OTHER,
                                 &(struct sched_param){0});
    }
}

/* One command, whose reply says nothing. */
static enum ovnha_result tell(const struct ovnha_context *context, pid_t pid,
                              const char *method, ovnha_msec deadline,
                              struct ovnha_err *err)
{
    char control[OVNHA_PATH_SIZE];

    ovnha_run_northd_control(context, pid, control);
    return ovnha_ask_daemon(control, &(struct ovnha_unixctl_command){.method = method}, 1,
                            NULL, deadline, err);
}

enum ovnha_result ovnha_run_northd_send(const struct ovnha_context *context, pid_t pid,
                                        const char *method)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), 1);
    char control[OVNHA_PATH_SIZE];
    struct ovnha_unixctl *ctl;

    ovnha_run_northd_control(context, pid, control);
    enum ovnha_result result = ovnha_unixctl_open(control, deadline, &ctl, NULL);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_send(
            ctl, &(struct ovnha_unixctl_command){.method = method}, 1, deadline, NULL);
        ovnha_unixctl_close(ctl);
    }
    return result;
}

static enum ovnha_result await(const struct ovnha_context *context,
                               enum ovnha_northd_status wanted, int patience_ms,
                               ovnha_msec deadline, struct ovnha_err *err)
{
    ovnha_msec stuck_at = ovnha_deadline_after(ovnha_now(), patience_ms);
    enum ovnha_northd_status status;
    struct ovnha_cpu_clock clock;
    uint64_t used_ms = 0;
    bool is_free;
    pid_t pid;

    do {
        status = ovnha_run_northd_look(context, in_ms(GLANCE_MS, deadline), &pid);
        /* An active one that has begun to compute says so only when it is done, seconds
         * later in a large network; but it has its lock. */
        if (status == wanted ||
            (status == OVNHA_NORTHD_SILENT && wanted == OVNHA_NORTHD_ACTIVE &&
             ovnha_northd_lock_is_free(context, &is_free, in_ms(ANSWER_MS, deadline),
                                       NULL) == OVNHA_OK &&
             !is_free)) {
            return OVNHA_OK;
        }
        /* An ovn-northd that is computing does not respond, and must not be disturbed.
         * Only its answer, or CPU time that stands still, counts as a failure. */
        if (ovnha_cpu_clock_read(pid, &clock)) {
            if (clock.used_ms > used_ms && status == OVNHA_NORTHD_SILENT) {
                stuck_at = ovnha_deadline_after(ovnha_now(), patience_ms);
            }
            used_ms = clock.used_ms;
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    } while (
        status != OVNHA_NORTHD_ABSENT &&
        !ovnha_deadline_passed(ovnha_deadline_earlier(stuck_at, deadline), ovnha_now()));
    return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "ovn-northd is %s, not %s",
                      ovnha_northd_status_to_str(status),
                      ovnha_northd_status_to_str(wanted));
}

/*
 * What is done to it.
 */

enum ovnha_result ovnha_run_northd_start(const struct ovnha_context *context,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_service northd = ovnha_northd_service(context);
    struct ovnha_daemon daemon;
    const enum ovnha_result result =
        ovnha_service_find(&northd, &daemon, context->deadline, err);

    return result == OVNHA_OK ? ovnha_ovn_ctl_start_northd(context, false, deadline, err)
                              : result;
}

enum ovnha_result ovnha_run_northd_start_paused(const struct ovnha_context *context,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err)
{
    const struct ovnha_service northd = ovnha_northd_service(context);
    struct ovnha_daemon daemon;
    enum ovnha_result result =
        ovnha_service_find(&northd, &daemon, context->deadline, err);

    if (result != OVNHA_OK || daemon.presence != OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    result = ovnha_ovn_ctl_start_northd(context, true, deadline, err);
    if (result != OVNHA_OK ||
        await(context, OVNHA_NORTHD_PAUSED, RESUME_MS, deadline, err) == OVNHA_OK) {
        return result;
    }
    /* A wrapper around ovn-ctl may set OVN_SYSCONFDIR, and so lose our options. */
    const struct ovnha_err first = *err;

    result = ovnha_run_northd_stop(context, deadline, err);
    return result == OVNHA_OK
               ? ovnha_fail(err, OVNHA_ERR_REFUSED, "cannot start ovn-northd paused: %s",
                            first.text)
               : result;
}

/* It says that it is paused before it lets its lock go, when it wakes up the next time.
 * The server has to hear that while it is writable: OVS 3.1 refuses it afterwards, and
 * northd waits for the answer for ever. */
static enum ovnha_result await_unlock(const struct ovnha_context *context,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    for (;;) {
        bool is_free = false;
        const enum ovnha_result result =
            ovnha_northd_lock_is_free(context, &is_free, deadline, err);

        if (result != OVNHA_OK || is_free) {
            return result;
        }
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                              "ovn-northd is paused but still holds its lock");
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
        (void)ovnha_run_northd_look(context, deadline, NULL);
    }
}

/* Does not wait for an ovn-northd that computes or hangs.  No data is at risk, because
 * the next one computes again what this one has not written. */
static void end_by_itself(const struct ovnha_context *context, ovnha_msec deadline)
{
    const struct ovnha_daemon_paths paths = ovnha_context_northd(context);
    struct ovnha_daemon daemon;
    char control[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    if (ovnha_daemon_look(&paths, &daemon, NULL) != OVNHA_OK || daemon.restarting ||
        daemon.pid <= 0) {
        return;
    }
    if (ovnha_daemon_end(&paths, daemon.pid, in_ms(TERM_MS, deadline), deadline, &err) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "ovn-northd: %s", err.text);
        return;
    }
    ovnha_run_northd_control(context, daemon.pid, control);
    if (unlink(control) == 0) {
        ovnha_log(LOG_NOTICE, "killed ovn-northd (pid %d), which was too busy to exit",
                  (int)daemon.pid);
        /* Otherwise its monitor would be taken for about to start another one. */
        const ovnha_msec limit = in_ms(MONITOR_MS, deadline);

        while (ovnha_daemon_look(&paths, &daemon, NULL) == OVNHA_OK &&
               daemon.restarting && !ovnha_deadline_passed(limit, ovnha_now())) {
            poll(NULL, 0, LOOK_AGAIN_MS);
        }
    }
}

enum ovnha_result ovnha_run_northd_stop(const struct ovnha_context *context,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    end_by_itself(context, deadline);
    return ovnha_ovn_ctl_stop_northd(context, deadline, err);
}

/* The command comes first, because ovn-northd may be busy again after a status query. */
enum ovnha_result ovnha_run_northd_pause(const struct ovnha_context *context,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = ovnha_context_northd(context);
    const ovnha_msec soon = in_ms(ANSWER_MS, deadline);
    struct ovnha_daemon daemon;
    struct ovnha_err ignored;
    enum ovnha_result result = ovnha_daemon_look(&paths, &daemon, err);

    if (result == OVNHA_OK) {
        result = tell(context, daemon.pid, "pause", in_ms(PAUSE_MS, deadline), err);
    }
    if (result == OVNHA_OK) {
        result = await(context, OVNHA_NORTHD_PAUSED, RESUME_MS, soon, err);
    }
    if (result == OVNHA_OK) {
        result = await_unlock(context, soon, err);
    }
    if (result != OVNHA_OK &&
        ovnha_run_northd_stop(context, deadline, &ignored) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "ovn-northd: %s", ignored.text);
    }
    return result;
}

enum ovnha_result ovnha_run_northd_resume(const struct ovnha_context *context,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_err told;
    pid_t pid;
    const enum ovnha_northd_status status =
        ovnha_run_northd_look(context, in_ms(ANSWER_MS, deadline), &pid);

    if ((status == OVNHA_NORTHD_PAUSED || status == OVNHA_NORTHD_SILENT) &&
        tell(context, pid, "resume", in_ms(ANSWER_MS, deadline), &told) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "ovn-northd: resume: %s", told.text);
    }
    /* The daemon may hold the lock.  This comes last, because ovn-northd then computes.
     */
    if (status != OVNHA_NORTHD_ACTIVE &&
        ovnha_northd_lock_evict(context, in_ms(ANSWER_MS, deadline), &told) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot free the lock of ovn-northd: %s", told.text);
    }
    if (await(context, OVNHA_NORTHD_ACTIVE, RESUME_MS, deadline, err) == OVNHA_OK) {
        return OVNHA_OK;
    }
    ovnha_log(LOG_WARNING, "%s: restarting it", err->text);
    const enum ovnha_result result = ovnha_run_northd_stop(context, deadline, err);

    return result == OVNHA_OK ? ovnha_run_northd_start(context, deadline, err) : result;
}

enum ovnha_result ovnha_run_northd_await_active(const struct ovnha_context *context,
                                                struct ovnha_err *err)
{
    return await(context, OVNHA_NORTHD_ACTIVE, LOAD_MS,
                 ovnha_deadline_part(context->deadline, ovnha_now(), AWAIT_PERCENT), err);
}

/*
 * Before a switchover.
 */

enum ovnha_result ovnha_run_northd_request(const struct ovnha_context *context,
                                           ovnha_msec until, struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE], text[32];

    ovnha_context_path(context, OVNHA_STATE_NORTHD_REQUESTED, path);
    snprintf(text, sizeof text, "%lld\n", (long long)until);
    return ovnha_state_write(OVNHA_STATE_NORTHD_REQUESTED, path, text, err);
}

bool ovnha_run_northd_is_requested(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE], text[32];

    ovnha_context_path(context, OVNHA_STATE_NORTHD_REQUESTED, path);
    return ovnha_text_file_read(path, text, sizeof text, NULL) == OVNHA_OK &&
           strtoll(text, NULL, 10) > ovnha_now();
}

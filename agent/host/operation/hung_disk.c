/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the processes of an instance that are blocked on a disk, and kills them. */
#include "hung_disk.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <ovnha/process_handle.h>
#include <ovnha/text.h>

#include "agent/base/helper_lock.h"
#include "agent/base/log.h"
#include "agent/host/database/disk_probe.h"
#include "agent/host/database/durable.h"
#include "agent/host/service/disk_watch.h"
#include "agent/host/service/gate_process.h"
#include "agent/state/bounded_io.h"
#include "fencing_request.h"
#include "libovnha/ovsdb/file_lock.h"

/* Less than a monitor waits for any daemon that does not respond. */
#define DAEMON_HUNG_MS 5000

#define PROBE_MS 2000
#define KILL_MS  100
#define GATE_MS  1000
#define EXIT_MS  2000
#define CHECK_MS 20

/* Without the database's lock file, which is on the disk. */
static struct ovnha_daemon_paths runtime_paths(const struct ovnha_context *context,
                                               size_t i)
{
    return (struct ovnha_daemon_paths){.pidfile = context->paths.pidfile[i],
                                       .control = context->paths.control[i]};
}

/* Uses only the pidfile: connections would fill the backlog of a blocked server. */
pid_t ovnha_hung_disk_server(const struct ovnha_context *context, size_t i)
{
    return ovnha_pidfile_holder(context->paths.pidfile[i]);
}

pid_t ovnha_hung_disk_daemon(const struct ovnha_context *context)
{
    pid_t pid;
    const int pidfd = ovnha_helper_lock_pin(context, &pid);

    if (pidfd < 0) {
        return 0;
    }
    close(pidfd);
    return pid;
}

bool ovnha_hung_disk_kill_daemon(const struct ovnha_context *context)
{
    struct ovnha_disk_watch watch = {.limit_ms = DAEMON_HUNG_MS};
    const int pidfd = ovnha_helper_lock_pin(context, &watch.pid);

    if (pidfd < 0) {
        return false;
    }
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT);
    const bool is_hung = ovnha_disk_watch_run(&watch, deadline) == OVNHA_HUNG;

    if (is_hung) {
        /* A new daemon could restart the servers that this operation kills. */
        ovnha_helper_lock_remove_supervisor(context);
        (void)ovnha_process_signal(pidfd, SIGKILL);
    }
    const bool remains =
        is_hung &&
        ovnha_process_wait(pidfd, ovnha_deadline_after(ovnha_now(), KILL_MS)) <= 0;

    close(pidfd);
    return remains;
}

/*
 * Facts.
 */

static void note(const struct ovnha_disk_watch *watch, enum ovnha_stall_verdict verdict,
                 const char *directory, struct ovnha_disk_facts *disk)
{
    disk->state = verdict == OVNHA_HUNG ? OVNHA_DISK_HUNG : OVNHA_DISK_SLOW;
    ovnha_text_copy(disk->path, sizeof disk->path,
                    watch->wait.path[0] ? watch->wait.path : directory);
}

/* A monitor may have noticed the same stall before the daemon started. */
static struct ovnha_stall known_stall(const struct ovnha_stall *daemon,
                                      const struct ovnha_stall *monitor)
{
    const bool is_same = daemon->pid == monitor->pid && daemon->cpu == monitor->cpu;

    return !daemon->pid || (is_same && monitor->moved_at < daemon->moved_at) ? *monitor
                                                                             : *daemon;
}

static void check_server(const struct ovnha_context *context, size_t i,
                         const struct ovnha_helper_facts *daemon, ovnha_msec deadline,
                         struct ovnha_facts *facts)
{
    struct ovnha_disk_watch watch = {
        .pid = ovnha_hung_disk_server(context, i),
        .limit_ms = OVNHA_HUNG_MS,
        .stall = known_stall(&daemon->stall[i], &facts->memory.stall[i])};
    const enum ovnha_stall_verdict verdict = ovnha_disk_watch_run(&watch, deadline);
    const bool was_asked = facts->server[i].presence == OVNHA_PRESENCE_RUNNING;

    /* Every server waits for its disk now and then. */
    if (verdict == OVNHA_HUNG ||
        (verdict == OVNHA_BUSY &&
         (was_asked || ovnha_deadline_passed(deadline, ovnha_now())))) {
        note(&watch, verdict, context->database_dir, &facts->disk);
        facts->server[i].stall = watch.stall;
        facts->server[i].stalled = verdict;
    }
}

/* Only a daemon that ovnha_hung_disk_kill_daemon() has killed counts. */
static void check_daemon(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_disk_facts *disk)
{
    struct ovnha_disk_watch watch = {.pid = ovnha_hung_disk_daemon(context)};

    if (ovnha_disk_wait_read(watch.pid).is_killed &&
        ovnha_disk_watch_run(&watch, deadline) == OVNHA_HUNG) {
        note(&watch, OVNHA_HUNG, context->paths.durable_dir, disk);
    }
}

/* The server of a durable database may still respond, but its clients wait. */
static void check_flushers(const struct ovnha_context *context,
                           struct ovnha_disk_facts *disk)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_durable_hung_flusher(context, i)) {
            disk->state = OVNHA_DISK_HUNG;
            ovnha_text_copy(disk->path, sizeof disk->path, context->database_dir);
        }
    }
}

static int probe(const void *directory)
{
    return ovnha_disk_probe(directory, true);
}

/* A file system that has failed refuses at once, so no start need wait for a flush. */
static int probe_quickly(const void *directory)
{
    return ovnha_disk_probe(directory, false);
}

static bool lacks_server(const struct ovnha_context *context)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_hung_disk_server(context, i) <= 0) {
            return true;
        }
    }
    return false;
}

static void check_for_failure(const struct ovnha_context *context,
                              const struct ovnha_facts *facts,
                              struct ovnha_disk_facts *disk)
{
    const bool is_replica =
        facts->action == OVNHA_MONITOR && facts->helper_runs == OVNHA_YES &&
        facts->memory.role == OVNHA_ROLE_BACKUP && facts->expected != OVNHA_ROLE_ACTIVE;

    if (!(facts->action == OVNHA_START || is_replica) || !facts->settings.guard ||
        !lacks_server(context)) {
        return;
    }
    const int databases =
        ovnha_bounded_io(probe_quickly, context->database_dir, PROBE_MS);
    const int state =
        ovnha_bounded_io(probe_quickly, context->paths.durable_dir, PROBE_MS);
    const bool is_of_databases = ovnha_disk_has_failed(databases);

    if (!is_of_databases && !ovnha_disk_has_failed(state)) {
        return;
    }
    disk->errnum = is_of_databases ? databases : state;
    disk->can_vote = state == 0 && access(context->paths.record, F_OK) == 0;
    /* Running, a node that cannot vote would keep the others from a majority. */
    if (disk->can_vote || facts->action == OVNHA_START) {
        disk->state = OVNHA_DISK_FAILED;
        ovnha_text_copy(disk->path, sizeof disk->path,
                        is_of_databases ? context->database_dir
                                        : context->paths.durable_dir);
    }
}

static bool blocks_promotion(const struct ovnha_context *context,
                             const struct ovnha_helper_facts *daemon,
                             const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_DEMOTE && ovnha_facts_guarded(facts) &&
           !daemon->others_can_commit &&
           (!daemon->runs ||
            ovnha_bounded_io(probe, context->paths.durable_dir, PROBE_MS) == ETIMEDOUT);
}

static int last_chance_ms(const struct ovnha_context *context)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec left =
        ovnha_deadline_part(context->deadline, now, OVNHA_GATHER_PERCENT) - now;

    return left < OVNHA_HUNG_MS ? (int)left : OVNHA_HUNG_MS;
}

/* The request may be outdated, and the disk only slow, so it gets another chance. */
static bool needs_fencing(const struct ovnha_context *context, enum ovnha_action action)
{
    return action == OVNHA_STOP && ovnha_fencing_request_exists(context) &&
           ovnha_bounded_io(probe, context->paths.durable_dir, last_chance_ms(context)) ==
               ETIMEDOUT;
}

void ovnha_hung_disk_gather(const struct ovnha_context *context,
                            const struct ovnha_helper_facts *daemon, ovnha_msec deadline,
                            struct ovnha_facts *facts)
{
    struct ovnha_disk_facts *disk = &facts->disk;

    *disk = (struct ovnha_disk_facts){.state = OVNHA_DISK_WORKS,
                                      .can_fence = daemon->can_fence};
    if (!daemon->runs) {
        check_daemon(context, deadline, disk);
    }
    check_flushers(context, disk);
    for (size_t i = 0;
         i < context->params.settings.n_dbs && disk->state != OVNHA_DISK_HUNG; i++) {
        if (!facts->server[i].answered) {
            check_server(context, i, daemon, deadline, facts);
        }
    }
    if (disk->state == OVNHA_DISK_WORKS) {
        check_for_failure(context, facts, disk);
    }
    disk->blocks_promotion =
        disk->state == OVNHA_DISK_HUNG && blocks_promotion(context, daemon, facts);
    if (!needs_fencing(context, facts->action)) {
        return;
    }
    if (disk->state != OVNHA_DISK_HUNG) {
        disk->state = OVNHA_DISK_HUNG;
        ovnha_text_copy(disk->path, sizeof disk->path, context->paths.durable_dir);
    }
    disk->blocks_promotion = true;
}

/*
 * Preparations.
 */

enum ovnha_result ovnha_kill_server(const struct ovnha_context *context, size_t i,
                                    const char *reason, struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = runtime_paths(context, i);
    struct ovnha_daemon server;
    enum ovnha_result result = ovnha_daemon_look(&paths, &server, err);

    if (result != OVNHA_OK || server.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    ovnha_log(LOG_ERR, "%s: killing the server (pid %d), because %s",
              context->params.settings.db[i].database->name, (int)server.pid, reason);
    result = ovnha_daemon_end(&paths, server.pid, ovnha_now(),
                              ovnha_deadline_after(ovnha_now(), KILL_MS), err);
    /* After a timeout, SIGKILL is pending. */
    return result == OVNHA_ERR_TIMEOUT ? OVNHA_OK : result;
}

/* A gate that survives acknowledges nothing new once its server is killed. */
void ovnha_hung_disk_stop_gates(const struct ovnha_context *context)
{
    struct ovnha_err err;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_any_gate_is_wanted(context, i) &&
            ovnha_gate_stop(context, i, ovnha_deadline_after(ovnha_now(), GATE_MS),
                            &err) != OVNHA_OK) {
            ovnha_log(LOG_WARNING, "%s", err.text);
        }
    }
}

/* One that was only stopped would otherwise count as a hung disk without end. */
static void kill_hung_flusher(const struct ovnha_context *context, size_t i)
{
    const pid_t pid = ovnha_durable_hung_flusher(context, i);

    if (pid > 0) {
        (void)kill(pid, SIGKILL);
    }
}

enum ovnha_result ovnha_hung_disk_kill_servers(const struct ovnha_context *context,
                                               struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    struct ovnha_err why;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        const enum ovnha_result killed =
            ovnha_kill_server(context, i, "a disk is hung", &why);

        kill_hung_flusher(context, i);
        if (killed != OVNHA_OK) {
            result = ovnha_fail(err, killed, "%s", why.text);
        }
    }
    return result;
}

/* Returns the PID of a killed process that has not exited, or 0. */
static pid_t find_survivor(const struct ovnha_context *context)
{
    const pid_t daemon = ovnha_hung_disk_daemon(context);
    pid_t pid = ovnha_disk_wait_read(daemon).is_killed ? daemon : 0;

    for (size_t i = 0; i < context->params.settings.n_dbs && !pid; i++) {
        pid = ovnha_hung_disk_server(context, i);
    }
    return pid;
}

enum ovnha_result ovnha_hung_disk_await_exit(const struct ovnha_context *context,
                                             const struct ovnha_disk_facts *disk,
                                             struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), EXIT_MS);

    for (pid_t pid; (pid = find_survivor(context)) != 0;) {
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return ovnha_disk_watch_fail(pid, disk->path, err);
        }
        poll(NULL, 0, CHECK_MS);
    }
    return OVNHA_OK;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and stops a service from its description, and prepares its start. */
#include "service.h"

#include <errno.h>
#include <poll.h>
#include <unistd.h>

#include "agent/base/file_limit.h"
#include "agent/base/log.h"
#include "agent/base/scope.h"
#include "orphans.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/earlier.h"

/* A process that its monitor has just restarted has written its pidfile by then. */
#define RESTART_MS 200

/* A normal exit takes a fraction of this.  A busy or hung process must leave time for the
 * rest of the stop. */
#define EXIT_MS      1000
#define EXIT_PERCENT 10

#define TERM_PERCENT 50

/* A waiting monitor only takes note of SIGTERM, and has nothing to clean up. */
static enum ovnha_result kill_monitor(const struct ovnha_service *service,
                                      struct ovnha_daemon *process, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_daemon_end(&service->paths, process->pid, ovnha_now(), deadline, err);

    poll(NULL, 0, RESTART_MS);
    return result == OVNHA_OK ? ovnha_daemon_look(&service->paths, process, err) : result;
}

static bool may_have_orphans(const struct ovnha_service *service,
                             const struct ovnha_daemon *process)
{
    switch (service->orphans) {
    case OVNHA_ORPHANS_NEVER:
        break;
    case OVNHA_ORPHANS_IF_LOCKED:
        return process->presence == OVNHA_PRESENCE_FOREIGN;
    case OVNHA_ORPHANS_IF_NO_PIDFILE:
        return process->presence != OVNHA_PRESENCE_RUNNING && !process->stale_pidfile;
    case OVNHA_ORPHANS_IF_NOT_RUNNING:
        return process->presence != OVNHA_PRESENCE_RUNNING;
    }
    return false;
}

static enum ovnha_result end_orphans(const struct ovnha_service *service,
                                     struct ovnha_daemon *process, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    const struct ovnha_orphan_signature signature = {.program = service->program,
                                                     .pidfile = service->paths.pidfile,
                                                     .source = service->source};
    const enum ovnha_result result = ovnha_orphans_end(&signature, deadline, err);

    return result == OVNHA_OK ? ovnha_daemon_look(&service->paths, process, err) : result;
}

enum ovnha_result ovnha_service_find(const struct ovnha_service *service,
                                     struct ovnha_daemon *process, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    const bool uses_ovn_ctl = service->launcher == OVNHA_LAUNCH_OVN_CTL;
    const char *pidfile = service->paths.pidfile;
    enum ovnha_result result = ovnha_daemon_look(&service->paths, process, err);

    /* ovn-ctl would remove the pidfile and leave the monitor running. */
    if (result == OVNHA_OK && uses_ovn_ctl && process->restarting) {
        result = kill_monitor(service, process, deadline, err);
    }
    if (result == OVNHA_OK && may_have_orphans(service, process)) {
        result = end_orphans(service, process, deadline, err);
    }
    /* An unrelated process may have the pid in a stale pidfile.  ovn-ctl would stop that
     * process, or take it for the service and start nothing. */
    if (result == OVNHA_OK && uses_ovn_ctl && process->stale_pidfile &&
        unlink(pidfile) != 0 && errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot remove the stale pidfile %s",
                                pidfile);
    }
    return result;
}

void ovnha_service_ask_to_exit(const struct ovnha_service *service, ovnha_msec deadline)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec limit = ovnha_deadline_after(now, EXIT_MS);
    const ovnha_msec part = ovnha_deadline_part(deadline, now, EXIT_PERCENT);
    struct ovnha_err err;

    if (ovnha_daemon_ask_to_exit(service->paths.control,
                                 ovnha_deadline_earlier(part, limit), &err) != OVNHA_OK) {
        ovnha_log(LOG_INFO, "%s: %s", service->name, err.text);
    }
}

enum ovnha_result ovnha_service_terminate(const struct ovnha_service *service, pid_t pid,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec kill_at = service->term_ms
                                   ? ovnha_deadline_after(now, service->term_ms)
                                   : ovnha_deadline_part(deadline, now, TERM_PERCENT);

    return ovnha_daemon_end(&service->paths, pid, kill_at, deadline, err);
}

/* A monitor may be found only after its process has ended. */
static enum ovnha_result terminate_with_monitor(const struct ovnha_service *service,
                                                struct ovnha_daemon *process,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    while (result == OVNHA_OK && process->presence != OVNHA_PRESENCE_ABSENT) {
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "process %d is still running",
                              (int)process->pid);
        }
        result = ovnha_service_terminate(service, process->pid, deadline, err);
        if (result == OVNHA_OK) {
            result = ovnha_daemon_look(&service->paths, process, err);
        }
    }
    return result;
}

enum ovnha_result ovnha_service_stop(const struct ovnha_service *service,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_daemon process;
    enum ovnha_result result = ovnha_service_find(service, &process, deadline, err);

    if (result == OVNHA_OK && process.presence != OVNHA_PRESENCE_ABSENT &&
        service->paths.control) {
        ovnha_service_ask_to_exit(service, deadline);
        result = ovnha_daemon_look(&service->paths, &process, err);
    }
    if (result != OVNHA_OK || process.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    return service->launcher == OVNHA_LAUNCH_DIRECT
               ? ovnha_service_terminate(service, process.pid, deadline, err)
               : terminate_with_monitor(service, &process, deadline, err);
}

enum ovnha_result ovnha_service_run_command(const char *const *argv,
                                            const char *const *env,
                                            struct ovnha_spawn_result *output,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    static const char *const drop[] = {"OCF_", "PCMK_", "HA_", NULL};
    const struct ovnha_spawn spawn = {.argv = argv, .env_add = env, .env_drop = drop};

    return ovnha_spawn_run(&spawn, output, deadline, err);
}

static bool write_json(int fd, const void *value)
{
    return json_dumpfd(value, fd, JSON_COMPACT) == 0;
}

void ovnha_service_store(const char *path, json_t *value)
{
    const struct ovnha_atomic_file file = {.path = path, .durability = OVNHA_SYNC_NONE};

    (void)ovnha_atomic_file_replace(&file, write_json, value);
    json_decref(value);
}

void ovnha_service_prepare_start(const char *resource, ovnha_msec deadline)
{
    const pid_t self = getpid();

    ovnha_file_limit_raise(0);
    ovnha_scope_create(resource, &self, 1, deadline);
}

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVICE_H
#define OVNHA_AGENT_HOST_SERVICE_H

#include <jansson.h>
#include <ovnha/daemon.h>
#include <ovnha/spawn.h>

/* A service is a long-running process that ovnha starts: an ovsdb-server, ovn-northd, a
 * relay, a gate, a feeder or the cluster proxy.  Each one fills in a struct
 * ovnha_service, and is then found and stopped by the functions here. */

enum ovnha_launcher {
    OVNHA_LAUNCH_DIRECT,
    OVNHA_LAUNCH_MONITOR, /* with --monitor, which restarts it after a crash */
    OVNHA_LAUNCH_OVN_CTL, /* by ovn-ctl, which adds --monitor and trusts any pidfile */
};

/* When to search /proc for orphans (orphans.h). */
enum ovnha_orphan_search {
    OVNHA_ORPHANS_NEVER,
    OVNHA_ORPHANS_IF_LOCKED,      /* an unidentified process has locked its database */
    OVNHA_ORPHANS_IF_NO_PIDFILE,  /* there is not even a stale pidfile */
    OVNHA_ORPHANS_IF_NOT_RUNNING, /* neither its pidfile nor its socket is held */
};

/* All strings are borrowed. */
struct ovnha_service {
    const char *name;    /* in messages */
    const char *program; /* the executable's file name */
    struct ovnha_daemon_paths paths;
    enum ovnha_launcher launcher;
    enum ovnha_orphan_search orphans;
    const char *source; /* an orphan was started with this --sync-from; NULL: any */
    int term_ms;        /* from SIGTERM to SIGKILL; 0: half of the remaining time */
};

/* Finds the process before a start or a stop.  Unlike ovnha_daemon_look(), it first
 * removes what would mislead them: orphans and, for ovn-ctl, a stale pidfile or a monitor
 * that is about to restart a crashed process. */
[[nodiscard]] enum ovnha_result ovnha_service_find(const struct ovnha_service *service,
                                                   struct ovnha_daemon *process,
                                                   ovnha_msec deadline,
                                                   struct ovnha_err *err);

/* Sends SIGTERM to the owner of the control socket, and waits for up to a second.  A
 * failure is only logged, because a stop continues with stronger means. */
void ovnha_service_ask_to_exit(const struct ovnha_service *service, ovnha_msec deadline);

/* Ends process `pid` of the service with SIGTERM and, after `term_ms`, SIGKILL. */
[[nodiscard]] enum ovnha_result
ovnha_service_terminate(const struct ovnha_service *service, pid_t pid,
                        ovnha_msec deadline, struct ovnha_err *err);

/* The three steps above.  Succeeds if no process runs.  A service of ovn-ctl is stopped
 * through ovn_ctl.h, which runs the script before the last step. */
[[nodiscard]] enum ovnha_result ovnha_service_stop(const struct ovnha_service *service,
                                                   ovnha_msec deadline,
                                                   struct ovnha_err *err);

/* Runs a command without Pacemaker's variables, and with those in `env` unless that is
 * NULL.  Fails as ovnha_spawn_run() does. */
[[nodiscard]] enum ovnha_result
ovnha_service_run_command(const char *const *argv, const char *const *env,
                          struct ovnha_spawn_result *output, ovnha_msec deadline,
                          struct ovnha_err *err);

/* Takes `value`.  The file is replaced, because the service's user owns the directory. */
void ovnha_service_store(const char *path, json_t *value);

/* Call this before a start, because the service inherits from this process.  Raises the
 * file limit (file_limit.h) and leaves Pacemaker's systemd unit (scope.h). */
void ovnha_service_prepare_start(const char *resource, ovnha_msec deadline);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, stops and asks the resident helper. */
#include "helper_client.h"

#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <jansson.h>
#include <ovnha/process_handle.h>
#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/state/bounded_io.h"
#include "helper_lock.h"
#include "helper_supervisor.h"
#include "libovnha/base/proc.h"
#include "log.h"
#include "memory.h"
#include "libovnha/protocol/standing.h"

#define LOOK_AGAIN_MS 10

/* From KILL to going on without its end. */
#define KILL_GRACE_MS 1000

/* Of the time that an operation has: a helper that does not answer in this share is hung.
 */
#define HUNG_PERCENT 30

/* ... what it has for the operation itself; a monitor can still look alone after that ...
 */
#define ANSWER_PERCENT  97
#define MONITOR_PERCENT 60

/* ... and what a stop gives it to end what it has in hand, and its worker when it was
 * killed. Its loop may rightly stand still for seconds, and it is needed for the record.
 */
#define LET_GO_PERCENT 40
#define WORKER_PERCENT 10

/* Of a stop's time, for starting a daemon that is missing. */
#define REVIVE_PERCENT 15

/* Of the time for its exit, how long the daemon may wait for other nodes. */
#define EXIT_PERCENT 80

/* `reply` may be NULL. */
static enum ovnha_result ask(const struct ovnha_context *context, const char *command,
                             const char *argument, char **reply, ovnha_msec deadline,
                             struct ovnha_err *err)
{
    const struct ovnha_unixctl_command commands[] = {{command, {argument}}};
    char *text = NULL;
    struct ovnha_unixctl *ctl;
    enum ovnha_result result =
        ovnha_unixctl_open(context->paths.helper, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, commands, 1, &text, deadline, err);
        ovnha_unixctl_close(ctl);
    }
    if (result == OVNHA_OK && reply) {
        *reply = text;
    } else {
        free(text);
    }
    return result;
}

/* Waits for a daemon that runs but does not listen, because it is starting or exiting. */
static enum ovnha_result await_and_ask(const struct ovnha_context *context,
                                       const char *command, const char *argument,
                                       char **reply, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    for (;;) {
        const enum ovnha_result result =
            ask(context, command, argument, reply, deadline, err);

        if (result != OVNHA_ERR_UNAVAILABLE || !ovnha_helper_lock_is_held(context)) {
            return result;
        }
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                              "the ovnha daemon is running but does not listen on its "
                              "control socket");
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
}

static bool listens(const struct ovnha_context *context)
{
    struct ovnha_unixctl *ctl;
    const enum ovnha_result result =
        ovnha_unixctl_open(context->paths.helper, ovnha_now(), &ctl, NULL);

    ovnha_unixctl_close(ctl);
    return result != OVNHA_ERR_UNAVAILABLE;
}

/* A helper that ends closes its socket first, and lets go of its lock last: wait for both.
 */
static enum ovnha_result ask_to_exit(const struct ovnha_context *context,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    /* In a bundle, the container ends with the stop. */
    const bool may_vote =
        strcmp(context->invocation->action, "stop") == 0 && !context->invocation->proxied;
    char patience[48], *reply = NULL;

    snprintf(patience, sizeof patience, "%d " OVNHA_EXIT_KEEPS_FEEDERS "%s",
             ovnha_deadline_left(deadline, ovnha_now()) / 100 * EXIT_PERCENT,
             may_vote ? " " OVNHA_DAEMON_VOTES : "");
    const enum ovnha_result result =
        await_and_ask(context, "ovnha/exit", patience, &reply, deadline, err);
    const bool votes = reply && strcmp(reply, OVNHA_DAEMON_VOTES) == 0;

    free(reply);
    if (votes || (result != OVNHA_OK && result != OVNHA_ERR_UNAVAILABLE)) {
        return result;
    }
    while (listens(context) || ovnha_helper_lock_is_held(context)) {
        if (ovnha_deadline_passed(deadline, ovnha_now())) {
            return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                              "the ovnha daemon did not exit in time");
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    return OVNHA_OK;
}

/* Whoever holds its lock is it, or else whoever listens on its socket.
 * OVNHA_ERR_UNAVAILABLE when nobody does. */
static enum ovnha_result pin_helper(const struct ovnha_context *context, pid_t *pid,
                                    int *pidfd, struct ovnha_err *err)
{
    struct ovnha_unixctl *ctl;

    *pidfd = ovnha_helper_lock_pin(context, pid);
    if (*pidfd >= 0) {
        return OVNHA_OK;
    }
    const enum ovnha_result result =
        ovnha_unixctl_open(context->paths.helper, ovnha_now(), &ctl, err);

    if (result != OVNHA_OK) {
        return result;
    }
    *pid = ovnha_unixctl_peer(ctl);
    *pidfd = *pid > 0 ? ovnha_process_pin(*pid) : -1;
    ovnha_unixctl_close(ctl);
    return *pidfd >= 0 ? OVNHA_OK
                       : ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                                    "the ovnha daemon is not responding, and its "
                                    "process is not visible in this PID namespace");
}

/* A helper that stands still guards nothing, and keeps others from doing it: they take
 * this node for what it said last. */
static enum ovnha_result end_hung(const struct ovnha_context *context,
                                  struct ovnha_err *err)
{
    pid_t pid;
    int pidfd;

    ovnha_helper_lock_remove_supervisor(context);
    const enum ovnha_result result = pin_helper(context, &pid, &pidfd, err);

    if (result != OVNHA_OK) {
        return result == OVNHA_ERR_UNAVAILABLE ? OVNHA_OK : result;
    }
    ovnha_log(LOG_ERR, "the ovnha daemon (pid %d) is not responding: killing it",
              (int)pid);
    (void)ovnha_process_signal(pidfd, SIGKILL);
    const bool ended =
        ovnha_process_wait(pidfd, ovnha_deadline_after(ovnha_now(), KILL_GRACE_MS)) > 0;

    close(pidfd);
    return ended ? OVNHA_OK
                 : ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                              "the ovnha daemon (pid %d) is still running after SIGKILL",
                              (int)pid);
}

enum ovnha_result ovnha_helper_stop(const struct ovnha_context *context,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    ovnha_helper_lock_remove_supervisor(context);
    const enum ovnha_result result = ask_to_exit(context, deadline, err);

    return result == OVNHA_ERR_TIMEOUT ? end_hung(context, err) : result;
}

/* OVNHA_ERR_TIMEOUT: it is hung. */
static enum ovnha_result ask_version(const struct ovnha_context *context, char **version,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    char parameters[OVNHA_PARAMS_TEXT_SIZE];

    ovnha_params_format(ovnha_env_parameter, NULL, parameters);
    return await_and_ask(context, "ovnha/version", parameters, version, deadline, err);
}

/* Whether the daemon's executable was deleted, as by a package upgrade that keeps the
 * version number, and there is a new one to start. */
static bool is_executable_replaced(const struct ovnha_context *context)
{
    pid_t pid;
    const int pidfd = ovnha_helper_lock_pin(context, &pid);

    if (pidfd < 0) {
        return false;
    }
    const bool is_replaced = ovnha_executable_is_replaced(pid);

    close(pidfd);
    return is_replaced && access(context->invocation->helper, X_OK) == 0;
}

/* Whether a gate runs for a database that the parameters do not list any more.  A daemon
 * with these parameters could not look after it. */
static bool has_unlisted_gate(const struct ovnha_context *context)
{
    struct ovnha_params params;
    char path[OVNHA_PATH_SIZE];

    ovnha_params_parse_leniently(ovnha_env_parameter, NULL, &params);
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        ovnha_state_path(context->paths.state_dir, OVNHA_STATE_GATE_ARGUMENTS,
                         ovnha_databases[i].name, path);
        if (!(params.databases & 1U << i) && access(path, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

/* It keeps what it was started with.  Other parameters, or a new executable of the same
 * version, are a monitor's business: in a role change this one knows the others, and one
 * that is started then does not yet. */
static bool is_right(const struct ovnha_context *context, const char *version)
{
    const char *action = context->invocation->action;
    const bool same = strcmp(version, PACKAGE_VERSION) == 0;

    if ((strcmp(action, "monitor") != 0 && strcmp(action, "reload-agent") != 0 &&
         strcmp(action, "start") != 0) ||
        (!same && context->invocation->is_probe && has_unlisted_gate(context))) {
        return same ||
               strncmp(version, PACKAGE_VERSION " ", strlen(PACKAGE_VERSION " ")) == 0;
    }
    if (same && !context->invocation->is_probe && is_executable_replaced(context)) {
        ovnha_log(LOG_NOTICE, "restarting the ovnha daemon: its executable was replaced");
        return false;
    }
    return same;
}

/* Whether the daemon has a child that writes a state file, and may be waiting for it. */
static bool is_writing(const struct ovnha_context *context)
{
    char children[OVNHA_PROC_TEXT_SIZE], name[OVNHA_PROC_TEXT_SIZE];
    pid_t pid;
    const int pidfd = ovnha_helper_lock_pin(context, &pid);

    if (pidfd < 0) {
        return false;
    }
    ovnha_proc_read(pid, "children", children);
    close(pidfd);
    for (char *next = children; (pid = (pid_t)strtol(next, &next, 10)) > 0;) {
        ovnha_proc_read(pid, "comm", name);
        if (strcmp(name, OVNHA_IO_PROCESS "\n") == 0) {
            return true;
        }
    }
    return false;
}

enum ovnha_result ovnha_helper_find(const struct ovnha_context *context,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    char *version = NULL;
    enum ovnha_result result = ask_version(
        context, &version, ovnha_deadline_part(deadline, ovnha_now(), HUNG_PERCENT), err);

    /* It limits that wait itself, and a new daemon would find the same disk. */
    if (result == OVNHA_ERR_TIMEOUT && is_writing(context)) {
        result = ask_version(context, &version,
                             ovnha_deadline_part(deadline, ovnha_now(), HUNG_PERCENT), err);
    }
    const bool is_wrong = result == OVNHA_OK && !is_right(context, version);
    const bool votes = is_wrong && strcmp(version, OVNHA_DAEMON_VOTES) == 0;

    free(version);
    if (votes) {
        if (strcmp(context->invocation->action, "start") == 0) {
            (void)!ovnha_helper_stop(context, deadline, NULL);
        }
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "the instance has stopped");
    }
    if (!is_wrong && result != OVNHA_ERR_TIMEOUT) {
        return result;
    }
    result =
        is_wrong ? ovnha_helper_stop(context, deadline, err) : end_hung(context, err);
    if (is_wrong && result == OVNHA_OK) {
        ovnha_helper_note_replacement();
    }
    return result == OVNHA_OK ? OVNHA_ERR_MISSING : result;
}

enum ovnha_result ovnha_helper_run(const struct ovnha_spawn *spawn, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    struct ovnha_spawn_result output = {.status = 0};
    const enum ovnha_result result = ovnha_spawn_run(spawn, &output, deadline, err);

    return result == OVNHA_ERR_REFUSED && WIFEXITED(output.status) &&
                   WEXITSTATUS(output.status) == OVNHA_HELPER_NO_COROSYNC
               ? OVNHA_ERR_UNAVAILABLE
               : result;
}

static enum ovnha_result find_or_run(const struct ovnha_context *context,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const char *const argv[] = {context->invocation->helper, "run", NULL};
    /* It outlives what this notification says of a promotion. */
    static const char *const passing[] = {"OCF_RESKEY_CRM_meta_notify_", NULL};
    const struct ovnha_spawn spawn = {.argv = argv, .env_drop = passing};
    const enum ovnha_result result = ovnha_helper_find(context, deadline, err);

    if (result == OVNHA_OK) {
        return ask(context, "ovnha/look", NULL, NULL, deadline, err);
    }
    return result == OVNHA_ERR_MISSING || result == OVNHA_ERR_UNAVAILABLE
               ? ovnha_helper_run(&spawn, deadline, err)
               : result;
}

/* A new daemon fails if a supervisor has just restarted the previous one. */
enum ovnha_result ovnha_helper_start(const struct ovnha_context *context,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const enum ovnha_result result = find_or_run(context, deadline, err);

    return result == OVNHA_ERR_REFUSED && ovnha_helper_lock_is_held(context)
               ? find_or_run(context, deadline, err)
               : result;
}

/*
 * Operations.
 */

/* What is no text at all is left out. */
static char *describe(const struct ovnha_context *context, ovnha_msec deadline)
{
    json_t *environment = json_object();

    for (char **variable = environ; *variable; variable++) {
        char *name = strdup(*variable), *equals = name ? strchr(name, '=') : NULL;

        if (equals) {
            *equals = '\0';
            json_object_set_new(environment, name, json_string(equals + 1));
        }
        free(name);
    }
    json_t *json =
        json_pack("{s:s,s:I,s:o}", "action", context->invocation->action, "deadline",
                  (json_int_t)deadline, "environment", environment);
    char *text = json_dumps(json, JSON_COMPACT);

    json_decref(json);
    return text;
}

enum ovnha_result ovnha_helper_operate(const struct ovnha_context *context,
                                       struct ovnha_answer *answer, struct ovnha_err *err)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec patience =
        strcmp(context->invocation->action, "monitor") == 0
            ? ovnha_deadline_part(context->deadline, now, MONITOR_PERCENT)
            : context->deadline;
    char *call = describe(context, ovnha_deadline_part(patience, now, ANSWER_PERCENT));
    char *reply = NULL;
    const char *reason;
    int code;
    enum ovnha_result result = ask(context, "ovnha/operate", call, &reply, patience, err);
    json_t *json = result == OVNHA_OK ? json_loads(reply, 0, NULL) : NULL;

    if (json_unpack(json, "{s:i,s:s}", "code", &code, "reason", &reason) == 0) {
        answer->code = (enum ovnha_ocf)code;
        ovnha_text_copy(answer->reason, sizeof answer->reason, reason);
    } else if (result == OVNHA_OK) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "invalid reply from the ovnha daemon: %s", reply);
    }
    json_decref(json);
    free(reply);
    free(call);
    return result;
}

static bool is_synchronous_replica(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    struct ovnha_memory memory;
    char flag[OVNHA_PATH_SIZE];

    ovnha_context_init_leniently(&context, invocation);
    ovnha_memory_load(&context, &memory);
    return access(ovnha_context_path(&context, OVNHA_STATE_SYNCHRONOUS, flag), F_OK) == 0 &&
           context.params.settings.guard && memory.guarded == OVNHA_YES &&
           memory.role == OVNHA_ROLE_BACKUP;
}

/* The clients of a synchronous database may have to wait until this replica's daemon
 * reports the stop, so a dead one is started for that. */
static void prepare_stop(const struct ovnha_context *context)
{
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), REVIVE_PERCENT);
    struct ovnha_err err;

    if (!ovnha_helper_lock_is_held(context) &&
        is_synchronous_replica(context->invocation) &&
        ovnha_helper_start(context, deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "stop continues without the ovnha daemon: %s", err.text);
    }
    /* A restarted daemon would not know of the stop, and might restart the servers. */
    ovnha_helper_lock_remove_supervisor(context);
}

/* One that does not let go is ended, and with it what it has in hand. */
void ovnha_helper_let_go(const struct ovnha_context *context)
{
    if (strcmp(context->invocation->action, "stop") == 0) {
        prepare_stop(context);
    }
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), LET_GO_PERCENT);
    struct ovnha_err err;
    enum ovnha_result result =
        await_and_ask(context, "ovnha/let-go", NULL, NULL, deadline, &err);

    if (result == OVNHA_ERR_TIMEOUT) {
        result = end_hung(context, &err);
    }
    if (result != OVNHA_OK && result != OVNHA_ERR_UNAVAILABLE) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
    ovnha_helper_lock_await_work(
        context, ovnha_deadline_part(context->deadline, ovnha_now(), WORKER_PERCENT));
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, finds and stops the gate of a database. */
#include "gate_process.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/host/database/durable.h"
#include "libovnha/ovsdb/private_socket.h"
#include "agent/host/database/open_file.h"
#include "agent/state/writer.h"
#include "service.h"
#include "start_settings.h"

/* A gate that is not hung exits at once on SIGTERM. */
#define TERM_MS 200

/* Resolving a host name could block a failover, so that row gets the usual address. */
const char *ovnha_gate_address(const char *addr, const struct ovnha_settings *settings)
{
    if (addr[0] || settings->listen_on_master_ip_only) {
        return addr[0] ? addr : settings->master_ip;
    }
    return strchr(settings->master_ip, ':') ? "::" : "0.0.0.0";
}

void ovnha_gate_path(const struct ovnha_context *context, size_t i, const char *suffix,
                     char path[OVNHA_PATH_SIZE])
{
    char directory[OVNHA_PATH_SIZE];

    if (!*ovnha_context_db_path(context, OVNHA_STATE_GATE_DIRECTORY, i, directory) ||
        snprintf(path, OVNHA_PATH_SIZE, "%s%s", directory, suffix) >= OVNHA_PATH_SIZE) {
        path[0] = '\0'; /* a truncated path could be that of another file */
    }
}

enum ovnha_result ovnha_gate_make_directory(const struct ovnha_context *context, size_t i,
                                            const struct ovnha_server_user *user,
                                            struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_GATE_DIRECTORY, i, path);
    if (ovnha_state_make_directory(OVNHA_STATE_GATE_DIRECTORY, path) != 0 ||
        lchown(path, user->uid, user->gid) != 0) {
        return ovnha_fail_errno(err, errno, "cannot create %s", path);
    }
    return OVNHA_OK;
}

/* A new reference. */
static json_t *program_path(const struct ovnha_context *context)
{
    const char *given = ovnha_env_variable("OVNHA_GATE", NULL);
    const char *helper = context->invocation->helper, *slash = strrchr(helper, '/');

    return given && given[0]
               ? json_string(given)
               : json_sprintf("%.*sovnha-gate", slash ? (int)(slash - helper) + 1 : 0,
                              helper);
}

enum ovnha_result ovnha_gate_check_installed(const struct ovnha_context *context,
                                             struct ovnha_err *err)
{
    json_auto_t *program = program_path(context);
    const char *path = program ? json_string_value(program) : "";

    return access(path, X_OK) == 0
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_MISSING,
                            "the gate '%s' cannot be executed (%s): reinstall ovnha",
                            path, strerror(errno));
}

/*
 * The stored configuration.
 */

static bool exists(const struct ovnha_context *context, enum ovnha_state_file file,
                   size_t i)
{
    char path[OVNHA_PATH_SIZE];

    return access(ovnha_context_db_path(context, file, i, path), F_OK) == 0;
}

static json_t *load(const struct ovnha_context *context, enum ovnha_state_file file,
                    size_t i)
{
    char path[OVNHA_PATH_SIZE];
    json_auto_t *stored =
        json_load_file(ovnha_context_db_path(context, file, i, path), 0, NULL);
    json_t *config =
        json_integer_value(json_object_get(stored, "format")) == OVNHA_STATE_FORMAT(file)
            ? json_incref(json_object_get(stored, "gate"))
            : NULL;

    return config;
}

static enum ovnha_result store(const struct ovnha_context *context,
                               enum ovnha_state_file file, size_t i, json_t *config,
                               struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];
    json_auto_t *stored =
        json_pack("{s:i,s:O}", "format", OVNHA_STATE_FORMAT(file), "gate", config);

    ovnha_context_db_path(context, file, i, path);
    return ovnha_state_write_json(file, path, stored, JSON_COMPACT, err);
}

/* Returns whether the file existed. */
static bool forget(const struct ovnha_context *context, enum ovnha_state_file file,
                   size_t i)
{
    char path[OVNHA_PATH_SIZE];

    return unlink(ovnha_context_db_path(context, file, i, path)) == 0;
}

bool ovnha_client_gate_is_wanted(const struct ovnha_context *context, size_t i)
{
    return exists(context, OVNHA_STATE_GATE_ARGUMENTS, i);
}

bool ovnha_replica_gate_is_wanted(const struct ovnha_context *context, size_t i)
{
    return exists(context, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, i);
}

json_t *ovnha_gate_load(const struct ovnha_context *context, size_t i)
{
    return load(context, OVNHA_STATE_GATE_ARGUMENTS, i);
}

json_t *ovnha_replica_gate_load(const struct ovnha_context *context, size_t i)
{
    return load(context, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, i);
}

/*
 * The process.
 */

enum ovnha_result ovnha_gate_look(const struct ovnha_context *context, size_t i,
                                  struct ovnha_daemon *gate, struct ovnha_err *err)
{
    char pidfile[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_GATE_PID, i, pidfile);
    return ovnha_daemon_look(&(struct ovnha_daemon_paths){.pidfile = pidfile}, gate, err);
}

/* If the pidfile is missing, the state directory may have been cleared under a gate. */
static enum ovnha_result end_process(const struct ovnha_context *context,
                                     enum ovnha_state_file pid, size_t i,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    char pidfile[OVNHA_PATH_SIZE];
    const struct ovnha_service gate = {
        .name = pid == OVNHA_STATE_GATE_PID ? "the gate" : "the forwarder",
        .program = "ovnha-gate",
        .paths.pidfile = pidfile,
        .launcher = OVNHA_LAUNCH_DIRECT,
        .orphans = ovnha_params_is_synchronous(&context->params, i)
                       ? OVNHA_ORPHANS_IF_NO_PIDFILE
                       : OVNHA_ORPHANS_NEVER,
        .term_ms = TERM_MS,
    };

    ovnha_context_db_path(context, pid, i, pidfile);
    return ovnha_service_stop(&gate, deadline, err);
}

/* A gate that watched a copy would notice no write, and so would hold no reply. */
static bool may_be_detached(const struct ovnha_context *context, size_t i)
{
    struct stat file;

    return stat(context->paths.file[i], &file) != 0 ||
           ovnha_server_has_open(context->paths.pidfile[i], &file) != OVNHA_YES;
}

/* A Connection row for another address must not stop the gate. */
static void add_synchronous_options(const struct ovnha_context *context, size_t i,
                                    json_t *words)
{
    const char *own = ovnha_gate_address("", &context->params.settings);

    json_array_append_new(words, json_sprintf("--database=%s", context->paths.file[i]));
    json_array_append_new(words, json_sprintf(strchr(own, ':') ? "--require-only=[%s]:"
                                                               : "--require-only=%s:",
                                              own));
    if (may_be_detached(context, i)) {
        json_array_append_new(words, json_string("--no-watch"));
    }
    if (ovnha_is_durable(context, i)) {
        char state[OVNHA_PATH_SIZE];

        ovnha_context_db_path(context, OVNHA_STATE_FLUSH, i, state);
        json_array_append_new(words, json_sprintf("--durable=%s", state));
    }
}

/* A new reference. */
static json_t *command_line(const struct ovnha_context *context, size_t i, json_t *config)
{
    char control[OVNHA_PATH_SIZE], pidfile[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_GATE_CONTROL, i, control);
    ovnha_context_db_path(context, OVNHA_STATE_GATE_PID, i, pidfile);
    json_t *words = json_pack(
        "[o,o,o,o,s]", program_path(context), json_sprintf("--control=%s", control),
        json_sprintf("--pidfile=%s", pidfile),
        json_sprintf("--probe=%d", context->params.settings.replica_probe_ms),
        "--detach");

    if (json_object_get(config, "clients")) {
        add_synchronous_options(context, i, words);
    } else {
        json_array_append_new(words, json_string("--replicas-only"));
    }
    if (json_is_true(json_object_get(config, "keeps-silent"))) {
        json_array_append_new(words, json_string("--keep-silent-clients"));
    }
    json_array_extend(words, json_object_get(config, "arguments"));
    return words;
}

/* Takes ownership of `words`.  An exit reason is short, so a failure is reported with the
 * gate's own message alone. */
static enum ovnha_result run(json_t *words, ovnha_msec deadline, struct ovnha_err *err)
{
    static const char prefix[] = "ovnha-gate: ";
    const char **argv =
        words ? (const char **)calloc(json_array_size(words) + 1, sizeof *argv) : NULL;
    struct ovnha_spawn_result ran = {.output = ""};
    enum ovnha_result result;

    if (argv) {
        for (size_t k = 0; k < json_array_size(words); k++) {
            argv[k] = json_string_value(json_array_get(words, k));
        }
        result = ovnha_service_run_command(argv, NULL, &ran, deadline, err);
    } else {
        result = ovnha_fail(err, OVNHA_ERR_SYSTEM, "a path is not valid UTF-8");
    }
    const char *message = NULL;

    for (const char *at = ran.output; (at = strstr(at, prefix)); at = message) {
        message = at + strlen(prefix);
    }
    if (result == OVNHA_ERR_REFUSED && message) {
        ovnha_fail(err, result, "%.*s", (int)strcspn(message, "\n"), message);
    }
    free((void *)argv);
    json_decref(words);
    return result;
}

enum ovnha_result ovnha_gate_check_tls(const struct ovnha_context *context,
                                       json_t *arguments, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    json_t *words = json_pack("[o,s]", program_path(context), "--check-tls");

    json_array_extend(words, arguments);
    return run(words, deadline, err);
}

static enum ovnha_result replace_process(const struct ovnha_context *context, size_t i,
                                         json_t *config, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    enum ovnha_result result =
        end_process(context, OVNHA_STATE_GATE_PID, i, deadline, err);

    if (result == OVNHA_OK) {
        ovnha_service_prepare_start(context->invocation->resource, deadline);
        result = run(command_line(context, i, config), deadline, err);
    }
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "%s: cannot start the gate",
                       context->params.settings.db[i].database->name);
    }
    return result;
}

enum ovnha_result ovnha_gate_start(const struct ovnha_context *context, size_t i,
                                   json_t *config, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    (void)forget(context, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, i);
    const enum ovnha_result result =
        store(context, OVNHA_STATE_GATE_ARGUMENTS, i, config, err);

    return result == OVNHA_OK ? replace_process(context, i, config, deadline, err)
                              : result;
}

enum ovnha_result ovnha_replica_gate_start(const struct ovnha_context *context, size_t i,
                                           json_t *config, ovnha_msec deadline,
                                           struct ovnha_err *err)
{
    const enum ovnha_result result =
        store(context, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, i, config, err);

    return result == OVNHA_OK ? replace_process(context, i, config, deadline, err)
                              : result;
}

enum ovnha_result ovnha_gate_restart(const struct ovnha_context *context, size_t i,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    json_auto_t *config = ovnha_client_gate_is_wanted(context, i)
                              ? ovnha_gate_load(context, i)
                              : ovnha_replica_gate_load(context, i);

    return config ? replace_process(context, i, config, deadline, err)
                  : ovnha_fail(err, OVNHA_ERR_MISSING,
                               "%s: not starting the gate: the listeners are closed",
                               context->params.settings.db[i].database->name);
}

enum ovnha_result ovnha_gate_stop(const struct ovnha_context *context, size_t i,
                                  ovnha_msec deadline, struct ovnha_err *err)
{
    (void)forget(context, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, i);
    (void)forget(context, OVNHA_STATE_GATE_ARGUMENTS, i);
    return end_process(context, OVNHA_STATE_GATE_PID, i, deadline, err);
}

/*
 * The forwarder.
 */

enum ovnha_result ovnha_forwarder_start(const struct ovnha_context *context, size_t i,
                                        const struct ovnha_server_user *user,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    char control[OVNHA_PATH_SIZE], pidfile[OVNHA_PATH_SIZE], local[OVNHA_PATH_SIZE];
    const enum ovnha_result result =
        end_process(context, OVNHA_STATE_FORWARDER_PID, i, deadline, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_context_db_path(context, OVNHA_STATE_FORWARDER_CONTROL, i, control);
    ovnha_context_db_path(context, OVNHA_STATE_FORWARDER_PID, i, pidfile);
    ovnha_gate_path(context, i, OVNHA_GATE_LOCAL_SOCKET, local);
    ovnha_service_prepare_start(context->invocation->resource, deadline);
    return run(
        json_pack("[o,o,o,o,o,o,s]", program_path(context),
                  json_sprintf("--control=%s", control),
                  json_sprintf("--pidfile=%s", pidfile),
                  json_sprintf("--user=%u:%u", user->uid, user->gid),
                  json_sprintf("--access-like=%s",
                               strchr(context->paths.private_socket[i], '/')),
                  json_sprintf("--forward=%s=unix:%s", context->paths.socket[i], local),
                  "--detach"),
        deadline, err);
}

bool ovnha_forwarder_was_started(const struct ovnha_context *context, size_t i)
{
    return exists(context, OVNHA_STATE_FORWARDER_PID, i);
}

enum ovnha_result ovnha_forwarder_stop(const struct ovnha_context *context, size_t i,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    const enum ovnha_result result =
        end_process(context, OVNHA_STATE_FORWARDER_PID, i, deadline, err);

    if (result != OVNHA_OK) {
        return result;
    }
    (void)forget(context, OVNHA_STATE_FORWARDER_CONTROL, i);
    (void)forget(context, OVNHA_STATE_FORWARDER_PID, i);
    if (!ovnha_socket_is_bound(context->paths.socket[i])) {
        (void)unlink(strchr(context->paths.socket[i], '/'));
    }
    return OVNHA_OK;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Detects a parameter change for which Pacemaker has not restarted the servers. */
#include "start_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/start_record.h"
#include "agent/state/writer.h"
#include "libovnha/base/shell_word.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_STARTED)

static const char *const directories[] = {"ovn_rundir", "ovn_dbdir", "ovn_logdir"};

#define N_DIRECTORIES (sizeof directories / sizeof directories[0])

static bool is_directory(const struct ovnha_param *param)
{
    for (size_t i = 0; i < N_DIRECTORIES; i++) {
        if (strcmp(param->name, directories[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool applies_at_start(const struct ovnha_param *param,
                             const struct ovnha_database *database)
{
    const size_t options = offsetof(struct ovnha_params, options);

    if (param->database) {
        return &ovnha_databases[param->database - 1] == database &&
               (param->type == OVNHA_PARAM_PROTOCOL || param->type == OVNHA_PARAM_PATH);
    }
    return is_directory(param) ||
           (!param->reloadable && param->offset >= options &&
            param->offset < options + sizeof(struct ovnha_server_options));
}

/* A new reference; NULL for a value that is not UTF-8. */
static json_t *current_value(const struct ovnha_param *param)
{
    const char *value = ovnha_env_parameter(param->name, NULL);

    return json_string(value && value[0] ? value : param->fallback);
}

/* As they were given: an unset ovn_dbdir does not mean the same as its default. */
static json_t *given_directories(void)
{
    json_t *given = json_object();

    for (size_t i = 0; i < N_DIRECTORIES; i++) {
        const char *value = ovnha_env_parameter(directories[i], NULL);

        json_object_set_new(given, directories[i], json_string(value ? value : ""));
    }
    return given;
}

pid_t ovnha_start_settings_pid(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_daemon daemon;

    return ovnha_daemon_look(&paths, &daemon, NULL) == OVNHA_OK &&
                   daemon.presence == OVNHA_PRESENCE_RUNNING
               ? daemon.pid
               : 0;
}

pid_t ovnha_start_settings_find(const struct ovnha_context *context,
                                const struct ovnha_database *database)
{
    char pidfile[OVNHA_PATH_SIZE];

    snprintf(pidfile, sizeof pidfile, "%s/%s.pid", context->params.ovn_rundir,
             database->basename);
    const struct ovnha_daemon server = ovnha_pidfile_look(pidfile);

    return server.presence == OVNHA_PRESENCE_RUNNING ? server.pid : 0;
}

json_t *ovnha_start_settings_load(const struct ovnha_context *context,
                                  const struct ovnha_database *database)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_start_record_path(context, database, path);
    json_t *record = json_load_file(path, 0, NULL);

    if (json_integer_value(json_object_get(record, "format")) == FORMAT) {
        return record;
    }
    json_decref(record);
    return json_pack("{s:i}", "format", FORMAT);
}

void ovnha_start_settings_store(const struct ovnha_context *context,
                                const struct ovnha_database *database, json_t *record)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_start_record_path(context, database, path);
    if (ovnha_state_write_json(OVNHA_STATE_STARTED, path, record, JSON_COMPACT, NULL) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot write %s", path);
    }
}

/* The log levels are recorded for log_levels.h, and the mode for start_mode.h. */
void ovnha_start_settings_save(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    json_t *values = json_object();

    for (size_t k = 0; k < ovnha_n_params; k++) {
        const struct ovnha_param *param = &ovnha_params_table[k];

        if (applies_at_start(param, database) ||
            strcmp(param->name, "server_log_levels") == 0) {
            json_object_set_new(values, param->name, current_value(param));
        }
    }
    json_auto_t *record =
        json_pack("{s:i,s:i,s:b,s:b,s:o,s:o,s:o*}", "format", FORMAT, "pid",
                  (int)ovnha_start_settings_pid(context, i), "synchronous",
                  ovnha_params_is_synchronous(&context->params, i), "durable",
                  context->params.synchronous_durable, "parameters", values,
                  "directories", given_directories(), "state-directory",
                  ovnha_start_record_state_directory(context));

    ovnha_start_settings_store(context, database, record);
}

static const char *find_change(const json_t *record,
                               const struct ovnha_database *database)
{
    const json_t *values = json_object_get(record, "parameters");

    for (size_t k = 0; k < ovnha_n_params; k++) {
        const struct ovnha_param *param = &ovnha_params_table[k];
        const json_t *started = applies_at_start(param, database)
                                    ? json_object_get(values, param->name)
                                    : NULL;
        json_t *current = started ? current_value(param) : NULL;
        const bool changed = started && !json_equal(started, current);

        json_decref(current);
        if (changed) {
            return param->name;
        }
    }
    return NULL;
}

/* The server was found through the directories, so it has those. */
const char *ovnha_start_settings_unapplied(const struct ovnha_context *context,
                                           const struct ovnha_database *database)
{
    const pid_t pid = ovnha_start_settings_find(context, database);
    json_auto_t *record = ovnha_start_settings_load(context, database);

    if (pid == 0 || ovnha_start_settings_recorded_pid(record) == pid) {
        return NULL;
    }
    for (size_t k = 0; k < ovnha_n_params; k++) {
        const struct ovnha_param *param = &ovnha_params_table[k];

        if (!applies_at_start(param, database) || is_directory(param)) {
            continue;
        }
        json_auto_t *value = current_value(param);

        if (!value || strcmp(json_string_value(value), param->fallback) != 0) {
            return param->name;
        }
    }
    return NULL;
}

/* Invalid parameters are reported elsewhere, and a restart would fail with them. */
static bool still_runs(const struct ovnha_invocation *invocation,
                       const struct ovnha_database *database, pid_t pid)
{
    struct ovnha_context context;

    if (ovnha_context_init(&context, invocation, NULL) != OVNHA_OK) {
        return false;
    }
    for (size_t i = 0; i < context.params.settings.n_dbs; i++) {
        if (context.params.settings.db[i].database == database) {
            return pid > 0 && ovnha_start_settings_pid(&context, i) == pid;
        }
    }
    return false;
}

/* Sets the parameters in `values`, and returns whether that has changed one. */
static bool export_directories(const json_t *values)
{
    bool has_changed = false;

    for (size_t i = 0; i < N_DIRECTORIES; i++) {
        const char *value = json_string_value(json_object_get(values, directories[i]));
        const char *present = ovnha_env_parameter(directories[i], NULL);
        char variable[OVNHA_PARAM_NAME_SIZE + sizeof "OCF_RESKEY_"];

        if (value && strcmp(value, present ? present : "") != 0) {
            snprintf(variable, sizeof variable, "OCF_RESKEY_%s", directories[i]);
            has_changed |= setenv(variable, value, 1) == 0;
        }
    }
    return has_changed;
}

pid_t ovnha_start_settings_recorded_pid(const json_t *record)
{
    return (pid_t)json_integer_value(json_object_get(record, "pid"));
}

/* A start needs the former directories only for a server that still runs there.  No stop
 * precedes it if the servers ended with their container. */
static bool keep_directories_of(const struct ovnha_context *context,
                                const struct ovnha_database *database)
{
    const struct ovnha_invocation *invocation = context->invocation;
    json_auto_t *record = ovnha_start_settings_load(context, database);
    json_auto_t *configured = given_directories();
    bool is_kept = export_directories(json_object_get(record, "directories"));

    if (is_kept && strcmp(invocation->action, "start") == 0 &&
        !still_runs(invocation, database, ovnha_start_settings_recorded_pid(record))) {
        is_kept = !export_directories(configured);
    }
    return is_kept;
}

void ovnha_start_settings_keep_directories(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;

    ovnha_context_init_for_helper(&context, invocation);
    const unsigned running = ovnha_memory_databases(context.paths.memory);

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        if (running & 1U << i && keep_directories_of(&context, &ovnha_databases[i])) {
            return;
        }
    }
}

enum ovnha_result ovnha_start_settings_check(const struct ovnha_invocation *invocation,
                                             struct ovnha_err *err)
{
    const char *changed[OVNHA_DB_MAX] = {NULL};
    pid_t pid[OVNHA_DB_MAX] = {0};
    struct ovnha_context context;

    ovnha_context_init_for_helper(&context, invocation);
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        json_t *record = ovnha_start_settings_load(&context, &ovnha_databases[i]);

        changed[i] = find_change(record, &ovnha_databases[i]);
        pid[i] = ovnha_start_settings_recorded_pid(record);
        json_decref(record);
    }
    ovnha_start_settings_keep_directories(invocation);
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        if (changed[i] && still_runs(invocation, &ovnha_databases[i], pid[i])) {
            return ovnha_fail(
                err, OVNHA_ERR_CONFLICT,
                "%s has changed, so the servers must be restarted; then run "
                "'pcs resource cleanup %s'",
                changed[i], OVNHA_SHELL(invocation->resource));
        }
    }
    return OVNHA_OK;
}

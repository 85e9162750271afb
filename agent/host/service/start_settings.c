/* SPDX-License-Identifier: Apache-2.0 */
/* Detects a parameter change for which Pacemaker has not restarted the servers. */
#include "start_settings.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "agent/base/log.h"
#include "agent/host/database/start_record.h"
#include "agent/state/writer.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_STARTED)

static bool applies_at_start(const struct ovnha_param *param,
                             const struct ovnha_database *database)
{
    const size_t options = offsetof(struct ovnha_params, options);

    if (param->database) {
        return &ovnha_databases[param->database - 1] == database &&
               (param->type == OVNHA_PARAM_PROTOCOL || param->type == OVNHA_PARAM_PATH);
    }
    return !param->reloadable && param->offset >= options &&
           param->offset < options + sizeof(struct ovnha_server_options);
}

/* A new reference; NULL for a value that is not UTF-8. */
static json_t *current_value(const struct ovnha_param *param)
{
    const char *value = ovnha_env_parameter(param->name, NULL);

    return json_string(value && value[0] ? value : param->fallback);
}

/* Returns 0 if the server is not known to run. */
static pid_t server_pid(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_daemon daemon;

    return ovnha_daemon_look(&paths, &daemon, NULL) == OVNHA_OK &&
                   daemon.presence == OVNHA_PRESENCE_RUNNING
               ? daemon.pid
               : 0;
}

void ovnha_start_settings_save(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    json_t *values = json_object();
    char path[OVNHA_PATH_SIZE];

    for (size_t k = 0; k < ovnha_n_params; k++) {
        const struct ovnha_param *param = &ovnha_params_table[k];

        if (applies_at_start(param, database)) {
            json_object_set_new(values, param->name, current_value(param));
        }
    }
    json_t *record =
        json_pack("{s:i,s:i,s:o,s:o*}", "format", FORMAT, "pid",
                  (int)server_pid(context, i), "parameters", values, "state-directory",
                  ovnha_start_record_state_directory(context));

    ovnha_start_record_path(context, database, path);
    if (ovnha_state_write_json(OVNHA_STATE_STARTED, path, record, JSON_COMPACT, NULL) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot write %s", path);
    }
    json_decref(record);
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
            return pid > 0 && server_pid(&context, i) == pid;
        }
    }
    return false;
}

enum ovnha_result ovnha_start_settings_check(const struct ovnha_invocation *invocation,
                                             struct ovnha_err *err)
{
    struct ovnha_context context;
    char path[OVNHA_PATH_SIZE];

    ovnha_context_init_for_helper(&context, invocation);
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        ovnha_start_record_path(&context, &ovnha_databases[i], path);
        json_t *record = json_load_file(path, 0, NULL);
        const bool is_known =
            json_integer_value(json_object_get(record, "format")) == FORMAT;
        const char *changed = is_known ? find_change(record, &ovnha_databases[i]) : NULL;
        const pid_t pid = (pid_t)json_integer_value(json_object_get(record, "pid"));

        json_decref(record);
        if (changed && still_runs(invocation, &ovnha_databases[i], pid)) {
            return ovnha_fail(
                err, OVNHA_ERR_CONFLICT,
                "%s has changed, so the servers must be restarted; then run "
                "'pcs resource cleanup %s'",
                changed, invocation->resource);
        }
    }
    return OVNHA_OK;
}

/* Version 0.3.0 compares every parameter in the record, so it finds this one changed. */
void ovnha_start_settings_note_gate(const struct ovnha_context *context, size_t i,
                                    bool has_gate)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_start_record_path(context, context->params.settings.db[i].database, path);
    json_t *record = json_load_file(path, 0, NULL);
    json_t *values = json_object_get(record, "parameters");
    const int failed = has_gate
                           ? json_object_set_new(values, "synchronous",
                                                 json_string("on the default socket"))
                           : json_object_del(values, "synchronous");

    if (!failed && ovnha_state_write_json(OVNHA_STATE_STARTED, path, record, JSON_COMPACT,
                                          NULL) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot write %s", path);
    }
    json_decref(record);
}

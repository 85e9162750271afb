/* SPDX-License-Identifier: Apache-2.0 */
/* What all parts of one operation share: parameters, paths, the deadline. */
#include "context.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/state/writer.h"
#include "database_directory.h"
#include "libovnha/ovsdb/private_socket.h"
#include "log.h"
#include "memory.h"

/* Kept for printing the reason and exiting, so that Pacemaker hears from us and
 * not from its own timer. */
#define EXIT_MARGIN_PERCENT 95

/* printf() into a path; too long a one is found by the assertion below. */
OVNHA_PRINTF(2, 3)
static void path(char to[OVNHA_PATH_SIZE], const char *format, ...)
{
    va_list args;

    va_start(args, format);
    vsnprintf(to, OVNHA_PATH_SIZE, format, args);
    va_end(args);
}

_Static_assert(OVNHA_PARAM_PATH_MAX + sizeof "/ovn-northd.2147483647.ctl" <=
                       OVNHA_PATH_SIZE &&
                   OVNHA_PARAM_PATH_MAX + sizeof "unix:/ovn_ic_nb_db.sock" <=
                       OVNHA_PATH_SIZE,
               "a cut path would be another one");

static const char *directory_of(const struct ovnha_context *context,
                                enum ovnha_state_file file)
{
    return ovnha_state_kinds[file].is_persistent ? context->paths.durable_dir
                                                 : context->paths.state_dir;
}

const char *ovnha_context_path(const struct ovnha_context *context,
                               enum ovnha_state_file file, char path[OVNHA_PATH_SIZE])
{
    return ovnha_state_path(directory_of(context, file), file, NULL, path);
}

const char *ovnha_context_db_path(const struct ovnha_context *context,
                                  enum ovnha_state_file file, size_t i,
                                  char path[OVNHA_PATH_SIZE])
{
    return ovnha_state_path(directory_of(context, file), file,
                            context->params.settings.db[i].database->name, path);
}

json_t *ovnha_context_load(const struct ovnha_context *context,
                           enum ovnha_state_file file)
{
    char path[OVNHA_PATH_SIZE];

    return json_load_file(ovnha_context_path(context, file, path), 0, NULL);
}

enum ovnha_result ovnha_context_store(const struct ovnha_context *context,
                                      enum ovnha_state_file file, json_t *json,
                                      size_t flags, struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];
    const enum ovnha_result result = ovnha_state_write_json(
        file, ovnha_context_path(context, file, path), json, flags, err);

    json_decref(json);
    return result;
}

static void find_runtime_files(struct ovnha_context *context)
{
    const struct ovnha_invocation *invocation = context->invocation;
    struct ovnha_paths *paths = &context->paths;

    ovnha_state_directory(invocation->state_dir, invocation->resource, paths->state_dir);
    ovnha_context_path(context, OVNHA_STATE_CONTROL, paths->helper);
    ovnha_context_path(context, OVNHA_STATE_MEMORY, paths->memory);
    ovnha_context_path(context, OVNHA_STATE_NODES, paths->nodes);
    ovnha_context_path(context, OVNHA_STATE_UNBROKEN, paths->unbroken);
}

static void find_files(struct ovnha_context *context)
{
    const struct ovnha_params *params = &context->params;
    const struct ovnha_invocation *invocation = context->invocation;
    struct ovnha_paths *paths = &context->paths;

    find_runtime_files(context);
    ovnha_state_directory(invocation->durable_dir, invocation->resource,
                          paths->durable_dir);
    ovnha_context_path(context, OVNHA_STATE_RECORD, paths->record);
    ovnha_context_path(context, OVNHA_STATE_FILE_NOTES, paths->files);
    ovnha_context_path(context, OVNHA_STATE_PRESERVED, paths->aside);
    ovnha_context_path(context, OVNHA_STATE_QUARANTINE, paths->quarantine);
    ovnha_database_directory_find(context);
    path(paths->northd_pidfile, "%s/ovn-northd.pid", params->ovn_rundir);
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const char *base = params->settings.db[i].database->basename;

        path(paths->pidfile[i], "%s/%s.pid", params->ovn_rundir, base);
        path(paths->control[i], "%s/%s.ctl", params->ovn_rundir, base);
        path(paths->socket[i], "unix:%s/%s.sock", params->ovn_rundir, base);
        ovnha_private_socket(paths->socket[i], paths->private_socket[i], OVNHA_PATH_SIZE);
        path(paths->file[i], "%s/%s.db", context->database_dir, base);
    }
}

static ovnha_msec deadline_of(const struct ovnha_invocation *invocation)
{
    const ovnha_msec now = ovnha_now();

    return ovnha_deadline_part(ovnha_deadline_after(now, invocation->timeout_ms), now,
                               EXIT_MARGIN_PERCENT);
}

void ovnha_context_init_for_helper(struct ovnha_context *context,
                                   const struct ovnha_invocation *invocation)
{
    context->invocation = invocation;
    context->deadline = deadline_of(invocation);
    find_runtime_files(context);
}

static void complete(struct ovnha_context *context)
{
    const struct ovnha_invocation *invocation = context->invocation;
    char hold[OVNHA_PATH_SIZE];

    context->northd_db[0] = context->northd_db[1] = NULL;
    context->northd_tls = (struct ovnha_tls_files){0};
    context->deadline = deadline_of(invocation);
    ovnha_text_copy(context->params.settings.resource, OVNHA_NODE_SIZE,
                    invocation->resource);
    /* A path that never exists.  ovn-ctl builds the source as PROTOCOL:ADDRESS:PORT, so
     * it ends like one. */
    path(hold, "unix:%s/nobody:0", invocation->state_dir);
    ovnha_text_copy(context->params.settings.hold, OVNHA_METHOD_SIZE, hold);
    find_files(context);
}

enum ovnha_result ovnha_context_init(struct ovnha_context *context,
                                     const struct ovnha_invocation *invocation,
                                     struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_params_parse(ovnha_env_parameter, NULL, &context->params, err);

    context->invocation = invocation;
    context->misconfigured = result != OVNHA_OK;
    if (result == OVNHA_OK) {
        complete(context);
    }
    return result;
}

/* Servers that run here are this resource's, also when its parameter names others since:
 * a stop ends them all, a word that is wrong does not hide them, and a demote, which is
 * told the new value before the stop is told the old one, hands over those that were
 * served. */
static void serve_running(struct ovnha_context *context)
{
    const char *action = context->invocation->action;
    const bool demotes = strcmp(action, "demote") == 0;
    const unsigned named = context->params.databases;

    if (demotes || context->misconfigured || strcmp(action, "stop") == 0) {
        const unsigned running = ovnha_memory_databases(context->paths.memory);
        const unsigned all = demotes && running ? running : named | running;

        if (all != named) {
            ovnha_params_serve(&context->params, all);
            find_files(context);
        }
    }
}

void ovnha_context_init_leniently(struct ovnha_context *context,
                                  const struct ovnha_invocation *invocation)
{
    struct ovnha_err err;

    if (ovnha_context_init(context, invocation, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: ignoring an invalid parameter: %s",
                  invocation->action, err.text);
        ovnha_params_parse_leniently(ovnha_env_parameter, NULL, &context->params);
        complete(context);
    }
    serve_running(context);
}

const char *ovnha_context_socket(const struct ovnha_context *context, size_t i)
{
    const struct ovnha_paths *paths = &context->paths;

    return ovnha_socket_is_bound(paths->private_socket[i]) ? paths->private_socket[i]
                                                           : paths->socket[i];
}

struct ovnha_daemon_paths ovnha_context_server(const struct ovnha_context *context,
                                               size_t i)
{
    return (struct ovnha_daemon_paths){
        .pidfile = context->paths.pidfile[i],
        .control = context->paths.control[i],
        .database = context->paths.file[i],
    };
}

struct ovnha_daemon_paths ovnha_context_northd(const struct ovnha_context *context)
{
    return (struct ovnha_daemon_paths){.pidfile = context->paths.northd_pidfile};
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replication mode with which the running instance was started. */
#include "start_mode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/memory.h"
#include "gate_process.h"
#include "libovnha/ovsdb/private_socket.h"
#include "start_settings.h"

struct mode {
    unsigned synchronous; /* as in struct ovnha_params */
    bool is_durable;
};

/* Only the server of a synchronous database is started with a private socket. */
static bool appears_synchronous(const struct ovnha_context *context, size_t i)
{
    char socket[OVNHA_PATH_SIZE], private_socket[OVNHA_PATH_SIZE];

    snprintf(socket, sizeof socket, "unix:%s/%s.sock", context->params.ovn_rundir,
             context->params.settings.db[i].database->basename);
    ovnha_private_socket(socket, private_socket, sizeof private_socket);
    return ovnha_socket_is_bound(private_socket) ||
           ovnha_client_gate_is_wanted(context, i);
}

static bool is_set(const char *name)
{
    const char *value = ovnha_env_parameter(name, NULL);

    return value && value[0];
}

/* Adds the mode to the record of a server that 1.4.0 has started.  That version had each
 * mode only on request.  A server that is being restarted shows nothing. */
static void complete_record(const struct ovnha_context *context, size_t i, pid_t pid,
                            json_t *record)
{
    const struct ovnha_params *params = &context->params;
    const bool is_restarting = pid != ovnha_start_settings_recorded_pid(record);
    const bool is_requested =
        is_set("synchronous") && ovnha_params_is_synchronous(params, i);
    const bool is_synchronous =
        is_restarting ? is_requested : appears_synchronous(context, i);

    json_object_set_new(record, "synchronous", json_boolean(is_synchronous));
    json_object_set_new(
        record, "durable",
        json_boolean(is_set("synchronous_durable") && params->synchronous_durable));
}

/* For a server that another program has started, or whose record is lost. */
static void begin_record(const struct ovnha_context *context, size_t i, json_t *record)
{
    json_object_set_new(record, "synchronous",
                        json_boolean(appears_synchronous(context, i)));
    json_object_set_new(record, "durable",
                        json_boolean(context->params.synchronous_durable));
}

/* Whether the instance runs, even if its servers have crashed.  No stop precedes a start
 * if they ended with their container. */
static bool should_run(const struct ovnha_context *context)
{
    return strcmp(context->invocation->action, "start") != 0 &&
           ovnha_memory_databases(context->paths.memory) != 0;
}

/* While the instance runs, a record counts whatever its process, because the daemon may
 * be replacing a crashed server.  Otherwise it can be left from an earlier instance. */
static void take_server(const struct ovnha_context *context, size_t i, struct mode *mode)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const unsigned bit = 1U << (database - ovnha_databases);
    const pid_t pid = ovnha_start_settings_find(context, database);
    const bool runs = should_run(context);

    if (pid == 0 && !runs) {
        return;
    }
    json_auto_t *record = ovnha_start_settings_load(context, database);
    const pid_t recorded_pid = ovnha_start_settings_recorded_pid(record);
    const bool is_current = runs || recorded_pid == pid;

    if (!is_current || !json_object_get(record, "synchronous")) {
        if (is_current && recorded_pid > 0) {
            complete_record(context, i, pid, record);
        } else {
            begin_record(context, i, record);
        }
        ovnha_start_settings_store(context, database, record);
    }
    if (json_is_true(json_object_get(record, "synchronous"))) {
        mode->synchronous |= bit;
        mode->is_durable = json_is_true(json_object_get(record, "durable"));
    } else {
        mode->synchronous &= ~bit;
    }
}

static void export(const struct mode *mode)
{
    char names[64] = "";

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const size_t length = strlen(names);

        if (mode->synchronous & 1U << i) {
            snprintf(names + length, sizeof names - length, "%s%s", length ? " " : "",
                     ovnha_databases[i].name);
        }
    }
    (void)setenv("OCF_RESKEY_synchronous", names[0] ? names : "none", 1);
    (void)setenv("OCF_RESKEY_synchronous_durable", mode->is_durable ? "yes" : "no", 1);
}

void ovnha_start_mode_keep(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    const struct ovnha_params *params = &context.params;

    /* A complete context would read from a disk, which may be hung. */
    ovnha_context_init_for_helper(&context, invocation);
    ovnha_params_parse_leniently(ovnha_env_parameter, NULL, &context.params);
    struct mode mode = {params->synchronous, params->synchronous_durable};

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        take_server(&context, i, &mode);
    }
    if (mode.synchronous == params->synchronous &&
        mode.is_durable == params->synchronous_durable) {
        return;
    }
    export(&mode);
    /* Pacemaker passes a changed guard to the demote that precedes the restart. */
    if (mode.synchronous && !params->settings.guard) {
        (void)setenv("OCF_RESKEY_guard", "yes", 1);
    }
}

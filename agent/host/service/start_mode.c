/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replication mode with which the running instance was started. */
#include "start_mode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/memory.h"
#include "agent/base/scalar.h"
#include "agent/host/database/ask.h"
#include "gate_process.h"
#include "libovnha/ovsdb/private_socket.h"
#include "start_settings.h"

struct mode {
    unsigned synchronous; /* as in struct ovnha_params */
    bool is_durable;
};

/* The process of the server, or 0. */
static pid_t find_server(const struct ovnha_context *context,
                         const struct ovnha_database *database)
{
    char pidfile[OVNHA_PATH_SIZE];

    snprintf(pidfile, sizeof pidfile, "%s/%s.pid", context->params.ovn_rundir,
             database->basename);
    const struct ovnha_daemon server = ovnha_pidfile_look(pidfile);

    return server.presence == OVNHA_PRESENCE_RUNNING ? server.pid : 0;
}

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

/* Version 1.4.0 did not record the mode, and was durable only on request. */
static bool was_durable(const json_t *record)
{
    const json_t *recorded = json_object_get(record, "durable");
    const char *requested = ovnha_env_parameter("synchronous_durable", NULL);

    if (recorded) {
        return json_is_true(recorded);
    }
    return requested && ovnha_boolean_or(requested, false);
}

/* Whether a server that is absent has crashed.  No stop precedes a start if the servers
 * ended with their container. */
static bool should_run(const struct ovnha_context *context)
{
    return strcmp(context->invocation->action, "start") != 0 &&
           ovnha_memory_databases(context->paths.memory) != 0;
}

/* A server has no record if another program has started it, or if the record is lost. */
static void take_server(const struct ovnha_context *context, size_t i, struct mode *mode)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const unsigned bit = 1U << (database - ovnha_databases);
    const pid_t pid = find_server(context, database);

    if (pid == 0 && !should_run(context)) {
        return;
    }
    json_auto_t *record = ovnha_start_settings_load(context, database);
    const pid_t recorded_pid = ovnha_start_settings_recorded_pid(record);
    const bool is_current = pid > 0 ? recorded_pid == pid : recorded_pid > 0;
    const json_t *recorded = is_current ? json_object_get(record, "synchronous") : NULL;
    const bool is_synchronous =
        recorded ? json_is_true(recorded) : appears_synchronous(context, i);

    mode->synchronous =
        is_synchronous ? mode->synchronous | bit : mode->synchronous & ~bit;
    if (is_current && is_synchronous) {
        mode->is_durable = was_durable(record);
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

/* SPDX-License-Identifier: Apache-2.0 */
/* Asks a server one thing. */
#include "ask.h"

#include <stdlib.h>

#include <ovnha/daemon.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/ovsdb/patient_client.h"

/* A share of the remaining time, because the operation must be able to continue without
 * an answer before Pacemaker kills it. */
#define PATIENCE_PERCENT 40

enum ovnha_result ovnha_ask_daemon_all(const char *control,
                                       const struct ovnha_unixctl_command *commands,
                                       size_t n, char **replies, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    struct ovnha_unixctl *ctl = NULL;
    enum ovnha_result result = ovnha_unixctl_open(control, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, commands, n, replies, deadline, err);
    }
    ovnha_unixctl_close(ctl);
    return result;
}

enum ovnha_result ovnha_ask_daemon(const char *control,
                                   const struct ovnha_unixctl_command *commands, size_t n,
                                   char **reply, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    char *replies[5] = {NULL};
    const enum ovnha_result result =
        ovnha_ask_daemon_all(control, commands, n, replies, deadline, err);

    if (reply) {
        *reply = replies[0];
        replies[0] = NULL;
    }
    for (size_t i = 0; i < n; i++) {
        free(replies[i]);
    }
    return result;
}

struct ovnha_daemon ovnha_pidfile_look(const char *pidfile)
{
    struct ovnha_daemon process;

    (void)!ovnha_daemon_look(&(struct ovnha_daemon_paths){.pidfile = pidfile}, &process,
                             NULL);
    return process;
}

enum ovnha_result ovnha_ask_server_patiently(const struct ovnha_context *context,
                                             size_t i, json_t *operations,
                                             json_t **results, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    const struct ovnha_patience patience = {
        .pid = ovnha_pidfile_look(context->paths.pidfile[i]).pid,
        .limit = ovnha_deadline_part(context->deadline, ovnha_now(), PATIENCE_PERCENT)};
    struct ovnha_ovsdb *db = NULL;
    enum ovnha_result result = ovnha_ovsdb_open_patiently(
        ovnha_context_socket(context, i), &patience, deadline, &db, err);

    *results = NULL;
    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_transact(db, context->params.settings.db[i].database->schema,
                                      operations, results, deadline, err);
    }
    ovnha_ovsdb_close(db);
    json_decref(operations);
    return result;
}

enum ovnha_result ovnha_ask_server_to_compact(const struct ovnha_context *context,
                                              size_t i, ovnha_msec deadline,
                                              struct ovnha_err *err)
{
    const struct ovnha_unixctl_command command = {
        "ovsdb-server/compact", {context->params.settings.db[i].database->schema}};
    const struct ovnha_patience patience = {
        .pid = ovnha_pidfile_look(context->paths.pidfile[i]).pid,
        .works_in_thread = true};
    struct ovnha_unixctl *ctl = NULL;
    OVNHA_AUTO_FREE char *reply = NULL;
    enum ovnha_result result = ovnha_unixctl_open_patiently(
        context->paths.control[i], &patience, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, &command, 1, &reply, deadline, err);
    }
    ovnha_unixctl_close(ctl);
    return result;
}

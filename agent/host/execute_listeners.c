/* SPDX-License-Identifier: Apache-2.0 */
/* The plan steps that open, close and configure a server's listeners. */
#include "execute_steps.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "ask.h"
#include "client_listeners.h"
#include "gather.h"
#include "replica_listeners.h"

#define SYNC_STATUS   "ovsdb-server/sync-status"
#define ADD_REMOTE    "ovsdb-server/add-remote"
#define REMOVE_REMOTE "ovsdb-server/remove-remote"

/* Sends commands that the server refuses if they have nothing to do. */
static enum ovnha_result send_commands(const struct execution *x,
                                       const struct ovnha_unixctl_command *commands,
                                       size_t n, char **first_reply,
                                       struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_ask_daemon(x->context->paths.control[x->step->db], commands, n, first_reply,
                         x->deadline, err);

    return result == OVNHA_ERR_REFUSED ? OVNHA_OK : result;
}

/*
 * Replicas.
 */

/* Also closes bare TCP remotes, which an earlier version or an administrator opened. */
static enum ovnha_result close_replicas(const struct execution *x, struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command commands[] = {
        {"ovsdb-server/list-remotes", {NULL}},
        {REMOVE_REMOTE, {OVNHA_REPLICA_LISTENERS_REMOTE}},
        {"ovsdb-server/remove-db", {OVNHA_REPLICA_LISTENERS_DB}},
    };
    char *reply;
    enum ovnha_result result = send_commands(x, commands, 3, &reply, err);
    char *rest = reply;

    for (char *line = strsep(&rest, "\n"); line && result == OVNHA_OK;
         line = strsep(&rest, "\n")) {
        if (strncmp(line, "ptcp:", 5) == 0 || strncmp(line, "pssl:", 5) == 0) {
            result = send_commands(
                x, &(struct ovnha_unixctl_command){REMOVE_REMOTE, {line}}, 1, NULL, err);
        }
    }
    free(reply);
    return result;
}

enum ovnha_result ovnha_step_close_replicas(struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result = close_replicas(x, err);

    return result == OVNHA_OK
               ? ovnha_execute_verify(x, &(struct awaited){.replicas = ""}, err)
               : result;
}

static bool was_active(const char *sync_status)
{
    struct ovnha_sync_status status;

    return ovnha_sync_status_parse(sync_status, &status, NULL) == OVNHA_OK &&
           status.state == OVNHA_SYNC_ACTIVE;
}

static enum ovnha_result fail_not_active(const struct execution *x, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                      "%s: not opening the replication port: the server is not active",
                      ovnha_execute_database(x)->name);
}

/* Open vSwitch 3.3 and later keep a replication state for each database. */
static enum ovnha_result check_active(const struct execution *x, bool *per_database,
                                      struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command command = {SYNC_STATUS, {NULL}};
    char *reply;
    enum ovnha_result result = send_commands(x, &command, 1, &reply, err);

    if (result == OVNHA_OK && !(reply && was_active(reply))) {
        result = fail_not_active(x, err);
    }
    *per_database = reply && strstr(reply, "database: ");
    free(reply);
    return result;
}

/* From Open vSwitch 3.3 on, a database that is added to a former replica starts as a
 * replica, and only a command for the whole server makes it active. */
static enum ovnha_result attach_listeners(struct execution *x, const char *path,
                                          bool per_database, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command commands[] = {
        {SYNC_STATUS, {NULL}},
        {"ovsdb-server/add-db", {path}},
        {per_database ? "ovsdb-server/disconnect-active-ovsdb-server" : "version",
         {NULL}},
        {ADD_REMOTE, {OVNHA_REPLICA_LISTENERS_REMOTE}},
    };
    char *sync_status;
    enum ovnha_result result =
        ovnha_ask_daemon(x->context->paths.control[x->step->db], commands, 4,
                         &sync_status, x->deadline, err);

    if (sync_status && !was_active(sync_status)) {
        /* The daemon made the server read-only after the caller's check: restore that. */
        result = ovnha_execute_hold(x, err);
        result = result == OVNHA_OK ? close_replicas(x, err) : result;
        result = result == OVNHA_OK ? fail_not_active(x, err) : result;
    }
    free(sync_status);
    return result;
}

enum ovnha_result ovnha_step_open_replicas(struct execution *x, struct ovnha_err *err)
{
    const size_t db = x->step->db;
    const char *first = x->step->text;
    char path[OVNHA_PATH_SIZE];
    bool per_database = false;
    enum ovnha_result result = close_replicas(x, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_replica_listeners_create(x->context, x->facts, db, first, path, err);
    }
    if (result == OVNHA_OK) {
        result = check_active(x, &per_database, err);
    }
    if (result == OVNHA_OK) {
        result = attach_listeners(x, path, per_database, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.replicas = first}, err);
    }
    if (result == OVNHA_OK) {
        ovnha_text_copy(x->memory.remote[db], OVNHA_METHOD_SIZE, first);
    }
    return result;
}

/*
 * Clients.
 */

static enum ovnha_result set_clients(const struct execution *x, enum ovnha_tristate open,
                                     struct ovnha_err *err)
{
    char remote[OVNHA_METHOD_SIZE];
    const struct ovnha_unixctl_command command = {
        open == OVNHA_YES ? ADD_REMOTE : REMOVE_REMOTE, {remote}};

    ovnha_client_listeners_remote(ovnha_execute_database(x), remote);
    const enum ovnha_result result = send_commands(x, &command, 1, NULL, err);

    return result == OVNHA_OK
               ? ovnha_execute_verify(x, &(struct awaited){.clients = open}, err)
               : result;
}

/* The rows are checked here too, because a plan may skip or tolerate the step that writes
 * them, and the first connection must already be restricted. */
enum ovnha_result ovnha_step_open_clients(struct execution *x, struct ovnha_err *err)
{
    bool role_changed;
    const enum ovnha_result result = ovnha_client_listeners_update(
        x->context, x->facts, x->step->db, &role_changed, x->deadline, err);

    return result == OVNHA_OK ? set_clients(x, OVNHA_YES, err) : result;
}

enum ovnha_result ovnha_step_close_clients(struct execution *x, struct ovnha_err *err)
{
    return set_clients(x, OVNHA_NO, err);
}

static enum ovnha_result reopen_clients(const struct execution *x, struct ovnha_err *err)
{
    struct ovnha_server_facts server;
    enum ovnha_result result = OVNHA_OK;

    ovnha_gather_server(x->context, x->step->db, x->deadline, &server);
    if (server.clients_open || !server.answered) {
        result = set_clients(x, OVNHA_NO, err);
    }
    return result == OVNHA_OK && server.clients_open ? set_clients(x, OVNHA_YES, err)
                                                     : result;
}

enum ovnha_result ovnha_step_write_rows(struct execution *x, struct ovnha_err *err)
{
    const ovnha_msec deadline = x->context->deadline;
    bool role_changed;
    enum ovnha_result result = ovnha_client_listeners_update(
        x->context, x->facts, x->step->db, &role_changed, deadline, err);

    if (result == OVNHA_OK && role_changed) {
        result = reopen_clients(x, err);
    }
    return result == OVNHA_OK
               ? ovnha_replica_listeners_update(x->context, x->facts, x->step->db,
                                                x->step->text, deadline, err)
               : result;
}

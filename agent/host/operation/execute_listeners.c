/* SPDX-License-Identifier: Apache-2.0 */
/* The plan steps that open, close and configure a server's listeners. */
#include "execute_steps.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "agent/host/listeners/client_listeners.h"
#include "agent/host/listeners/gate_config.h"
#include "agent/host/service/gate_process.h"
#include "gather.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/listeners/replica_listeners.h"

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

static bool is_synchronous(const struct execution *x)
{
    return ovnha_params_is_synchronous(&x->context->params, x->step->db);
}

/* The parameters may have changed since the listeners were opened. */
static bool has_gate(const struct execution *x)
{
    return ovnha_gate_is_wanted(x->context, x->step->db);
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

/* A gate starts when the clients' listeners open, and has to start again for new ones. */
enum ovnha_result ovnha_step_open_replicas(struct execution *x, struct ovnha_err *err)
{
    const size_t db = x->step->db;
    const char *first = x->step->text;
    char path[OVNHA_PATH_SIZE];
    enum ovnha_result result = close_replicas(x, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_replica_listeners_create(x->context, x->facts, db, first, path, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_attach(x, path, OVNHA_REPLICA_LISTENERS_REMOTE, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.replicas = first}, err);
    }
    if (result == OVNHA_OK) {
        ovnha_text_copy(x->memory.remote[db], OVNHA_METHOD_SIZE, first);
    }
    return result == OVNHA_OK && is_synchronous(x) && has_gate(x)
               ? ovnha_execute_open_gate(x, true, err)
               : result;
}

/*
 * Clients.
 */

/* Backends may remain from a gate that the daemon has stopped. */
static enum ovnha_result set_clients(const struct execution *x, enum ovnha_tristate open,
                                     struct ovnha_err *err)
{
    char remote[OVNHA_METHOD_SIZE];
    const struct ovnha_unixctl_command commands[] = {
        {open == OVNHA_YES ? ADD_REMOTE : REMOVE_REMOTE, {remote}},
        {REMOVE_REMOTE, {OVNHA_GATE_REMOTE}},
        {"ovsdb-server/remove-db", {OVNHA_GATE_DB}},
    };

    ovnha_client_listeners_remote(ovnha_execute_database(x), remote);
    enum ovnha_result result =
        send_commands(x, commands, open == OVNHA_YES ? 1 : 3, NULL, err);

    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.clients = open}, err);
    }
    if (result == OVNHA_OK && x->facts->action != OVNHA_STOP) {
        ovnha_local_sockets_restore_default(x->context, x->step->db, x->deadline);
    }
    return result;
}

static enum ovnha_result open_clients(struct execution *x, struct ovnha_err *err)
{
    if (is_synchronous(x)) {
        return ovnha_execute_open_gate(x, false, err);
    }
    const enum ovnha_result result =
        has_gate(x) ? ovnha_execute_close_gate(x, err) : OVNHA_OK;

    return result == OVNHA_OK ? set_clients(x, OVNHA_YES, err) : result;
}

/* The rows are checked here too, because a plan may skip or tolerate the step that writes
 * them, and the first connection must already be restricted. */
enum ovnha_result ovnha_step_open_clients(struct execution *x, struct ovnha_err *err)
{
    bool role_changed;
    const enum ovnha_result result = ovnha_client_listeners_update(
        x->context, x->facts, x->step->db, &role_changed, x->deadline, err);

    return result == OVNHA_OK ? open_clients(x, err) : result;
}

/* After a failure or a loss of quorum, no replica would confirm what the gate holds. */
static enum ovnha_result close_gate(const struct execution *x, struct ovnha_err *err)
{
    if (x->facts->action == OVNHA_DEMOTE) {
        ovnha_gate_drain(x->context, x->step->db, x->deadline);
    }
    return ovnha_gate_stop(x->context, x->step->db, x->deadline, err);
}

enum ovnha_result ovnha_step_close_clients(struct execution *x, struct ovnha_err *err)
{
    const struct ovnha_server_facts *server = &x->facts->server[x->step->db];

    if (server->clients_open && (server->presence == OVNHA_PRESENCE_ABSENT ||
                                 server->presence == OVNHA_PRESENCE_FOREIGN)) {
        return ovnha_gate_stop(x->context, x->step->db, x->deadline, err);
    }
    const enum ovnha_result result =
        is_synchronous(x) || has_gate(x) ? close_gate(x, err) : OVNHA_OK;

    return result == OVNHA_OK ? set_clients(x, OVNHA_NO, err) : result;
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

/* Now: earlier steps of a promotion close what the facts show as open. */
static bool are_clients_open(const struct execution *x)
{
    struct ovnha_server_facts server;

    ovnha_gather_server(x->context, x->step->db, x->deadline, &server);
    return server.answered && server.clients_open;
}

/* Also switches between the modes, for servers that were not restarted for that. */
static enum ovnha_result update_listeners(struct execution *x, bool role_changed,
                                          struct ovnha_err *err)
{
    const bool gate_is_obsolete = !is_synchronous(x) && has_gate(x);
    const bool reopens = (is_synchronous(x) || gate_is_obsolete) && are_clients_open(x);
    enum ovnha_result result = OVNHA_OK;

    if (gate_is_obsolete) {
        result = ovnha_execute_close_gate(x, err);
    } else if (role_changed && !is_synchronous(x)) {
        result = reopen_clients(x, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_replica_listeners_update(x->context, x->facts, x->step->db,
                                                x->step->text, x->context->deadline, err);
    }
    return result == OVNHA_OK && reopens ? open_clients(x, err) : result;
}

enum ovnha_result ovnha_step_write_rows(struct execution *x, struct ovnha_err *err)
{
    bool role_changed;
    const enum ovnha_result result = ovnha_client_listeners_update(
        x->context, x->facts, x->step->db, &role_changed, x->context->deadline, err);

    return result == OVNHA_OK ? update_listeners(x, role_changed, err) : result;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Controls which process serves the local clients of a synchronous database. */
#include "local_sockets.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "gate_audit.h"
#include "gate_config.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/checks/server_check.h"
#include "libovnha/ovsdb/private_socket.h"
#include "libovnha/rules/default_socket.h"
#include "listener_db.h"
#include "agent/host/service/server_files.h"

/* The server replies to a command before it updates its remotes.  It accepts the second
 * connection only afterwards. */
static enum ovnha_result change_remote(const struct ovnha_context *context, size_t i,
                                       const char *command, const char *remote,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command change = {command, {remote}};
    static const struct ovnha_unixctl_command barrier = {"version", {NULL}};
    const char *control = context->paths.control[i];
    const enum ovnha_result result =
        ovnha_ask_daemon(control, &change, 1, NULL, deadline, err);

    /* It refuses to remove a remote that it does not have. */
    return result == OVNHA_OK || result == OVNHA_ERR_REFUSED
               ? ovnha_ask_daemon(control, &barrier, 1, NULL, deadline, err)
               : result;
}

/* Lets `user`, the server's, create sockets.  ovn-ctl gives the run directory to root
 * whenever it starts another daemon as root. */
static enum ovnha_result prepare_directories(const struct ovnha_context *context,
                                             size_t i, struct ovnha_server_user *user,
                                             struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_listener_db_user(context, i, user, err);

    if (result == OVNHA_OK) {
        result = ovnha_server_files_give_directory(user, context->params.ovn_rundir, err);
    }
    return result == OVNHA_OK ? ovnha_gate_make_directory(context, i, user, err) : result;
}

static enum ovnha_result close_socket(const struct ovnha_context *context, size_t i,
                                      const char *socket, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    char remote[OVNHA_LOCAL_SOCKET_SIZE + 1];

    snprintf(remote, sizeof remote, "p%s", socket);
    return change_remote(context, i, "ovsdb-server/remove-remote", remote, deadline, err);
}

/* The server still has the remote if only the socket's file was deleted. */
static enum ovnha_result open_socket(const struct ovnha_context *context, size_t i,
                                     const char *socket, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    char remote[OVNHA_LOCAL_SOCKET_SIZE + 1];
    struct ovnha_server_user user;
    enum ovnha_result result = prepare_directories(context, i, &user, err);

    snprintf(remote, sizeof remote, "p%s", socket);
    if (result == OVNHA_OK) {
        result = close_socket(context, i, socket, deadline, err);
    }
    if (result == OVNHA_OK) {
        result =
            change_remote(context, i, "ovsdb-server/add-remote", remote, deadline, err);
    }
    if (result == OVNHA_OK && !ovnha_socket_is_bound(socket)) {
        result = ovnha_fail(err, OVNHA_ERR_REFUSED,
                            "%s: ovsdb-server cannot listen on %s; see its log",
                            context->params.settings.db[i].database->name, socket);
    }
    return result;
}

/* ovn-ctl may spell the run directory differently, such as /run for /var/run. */
static bool is_own_socket(const struct ovnha_context *context, size_t i,
                          const char *remote)
{
    const char *name = strrchr(remote, '/');

    return name && (strcmp(name, strrchr(context->paths.socket[i], '/')) == 0 ||
                    strcmp(name, OVNHA_GATE_LOCAL_SOCKET) == 0);
}

static enum ovnha_result remove_bypasses(const struct ovnha_context *context, size_t i,
                                         const json_t *remotes, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t k = 0; k < json_array_size(remotes) && result == OVNHA_OK; k++) {
        const char *remote = json_string_value(json_array_get(remotes, k));

        ovnha_log(is_own_socket(context, i, remote) ? LOG_DEBUG : LOG_WARNING,
                  "%s: removing the remote %s, which bypasses synchronous replication",
                  context->params.settings.db[i].database->name, remote);
        result = change_remote(context, i, "ovsdb-server/remove-remote", remote, deadline,
                               err);
    }
    return result;
}

enum ovnha_result ovnha_local_sockets_make_private(const struct ovnha_context *context,
                                                   size_t i, ovnha_msec deadline,
                                                   struct ovnha_err *err)
{
    const char *socket = context->paths.private_socket[i];
    struct ovnha_gate_remotes remotes;
    enum ovnha_result result =
        ovnha_gate_remotes_read(context, i, &remotes, deadline, err);

    if (result == OVNHA_OK && !ovnha_socket_is_bound(socket)) {
        result = open_socket(context, i, socket, deadline, err);
    }
    if (result == OVNHA_OK) {
        result = remove_bypasses(context, i, remotes.bypassing, deadline, err);
    }
    json_decref(remotes.bypassing);
    return result;
}

static enum ovnha_default_socket_action decide(const struct ovnha_context *context,
                                               size_t i,
                                               const struct ovnha_server_facts *server)
{
    char local[OVNHA_LOCAL_SOCKET_SIZE];

    ovnha_local_socket(context, i, local);
    return ovnha_default_socket_decide(&(struct ovnha_default_socket_facts){
        .synchronous = ovnha_params_is_synchronous(&context->params, i),
        .has_gate = ovnha_client_gate_is_wanted(context, i),
        .is_served = ovnha_socket_is_bound(local),
        .server = server});
}

/* A server without a private socket has the default one itself. */
static bool needs_forwarder(const struct ovnha_context *context, size_t i)
{
    return ovnha_socket_is_bound(context->paths.private_socket[i]);
}

bool ovnha_local_sockets_are_outdated(const struct ovnha_context *context, size_t i,
                                      const struct ovnha_server_facts *server)
{
    if (!needs_forwarder(context, i)) {
        return false;
    }
    return !ovnha_socket_is_bound(context->paths.socket[i]) ||
           decide(context, i, server) != OVNHA_DEFAULT_SOCKET_LEAVE;
}

static enum ovnha_result update_local(const struct ovnha_context *context, size_t i,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    char local[OVNHA_LOCAL_SOCKET_SIZE];
    struct ovnha_server_facts server;

    ovnha_local_socket(context, i, local);
    ovnha_server_check(context, i, deadline, &server, nullptr);
    switch (decide(context, i, &server)) {
    case OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER:
        return open_socket(context, i, local, deadline, err);
    case OVNHA_DEFAULT_SOCKET_TAKE_FROM_SERVER:
        return close_socket(context, i, local, deadline, err);
    case OVNHA_DEFAULT_SOCKET_LEAVE:
        break;
    }
    return OVNHA_OK;
}

static enum ovnha_result update_default(const struct ovnha_context *context, size_t i,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    if (ovnha_socket_is_bound(context->paths.socket[i])) {
        return OVNHA_OK;
    }
    struct ovnha_server_user user;
    const enum ovnha_result result = prepare_directories(context, i, &user, err);

    return result == OVNHA_OK ? ovnha_forwarder_start(context, i, &user, deadline, err)
                              : result;
}

bool ovnha_local_sockets_update(const struct ovnha_context *context, size_t i,
                                ovnha_msec deadline)
{
    if (!needs_forwarder(context, i)) {
        return true;
    }
    struct ovnha_err err;
    enum ovnha_result result = ovnha_client_gate_is_wanted(context, i)
                                   ? OVNHA_OK
                                   : update_local(context, i, deadline, &err);

    if (result == OVNHA_OK) {
        result = update_default(context, i, deadline, &err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: cannot update the default socket: %s",
                  context->params.settings.db[i].database->name, err.text);
    }
    return result == OVNHA_OK;
}

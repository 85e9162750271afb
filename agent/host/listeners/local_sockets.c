/* SPDX-License-Identifier: Apache-2.0 */
/* Moves the default socket of a synchronous database between its server and its gate. */
#include "local_sockets.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "gate_audit.h"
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

/* The server still has the remote if only the socket's file was deleted. */
static enum ovnha_result open_socket(const struct ovnha_context *context, size_t i,
                                     const char *socket, ovnha_msec deadline,
                                     struct ovnha_err *err)
{
    char remote[OVNHA_PATH_SIZE + 1];
    struct ovnha_server_user user;
    enum ovnha_result result = ovnha_listener_db_user(context, i, &user, err);

    snprintf(remote, sizeof remote, "p%s", socket);
    /* ovn-ctl gives the directory to root whenever it starts another daemon as root. */
    if (result == OVNHA_OK) {
        result =
            ovnha_server_files_give_directory(&user, context->params.ovn_rundir, err);
    }
    if (result == OVNHA_OK) {
        result = change_remote(context, i, "ovsdb-server/remove-remote", remote, deadline,
                               err);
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
static bool is_default_socket(const struct ovnha_context *context, size_t i,
                              const char *remote)
{
    const char *name = strrchr(remote, '/');

    return name && strcmp(name, strrchr(context->paths.socket[i], '/')) == 0;
}

static enum ovnha_result remove_bypasses(const struct ovnha_context *context, size_t i,
                                         const json_t *remotes, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t k = 0; k < json_array_size(remotes) && result == OVNHA_OK; k++) {
        const char *remote = json_string_value(json_array_get(remotes, k));

        ovnha_log(is_default_socket(context, i, remote) ? LOG_DEBUG : LOG_WARNING,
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

static enum ovnha_default_socket_action
gather_and_decide(const struct ovnha_context *context, size_t i, ovnha_msec deadline)
{
    struct ovnha_server_facts server;
    struct ovnha_default_socket_facts facts = {
        .synchronous = ovnha_params_is_synchronous(&context->params, i),
        .has_gate = ovnha_client_gate_is_wanted(context, i)};

    if (ovnha_default_socket_decide(&facts) == OVNHA_DEFAULT_SOCKET_CHECK_SERVER) {
        ovnha_server_check(context, i, deadline, &server, NULL);
        facts.server = &server;
    }
    return ovnha_default_socket_decide(&facts);
}

void ovnha_local_sockets_restore_default(const struct ovnha_context *context, size_t i,
                                         ovnha_msec deadline)
{
    const struct ovnha_paths *paths = &context->paths;
    struct ovnha_err err;

    if (ovnha_socket_is_bound(paths->private_socket[i]) &&
        !ovnha_socket_is_bound(paths->socket[i]) &&
        gather_and_decide(context, i, deadline) == OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER &&
        open_socket(context, i, paths->socket[i], deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "local clients cannot connect: %s", err.text);
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the read-only replication listeners of the active server. */
#include "replica_listeners.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/server_user.h"
#include "agent/cluster/links.h"
#include "agent/host/service/gate_process.h"
#include "agent/state/writer.h"

/* Open vSwitch 3.1 lets a read-only session convert a database unless it has a role. */
#define ROLE "ovnha-replica"

/* The server merges remotes that have the same target string, in no defined order.  A
 * leading zero in the port keeps a row in the Connection table from overriding ours. */
static json_t *distinct_target(const char *method)
{
    const char *port = strchr(method, ':') + 1;

    return json_sprintf("%.*s0%s", (int)(port - method), method, port);
}

json_t *ovnha_replica_listeners_methods(const struct ovnha_context *context,
                                        const struct ovnha_facts *facts, size_t i,
                                        const char *first)
{
    char further[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE];
    const size_t n = ovnha_links_further_listeners(context, facts, i, further);
    json_t *methods = json_pack("[s]", first);

    for (size_t k = 0; k < n; k++) {
        if (strcmp(further[k], first) != 0) {
            json_array_append_new(methods, json_string(further[k]));
        }
    }
    return methods;
}

/* The caller releases `rows`. */
static struct ovnha_listener_db describe(const struct ovnha_context *context,
                                         const struct ovnha_facts *facts, size_t i,
                                         const char *first)
{
    const int probe_ms = facts->settings.replica_probe_ms;
    const struct ovnha_listener_db db = {.name = OVNHA_REPLICA_LISTENERS_DB,
                                         .rows = json_array()};
    char socket[OVNHA_PATH_SIZE];

    if (ovnha_params_is_synchronous(&context->params, i)) {
        ovnha_gate_path(context, i, OVNHA_GATE_REPLICA_SOCKET, socket);
        json_array_append_new(db.rows,
                              ovnha_listener_db_row(json_sprintf("punix:%s", socket),
                                                    probe_ms, ROLE, true));
        return db;
    }
    json_t *methods = ovnha_replica_listeners_methods(context, facts, i, first);

    for (size_t k = 0; k < json_array_size(methods); k++) {
        json_t *target = distinct_target(json_string_value(json_array_get(methods, k)));

        json_array_append_new(db.rows,
                              ovnha_listener_db_row(target, probe_ms, ROLE, true));
    }
    json_decref(methods);
    return db;
}

/* Finds the server's user, and creates the directory of the socket if there is one. */
static enum ovnha_result prepare(const struct ovnha_context *context, size_t i,
                                 struct ovnha_server_user *user, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_listener_db_user(context, i, user, err);

    return result == OVNHA_OK && ovnha_params_is_synchronous(&context->params, i)
               ? ovnha_gate_make_directory(context, i, user, err)
               : result;
}

/* A symbolic link holds the first method, so that one system call reads it. */
enum ovnha_result ovnha_replica_listeners_create(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 char path[OVNHA_PATH_SIZE],
                                                 struct ovnha_err *err)
{
    char note[OVNHA_PATH_SIZE];
    struct ovnha_server_user user;
    enum ovnha_result result = prepare(context, i, &user, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_context_db_path(context, OVNHA_STATE_LISTENER, i, note);
    result = ovnha_state_write(OVNHA_STATE_LISTENER, note, first, err);
    if (result != OVNHA_OK) {
        return result;
    }
    const struct ovnha_listener_db db = describe(context, facts, i, first);

    snprintf(path, OVNHA_PATH_SIZE, "%s/%s.listeners", context->params.ovn_rundir,
             facts->settings.db[i].database->basename);
    result = ovnha_listener_db_create(&db, path, user.uid, user.gid, err);
    json_decref(db.rows);
    return result;
}

void ovnha_replica_listeners_first(const struct ovnha_context *context, size_t i,
                                   char first[OVNHA_METHOD_SIZE])
{
    char note[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_LISTENER, i, note);
    const ssize_t n = readlink(note, first, OVNHA_METHOD_SIZE - 1);

    first[n > 0 ? n : 0] = '\0';
}

enum ovnha_result ovnha_replica_listeners_check(const struct ovnha_context *context,
                                                const struct ovnha_facts *facts, size_t i,
                                                const char *first, bool *up_to_date,
                                                ovnha_msec deadline,
                                                struct ovnha_err *err)
{
    *up_to_date = true;
    if (!first[0] || !facts->server[i].replicas_open[0]) {
        return OVNHA_OK;
    }
    const struct ovnha_listener_db db = describe(context, facts, i, first);
    const enum ovnha_result result = ovnha_listener_db_check(
        &db, ovnha_context_socket(context, i), up_to_date, deadline, err);

    json_decref(db.rows);
    *up_to_date = *up_to_date || result != OVNHA_OK;
    return result == OVNHA_ERR_REFUSED ? OVNHA_OK : result; /* "unknown database" */
}

enum ovnha_result ovnha_replica_listeners_update(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err)
{
    struct ovnha_server_user user;
    bool up_to_date;
    enum ovnha_result result = ovnha_replica_listeners_check(context, facts, i, first,
                                                             &up_to_date, deadline, err);

    if (result == OVNHA_OK && !up_to_date) {
        result = prepare(context, i, &user, err);
    }
    if (result == OVNHA_OK && !up_to_date) {
        const struct ovnha_listener_db db = describe(context, facts, i, first);

        result = ovnha_listener_db_update(&db, ovnha_context_socket(context, i), deadline,
                                          err);
        json_decref(db.rows);
    }
    return result;
}

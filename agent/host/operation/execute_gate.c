/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes the client listeners of a synchronous database. */
#include "execute_steps.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <arpa/inet.h>

#include "agent/host/listeners/gate_audit.h"
#include "agent/host/listeners/gate_config.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/listeners/replica_listeners.h"

/*
 * Loopback ports.
 */

/* The kernel chooses a port from its ephemeral range, where no service is configured. The
 * socket keeps others from being given that port, but lets the server listen on it. */
static enum ovnha_result reserve_port(json_t *ports, json_t *sockets,
                                      struct ovnha_err *err)
{
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_addr.s_addr = inet_addr(OVNHA_GATE_LOOPBACK)};
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), yes = 1;
    socklen_t size = sizeof address;

    if (fd >= 0) {
        json_array_append_new(sockets, json_integer(fd));
    }
    if (fd < 0 || bind(fd, (struct sockaddr *)&address, size) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0 ||
        getsockname(fd, (struct sockaddr *)&address, &size) != 0) {
        return ovnha_fail_errno(err, errno,
                                "cannot reserve a port on " OVNHA_GATE_LOOPBACK);
    }
    json_array_append_new(ports, json_integer(ntohs(address.sin_port)));
    return OVNHA_OK;
}

static enum ovnha_result reserve_ports(struct ovnha_gate_config *config, json_t *sockets,
                                       struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    json_decref(config->ports);
    config->ports = json_array();
    for (size_t k = 0; k < json_array_size(config->clients) && result == OVNHA_OK; k++) {
        if (json_is_true(json_object_get(json_array_get(config->clients, k), "tls"))) {
            result = reserve_port(config->ports, sockets, err);
        } else {
            json_array_append_new(config->ports, json_integer(0));
        }
    }
    return result;
}

static void close_sockets(json_t *sockets)
{
    for (size_t k = 0; k < json_array_size(sockets); k++) {
        close((int)json_integer_value(json_array_get(sockets, k)));
    }
    json_decref(sockets);
}

/*
 * Backends.
 */

static enum ovnha_result attach_backends(struct execution *x,
                                         const struct ovnha_gate_config *config,
                                         struct ovnha_err *err)
{
    const size_t i = x->step->db;
    const struct ovnha_listener_db db = ovnha_gate_config_backends(x->context, i, config);
    char path[OVNHA_PATH_SIZE];
    struct ovnha_server_user user;
    enum ovnha_result result = ovnha_listener_db_user(x->context, i, &user, err);

    ovnha_gate_path(x->context, i, "/backends", path);
    if (result == OVNHA_OK) {
        result = ovnha_gate_make_directory(x->context, i, &user, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_listener_db_create(&db, path, user.uid, user.gid, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_attach(x, path, OVNHA_GATE_REMOTE, err);
    }
    json_decref(db.rows);
    return result == OVNHA_OK
               ? ovnha_execute_verify(x, &(struct awaited){.clients = OVNHA_YES}, err)
               : result;
}

/* New listeners, because Open vSwitch 3.1 does not apply a role to an open one. */
static enum ovnha_result replace_backends(struct execution *x,
                                          struct ovnha_gate_config *config,
                                          struct ovnha_err *err)
{
    json_t *sockets = json_array();
    enum ovnha_result result = ovnha_execute_close_gate(x, err);

    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.clients = OVNHA_NO}, err);
    }
    if (result == OVNHA_OK) {
        result = reserve_ports(config, sockets, err);
    }
    if (result == OVNHA_OK) {
        result = attach_backends(x, config, err);
    }
    close_sockets(sockets);
    return result;
}

static enum ovnha_result update_backends(const struct execution *x,
                                         const struct ovnha_gate_config *config,
                                         struct ovnha_err *err)
{
    const size_t i = x->step->db;
    const struct ovnha_listener_db db = ovnha_gate_config_backends(x->context, i, config);
    const enum ovnha_result result = ovnha_listener_db_update(
        &db, ovnha_context_socket(x->context, i), x->deadline, err);

    json_decref(db.rows);
    return result;
}

/*
 * The gate.
 */

static enum ovnha_result start_gate(const struct execution *x,
                                    const struct ovnha_gate_config *config,
                                    struct ovnha_err *err)
{
    json_t *json = ovnha_gate_config_to_json(x->context, x->step->db, config);
    const enum ovnha_result result =
        ovnha_gate_start(x->context, x->step->db, json, x->deadline, err);

    json_decref(json);
    return result;
}

static enum ovnha_result apply(struct execution *x,
                               const struct ovnha_gate_remotes *remotes, bool restart,
                               struct ovnha_err *err)
{
    const size_t i = x->step->db;
    char first[OVNHA_METHOD_SIZE] = "";
    struct ovnha_gate_config config;

    if (remotes->has_replicas) {
        ovnha_replica_listeners_first(x->context, i, first);
    }
    enum ovnha_result result =
        ovnha_gate_config_read(x->context, x->facts, i, first, &config, x->deadline, err);

    if (result == OVNHA_OK) {
        result = remotes->has_clients && config.ports ? update_backends(x, &config, err)
                                                      : replace_backends(x, &config, err);
    }
    if (result == OVNHA_OK &&
        (restart || !ovnha_gate_config_is_running(x->context, i, &config))) {
        result = start_gate(x, &config, err);
    }
    ovnha_gate_config_clear(&config);
    return result;
}

enum ovnha_result ovnha_execute_open_gate(struct execution *x, bool restart,
                                          struct ovnha_err *err)
{
    struct ovnha_gate_remotes remotes;
    enum ovnha_result result =
        ovnha_gate_remotes_read(x->context, x->step->db, &remotes, x->deadline, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_local_sockets_make_private(x->context, x->step->db, x->deadline, err);
    }
    if (result == OVNHA_OK) {
        result = apply(x, &remotes, restart, err);
    }
    json_decref(remotes.bypassing);
    return result;
}

enum ovnha_result ovnha_execute_close_gate(const struct execution *x,
                                           struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_gate_stop(x->context, x->step->db, x->deadline, err);

    return result == OVNHA_OK
               ? ovnha_execute_detach(x, OVNHA_GATE_REMOTE, OVNHA_GATE_DB, err)
               : result;
}

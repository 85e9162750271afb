/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes the client listeners of a synchronous database. */
#include "execute_substeps.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include <arpa/inet.h>

#include "agent/host/listeners/gate_audit.h"
#include "agent/host/listeners/gate_config.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/gate_requests.h"

/* The gate's share of the time that is left for a stop. */
#define STOP_PERCENT 30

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
    enum ovnha_result result = ovnha_gate_stop(x->context, x->step->db, x->deadline, err);

    if (result == OVNHA_OK) {
        result = ovnha_execute_detach(x, err);
    }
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

/* Also removes all remotes that bypass the gate.  Sessions end only if the backends have
 * to be replaced. */
enum ovnha_result ovnha_substep_open_backends(struct step_run *s, struct ovnha_err *err)
{
    const ovnha_msec deadline = s->x->deadline;
    char first[OVNHA_METHOD_SIZE] = "";
    struct ovnha_gate_remotes remotes;
    enum ovnha_result result =
        ovnha_gate_remotes_read(s->context, s->db, &remotes, deadline, err);

    json_decref(remotes.bypassing);
    if (result == OVNHA_OK) {
        result = ovnha_local_sockets_make_private(s->context, s->db, deadline, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    if (remotes.has_replicas) {
        ovnha_replica_listeners_first(s->context, s->db, first);
    }
    result = ovnha_gate_config_read(s->context, s->x->facts, s->db, first, &s->gate,
                                    deadline, err);
    if (result != OVNHA_OK) {
        return result;
    }
    return remotes.has_clients && s->gate.ports ? update_backends(s->x, &s->gate, err)
                                                : replace_backends(s->x, &s->gate, err);
}

/*
 * The gate.
 */

enum ovnha_result ovnha_substep_restart_gate(struct step_run *s, struct ovnha_err *err)
{
    json_auto_t *json = ovnha_gate_config_to_json(s->context, s->db, &s->gate);

    return ovnha_gate_start(s->context, s->db, json, s->x->deadline, err);
}

enum ovnha_result ovnha_substep_start_gate(struct step_run *s, struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_gate_config_is_running(s->context, s->db, &s->gate)
            ? OVNHA_OK
            : ovnha_substep_restart_gate(s, err);

    ovnha_local_sockets_update(s->context, s->db, s->x->deadline);
    return result;
}

enum ovnha_result ovnha_substep_drain_gate(struct step_run *s, struct ovnha_err *err)
{
    (void)err;
    ovnha_gate_drain(s->context, s->db, s->x->deadline);
    return OVNHA_OK;
}

static enum ovnha_result stop_gate(const struct step_run *s, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_gate_stop(s->context, s->db, deadline, err);

    if (result != OVNHA_OK) {
        return result;
    }
    return s->x->facts->action == OVNHA_STOP
               ? ovnha_forwarder_stop(s->context, s->db, deadline, err)
               : OVNHA_OK;
}

enum ovnha_result ovnha_substep_stop_gate(struct step_run *s, struct ovnha_err *err)
{
    return stop_gate(s, s->x->deadline, err);
}

enum ovnha_result ovnha_substep_stop_gate_first(struct step_run *s, struct ovnha_err *err)
{
    return stop_gate(s, ovnha_execute_deadline(s->x, STOP_PERCENT), err);
}

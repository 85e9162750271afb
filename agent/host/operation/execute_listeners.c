/* SPDX-License-Identifier: Apache-2.0 */
/* The steps and substeps that open, close and configure a server's listeners. */
#include "execute_substeps.h"

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/listeners/client_listeners.h"
#include "gather.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/listeners/replica_gate.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"

#define ADD_REMOTE    "ovsdb-server/add-remote"
#define REMOVE_REMOTE "ovsdb-server/remove-remote"

/*
 * Replicas.
 */

enum ovnha_result ovnha_step_close_replicas(struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_execute_close_replicas(x, err);

    return result == OVNHA_OK
               ? ovnha_execute_verify(x, &(struct awaited){.replicas = ""}, err)
               : result;
}

enum ovnha_result ovnha_substep_attach_replicas(struct step_run *s, struct ovnha_err *err)
{
    struct execution *x = s->x;
    const size_t db = x->step->db;
    const char *first = x->step->text;
    char backend[OVNHA_BACKEND_REMOTE_SIZE];
    const struct ovnha_unixctl_command add = {ADD_REMOTE, {backend}};
    enum ovnha_result result = ovnha_execute_close_replicas(x, err);

    ovnha_replica_listeners_remote(x->context, db, backend);
    if (result == OVNHA_OK) {
        result = ovnha_execute_check_active(x, NULL, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_replica_listeners_prepare(x->context, db, first, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_send(x, &add, 1, NULL, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.replicas = first}, err);
    }
    if (result == OVNHA_OK) {
        ovnha_text_copy(x->memory.remote[db], OVNHA_METHOD_SIZE, first);
        ovnha_replica_gate_open(x->context, x->facts, db, first, x->deadline);
    }
    return result;
}

/* The server applies a change of its remotes before it accepts the next connection. */
static bool change_backend(const struct execution *x, const char *method)
{
    char backend[OVNHA_BACKEND_REMOTE_SIZE];
    const struct ovnha_unixctl_command change = {method, {backend}};
    const struct ovnha_unixctl_command barrier = {.method = "version"};

    ovnha_replica_listeners_remote(x->context, x->step->db, backend);
    return ovnha_execute_send(x, &change, 1, NULL, NULL) == OVNHA_OK &&
           ovnha_execute_send(x, &barrier, 1, NULL, NULL) == OVNHA_OK;
}

/* A security policy may forbid the socket. */
static bool can_open_backend(const struct execution *x)
{
    const size_t db = x->step->db;
    const bool can = ovnha_replica_listeners_prepare(x->context, db, x->step->text,
                                                     NULL) == OVNHA_OK &&
                     change_backend(x, REMOVE_REMOTE) && change_backend(x, ADD_REMOTE) &&
                     ovnha_replica_listeners_have_backend(x->context, db);

    return change_backend(x, REMOVE_REMOTE) && can;
}

static enum ovnha_result check_new_gate(const struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_replica_gate_check_start(
        x->context, x->facts, x->step->db, x->step->text, x->deadline, err);

    if (result != OVNHA_OK) {
        return result;
    }
    if (!can_open_backend(x)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "ovsdb-server cannot create the gate's socket; see its log");
    }
    return OVNHA_OK;
}

static enum ovnha_result reopen_replicas(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_server_facts server;
    struct ovnha_err obstacle;

    ovnha_gather_server(s->context, s->db, s->x->deadline, &server);
    if (server.replica_port == OVNHA_REPLICA_PORT_CLOSED) {
        return OVNHA_OK; /* an earlier step of a promotion has closed it */
    }
    if (check_new_gate(s->x, &obstacle) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "%s: the gate cannot serve the replication port: %s",
                  ovnha_execute_database(s->x)->name, obstacle.text);
        return OVNHA_OK; /* the present listeners keep working */
    }
    const enum ovnha_result result = ovnha_substep_attach_replicas(s, err);

    if (result != OVNHA_OK) {
        return result;
    }
    return ovnha_client_gate_is_wanted(s->context, s->db)
               ? ovnha_gate_restart(s->context, s->db, s->x->deadline, err)
               : OVNHA_OK;
}

enum ovnha_result ovnha_substep_update_replicas(struct step_run *s, struct ovnha_err *err)
{
    const struct execution *x = s->x;
    const ovnha_msec deadline = s->context->deadline;
    enum ovnha_replica_repair repair;
    struct ovnha_err cause;
    const enum ovnha_result result = ovnha_replica_gate_check(
        s->context, x->facts, s->db, x->step->text, &repair, deadline, err);

    switch (repair) {
    case OVNHA_REPLICAS_INTACT:
        break;
    case OVNHA_REPLICAS_NEED_PROBE:
        if (ovnha_gate_set_probe(s->context, s->db, deadline, &cause) == OVNHA_OK) {
            break;
        }
        ovnha_log(LOG_NOTICE, "%s: cannot set the probe interval of the gate: %s",
                  ovnha_execute_database(x)->name, cause.text);
        __attribute__((fallthrough));
    case OVNHA_REPLICAS_NEED_GATE:
        ovnha_replica_gate_open(s->context, x->facts, s->db, x->step->text, deadline);
        break;
    case OVNHA_REPLICAS_NEED_BACKEND:
        return reopen_replicas(s, err);
    }
    return result;
}

/*
 * Clients.
 */

/* Backends may remain from a gate that the daemon has stopped. */
static enum ovnha_result set_clients(const struct execution *x, enum ovnha_tristate open,
                                     struct ovnha_err *err)
{
    char remote[OVNHA_METHOD_SIZE];
    const struct ovnha_unixctl_command change = {
        open == OVNHA_YES ? ADD_REMOTE : REMOVE_REMOTE, {remote}};

    ovnha_client_listeners_remote(ovnha_execute_database(x), remote);
    enum ovnha_result result = ovnha_execute_send(x, &change, 1, NULL, err);

    if (result == OVNHA_OK && open == OVNHA_NO) {
        result = ovnha_execute_detach(x, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_execute_verify(x, &(struct awaited){.clients = open}, err);
    }
    if (result == OVNHA_OK && x->facts->action != OVNHA_STOP) {
        ovnha_local_sockets_update(x->context, x->step->db, x->deadline);
    }
    return result;
}

enum ovnha_result ovnha_substep_open_port(struct step_run *s, struct ovnha_err *err)
{
    return set_clients(s->x, OVNHA_YES, err);
}

enum ovnha_result ovnha_substep_close_port(struct step_run *s, struct ovnha_err *err)
{
    return set_clients(s->x, OVNHA_NO, err);
}

enum ovnha_result ovnha_substep_close_bypasses(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_local_sockets_make_private(s->context, s->db, s->x->deadline, err);
}

/* Earlier steps of a promotion close what the job's facts show as open. */
enum ovnha_result ovnha_substep_check_clients(struct step_run *s, struct ovnha_err *err)
{
    struct ovnha_server_facts server;

    (void)err;
    ovnha_gather_server(s->context, s->db, s->x->deadline, &server);
    if (server.answered) {
        s->found.clients_open = server.clients_open ? OVNHA_YES : OVNHA_NO;
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_substep_write_rows(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_client_listeners_update(s->context, s->x->facts, s->db,
                                         &s->found.role_changed, s->context->deadline,
                                         err);
}

enum ovnha_result ovnha_substep_repair_rows(struct step_run *s, struct ovnha_err *err)
{
    return ovnha_client_listeners_update(s->context, s->x->facts, s->db,
                                         &s->found.role_changed, s->x->deadline, err);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Polls the gates, and sends them their orders. */
#include "private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "libovnha/base/cleanup.h"

/* Between polls: normally, and for EAGER_FOR_MS after a change. */
#define POLL_MS      200
#define EAGER_MS     5
#define EAGER_FOR_MS 200

/* An ID has at most 16 digits. */
#define LIST_SIZE (OVNHA_NODES_MAX * 18)

static void be_eager(struct resident *r)
{
    r->synchronous->eager_until = ovnha_deadline_after(ovnha_now(), EAGER_FOR_MS);
    ovnha_loop_timer_set(r->synchronous->timer, EAGER_MS);
}

static void lose_link(struct resident_gate *gate, const char *cause)
{
    if (!gate->is_loss_logged) {
        qb_log(LOG_NOTICE, "lost the connection to the gate of %s: %.200s",
               ovnha_gate_name(gate), cause);
    }
    gate->is_loss_logged = true;
    ovnha_gate_disconnect(gate);
    (void)ovnha_synchronous_assess(gate->r);
    ovnha_resident_wake(gate->r);
}

/* Does nothing unless the gate is connected and has replied to the last command. */
static void send_command(struct resident_gate *gate,
                         const struct ovnha_unixctl_command *command)
{
    struct ovnha_err err;

    if (!gate->connection.link || gate->connection.pending) {
        return;
    }
    gate->connection.pending = command->method;
    gate->connection.asked_at_stamp = gate->settled_stamp;
    if (!ovnha_gate_link_send(gate->connection.link, command, &err)) {
        lose_link(gate, err.text);
    }
}

static void note_rejection(struct resident_gate *gate, const char *cause)
{
    gate->connection.tls_rejected = true;
    qb_log(LOG_WARNING, "the gate of %s keeps its previous TLS credentials: %s",
           ovnha_gate_name(gate), cause);
}

/* Sends renewed TLS files to a gate that has no permission to read them itself. */
static void send_credentials(struct resident_gate *gate)
{
    const char *mode = json_string_value(json_object_get(gate->connection.status, "tls"));

    if (gate->connection.pending || !mode || strcmp(mode, "control") != 0) {
        return;
    }
    json_auto_t *paths = ovnha_gate_tls_paths(gate->r->context, gate->i);
    const uint64_t stamp = ovnha_gate_tls_stamp(paths);
    struct ovnha_gate_credentials pem;
    struct ovnha_err err;

    if (json_array_size(paths) == 0 || stamp == gate->connection.tls_stamp) {
        return;
    }
    gate->connection.tls_stamp = stamp;
    if (ovnha_gate_credentials_read(paths, &pem, &err) != OVNHA_OK) {
        note_rejection(gate, err.text);
        return;
    }
    send_command(gate, &pem.command);
    ovnha_gate_credentials_free(&pem);
}

static void send_sessions(struct resident_gate *gate, const char *method, bool hold,
                          const struct gate_sessions *sessions)
{
    struct ovnha_unixctl_command command = {.method = method, .args = {"--hold"}};
    char list[LIST_SIZE] = "";
    size_t used = 0;

    for (size_t p = 0; p < OVNHA_NODES_MAX && used < sizeof list; p++) {
        if (sessions->id[p]) {
            used += (size_t)snprintf(list + used, sizeof list - used, "%s%lld",
                                     used ? "," : "", (long long)sessions->id[p]);
        }
    }
    command.args[hold] = used ? list : NULL;
    send_command(gate, &command);
    be_eager(gate->r);
}

static bool same_sessions(const struct gate_sessions *a, const struct gate_sessions *b)
{
    return memcmp(a, b, sizeof *a) == 0;
}

static void send_release(struct resident_gate *gate)
{
    const json_int_t epoch = ovnha_gate_find_release(gate);
    char text[24];

    if (epoch) {
        gate->connection.released = epoch;
        snprintf(text, sizeof text, "%lld", (long long)epoch);
        send_command(gate, &(struct ovnha_unixctl_command){"gate/release", {text}});
    }
}

static bool send_announcement(struct resident_gate *gate)
{
    OVNHA_AUTO_FREE char *text = ovnha_gate_take_announcement(gate);

    if (text) {
        send_command(gate, &(struct ovnha_unixctl_command){"gate/announce", {text}});
        be_eager(gate->r);
    }
    return text;
}

static void send_orders(struct resident_gate *gate)
{
    struct gate_connection *connection = &gate->connection;
    struct gate_orders orders, *sent = &connection->sent;

    if (!connection->status || connection->pending) {
        return;
    }
    if (ovnha_gate_choose_orders(gate, &orders) &&
        (!connection->has_awaited || orders.hold != sent->hold ||
         !same_sessions(&orders.awaited, &sent->awaited))) {
        connection->has_awaited = true;
        sent->hold = orders.hold;
        sent->awaited = orders.awaited;
        send_sessions(gate, "gate/await", orders.hold, &orders.awaited);
    } else if (!same_sessions(&orders.tracked, &sent->tracked)) {
        sent->tracked = orders.tracked;
        send_sessions(gate, "gate/track", false, &orders.tracked);
    } else if (!same_sessions(&orders.exempt, &(struct gate_sessions){})) {
        send_sessions(gate, "gate/exempt", false, &orders.exempt);
    } else if (!send_announcement(gate)) {
        send_release(gate);
    }
}

/* Coverage must be withdrawn before the loop can act on it again, so the orders are
 * followed by another assessment. */
static void update(struct resident *r)
{
    bool changed = ovnha_synchronous_assess(r);

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        send_orders(&r->synchronous->gate[g]);
    }
    changed = ovnha_synchronous_assess(r) || changed;
    if (changed) {
        ovnha_resident_wake(r);
    }
}

/* The journal dates the start and the end of a wait by the turn that sees them. */
static void take_status(struct resident_gate *gate, json_t *status)
{
    const bool held_clients = ovnha_synchronous_holds_clients(gate->r);

    json_decref(gate->connection.status);
    gate->connection.status = json_incref(status);
    ovnha_gate_take_confirmations(gate);
    if (ovnha_gate_take_receipts(gate)) {
        ovnha_resident_wake(gate->r);
    }
    if (held_clients != ovnha_synchronous_holds_clients(gate->r)) {
        ovnha_resident_wake(gate->r);
    }
}

/* A gate that refuses an order or sends no status is treated like one that hangs: its
 * command stays pending. */
static void replied(enum ovnha_result result, const char *text, void *aux)
{
    struct resident_gate *gate = aux;
    struct gate_connection *connection = &gate->connection;

    if ((result != OVNHA_OK && result != OVNHA_ERR_REFUSED) || !connection->pending) {
        lose_link(gate, text);
        return;
    }
    json_t *status = result == OVNHA_OK ? json_loads(text, 0, NULL) : NULL;

    if (json_is_array(json_object_get(status, "replicas"))) {
        take_status(gate, status);
    } else if (strcmp(connection->pending, "gate/load-tls") != 0) {
        qb_log(LOG_ERR, "invalid reply from the gate of %s to %s: %.200s",
               ovnha_gate_name(gate), connection->pending, text);
        json_decref(status);
        return;
    } else if (result == OVNHA_OK) {
        connection->tls_rejected = false;
    } else {
        note_rejection(gate, text);
    }
    json_decref(status);
    connection->pending = NULL;
    connection->silent_ms = 0;
    gate->failed_at = 0;
    gate->is_loss_logged = false;
    update(gate->r);
    send_credentials(gate);
}

/* Time in which this daemon did not run does not count against the gate. */
static void poll_gate(struct resident_gate *gate, ovnha_msec passed)
{
    struct gate_connection *connection = &gate->connection;

    if (!connection->link && !gate->task &&
        ovnha_client_gate_is_wanted(gate->r->context, gate->i)) {
        connection->link = ovnha_gate_link_open(gate->r, gate->i, replied, gate);
    }
    if (connection->pending && !ovnha_gate_hangs(gate)) {
        connection->silent_ms += passed < POLL_MS ? passed : POLL_MS;
        if (ovnha_gate_hangs(gate)) {
            ovnha_resident_wake(gate->r);
        }
    }
    send_command(gate, &(struct ovnha_unixctl_command){.method = "gate/status"});
}

/* Clients of a new gate wait for its first orders. */
static bool expects_gate(const struct resident *r)
{
    return ovnha_resident_is_recorded(r) &&
           (ovnha_resident_is_promoting(r) || ovnha_resident_is_restarting(r));
}

void ovnha_synchronous_poll(struct resident *r)
{
    struct resident_synchronous *synchronous = r->synchronous;
    const ovnha_msec now = ovnha_now();
    bool is_connected = false;

    update(r);
    for (size_t g = 0; g < synchronous->n_gates; g++) {
        poll_gate(&synchronous->gate[g], now - synchronous->polled_at);
        is_connected = is_connected || synchronous->gate[g].connection.link;
    }
    synchronous->polled_at = now;
    if (expects_gate(r) || !ovnha_deadline_passed(synchronous->eager_until, now)) {
        ovnha_loop_timer_set(synchronous->timer, EAGER_MS);
    } else if (is_connected) {
        ovnha_loop_timer_set(synchronous->timer, POLL_MS);
    }
}

void ovnha_synchronous_record_changed(struct resident *r,
                                      const struct ovnha_duty_facts *facts)
{
    if (!ovnha_synchronous_is_on(r)) {
        return;
    }
    r->synchronous->is_uncommitted =
        ovnha_resident_is_recorded(r) && !ovnha_repl_is_committed(facts);
    if (ovnha_resident_is_recorded(r)) {
        ovnha_awaited_update(&r->synchronous->awaited, facts);
    } else {
        r->synchronous->awaited.released.n = 0;
    }
    ovnha_synchronous_poll(r);
}

static void timer_expired(void *aux)
{
    ovnha_synchronous_poll(aux);
}

enum ovnha_result ovnha_synchronous_start(struct resident *r, struct ovnha_err *err)
{
    struct resident_synchronous *synchronous = r->synchronous;

    for (size_t i = 0; i < r->context->params.settings.n_dbs; i++) {
        if (ovnha_params_is_synchronous(&r->context->params, i)) {
            synchronous->gate[synchronous->n_gates++] =
                (struct resident_gate){.r = r, .i = i};
        }
    }
    /* The node attribute outlives the resource, and is reset once the mode is off. */
    synchronous->has_attribute = ovnha_synchronous_is_on(r) ||
                                 ovnha_synchronous_get_flag(r, OVNHA_STATE_SYNCHRONOUS);
    ovnha_synchronous_set_flag(r, OVNHA_STATE_SYNCHRONOUS, synchronous->has_attribute);
    synchronous->has_failed = ovnha_synchronous_is_on(r) &&
                              ovnha_synchronous_get_flag(r, OVNHA_STATE_GATE_FAILED);
    return ovnha_loop_timer_open(r->loop, timer_expired, r, &synchronous->timer, err);
}

void ovnha_synchronous_stop(struct resident *r)
{
    struct resident_synchronous *synchronous = r->synchronous;

    ovnha_synchronous_yield(r);
    for (size_t g = 0; g < synchronous->n_gates; g++) {
        struct resident_gate *gate = &synchronous->gate[g];

        ovnha_gate_disconnect(gate);
        ovnha_gate_task_abandon(gate->audit);
        json_decref(gate->findings);
    }
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_forwarder_watch_reset(&synchronous->local_clients[i].forwarder);
    }
    ovnha_gate_task_abandon(synchronous->flush.task);
    ovnha_gate_task_abandon(synchronous->probe.task);
    ovnha_loop_timer_close(synchronous->timer);
}

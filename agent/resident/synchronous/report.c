/* SPDX-License-Identifier: Apache-2.0 */
/* Describes synchronous mode for `ovnha status` and the node attribute. */
#include "private.h"

#include <string.h>

#include "agent/resident/peers.h"
#include "libovnha/protocol/lag.h"

/* Longer than clients wait for a replica that can be excluded, by default. */
#define BLOCKED_MS 6000

/* A replica that owes an answer for this long interrupts the service. */
#define SILENT_MS 500

/* So does a reply that is held for this long for any reason. */
#define HELD_MS 1000

/* Except in strict mode, the active node ends the wait for such a replica by itself. */
static bool is_returning(const struct resident *r, size_t p)
{
    const struct ovnha_partner *peer = &ovnha_peers_at(r, p)->state;

    return peer->present && ovnha_repl_is_lagging(ovnha_sync_record(r), peer->node);
}

static bool awaits_return(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (is_returning(r, p) && r->synchronous->replica[p].is_missing) {
            return !r->context->params.synchronous_strict;
        }
    }
    return false;
}

static bool holds_too_long(const struct resident_gate *gate)
{
    if (ovnha_gate_status_number(gate->connection.status, "held_ms") >= BLOCKED_MS) {
        return true;
    }
    return ovnha_gate_status_flag(gate->connection.status, "hold") &&
           !awaits_return(gate->r);
}

int64_t ovnha_synchronous_held_ms(const struct resident *r)
{
    int64_t oldest = 0;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const int64_t held_ms = ovnha_gate_status_number(
            r->synchronous->gate[g].connection.status, "held_ms");

        oldest = held_ms > oldest ? held_ms : oldest;
    }
    return oldest;
}

static bool has_replica(const struct resident *r)
{
    return ovnha_repl_has_current_replica(ovnha_sync_record(r), ovnha_instance_node(r));
}

static const char *find_state(const struct resident *r)
{
    if (!ovnha_resident_may_acknowledge(r)) {
        return "inactive";
    }
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct resident_gate *gate = &r->synchronous->gate[g];

        if (!gate->connection.status || holds_too_long(gate)) {
            return "blocked";
        }
    }
    /* A lagging replica is awaited too. */
    return ovnha_sync_record(r)->in_sync.n > 1 ? "synchronous" : "degraded";
}

/* Returns why clients wait for the peer with index `p`, or NULL. */
static const char *find_obstacle(const struct resident *r, size_t p)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const char *node = ovnha_peers_at(r, p)->state.node;

    if (!ovnha_awaited_requires(&r->synchronous->awaited, record, node) ||
        (r->context->params.synchronous_strict && ovnha_repl_is_lagging(record, node))) {
        return NULL;
    }
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct gate_connection *gate = &r->synchronous->gate[g].connection;
        const struct gate_session session =
            ovnha_gate_status_session(gate->status, gate->bound.id[p]);

        if (!session.id && is_returning(r, p)) {
            return "replica";
        }
        if (!session.id || !ovnha_repl_is_listed(record, node)) {
            return "removal";
        }
        if (session.late_ms >= OVNHA_GATE_LATE_MS) {
            return "replica";
        }
    }
    return NULL;
}

/* Adds "reason" and "blocked-by". */
static void explain_block(const struct resident *r, json_t *report)
{
    const char *reason =
        !has_replica(r) && r->context->params.synchronous_strict ? "strict" : "replica";
    json_t *nodes = json_array();

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const char *obstacle = find_obstacle(r, p);

        if (obstacle) {
            reason = obstacle;
            json_array_append_new(nodes, json_string(ovnha_peers_at(r, p)->state.node));
        }
    }
    if (r->synchronous->flush.task) {
        reason = "disk";
    }
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        reason = r->synchronous->gate[g].connection.status ? reason : "gate";
    }
    json_object_set_new(report, "reason", json_string(reason));
    json_object_set_new(report, "blocked-by", nodes);
}

/* A new reference to an array. */
static json_t *find_finding(const struct resident_gate *gate, const char *key)
{
    json_t *list = json_object_get(gate->findings, key);

    return list && ovnha_resident_may_acknowledge(gate->r) ? json_incref(list)
                                                           : json_array();
}

static bool is_bypassed(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const json_t *findings = r->synchronous->gate[g].findings;

        if (json_array_size(json_object_get(findings, "bypassing")) > 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_synchronous_may_leak(const struct resident *r)
{
    return is_bypassed(r) || r->synchronous->probe.problem.text[0];
}

bool ovnha_synchronous_awaits_replica(const struct resident *r)
{
    if (!ovnha_synchronous_is_on(r)) {
        return false;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_awaited_requires(&r->synchronous->awaited, ovnha_sync_record(r),
                                   ovnha_peers_at(r, p)->state.node)) {
            return true;
        }
    }
    return false;
}

static bool confirms_at_every_gate(const struct resident *r, size_t p)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct gate_connection *gate = &r->synchronous->gate[g].connection;
        const struct gate_session session =
            ovnha_gate_status_session(gate->status, gate->bound.id[p]);

        if (session.confirmed <= 0 || session.late_ms >= SILENT_MS) {
            return false;
        }
    }
    return true;
}

bool ovnha_synchronous_lacks_replica(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (!ovnha_synchronous_is_on(r)) {
        return false;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_awaited_requires(&r->synchronous->awaited, record,
                                   ovnha_peers_at(r, p)->state.node) &&
            !confirms_at_every_gate(r, p)) {
            return true;
        }
    }
    return r->context->params.synchronous_strict && record->in_sync.n < 2;
}

bool ovnha_synchronous_holds_clients(const struct resident *r)
{
    return ovnha_synchronous_lacks_replica(r) || ovnha_synchronous_held_ms(r) >= HELD_MS;
}

const char *ovnha_synchronous_attribute(const struct resident *r)
{
    if (!ovnha_synchronous_is_on(r) || !ovnha_resident_may_acknowledge(r)) {
        return r->synchronous->has_attribute ? "" : NULL;
    }
    return is_bypassed(r) ? "bypassed" : find_state(r);
}

static json_t *awaited_to_json(const struct resident *r)
{
    json_t *nodes = json_array();

    for (size_t p = 0; p < ovnha_peers_count(r) && ovnha_resident_may_acknowledge(r);
         p++) {
        const char *node = ovnha_peers_at(r, p)->state.node;
        bool awaited =
            ovnha_awaited_requires(&r->synchronous->awaited, ovnha_sync_record(r), node);

        for (size_t g = 0; g < r->synchronous->n_gates; g++) {
            awaited = awaited || r->synchronous->gate[g].connection.sent.awaited.id[p];
        }
        if (awaited) {
            json_array_append_new(nodes, json_string(node));
        }
    }
    return nodes;
}

/* A replica that is not awaited delays no client. */
static json_t *slow_to_json(const struct resident_gate *gate)
{
    json_t *replicas = json_array();

    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        const struct ovnha_slow_replica *replica = &gate->slow.replica[p];

        if (replica->is_slow && gate->connection.sent.awaited.id[p]) {
            json_array_append_new(replicas,
                                  json_pack("{s:s,s:I,s:b}", "node",
                                            ovnha_peers_at(gate->r, p)->state.node,
                                            "mean-us", (json_int_t)replica->mean_us,
                                            "loses-packets", replica->loses_packets));
        }
    }
    return replicas;
}

static json_t *gate_to_json(const struct resident_gate *gate)
{
    const json_t *status = gate->connection.status;

    return json_pack(
        "{s:s,s:b,s:I,s:I,s:b,s:I,s:I,s:b,s:o,s:o,s:O*,s:o}", "name",
        ovnha_gate_name(gate), "running", status != NULL, "pid",
        ovnha_gate_status_number(status, "pid"), "restarts", (json_int_t)gate->n_restarts,
        "holding", ovnha_gate_status_flag(status, "holding"), "held-ms",
        ovnha_gate_status_number(status, "held_ms"), "clients",
        ovnha_gate_status_number(status, "clients"), "tls-rejected",
        gate->connection.tls_rejected, "bypass", find_finding(gate, "bypassing"),
        "not-served", find_finding(gate, "unserved"), "unbound",
        json_object_get(status, "unbound"), "slow", slow_to_json(gate));
}

static bool is_durable(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        if (ovnha_gate_has_wrong_mode(&r->synchronous->gate[g])) {
            return false;
        }
    }
    return r->context->params.synchronous_durable;
}

json_t *ovnha_synchronous_to_json(const struct resident *r)
{
    if (!ovnha_synchronous_is_on(r)) {
        return NULL;
    }
    json_t *databases = json_array();

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        json_array_append_new(databases, gate_to_json(&r->synchronous->gate[g]));
    }
    json_t *report =
        json_pack("{s:b,s:b,s:s,s:o,s:I,s:o}", "durable", is_durable(r), "strict",
                  r->context->params.synchronous_strict, "state", find_state(r),
                  "awaited", awaited_to_json(r), "exclusions",
                  (json_int_t)r->synchronous->n_exclusions, "databases", databases);

    if (r->synchronous->probe.problem.text[0]) {
        json_object_set_new(report, "probe",
                            json_string(r->synchronous->probe.problem.text));
    }
    if (strcmp(find_state(r), "blocked") == 0) {
        explain_block(r, report);
    }
    return report;
}

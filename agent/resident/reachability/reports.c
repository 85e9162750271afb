/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and reads the member "reach" of a heartbeat. */
#include "private.h"

#include <string.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "libovnha/base/json_member.h"
#include "libovnha/rules/relay_rule.h"

/* A daemon that has sent nothing for this long is stalled. */
#define FRESH_MS 5000

/* A relay is behind for a moment after each promotion and each large transaction. */
#define BEHIND_MS 2000

#define N_NAMES 4

static const char *const attempt_names[N_NAMES] = {[OVNHA_ATTEMPT_NONE] = "none",
                                                   [OVNHA_ATTEMPT_SERVED] = "served",
                                                   [OVNHA_ATTEMPT_FAILED] = "failed",
                                                   [OVNHA_ATTEMPT_TLS_FAILED] =
                                                       "tls-failed"};
const char *const ovnha_reach_names[N_NAMES] = {[OVNHA_REACH_NEVER] = "never",
                                                [OVNHA_REACH_LOCAL] = "local",
                                                [OVNHA_REACH_REMOTE] = "remote",
                                                [OVNHA_REACH_LOST] = "lost"};
const char *const ovnha_port_state_names[N_NAMES] = {[OVNHA_PORT_UNKNOWN] = "unknown",
                                                     [OVNHA_PORT_SERVED] = "served",
                                                     [OVNHA_PORT_BUSY] = "busy",
                                                     [OVNHA_PORT_NOT_SERVED] =
                                                         "not-served"};

/* An unknown name gives the first value, which claims nothing. */
static int parse(const char *const names[N_NAMES], const json_t *name)
{
    for (int i = 0; i < N_NAMES && json_is_string(name); i++) {
        if (strcmp(names[i], json_string_value(name)) == 0) {
            return i;
        }
    }
    return 0;
}

enum ovnha_reach ovnha_reach_parse(const json_t *name)
{
    return (enum ovnha_reach)parse(ovnha_reach_names, name);
}

static const char *own_relay_state(const struct resident *r)
{
    return r->reachability->relay.number ? ovnha_feeders_relay_state(r) : "";
}

json_t *ovnha_reachability_to_json(const struct resident *r)
{
    const struct resident_reachability *self = r->reachability;
    json_t *ports = json_object();

    for (size_t i = 0; i < self->n_ports; i++) {
        const struct resident_port *port = &self->port[i];

        json_object_set_new(
            ports, port->method,
            json_pack("{s:s,s:s,s:s,s:o*,s:b,s:b}", "attempt",
                      attempt_names[ovnha_port_evidence(port)], "reach",
                      ovnha_reach_names[port->reach], "state",
                      ovnha_port_state_names[ovnha_port_public_state(port)], "error",
                      json_string(port->attempts.last.err.text), "used", port->was_used,
                      "failed", port->has_failed_trial));
    }
    return json_pack(
        "{s:s,s:s,s:b,s:I,s:I,s:b,s:b,s:b,s:b,s:o,s:s,s:o*}", "generation",
        self->generation, "path", ovnha_client_path_name(self->path), "doubtful",
        self->outage == OVNHA_STAY_CLIENTS, "turn", (json_int_t)self->search.trial.turn,
        "failed", (json_int_t)self->search.trial.n_failed, "diagnosed",
        ovnha_search_is_diagnosed(&self->search), "eligible",
        ovnha_decision(r)->is_withheld, "no-address", self->outage == OVNHA_STAY_ADDRESS,
        "tls-doubt", ovnha_instance_may_hold_expired(r), "ports", ports, "relay-state",
        own_relay_state(r), "relay",
        self->relay.number
            ? json_pack("[i,b]", self->relay.number, self->relay.protocol == OVNHA_SSL)
            : NULL);
}

void ovnha_reachability_hear(struct resident *r, size_t p, json_t *report)
{
    json_decref(r->reachability->report[p].json);
    r->reachability->report[p] =
        (struct resident_report){json_incref(report), ovnha_now()};
    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        struct resident_port *port = &r->reachability->port[i];
        const json_t *entry =
            json_object_get(json_object_get(report, "ports"), port->method);

        ovnha_port_note_use(r, port, json_is_true(json_object_get(entry, "used")));
    }
}

static json_t *fresh_report(const struct resident *r, size_t p)
{
    const struct resident_report *report = &r->reachability->report[p];

    if (!ovnha_peers_at(r, p)->state.present ||
        ovnha_deadline_passed(report->heard_at + FRESH_MS, ovnha_now())) {
        return NULL;
    }
    return report->json;
}

/* The index of a peer that is in the table. */
static size_t index_of(const struct resident *r, const struct resident_peer *peer)
{
    return (size_t)(peer - ovnha_peers_at(r, 0));
}

static const json_t *find_port(const struct resident *r, size_t p,
                               const struct resident_port *port)
{
    return json_object_get(json_object_get(fresh_report(r, p), "ports"), port->method);
}

struct ovnha_relay_port ovnha_reports_relay(const struct resident *r)
{
    int number, is_tls;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (json_unpack(fresh_report(r, p), "{s:[i,b]}", "relay", &number, &is_tls) ==
            0) {
            return (struct ovnha_relay_port){is_tls ? OVNHA_SSL : OVNHA_TCP,
                                             (uint16_t)number};
        }
    }
    return (struct ovnha_relay_port){.number = 0};
}

static enum ovnha_relay_state relay_state(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);
    const char *own = strcmp(node, ovnha_instance_node(r)) == 0 ? own_relay_state(r) : "";

    return ovnha_relay_state_parse(
        peer ? ovnha_json_string_or_empty(fresh_report(r, index_of(r, peer)),
                                          "relay-state")
             : own);
}

bool ovnha_reachability_relay_is_behind(const struct resident *r, const char *node)
{
    return ovnha_relay_is_behind(relay_state(r, node),
                                 relay_state(r, ovnha_sync_record(r)->active));
}

void ovnha_reports_compare_relays(struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const enum ovnha_relay_state own = ovnha_relay_state_parse(own_relay_state(r));
    struct resident_reachability *self = r->reachability;
    enum ovnha_relay_state best = OVNHA_RELAY_STATE_NONE;
    bool has_cut_off_peer = false;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const char *node = ovnha_peers_at(r, p)->state.node;
        const enum ovnha_relay_state state = relay_state(r, node);

        /* No chassis would reach that relay, however current it is. */
        if (ovnha_reports_path(r, p) == OVNHA_PATH_LOST &&
            self->path != OVNHA_PATH_LOST) {
            has_cut_off_peer = true;
            continue;
        }
        if (state > best && strcmp(node, record->active) != 0 &&
            ovnha_repl_is_current(record, node)) {
            best = state;
        }
    }
    if (has_cut_off_peer && best == OVNHA_RELAY_STATE_NONE) {
        self->has_worse_relay = false; /* that peer may have had the better one */
    }
    self->has_worse_relay = ovnha_resident_lasts(
        &self->worse_since, ovnha_relay_is_worse(own, best, self->has_worse_relay),
        own == OVNHA_RELAY_STATE_BEHIND && !self->has_worse_relay ? BEHIND_MS : 0);
}

unsigned ovnha_reachability_relay_impediment(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (!r->reachability->has_worse_relay || !record->active[0] ||
        strcmp(record->active, ovnha_instance_node(r)) == 0 ||
        strcmp(record->attempt_node, ovnha_instance_node(r)) == 0) {
        return 0;
    }
    const char *state = own_relay_state(r);
    const bool is_recent =
        ovnha_relay_state_parse(state) == OVNHA_RELAY_STATE_BEHIND &&
        !ovnha_deadline_passed(r->reachability->worse_since + RESIDENT_RELAY_MS,
                               ovnha_now());

    return is_recent || strcmp(state, "loading") == 0 ? OVNHA_RELAY_LOADS
                                                      : OVNHA_LACKS_RELAY;
}

const char *ovnha_reachability_relay_hindrance(const struct resident *r)
{
    if (!r->reachability->relay.number) {
        return "its relay is not running";
    }
    return strcmp(own_relay_state(r), "busy") == 0 ? "its relay does not respond"
                                                   : "its relay receives no changes";
}

bool ovnha_reports_has_own_relay(const struct resident *r)
{
    return ovnha_relay_state_parse(own_relay_state(r)) == OVNHA_RELAY_STATE_READY;
}

bool ovnha_reports_has_relay(const struct resident *r, size_t p)
{
    return relay_state(r, ovnha_peers_at(r, p)->state.node) == OVNHA_RELAY_STATE_READY;
}

bool ovnha_reports_has_busy_relay(const struct resident *r, size_t p)
{
    return strcmp(ovnha_json_string_or_empty(fresh_report(r, p), "relay-state"),
                  "busy") == 0;
}

/* The last report of a lost host must expire before the other relays notice the loss. */
bool ovnha_reachability_peer_has_relay(const struct resident *r)
{
    static const int recent_ms = 2000;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_reports_has_relay(r, p) &&
            ovnha_now() - r->reachability->report[p].heard_at < recent_ms) {
            return true;
        }
    }
    return false;
}

/* Jansson's macros evaluate their argument twice, and a report can expire in between. */
static bool has_value(const json_t *object, const char *key, const json_t *value)
{
    return json_object_get(object, key) == value;
}

bool ovnha_reports_doubts_tls(const struct resident *r, size_t p)
{
    return has_value(fresh_report(r, p), "tls-doubt", json_true());
}

bool ovnha_reports_lacks_address(const struct resident *r, size_t p)
{
    return has_value(fresh_report(r, p), "no-address", json_true());
}

bool ovnha_reports_has_diagnosed_trial(const struct resident *r, size_t p)
{
    return has_value(fresh_report(r, p), "diagnosed", json_true());
}

static bool is_current(const struct resident *r, size_t p)
{
    return strcmp(
               ovnha_json_string_or_empty(r->reachability->report[p].json, "generation"),
               r->reachability->generation) == 0;
}

enum ovnha_client_path ovnha_reports_path(const struct resident *r, size_t p)
{
    const json_t *report =
        ovnha_peers_at(r, p)->state.present ? r->reachability->report[p].json : NULL;

    return ovnha_client_path_parse(ovnha_json_string(report, "path"));
}

bool ovnha_reports_active_is_doubtful(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return active && is_current(r, index_of(r, active)) &&
           has_value(fresh_report(r, index_of(r, active)), "doubtful", json_true());
}

struct ovnha_trial ovnha_reachability_peer_trial(const struct resident *r, size_t p)
{
    const json_t *report =
        ovnha_peers_at(r, p)->state.present ? r->reachability->report[p].json : NULL;

    return (struct ovnha_trial){
        .turn = (uint32_t)json_integer_value(json_object_get(report, "turn")),
        .n_failed = (uint32_t)json_integer_value(json_object_get(report, "failed"))};
}

bool ovnha_reports_was_served_first(const struct resident *r,
                                    const struct resident_port *port)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_reachability_peer_trial(r, p).turn == 1 &&
            r->reachability->search.trial.turn != 1) {
            return has_value(find_port(r, p, port), "failed", json_false());
        }
    }
    return false;
}

bool ovnha_reachability_is_withheld(const struct resident *r, size_t p)
{
    return json_is_true(json_object_get(r->reachability->report[p].json, "eligible"));
}

bool ovnha_reachability_has_given_way(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return peer && ovnha_reachability_peer_trial(r, index_of(r, peer)).turn > 0;
}

bool ovnha_reachability_can_release(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    if (!peer) {
        return strcmp(node, ovnha_instance_node(r)) == 0 &&
               ovnha_decision(r)->is_withheld;
    }
    return !peer->offered && ovnha_reachability_is_withheld(r, index_of(r, peer)) &&
           fresh_report(r, index_of(r, peer));
}

struct ovnha_witness ovnha_reports_own_witness(const struct resident *r,
                                               const struct resident_port *port)
{
    return (struct ovnha_witness){.attempt = ovnha_port_evidence(port),
                                  .reach = port->reach,
                                  .gave_way = r->reachability->search.trial.turn > 0};
}

bool ovnha_reports_witness(const struct resident *r, size_t p,
                           const struct resident_port *port,
                           struct ovnha_witness *witness, const char **error)
{
    const json_t *entry = find_port(r, p, port),
                 *current = is_current(r, p) ? entry : NULL;

    *witness = (struct ovnha_witness){
        .attempt =
            (enum ovnha_attempt)parse(attempt_names, json_object_get(current, "attempt")),
        .reach = ovnha_reach_parse(json_object_get(entry, "reach")),
        .gave_way = ovnha_reachability_peer_trial(r, p).turn > 0};
    *error = ovnha_json_string_or_empty(current, "error");
    return entry != NULL;
}

enum ovnha_tristate ovnha_reachability_crosses_network(const struct resident *r)
{
    const bool is_active = ovnha_resident_may_acknowledge(r);
    enum ovnha_tristate crosses = OVNHA_UNKNOWN;
    const char *error;

    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        struct ovnha_witness one =
            ovnha_reports_own_witness(r, &r->reachability->port[i]);

        for (size_t p = 0; p < (is_active ? ovnha_peers_count(r) : 1); p++) {
            if (is_active) {
                (void)ovnha_reports_witness(r, p, &r->reachability->port[i], &one,
                                            &error);
            }
            if (one.attempt == OVNHA_ATTEMPT_SERVED) {
                return OVNHA_YES;
            }
            if (one.attempt == OVNHA_ATTEMPT_FAILED && one.reach == OVNHA_REACH_REMOTE) {
                crosses = OVNHA_NO;
            }
        }
    }
    return crosses;
}

enum ovnha_port_state ovnha_reports_state(const struct resident *r,
                                          const struct resident_port *port)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (!active || !is_current(r, index_of(r, active))) {
        return ovnha_port_public_state(port);
    }
    return (enum ovnha_port_state)parse(
        ovnha_port_state_names,
        json_object_get(find_port(r, index_of(r, active), port), "state"));
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the verdicts on the client ports into impediments. */
#include "private.h"

#include <stdio.h>

#include "agent/resident/peers.h"
#include "agent/resident/view.h"

static bool is_active(const struct resident *r)
{
    return ovnha_resident_may_acknowledge(r) && !ovnha_decision(r)->has_given_way;
}

static void note_failures(struct resident_reachability *self)
{
    for (size_t i = 0; i < self->n_ports; i++) {
        struct resident_port *port = &self->port[i];
        const bool fails = self->search.failed_since &&
                           ovnha_port_public_state(port) == OVNHA_PORT_NOT_SERVED;

        port->has_failed_trial =
            fails || (port->has_failed_trial && self->search.trial.n_failed);
        if (fails && port->verdict.is_confirmed) {
            snprintf(self->failure, sizeof self->failure, "%s: %s", port->method,
                     port->verdict.cause.text);
        }
    }
}

/* The checks for the faults that find_fault() can diagnose. */
static bool passes_checks(const struct resident *r)
{
    const bool needs_relay = ovnha_ports_relay(r->reachability) != NULL;

    if (needs_relay && !ovnha_reports_has_own_relay(r)) {
        return false;
    }
    return r->reachability->is_ready;
}

void ovnha_reachability_note_readiness(struct resident *r, bool is_ready)
{
    r->reachability->is_ready = is_ready;
}

void ovnha_search_update(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    struct ovnha_search_facts facts = {
        .is_active = is_active(r),
        .may_move = self->outage == OVNHA_MAY_MOVE &&
                    r->context->params.move_if_not_served && !ovnha_view_is_unmanaged(r),
        .is_ready = passes_checks(r),
        .has_active = self->generation[0] != '\0',
        .has_lost_path = self->path == OVNHA_PATH_LOST};

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct ovnha_trial trial = ovnha_reachability_peer_trial(r, p);

        facts.last_turn = trial.turn > facts.last_turn ? trial.turn : facts.last_turn;
        if (ovnha_peers_at(r, p) == ovnha_resident_serving_peer(r)) {
            facts.n_failed = trial.n_failed;
        }
        /* Pacemaker may need this node's score to recover the virtual IP. */
        self->search.is_released |= ovnha_reports_lacks_address(r, p);
    }
    for (size_t i = 0; i < self->n_ports; i++) {
        const struct resident_port *port = &self->port[i];
        const enum ovnha_port_state state = ovnha_reports_state(r, port);

        facts.has_active = facts.has_active && state != OVNHA_PORT_BUSY;
        /* A node that fails a port which the first one served is worse for those clients,
         * however many other ports it serves. */
        if (state == OVNHA_PORT_NOT_SERVED) {
            const uint32_t weight =
                ovnha_reports_was_served_first(r, port) ? RESIDENT_PORTS_MAX + 1 : 1;

            facts.n_failing += weight;
            facts.n_diagnosed +=
                port->verdict.fault == OVNHA_FAULT_DIAGNOSED ? weight : 0;
        }
    }
    ovnha_search_observe(&self->search, &facts, ovnha_now());
    note_failures(self);
}

void ovnha_reachability_release(struct resident *r)
{
    ovnha_search_release(&r->reachability->search);
}

/*
 * Impediments.
 */

struct ovnha_trial ovnha_reachability_trial(const struct resident *r)
{
    return r->reachability->search.trial;
}

static bool has_failed_kind_of_port(const struct resident_reachability *self,
                                    bool is_relay)
{
    for (size_t i = 0; i < self->n_ports; i++) {
        if (self->port[i].has_failed_trial && self->port[i].is_relay == is_relay) {
            return true;
        }
    }
    return false;
}

static bool has_sound_successor(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_peers_at(r, p) == ovnha_resident_serving_peer(r)) {
            return !ovnha_reachability_peer_trial(r, p).n_failed;
        }
    }
    return false;
}

bool ovnha_reachability_has_measured(const struct resident *r, unsigned impediment)
{
    return ovnha_search_is_diagnosed(&r->reachability->search) &&
           has_failed_kind_of_port(r->reachability, impediment == OVNHA_LACKS_RELAY) &&
           !has_sound_successor(r);
}

/* The verdicts end with the role, so a node that has given way goes by its trial. */
static bool has_failed(const struct resident *r, const struct resident_port *port)
{
    return is_active(r) ? ovnha_port_public_state(port) == OVNHA_PORT_NOT_SERVED
                        : port->has_failed_trial;
}

/* Only the ports that clients have used count, unless they have used none. */
bool ovnha_reachability_has_failed_every_port(const struct resident *r)
{
    bool has_used = false, has_sound = false, has_sound_used = false;

    for (size_t i = 0; i < r->reachability->n_ports; i++) {
        const struct resident_port *port = &r->reachability->port[i];
        const bool is_sound = !has_failed(r, port);

        has_used |= port->was_used;
        has_sound |= is_sound;
        has_sound_used |= is_sound && port->was_used;
    }
    return has_used ? !has_sound_used : !has_sound;
}

unsigned ovnha_reachability_impediments(const struct resident *r)
{
    const struct ovnha_search *search = &r->reachability->search;
    const unsigned others = (ovnha_reachability_relay_impediment(r) & OVNHA_RELAY_LOADS) |
                            ovnha_path_impediment(r);

    if (!search->trial.n_failed) {
        return others;
    }
    if (ovnha_search_withholds(search, ovnha_now()) ||
        (ovnha_resident_may_acknowledge(r) && ovnha_decision(r)->has_given_way)) {
        return others | OVNHA_FAILED_CLIENTS;
    }
    return others | ovnha_impediment_if(!ovnha_resident_may_write(r), OVNHA_WAS_TRIED);
}

/* The relays of the replicas are clients too, so an unexplained fault of several ports or
 * of the relay's own port may be what has cut them off. */
static bool successor_needs_relay(const struct resident *r)
{
    const struct resident_reachability *self = r->reachability;
    const struct resident_port *relay = ovnha_ports_relay(r->reachability);

    if (!relay || (!relay->was_used && (relay->verdict.is_spare ||
                                        relay->verdict.fault != OVNHA_FAULT_DIAGNOSED))) {
        return false;
    }
    for (size_t i = 0; i < self->n_ports; i++) {
        if (relay->verdict.is_confirmed && self->port[i].verdict.is_confirmed &&
            self->port[i].verdict.fault == OVNHA_FAULT_PATH) {
            return false;
        }
    }
    return true;
}

static bool is_outage_of_relay_alone(const struct resident_reachability *self)
{
    bool has_outage = false;

    for (size_t i = 0; i < self->n_ports; i++) {
        if (!ovnha_port_is_outage(&self->port[i])) {
            continue;
        }
        if (!self->port[i].is_relay) {
            return false;
        }
        has_outage = true;
    }
    return has_outage;
}

/* No fault of this node explains a relay that does not respond to its own node.  A move
 * for the relay's port alone would gain nothing there, and a busy node keeps the role. */
static bool lacks_relay(const struct resident *r, size_t p)
{
    if (ovnha_reports_has_diagnosed_trial(r, p)) {
        return false; /* its trial ranks it */
    }
    if (successor_needs_relay(r)) {
        return !ovnha_reports_has_relay(r, p);
    }
    return is_outage_of_relay_alone(r->reachability) &&
           ovnha_reports_has_busy_relay(r, p);
}

unsigned ovnha_reachability_peer_impediments(const struct resident *r, size_t p)
{
    unsigned found = ovnha_impediment_if(ovnha_reachability_peer_trial(r, p).n_failed > 0,
                                         OVNHA_WAS_TRIED);

    found |= ovnha_impediment_if(ovnha_reports_path(r, p) == OVNHA_PATH_LOST,
                                 OVNHA_LACKS_PATH);
    if (!is_active(r)) {
        return found;
    }
    found |= ovnha_impediment_if(ovnha_reports_doubts_tls(r, p), OVNHA_DOUBTS_TLS);
    return found | ovnha_impediment_if(lacks_relay(r, p), OVNHA_LACKS_RELAY);
}

/*
 * Reports.
 */

json_t *ovnha_reachability_list_withheld(const struct resident *r)
{
    const struct ovnha_members *in_sync = &ovnha_sync_record(r)->in_sync;
    json_t *nodes = json_object();

    for (size_t i = 0; i < in_sync->n; i++) {
        if (ovnha_reachability_can_release(r, in_sync->member[i].node)) {
            json_object_set_new(nodes, in_sync->member[i].node, json_true());
        }
    }
    return nodes;
}

const char *ovnha_reachability_reason_to_stay(const struct resident *r)
{
    const enum ovnha_outage_verdict outage =
        is_active(r) ? r->reachability->outage : OVNHA_NO_OUTAGE;

    if (outage != OVNHA_MAY_MOVE) {
        return ovnha_outage_explain(outage, r->reachability->path == OVNHA_PATH_LOST);
    }
    return !r->context->params.move_if_not_served ? "move_if_not_served is off"
           : ovnha_view_is_unmanaged(r)           ? "the resource is unmanaged"
                                                  : "";
}

json_t *ovnha_reachability_describe_trial(const struct resident *r)
{
    const struct resident_reachability *self = r->reachability;

    if (!self->search.trial.n_failed && !self->search.n_outages) {
        return NULL;
    }
    return json_pack("{s:s,s:b,s:b}", "cause", self->failure, "final",
                     ovnha_search_is_final(&self->search), "expired",
                     !self->search.trial.n_failed);
}

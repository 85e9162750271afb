/* SPDX-License-Identifier: Apache-2.0 */
/* Gives up the active role after this node has failed to serve its clients. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"

/* How long an answer from the CIB is used. */
#define SUCCESSOR_MS 1000

/* If no node has taken over by then, something in Pacemaker prevents it. */
#define VACANT_MS 20000

/* A virtual IP that is stopped or elsewhere is for Pacemaker to recover. */
static bool may_move(const struct resident *r, const struct resident_port *port)
{
    return r->context->params.move_if_not_served && !port->verdict.lacks_address &&
           !ovnha_membership_is_unmanaged(r) && !ovnha_verdict_is_doubtful(r);
}

static uint32_t last_turn(const struct resident *r)
{
    uint32_t last = 0;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const uint32_t turn = ovnha_reports_trial(r, p).turn;

        last = turn > last ? turn : last;
    }
    return last;
}

/* Once the node gives way, Pacemaker stops the virtual IP and demotes it.  A score that
 * returned in the meantime would have it promoted again. */
static bool is_active(const struct resident *r)
{
    return ovnha_resident_may_acknowledge(r) &&
           strcmp(r->reachability->left_generation,
                  ovnha_sync_record(r)->generation.uuid) != 0;
}

void ovnha_search_update(struct resident *r)
{
    struct resident_reachability *self = r->reachability;
    struct ovnha_search_facts facts = {.is_active = is_active(r),
                                       .has_active = self->generation[0] != '\0',
                                       .last_turn = last_turn(r)};

    for (size_t i = 0; i < self->n_ports; i++) {
        const struct resident_port *port = &self->port[i];
        const enum ovnha_port_state state = ovnha_reports_state(r, port);

        facts.n_failing += state == OVNHA_PORT_NOT_SERVED;
        facts.has_active = facts.has_active && state != OVNHA_PORT_BUSY;
        if (port->verdict.is_confirmed && may_move(r, port)) {
            facts.is_confirmed = true;
            snprintf(self->failure, sizeof self->failure, "%s: %s", port->method,
                     port->verdict.cause.text);
        }
    }
    ovnha_search_observe(&self->search, &facts, ovnha_now());
    /* A final trial has no turn, and must not keep the role vacant either. */
    self->stays = self->stays && (self->search.trial.turn || !self->generation[0]);
}

/* A node that gives way has no score until it learns that it is the best. */
static bool is_available(const struct resident *r, size_t p)
{
    struct resident_peer peer = *ovnha_peers_at(r, p);

    peer.offered = peer.offered || ovnha_reports_is_eligible(r, p);
    return ovnha_sync_can_take_over(r, &peer, true);
}

static const char *find_successor(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct ovnha_trial other = ovnha_reports_trial(r, p);

        if (ovnha_search_yields_to(&r->reachability->search, is_active(r), &other,
                                   ovnha_now()) &&
            is_available(r, p)) {
            return ovnha_peers_at(r, p)->state.node;
        }
    }
    return NULL;
}

static void choose_successor(struct resident *r)
{
    struct resident_reachability *self = r->reachability;

    if (!self->search.trial.n_failed || self->stays) {
        self->successor = NULL;
    } else if (ovnha_deadline_passed(self->successor_due, ovnha_now()) ||
               (self->successor && is_active(r))) {
        self->successor = find_successor(r);
        self->successor_due = ovnha_deadline_after(ovnha_now(), SUCCESSOR_MS);
    }
    ovnha_text_copy(self->left_generation, sizeof self->left_generation,
                    self->successor ? ovnha_sync_record(r)->generation.uuid : "");
}

void ovnha_reachability_lower_score(struct resident *r,
                                    struct ovnha_eligibility *eligibility)
{
    struct resident_reachability *self = r->reachability;

    choose_successor(r);
    const bool is_vacant = !self->generation[0] && !ovnha_resident_awaits_handover(r) &&
                           !ovnha_sync_record(r)->attempt_node[0];

    if (ovnha_resident_lasts(&self->vacant_since, self->successor && is_vacant,
                             VACANT_MS)) {
        self->stays = true;
    }
    self->is_eligible =
        self->search.trial.n_failed && eligibility->score > OVNHA_SCORE_NEVER;
    if (self->successor && self->is_eligible) {
        eligibility->score = OVNHA_SCORE_NEVER;
        snprintf(eligibility->reason, sizeof eligibility->reason,
                 "did not serve its clients, and leaves the role to %.128s",
                 self->successor);
    }
}

bool ovnha_reachability_has_given_way(const struct resident *r, const char *node)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (strcmp(ovnha_peers_at(r, p)->state.node, node) == 0) {
            return ovnha_reports_trial(r, p).turn > 0;
        }
    }
    return false;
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

/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the decision, and has the facts observed that it finds missing. */
#include "private.h"

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"

void ovnha_decision_destroy(struct resident_decision *decision)
{
    ovnha_task_abandon(&decision->holder.probe);
}

/* A notification follows each role change, and would hide the response to that. */
static bool is_reported(const struct ovnha_order_facts *order)
{
    return order->is_ordered || order->is_probe || order->is_manual || order->is_attempt;
}

void ovnha_decision_make(struct resident *r, const struct ovnha_order_facts *order)
{
    struct resident_decision *self = r->decision;
    const bool was_candidate = self->memory.is_candidate;
    struct ovnha_role_facts facts;

    ovnha_decision_gather(r, &facts);
    facts.order = order;
    ovnha_role_decide(&facts, &self->memory, &self->last);
    if (order && is_reported(order)) {
        self->response =
            (struct resident_response){order->action, self->last.row.response};
    }
    ovnha_instance_judged(r, &self->last.verdict);
    if (self->memory.is_candidate != was_candidate) {
        ovnha_resident_tell(r);
    }
}

const struct resident_response *ovnha_decision_last_response(const struct resident *r)
{
    return &r->decision->response;
}

static bool is_asked_for_proof(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return r->decision->last.asks_for_proofs ||
           (active && active->state.present && active->beat.asks_for_proofs);
}

void ovnha_decision_keep(struct resident *r)
{
    const struct resident_decision *self = r->decision;
    const bool could_vote = ovnha_resident_can_vote(r);

    ovnha_decision_make(r, NULL);
    ovnha_decision_probe_holder(r);
    ovnha_storage_watch_state_disk(r, is_asked_for_proof(r));
    if (ovnha_resident_can_vote(r) != could_vote) {
        ovnha_resident_tell(r);
    }
    if (self->last.verdict.candidacy != OVNHA_MAY_NOT) {
        ovnha_sync_check_completeness(r);
    }
    if (self->last.takeover.motive) {
        ovnha_view_refresh(r); /* a lifted ban must count before another node gives way */
    }
    if (self->last.asks_about != OVNHA_NO_PEER) {
        ovnha_takeover_request_forecast(r, (size_t)self->last.asks_about);
    }
}

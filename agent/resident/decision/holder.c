/* SPDX-License-Identifier: Apache-2.0 */
/* Probes the servers of the recorded active node while its daemon is silent. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/operation/role_probe.h"
#include "agent/host/operation/sentry.h"
#include "agent/resident/peers.h"

#define PROBE_EVERY_MS 900

/* A lost host must be recognized before Corosync reports it, but an unmanaged one that
 * has outlived its daemon may only be busy. */
static enum ovnha_patience choose_patience(const struct resident *r)
{
    const struct resident_peer *peer =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);
    const bool is_overdue = peer && peer->beat.at && !ovnha_peer_was_heard_lately(peer);

    if (*ovnha_peers_falsely_fenced(r)) {
        return OVNHA_PATIENCE_FULL;
    }
    if (!r->decision->memory.holder_is_unmanaged) {
        return OVNHA_PATIENCE_NONE;
    }
    if (r->decision->holder.alive_at) {
        return OVNHA_PATIENCE_FULL;
    }
    return is_overdue ? OVNHA_PATIENCE_NONE : OVNHA_PATIENCE_SOME;
}

static enum ovnha_result probe(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    struct ovnha_role_probe *found = call->data;

    *found = ovnha_probe_active_node(r->context, ovnha_instance_facts(r),
                                     ovnha_sync_record(r), choose_patience(r));
    if (found->answers != OVNHA_NO && *ovnha_peers_falsely_fenced(r)) {
        ovnha_sentry_notify(r->context, ovnha_sync_record(r),
                            ovnha_peers_active(r)->knowledge.spent_fencing);
    }
    return OVNHA_OK;
}

static enum ovnha_evidence find_evidence(const struct resident *r)
{
    const struct resident_peer *peer = ovnha_peers_active(r);

    return peer ? peer->knowledge.evidence : OVNHA_EVIDENCE_NONE;
}

/* An answer from before a fencing says nothing about that fencing. */
static void pass_on_evidence(struct resident *r, const struct ovnha_role_probe *found)
{
    if (find_evidence(r) != r->decision->holder.evidence) {
        return;
    }
    if (found->answers != OVNHA_NO || found->is_closed) {
        ovnha_peers_note_probe(r, !found->is_closed);
    }
}

static void take_probe(void *aux)
{
    struct resident *r = aux;
    struct resident_holder *self = &r->decision->holder;
    struct ovnha_task_outcome outcome;
    struct ovnha_role_probe found;

    if (ovnha_task_take(&self->probe, &outcome, &found) && outcome.result == OVNHA_OK) {
        self->answers = found.answers;
        self->asked_at = self->probe_due - PROBE_EVERY_MS;
        if (found.answers == OVNHA_NO) {
            self->alive_at = 0;
        } else if (found.responds || !self->alive_at) {
            self->alive_at = self->asked_at;
        }
        pass_on_evidence(r, &found);
        ovnha_resident_wake(r);
    }
}

void ovnha_decision_probe_holder(struct resident *r)
{
    static const struct ovnha_task_class task = {.name = "ovnha-holder",
                                                 .run = probe,
                                                 .data_size =
                                                     sizeof(struct ovnha_role_probe)};
    struct resident_holder *self = &r->decision->holder;
    const char *active = ovnha_sync_record(r)->active;

    if (!r->decision->last.probes_holder || strcmp(self->node, active) != 0) {
        ovnha_task_abandon(&self->probe);
        *self = (struct resident_holder){.answers = OVNHA_UNKNOWN};
        ovnha_text_copy(self->node, sizeof self->node, active);
    }
    if (r->decision->last.probes_holder && !ovnha_task_is_pending(&self->probe) &&
        ovnha_deadline_passed(self->probe_due, ovnha_now()) &&
        ovnha_task_start_watched(&self->probe, &task, r, r->loop, QB_LOOP_HIGH,
                                 take_probe, NULL) == OVNHA_OK) {
        self->probe_due = ovnha_deadline_after(ovnha_now(), PROBE_EVERY_MS);
        self->evidence = find_evidence(r);
    }
}

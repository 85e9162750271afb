/* SPDX-License-Identifier: Apache-2.0 */
/* Probes the servers of the recorded active node while its daemon is silent. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/operation/role_probe.h"
#include "agent/resident/peers.h"

#define PROBE_EVERY_MS 900

static enum ovnha_result probe(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct resident_peer *peer =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);
    const bool is_overdue = peer && peer->beat.at && !ovnha_peer_was_heard_lately(peer);
    /* A lost host must be recognized before Corosync reports it, but an unmanaged one
     * that has outlived its daemon may only be busy. */
    const enum ovnha_patience patience =
        !r->decision->memory.holder_is_unmanaged ? OVNHA_PATIENCE_NONE
        : r->decision->holder.alive_at           ? OVNHA_PATIENCE_FULL
        : is_overdue                             ? OVNHA_PATIENCE_NONE
                                                 : OVNHA_PATIENCE_SOME;

    *(struct ovnha_role_probe *)call->data = ovnha_probe_active_node(
        r->context, ovnha_instance_facts(r), ovnha_sync_record(r), patience);
    return OVNHA_OK;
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
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether the recorded active node serves, if that is another node. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/operation/role_probe.h"
#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* Longer than the gap between two heartbeats. */
#define HEARD_MS 1600

#define PROBE_EVERY_MS 900

static const struct resident_peer *active_peer(const struct resident *r)
{
    return ovnha_resident_peer(r, ovnha_sync_record(r)->active);
}

static bool is_overdue(const struct resident_peer *peer)
{
    return peer && peer->beat.at &&
           ovnha_deadline_passed(peer->beat.at + HEARD_MS, ovnha_now());
}

static enum ovnha_result probe(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct old_ovnha_holder_facts *facts = &r->pacemaker->holder.facts;
    /* A lost host must be recognized before Corosync reports it, but an unmanaged one
     * that has outlived its daemon may only be busy. */
    const enum ovnha_patience patience =
        !facts->is_unmanaged            ? OVNHA_PATIENCE_NONE
        : r->pacemaker->holder.alive_at ? OVNHA_PATIENCE_FULL
        : is_overdue(active_peer(r))    ? OVNHA_PATIENCE_NONE
                                        : OVNHA_PATIENCE_SOME;

    *(struct ovnha_role_probe *)call->data = ovnha_probe_active_node(
        r->context, ovnha_instance_facts(r), ovnha_sync_record(r), patience);
    return OVNHA_OK;
}

static void take_probe(void *aux)
{
    struct resident *r = aux;
    struct resident_holder *self = &r->pacemaker->holder;
    struct ovnha_task_outcome outcome;
    struct ovnha_role_probe found;

    if (ovnha_task_take(&self->probe, &outcome, &found) && outcome.result == OVNHA_OK) {
        self->facts.answers = found.answers;
        if (found.answers == OVNHA_NO) {
            self->alive_at = 0;
        } else if (found.responds || !self->alive_at) {
            self->alive_at = self->probe_due - PROBE_EVERY_MS;
        }
        ovnha_resident_wake(r);
    }
}

static void keep_probing(struct resident *r)
{
    static const struct ovnha_task_class task = {.name = "ovnha-holder",
                                                 .run = probe,
                                                 .data_size =
                                                     sizeof(struct ovnha_role_probe)};
    struct resident_holder *self = &r->pacemaker->holder;

    if (!ovnha_holder_needs_probe(&self->facts)) {
        ovnha_task_abandon(&self->probe);
        self->facts.answers = OVNHA_UNKNOWN;
        self->alive_at = 0;
        self->probe_due = 0;
    } else if (!ovnha_task_is_pending(&self->probe) &&
               ovnha_deadline_passed(self->probe_due, ovnha_now()) &&
               ovnha_task_start(&self->probe, &task, r, NULL) == OVNHA_OK &&
               ovnha_task_watch(&self->probe, r->loop, QB_LOOP_HIGH, take_probe, r,
                                NULL) == OVNHA_OK) {
        self->probe_due = ovnha_deadline_after(ovnha_now(), PROBE_EVERY_MS);
    }
}

void ovnha_pacemaker_watch_holder(struct resident *r)
{
    struct resident_holder *self = &r->pacemaker->holder;
    struct old_ovnha_holder_facts *facts = &self->facts;
    const char *active = ovnha_sync_record(r)->active;
    const struct resident_peer *peer = active_peer(r);
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), active);
    const bool was_heard = peer && peer->beat.at;

    if (strcmp(self->node, active) != 0) {
        ovnha_task_abandon(&self->probe);
        /* It may have left the cluster during maintenance, before this daemon started. */
        *self = (struct resident_holder){.facts.is_unmanaged = !was_heard};
        ovnha_text_copy(self->node, sizeof self->node, active);
    }
    const bool was_silent = !facts->is_heard;

    facts->has_retired = !active[0] || strcmp(active, ovnha_instance_node(r)) == 0 ||
                         (peer && peer->stopped) || (was_heard && !peer->beat.holds_role);
    facts->is_heard = was_heard && peer->state.present && !is_overdue(peer);
    /* Corosync reports the membership a moment after the start of the daemon. */
    facts->is_member = node && (!ovnha_membership_is_known(r) ||
                                ovnha_resident_is_cluster_member(r, node->id));
    (void)ovnha_view_await_since(r, ovnha_membership_changed_at(r));
    if (!facts->has_retired &&
        (facts->is_member || self->read_at < ovnha_membership_changed_at(r))) {
        self->read_at = ovnha_view(r)->read_at;
        self->is_unmanaged = ovnha_view_node(r, active).is_unmanaged;
        self->in_maintenance = ovnha_view_is_in_maintenance(r, active);
    }
    if (facts->has_retired || (was_silent && facts->is_heard)) {
        self->stays_until = 0;
    }
    /* A node without a daemon does not learn that its maintenance has ended. */
    facts->is_unmanaged = self->is_unmanaged || (peer && peer->beat.is_unmanaged) ||
                          (facts->is_unmanaged && !facts->is_heard);
    facts->must_stay = self->in_maintenance ||
                       (peer && peer->state.present && peer->beat.has_rival) ||
                       !ovnha_deadline_passed(self->stays_until, ovnha_now());
    keep_probing(r);
}

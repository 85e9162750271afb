/* SPDX-License-Identifier: Apache-2.0 */
/* Passes this node's events to protocol/standing. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "agent/state/writer.h"

void ovnha_sync_standing_event(struct resident *r, enum ovnha_standing_event event)
{
    const enum ovnha_standing before = r->sync->standing.state;
    const enum ovnha_standing after = ovnha_standing_next(before, event);

    if (after == before) {
        return;
    }
    qb_log(LOG_INFO, "standing changed to '%s' (was '%s')", ovnha_standing_name(after),
           ovnha_standing_name(before));
    r->sync->standing.state = after;
    /* The active node may have removed it under the token of the previous daemon. */
    if (before == OVNHA_STANDING_UNWATCHED && !ovnha_standing_knows_newest(after)) {
        ovnha_instance_attachment_ended(r);
        ovnha_resident_forget_streams(r);
    }
    ovnha_sync_store_standing(r);
    if ((ovnha_standing_stored(before) ^ ovnha_standing_stored(after)) &
        ~(unsigned)OVNHA_CLAIM_LISTING) {
        ovnha_resident_tell(r);
    }
}

/* This daemon must not end the gap, so it forgets the ring. */
void ovnha_sync_note_stop(struct resident *r)
{
    r->sync->standing.ring = 0;
    ovnha_sync_standing_event(r, ovnha_membership_is_alone(r) ? OVNHA_ON_LONE_STOP
                                                              : OVNHA_ON_STOP);
}

/* What the databases lack, they also lack after a reboot, so this goes to the disk. */
void ovnha_sync_withdraw(struct resident *r, const char *attachment,
                         enum ovnha_withdrawal_cause cause)
{
    char *withdrawn = r->sync->standing.withdrawn;

    if (!attachment[0] || strcmp(withdrawn, attachment) == 0) {
        return;
    }
    qb_log(LOG_WARNING, OVNHA_LINE_WITHDRAWS, ovnha_withdrawal_explain(cause));
    ovnha_text_copy(withdrawn, OVNHA_UUID_SIZE, attachment);
    r->sync->standing.cause = cause;
    ovnha_sync_save_withdrawal(r, OVNHA_STATE_BRIEFLY_MS);
}

void ovnha_resident_withdraw(struct resident *r, enum ovnha_withdrawal_cause cause)
{
    const char *entry = ovnha_sync_own_entry(r);

    ovnha_sync_withdraw(r, entry ? entry : "", cause);
}

static bool has_same_server(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct ovnha_server_facts *server = &ovnha_instance_facts(r)->server[i];

        if (server->presence != OVNHA_PRESENCE_RUNNING) {
            continue;
        }
        if (server->pid > 0 && server->pid == r->sync->standing.server[i]) {
            return true;
        }
    }
    return false;
}

static void judge_gap(struct resident *r)
{
    const uint64_t ring = r->sync->standing.ring;
    const struct ovnha_standing_gap gap = {
        .is_quorate = ovnha_resident_quorum(r) == OVNHA_YES,
        .is_alone = ovnha_membership_is_alone(r),
        .has_same_server = has_same_server(r),
        .has_same_ring = ring && ring == ovnha_membership_ring(r),
        .is_replacement = r->context->invocation->replaces_daemon};

    ovnha_sync_standing_event(r, ovnha_standing_judge_gap(&gap));
}

/* The active node measures the lag.  A new daemon also counts the time without one. */
static void watch_lag(struct resident *r)
{
    struct resident_standing *standing = &r->sync->standing;
    const struct resident_peer *active = ovnha_peers_active(r);

    if (active && active->beat.at) {
        standing->may_lag =
            !active->beat.gated && (active->beat.serves || active->beat.measures);
    }
    if (ovnha_peers_has_completed(r) || ovnha_resident_is_recorded(r)) {
        standing->may_lag = false;
        standing->lag_ms = 0;
    } else if (active && (active->beat.measures || active->beat.gated)) {
        standing->lag_ms = active->beat.lag_ms;
    }
    ovnha_sync_standing_event(r, standing->lag_ms < ovnha_resident_stall_limit(r)
                                     ? OVNHA_ON_LAG_ENDED
                                     : OVNHA_ON_LAG_EXCEEDED);
}

/* Quorum may be back before the next turn. */
void ovnha_sync_quorum_changed(struct resident *r)
{
    if (r->sync->standing.state == OVNHA_STANDING_UNWATCHED) {
        judge_gap(r);
        watch_lag(r);
    }
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        ovnha_sync_standing_event(r, OVNHA_ON_QUORUM_LOST);
    }
    ovnha_sync_store_standing(r);
}

static bool lists_attachment(const struct resident *r,
                             const struct ovnha_repl_state *record)
{
    return ovnha_repl_lists_attachment(record, ovnha_instance_node(r),
                                       ovnha_instance_attachment(r));
}

bool ovnha_sync_is_confirmed_in_record(const struct resident *r)
{
    return ovnha_instance_is_confirmed(r) && lists_attachment(r, &r->sync->record);
}

/* This node's file may be older than a removal that it has heard of. */
static bool is_listed_by_active(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (!active || !active->state.present) {
        return false;
    }
    return lists_attachment(r, &active->state.kept) &&
           ovnha_repl_compare(&active->state.kept, &r->sync->store.received) >= 0;
}

void ovnha_sync_update_standing(struct resident *r)
{
    if (ovnha_instance_is_confirmed(r)) {
        ovnha_sync_standing_event(r, OVNHA_ON_TOKEN_READ);
    }
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        ovnha_sync_standing_event(r, OVNHA_ON_QUORUM_LOST);
    } else if (!ovnha_sync_own_entry(r)) {
        ovnha_sync_standing_event(r, OVNHA_ON_REMOVAL_HEARD);
    } else if (ovnha_resident_is_serving(r)) {
        ovnha_sync_standing_event(r, OVNHA_ON_SERVING);
    } else if (ovnha_sync_is_confirmed_in_record(r) && is_listed_by_active(r)) {
        ovnha_sync_standing_event(r, OVNHA_ON_LISTED);
    }
    watch_lag(r);
    ovnha_sync_store_standing(r);
    ovnha_sync_save_withdrawal(r, 0);
}

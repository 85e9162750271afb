/* SPDX-License-Identifier: Apache-2.0 */
/* One turn of the helper: all that it sees to, in its order. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/messages.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"

/* Between looks: while all is as it should be; when something has happened lately, and
 * its consequences are to be seen; and while something is awaited: a token to be read
 * back, a record to be kept.  A look, and the beats that come with it, cost 0.7 ms of a
 * processor. */
#define CALM_MS    1000
#define STIRRED_MS 500
#define BUSY_MS    20

#define CONFIRMED_SOON_MS 3000

static bool is_awaiting(const struct resident *r)
{
    /* One that does not come soon does not come sooner by being looked for often. */
    const bool awaits_confirmation =
        ovnha_instance_attachment(r)[0] && !ovnha_instance_is_confirmed(r) &&
        !ovnha_deadline_passed(ovnha_instance_attached_at(r) + CONFIRMED_SOON_MS,
                               ovnha_now());

    return ovnha_roles_promotion_pending(r) || r->core->exit.request ||
           awaits_confirmation || ovnha_resident_awaits_handover(r) ||
           ovnha_resident_awaits_clients(r) || ovnha_synchronous_is_recovering(r) ||
           ovnha_peers_owes_streams(r) || ovnha_peers_delays_clients(r) ||
           ovnha_sync_is_storing(r);
}

static int until_next_look(struct resident *r, bool busy)
{
    if (busy || is_awaiting(r)) {
        r->base->stirred_at = ovnha_now();
        return BUSY_MS;
    }
    return ovnha_resident_is_stirred(r) ? STIRRED_MS : CALM_MS;
}

static const char *phase_to_str(enum resident_phase phase)
{
    static const char *const names[] = {
        [RESIDENT_HELD] = "replication paused", [RESIDENT_FOLLOWING] = "replicating",
        [RESIDENT_PROMOTING] = "promoting",     [RESIDENT_SERVING] = "active",
        [RESIDENT_HANDING_OVER] = "switchover", [RESIDENT_RESTARTING] = "restarting",
        [RESIDENT_LEAVING] = "stopping"};

    return names[phase];
}

static void note_phase(struct resident *r)
{
    const enum resident_phase phase = ovnha_resident_phase(r);

    if (phase != r->core->phase) {
        qb_log(LOG_INFO, "state changed to '%s' (was '%s')",
               phase_to_str(phase),
               phase_to_str(r->core->phase));
        r->core->phase = phase;
    }
}

/*
 * The parts of a turn, in their order: each acts on what those before it have found out.
 */

/* What all else goes by.  The connections' positions are of before the look, or a replica
 * that has just read on would seem to lag. */
static void look(struct resident *r)
{
    ovnha_view_keep(r);
    ovnha_peers_gather_evidence(r);
    ovnha_resident_sample_streams(r);
    ovnha_synchronous_sample_stamps(r);
    if (ovnha_reporting_is_asked(r)) {
        ovnha_resident_look(r);
    } else {
        ovnha_resident_look_routinely(r);
    }
    ovnha_instance_service_observed(r, ovnha_resident_is_seen_serving(r));
    note_phase(r);
    ovnha_journal_watch(r);
    ovnha_role_history_observe(r);
}

/* A dead server comes first: clients wait, and so do operations, for what it has in its
 * file. */
static void keep_servers(struct resident *r)
{
    ovnha_resident_watch_servers(r);
    ovnha_resident_keep_clients(r);
    ovnha_relay_clients_run(r);
    ovnha_resident_recover(r);
    ovnha_resident_restart_replica(r);
    ovnha_resident_resume(r);
    ovnha_replica_gates_supervise(r);
    ovnha_synchronous_supervise(r);
    ovnha_resident_keep_northd(r);
    ovnha_resident_keep_calls(r);
    ovnha_feeders_supervise(r);
    ovnha_resident_keep_load_order(r);
    ovnha_resident_keep_link(r);
    ovnha_local_clients_supervise(r);
}

/* The record's rules ask who is there, and who may have a copy. */
static void learn_of_others(struct resident *r)
{
    ovnha_resident_check_ring(r);
    ovnha_membership_watch_witness(r);
    ovnha_sync_review_peers(r);
    ovnha_sync_obey_announcements(r);
    ovnha_takeover_watch_carrier(r);
    ovnha_takeover_watch_readiness(r);
    ovnha_reachability_run(r);
    ovnha_resident_live_through(r);
    /* A node without a record takes one only from who serves. */
    if (ovnha_peers_told_serving(r) != ovnha_resident_is_serving(r)) {
        ovnha_resident_tell(r);
    }
    ovnha_resident_keep_members(r);
    ovnha_resident_keep_placement(r);
}

/* A child publishes the score while the record is kept up.  True: look again soon. */
static bool keep_record(struct resident *r)
{
    ovnha_resident_share_record(r);
    ovnha_resident_beat(r);
    ovnha_messages_tell_changes(r);
    ovnha_resident_tell_where(r);
    ovnha_resident_publish_if_changed(r);
    ovnha_roles_keep_address(r);
    ovnha_roles_hold_off_peer(r);
    const bool busy = ovnha_resident_keep_service(r) || ovnha_resident_keep_up(r);

    ovnha_resident_restore_marker(r);
    ovnha_resident_replace_stale_attempt(r);
    return busy;
}

/* What waits for what the record says now. */
static void answer(struct resident *r)
{
    ovnha_resident_check_promotion(r);
    ovnha_resident_check_handover(r);
    ovnha_resident_update_gates(r);
    ovnha_reporting_time_waits(r);
    ovnha_reporting_answer(r);
    ovnha_resident_check_exit(r);
}

static void tidy_up(struct resident *r)
{
    ovnha_resident_watch_files(r);
    ovnha_verify_run(r);
    ovnha_feeder_answers_expire(r);
    ovnha_storage_update_inheritance(r, ovnha_synchronous_awaits_replica(r),
                                     ovnha_synchronous_may_leak(r));
    ovnha_resident_settle_aside(r);
    ovnha_resident_watch_certificate(r);
    ovnha_synchronous_audit(r);
    ovnha_synchronous_probe(r);
    ovnha_resident_write_attributes(r);
    ovnha_journal_watch(r);
    ovnha_role_history_run(r);
    ovnha_journal_write(r);
    ovnha_reporting_watch_northd(r);
}

void ovnha_resident_turn(struct resident *r)
{
    r->base->woken = false;
    r->base->turn_at = 0;
    if (ovnha_membership_lacks_corosync(r)) {
        if (!ovnha_membership_awaits_provider(r)) {
            ovnha_resident_stop_without_corosync(r);
        }
        ovnha_journal_watch(r);
        ovnha_role_history_observe(r);
        ovnha_reporting_refuse(r);
        ovnha_resident_check_exit(r);
        ovnha_resident_turn_by(r, ovnha_deadline_after(ovnha_now(), CALM_MS));
        return;
    }
    look(r);
    if (!r->core->exit.votes_until) {
        keep_servers(r);
    }
    learn_of_others(r);
    const bool busy = keep_record(r);

    answer(r);
    ovnha_membership_end_interruption(r);
    if (!r->core->exit.votes_until) {
        tidy_up(r);
    }
    if (!r->base->woken) {
        ovnha_resident_turn_by(r, ovnha_deadline_after(ovnha_now(), until_next_look(r, busy)));
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The helper's end: not before the record can do without this copy. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/stall.h>

#include "agent/base/helper_client.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* A stop waits this long for the record to do without the copy that was stopped. */
#define GOODBYE_MS 3000

/* Enough for a delayed restart of the active node's daemon, or for its next monitor. */
#define RETURN_MS 20000

/* Pacemaker promotes only after all stops.  If that promotion needs this node's vote, the
 * daemon outlives the stop by at most VOTE_MS.  The stop first waits PEERS_MS for the
 * others to stop too. */
#define VOTE_MS  60000
#define PEERS_MS 1000

/* Whether the record still has to do with this node. */
static bool is_named(const struct resident *r)
{
    const char *node = ovnha_instance_node(r);

    return ovnha_repl_listing(ovnha_sync_record(r), node) != OVNHA_LISTING_ABSENT ||
           ovnha_voters_find_id(&ovnha_sync_record(r)->voters,
                                ovnha_membership_voter_id(r)) ||
           ovnha_voters_find_id(&ovnha_sync_record(r)->before,
                                ovnha_membership_voter_id(r));
}

/* Whether the active is about to record that this copy, which nobody runs any more,
 * left, and that this node is no member meanwhile.  If we did not stay to keep that,
 * those that are left could not strike us out, and would have to wait for us after every
 * restart.  Its helper may have died, and another one come soon. */
static bool is_being_struck_out(struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return ovnha_resident_quorum(r) == OVNHA_YES &&
           ovnha_instance_condition(r) == OVNHA_COPY_STOPPED && active &&
           (active->state.present || active->beat.serves) && is_named(r);
}

/* A daemon that starts after this one has gone never learns of the stop.  With two voters,
 * its gates would then hold all clients until this replica returns. */
static void await_active_daemon(struct resident *r)
{
    struct resident_exit *exit = &r->core->exit;

    if (exit->request && ovnha_synchronous_is_on(r) && is_being_struck_out(r) &&
        ovnha_sync_record(r)->voters.n <= 2 && !ovnha_peers_active(r)->state.present) {
        const ovnha_msec at = ovnha_deadline_after(ovnha_now(), GOODBYE_MS);

        exit->at = at < exit->limit ? at : exit->limit;
    }
}

/* Of two nodes, the other one cannot wait for what this one promises once it is gone: the
 * node may stay a member of the cluster. */
static void say_goodbye(struct resident *r)
{
    r->core->exit.stopped = ovnha_instance_condition(r) == OVNHA_COPY_STOPPED;
    if (r->core->exit.stopped) {
        ovnha_sync_note_stop(r);
        ovnha_resident_tell(r);
    }
}

/* It has not come to that, and clients write on to the active: this copy must not be
 * taken for one that has everything. */
static void withdraw_if_unrecorded(struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if ((is_being_struck_out(r) && active->beat.serves) ||
        (ovnha_instance_condition(r) == OVNHA_COPY_STOPPED &&
         ovnha_decision(r)->holder_untracked_at)) {
        ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_STOPPED);
    }
}

/* A server that has died is being started again: that is not for a new helper to begin
 * anew. */
static bool is_restarting(const struct resident *r)
{
    return ovnha_resident_is_restarting(r) &&
           !ovnha_deadline_passed(r->core->exit.at, ovnha_now());
}

/* Its directory was cleared: what operations start then is another helper, and two would
 * write one record. */
static void end_if_lost(struct resident *r)
{
    if (!ovnha_control_server_is_found(r->core->server)) {
        qb_log(LOG_ERR,
               "exiting: the control socket was removed, or replaced by another daemon");
        qb_loop_stop(r->loop);
    }
}

void ovnha_resident_check_exit(struct resident *r)
{
    struct resident_exit *exit = &r->core->exit;
    const bool is_needed = exit->leaving && exit->may_vote && ovnha_peers_need_vote(r);
    const bool votes = is_needed && !ovnha_resident_serving_peer(r) &&
                       !ovnha_decision(r)->holder_untracked_at;

    end_if_lost(r);
    if (exit->votes_until && !exit->request &&
        (!(is_needed || is_being_struck_out(r)) ||
         ovnha_deadline_passed(exit->votes_until, ovnha_now()))) {
        qb_loop_stop(r->loop);
    }
    await_active_daemon(r);
    /* A score that arrives after the stop's own would outlive it. */
    if (r->core->exit.request && !ovnha_pacemaker_published(r)->is_pending && !is_restarting(r) &&
        (votes ? ovnha_deadline_passed(exit->at - GOODBYE_MS + PEERS_MS, ovnha_now())
               : exit->votes_until || !is_being_struck_out(r) ||
                     ovnha_deadline_passed(exit->at, ovnha_now()))) {
        if (!r->core->exit.keeps_feeders) {
            ovnha_feeders_release(r);
        }
        if (ovnha_sync_is_storing(r)) { /* not for a write that has timed out */
            ovnha_sync_await_storing(r);
        }
        withdraw_if_unrecorded(r);
        ovnha_sync_save_withdrawal(r, OVNHA_BUSY_MAX_MS);
        if (!ovnha_sync_is_unsaved(r)) {
            ovnha_final_state_save(r);
        }
        say_goodbye(r);
        if (votes) {
            qb_log(LOG_NOTICE, "the instance has stopped; the daemon stays to vote on "
                               "the next promotion");
            ovnha_core_release_databases(r);
            exit->votes_until = ovnha_deadline_after(ovnha_now(), VOTE_MS);
        } else {
            qb_loop_stop(r->loop);
        }
        ovnha_resident_reply(&exit->request, votes ? OVNHA_DAEMON_VOTES : "");
    }
}

void ovnha_resident_begin_exit(struct resident *r, struct ovnha_request *request,
                               long patience_ms)
{
    if (!r->core->exit.request) {
        r->core->exit.limit = ovnha_deadline_after(
            ovnha_now(),
            patience_ms > 0 && patience_ms < RETURN_MS ? (int)patience_ms : RETURN_MS);
        r->core->exit.at = ovnha_deadline_after(ovnha_now(), GOODBYE_MS);
    }
    ovnha_resident_refuse(&r->core->exit.request,
                          "the ovnha daemon was asked to exit a second time, and answers "
                          "only the later request");
    r->core->exit.request = request;
    ovnha_resident_look(r);
    r->core->exit.leaving = ovnha_instance_condition(r) == OVNHA_COPY_STOPPED;
    if (r->core->exit.leaving) {
        ovnha_sync_note_stop(r);
    }
    ovnha_resident_tell(r);
    ovnha_resident_beat(r);
    ovnha_resident_check_exit(r);
}

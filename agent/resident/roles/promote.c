/* SPDX-License-Identifier: Apache-2.0 */
/* A promotion as the record has it: an attempt, and later that it is open.
 *
 * The attempt is a ballot.  It is made from the newest record that was heard, above every
 * counter that was, and answered only when it counts: by then a majority has promised to
 * keep no generation of an earlier attempt, and no earlier one can open any more.  Each
 * attempt has an id of its own, also after one that broke off.  The marker which that one
 * may have left in the databases names the generation before, too, and stays valid. */

#include "private.h"

#include <assert.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"

/* What was not seen to count is nothing to go on from. */
static void give_up(struct resident *r, const char *why)
{
    memset(&r->roles->promotion, 0, sizeof r->roles->promotion);
    ovnha_resident_refuse(&r->roles->promoting, why);
}

void ovnha_resident_check_promotion(struct resident *r)
{
    struct ovnha_duty_facts facts;

    if (!r->roles->promoting) {
        return;
    }
    ovnha_resident_duty_facts(r, &facts);
    if (!ovnha_request_is_awaited(r->roles->promoting)) {
        give_up(r, "the caller has disconnected");
    } else if (!ovnha_repl_same(ovnha_sync_record(r), &r->roles->promotion)) {
        give_up(r, "the replication state changed during the promotion");
    } else if (ovnha_repl_is_committed(&facts) && !ovnha_sync_is_superseded(r)) {
        ovnha_synchronous_record_changed(r, &facts);
        ovnha_resident_reply(&r->roles->promoting, "");
    } else if (facts.quorate == OVNHA_NO) {
        give_up(r, "quorum was lost during the promotion");
    }
}

typedef enum ovnha_result make_record(struct resident *r,
                                      const struct ovnha_repl_state *fresh,
                                      struct ovnha_err *err);

/* Until it counts, nothing is done that rests on it. */
static void record(struct resident *r, make_record *make,
                   const struct ovnha_repl_state *fresh, struct ovnha_request *request)
{
    struct ovnha_err err;

    give_up(r, "this promotion was superseded by another promotion request on this node");
    if (make(r, fresh, &err) != OVNHA_OK) {
        ovnha_request_refuse(request, err.text);
        return;
    }
    r->roles->promotion = *fresh;
    r->roles->promoting = request;
    ovnha_peers_gather_evidence(r);
    ovnha_resident_check_promotion(r);
}

/* False: may not, and `why` says so. */
static bool make_attempt(struct resident *r, struct ovnha_repl_state *fresh,
                         struct ovnha_err *why)
{
    static const struct ovnha_order_facts attempt = {OVNHA_PROMOTE, .is_attempt = true};
    const struct ovnha_promotion_facts *facts = ovnha_sync_judgement(r);
    char uuid[OVNHA_UUID_SIZE];

    ovnha_decision_make(r, &attempt);
    const bool may = ovnha_decision(r)->response == OVNHA_RESPONSE_RUN;

    if (may && ovnha_promotion_newest(facts, fresh)) {
        ovnha_resident_make_uuid(uuid);
        ovnha_promotion_first_voters(facts, fresh);
        ovnha_repl_attempt(fresh, ovnha_instance_node(r), uuid);
        ovnha_repl_attempt_above(fresh, ovnha_promotion_counter(facts));
    }
    ovnha_text_copy(why->text, sizeof why->text, ovnha_decision(r)->row.response.reason);
    return may;
}

void ovnha_resident_attempt(struct resident *r, struct ovnha_request *request)
{
    struct ovnha_repl_state fresh;
    struct ovnha_err err;

    ovnha_resident_look(r);
    const enum ovnha_result result = ovnha_resident_read_shared(r, &err);

    ovnha_sync_await_storing(r);
    if (result != OVNHA_OK || !make_attempt(r, &fresh, &err)) {
        qb_log(LOG_WARNING, OVNHA_LINE_MAY_NOT, err.text);
        ovnha_request_refuse(request, err.text);
        return;
    }
    assert(strcmp(fresh.attempt_node, ovnha_instance_node(r)) == 0);
    qb_log(LOG_NOTICE, OVNHA_LINE_MAY, err.text);
    record(r, ovnha_resident_replace_record, &fresh, request);
}

/* A restore writes through the gates, so the listed replicas have it.  Without gates, a
 * replica is promotable only when it has confirmed the restored data. */
static void carry_replicas(struct resident *r, bool was_handed_over,
                           struct ovnha_repl_state *opened)
{
    const char *barrier = was_handed_over ? ovnha_final_state_barrier(r)
                                          : ovnha_roles_last_barrier(r);
    const bool continues = ovnha_resident_is_restarting(r) ||
                           strcmp(r->roles->outbidding, opened->generation.uuid) == 0;

    if (continues || ovnha_resident_is_promoting(r)) {
        ovnha_resident_carry_replicas(r, continues, barrier, opened);
    } else if (ovnha_peers_lag_never_bars(r)) {
        ovnha_resident_carry_replicas(r, false, "", opened);
    }
}

/* A gate awaits every listed node, and this one has lost nothing since. */
static bool has_all_confirmed(const struct resident *r)
{
    return ovnha_repl_is_listed(&r->roles->promotion, ovnha_instance_node(r)) &&
           ovnha_sync_is_unbroken(r) && !ovnha_storage_is_replaced(r);
}

/* From the very record that the attempt was: any later one may have been made without
 * what this copy holds. */
void ovnha_resident_open(struct resident *r, struct ovnha_request *request)
{
    struct ovnha_repl_state fresh = r->roles->promotion;
    struct ovnha_err err;

    if (!r->roles->promotion.attempt_node[0] || r->roles->promoting) {
        ovnha_request_refuse(request,
                             "this node has no promotion attempt to complete: see 'ovnha "
                             "status'");
        return;
    }
    if (!ovnha_repl_same(ovnha_sync_record(r), &r->roles->promotion) ||
        !ovnha_sync_may_replace_shared(r, &r->roles->promotion)) {
        (void)ovnha_fail(
            &err, OVNHA_ERR_CONFLICT,
            "a newer replication state from %s superseded this promotion: see 'ovnha "
            "status'",
            ovnha_sync_record(r)->attempt_node[0] ? ovnha_sync_record(r)->attempt_node
                                                  : ovnha_sync_record(r)->active);
        ovnha_request_refuse(request, err.text);
        return;
    }
    const char *parent = r->roles->promotion.generation.uuid;
    /* An earlier daemon stored the handover, and no power loss has shortened the files. */
    const bool was_handed_over = ovnha_sync_judgement(r)->complete ||
                                 (ovnha_final_state_barrier(r)[0] &&
                                  ovnha_sync_is_unbroken(r) && !ovnha_storage_is_replaced(r));
    const bool has_all_of_parent =
        parent[0] &&
        (was_handed_over || strcmp(r->roles->handover.completed_in, parent) == 0);
    /* Only the barrier tells the former active node that its disk was not reverted.
     * Without it, that node needs the hashes that are stored after a failover. */
    const bool is_complete = has_all_of_parent && !ovnha_final_state_lacks_barrier(r);

    if (is_complete && ovnha_resident_write_complete(r, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING,
               "cannot mark the switchover as complete in the databases: %s", err.text);
    }
    ovnha_storage_publish_inheritance(r, r->roles->promotion.attempt.uuid,
                                      has_all_confirmed(r));
    ovnha_resident_note_change(r);
    ovnha_history_add_ancestor(&fresh, ovnha_instance_marks(r)[0].barrier);
    ovnha_repl_open(&fresh);
    /* A new generation starts with only its active node in sync. */
    assert(fresh.in_sync.n == 1 && ovnha_repl_is_listed(&fresh, fresh.active));
    ovnha_sync_note_opening(r);
    carry_replicas(r, was_handed_over, &fresh);
    if (fresh.in_sync.n > 1) {
        /* They must be able to withdraw if this daemon stops right after the record. */
        ovnha_resident_tell_beat(r);
    }
    record(r, ovnha_resident_open_record, &fresh, request);
}

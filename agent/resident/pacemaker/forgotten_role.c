/* SPDX-License-Identifier: Apache-2.0 */
/* Has the response to each operation decided, and reminds Pacemaker of a role that it has
 * forgotten. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/operation/role_probe.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* A promote needs the CIB, which may be restarting. */
#define CIB_MS 5000

#define REMIND_MS     5000
#define REMINDERS_MAX 3

/* An operation that can change the role needs the CIB as it was when it arrived.  Before
 * the first generation, a monitor can too. */
static bool awaits_view(struct resident *r, const struct resident_call *call)
{
    const bool promotes = call->operation.action == OVNHA_PROMOTE;
    const bool may_demote = call->is_order && call->operation.action == OVNHA_MONITOR &&
                            !call->expects_promoted && ovnha_pacemaker_holds_role(r);

    if (!promotes && !may_demote && ovnha_repl_exists(ovnha_sync_record(r))) {
        return false;
    }
    const enum ovnha_tristate has_view = ovnha_view_await_since(r, call->called_at);

    return has_view == OVNHA_UNKNOWN ||
           (has_view == OVNHA_NO && promotes &&
            !ovnha_deadline_passed(call->called_at + CIB_MS, ovnha_now()));
}

/* The fencing that Pacemaker has waited for shows only in a view that is newer than the
 * promote.  A slow CIB gets half of the timeout, and the promote then stalls. */
static bool awaits_slow_view(const struct resident *r, struct resident_call *call)
{
    if (call->operation.action != OVNHA_PROMOTE || !ovnha_view(r)->is_slow) {
        return false;
    }
    if (ovnha_view(r)->read_at >= call->called_at) {
        return false;
    }
    if (call->is_order && ovnha_deadline_passed(call->patience, ovnha_now())) {
        call->has_stalled = true;
    }
    return !call->has_stalled;
}

enum ovnha_response ovnha_pacemaker_review(struct resident *r, struct resident_call *call)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const bool is_delayed = awaits_slow_view(r, call);
    const struct ovnha_order_facts order = {
        .action = call->operation.action,
        .is_ordered = call->is_order,
        .is_probe = call->is_probe,
        .is_manual = call->operation.is_manual,
        .expects_promoted = call->expects_promoted,
        .is_overdue = ovnha_deadline_passed(call->patience, ovnha_now()),
        .has_claimed = call->claims != 0,
        .has_stalled = call->has_stalled,
        .has_yielded = r->pacemaker->calls.has_yielded,
        .awaits_view = awaits_view(r, call) || is_delayed};

    if (!order.awaits_view &&
        (order.action == OVNHA_PROMOTE || !ovnha_repl_exists(record))) {
        ovnha_resident_look(r);
        ovnha_sync_obey_shared(r);
        ovnha_resident_live_through(r);
    }
    ovnha_decision_make(r, &order);
    const enum ovnha_response response = decision->response;
    const bool is_candidate = decision->verdict.candidacy == OVNHA_MAY;
    const bool skips_promote =
        response == OVNHA_RESPONSE_SKIP && order.action == OVNHA_PROMOTE;

    if (response == OVNHA_RESPONSE_CLAIM && !call->claims) {
        qb_log(LOG_NOTICE, "asking %s to hand over before the promotion", record->active);
    } else if (skips_promote && *ovnha_storage_hung_disk(r)) {
        qb_log(LOG_NOTICE, "skipping the promotion: %s", ovnha_storage_hung_disk(r));
    } else if (skips_promote) {
        qb_log(LOG_NOTICE, "skipping the promotion: %s %s",
               is_candidate ? record->active : "this node",
               is_candidate ? "is still active" : decision->verdict.reason);
    } else if (response == OVNHA_RESPONSE_DEMOTE) {
        qb_log(LOG_NOTICE, "%s",
               call->has_stalled
                   ? "abandoning the promotion, which lacks votes or the CIB"
                   : "demoting: Pacemaker monitors this instance as unpromoted");
        call->operation.action = OVNHA_DEMOTE; /* both succeed with the same exit code */
        ovnha_text_copy(call->operation.name, sizeof call->operation.name, "demote");
    }
    call->claims = response == OVNHA_RESPONSE_CLAIM ? record->generation.counter : 0;
    return response;
}

/* A demote that has failed is not repeated. */
void ovnha_pacemaker_say_demote_need(struct resident *r, struct ovnha_request *request)
{
    const bool is_needed = ovnha_pacemaker_holds_role(r) &&
                           ovnha_decision(r)->sound_role == OVNHA_ROLE_ACTIVE;

    ovnha_request_reply(request, is_needed ? "true" : "false");
}

static enum ovnha_result remind(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;

    return ovnha_reprobe_if_forgotten(r->context, call->err);
}

/* Pacemaker stops the virtual IP if it has forgotten the role, and cannot repeat the
 * promotion of an unmanaged instance. */
void ovnha_pacemaker_remind_of_role(struct resident *r)
{
    static const struct ovnha_task_class task = {.name = "ovnha-reprobe", .run = remind};
    struct resident_calls *calls = &r->pacemaker->calls;
    struct ovnha_task_outcome outcome;

    if (ovnha_task_take(&calls->reminder, &outcome, NULL) &&
        outcome.result != OVNHA_ERR_UNAVAILABLE) {
        calls->n_reminders++;
        qb_log(
            LOG_NOTICE,
            "Pacemaker has forgotten that this unmanaged instance is active; requesting a probe: %s",
            outcome.result == OVNHA_OK ? "done" : outcome.err.text);
    }
    if (ovnha_resident_phase(r) != RESIDENT_SERVING || !ovnha_view_is_unmanaged(r) ||
        ovnha_client_address_is_here(ovnha_instance_settings(r)->master_ip)) {
        calls->remind_at = 0;
        calls->n_reminders = 0;
    } else if (calls->n == 0 && calls->n_reminders < REMINDERS_MAX &&
               !ovnha_task_is_pending(&calls->reminder) &&
               ovnha_deadline_passed(calls->remind_at, ovnha_now()) &&
               ovnha_task_start(&calls->reminder, &task, r, NULL) == OVNHA_OK) {
        calls->remind_at = ovnha_deadline_after(ovnha_now(), REMIND_MS);
    }
}

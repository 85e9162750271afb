/* SPDX-License-Identifier: Apache-2.0 */
/* Applies libovnha/rules/role_holder.h to the operations and the score of this instance.
 */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/host/operation/role_probe.h"
#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"

/* Pacemaker moves the virtual IP for each promotion, so a claim that the holder has
 * ignored is not repeated sooner. */
#define STAY_MS 300000

#define REMIND_MS     5000
#define REMINDERS_MAX 3

static enum ovnha_role role_if_healthy(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    const enum ovnha_role role = facts->memory.role;
    const bool is_healthy = role == OVNHA_ROLE_ACTIVE
                                ? ovnha_resident_is_serving(r)
                                : ovnha_instance_condition(r) == OVNHA_COPY_BACKUP;

    return is_healthy || ovnha_busy_role(facts) == role ? role : OVNHA_ROLE_UNKNOWN;
}

static struct old_ovnha_order_facts gather(struct resident *r,
                                           const struct resident_call *call)
{
    const struct resident_calls *calls = &r->pacemaker->calls;
    struct old_ovnha_order_facts facts = {
        .action = call->operation.action,
        .expects_promoted = call->expects_promoted,
        .is_overdue = ovnha_deadline_passed(call->patience, ovnha_now()),
        .role = role_if_healthy(r),
        .is_candidate = ovnha_instance_facts(r)->lineage.candidacy == OVNHA_MAY,
        .is_succeeded = calls->has_yielded ||
                        strcmp(ovnha_sync_record(r)->active, ovnha_instance_node(r)) != 0,
        .is_mistaken = calls->is_mistaken,
        .holder = r->pacemaker->holder.facts};

    facts.is_managed = !ovnha_view_is_unmanaged(r);
    return facts;
}

enum old_response ovnha_pacemaker_review(struct resident *r, struct resident_call *call)
{
    if (!call->is_order) {
        return OLD_RESPONSE_RUN;
    }
    const struct old_ovnha_order_facts facts = gather(r, call);
    const enum old_response response = ovnha_order_respond(&facts);
    const char *active = ovnha_sync_record(r)->active;

    if (facts.action == OVNHA_MONITOR && facts.role == OVNHA_ROLE_ACTIVE &&
        !facts.expects_promoted &&
        ovnha_view_await_since(r, call->called_at) == OVNHA_UNKNOWN) {
        return OLD_RESPONSE_WAIT;
    }
    r->pacemaker->calls.is_mistaken = ovnha_order_leaves_mistaken(&facts);
    if (response == OLD_RESPONSE_CLAIM && !call->claims) {
        qb_log(LOG_NOTICE, "asking %s to hand over before the promotion", active);
    } else if (response == OLD_RESPONSE_SKIP && facts.action == OVNHA_PROMOTE) {
        qb_log(LOG_NOTICE, "skipping the promotion: %s %s",
               facts.is_candidate ? active : "this node",
               facts.is_candidate ? "is still active"
                                  : ovnha_instance_facts(r)->lineage.reason);
    } else if (response == OLD_RESPONSE_DEMOTE) {
        qb_log(LOG_NOTICE, "demoting: Pacemaker monitors this instance as unpromoted");
        call->operation.action = OVNHA_DEMOTE; /* both succeed with the same exit code */
        ovnha_text_copy(call->operation.name, sizeof call->operation.name, "demote");
    }
    if (call->claims && facts.is_overdue) {
        r->pacemaker->holder.stays_until = ovnha_deadline_after(ovnha_now(), STAY_MS);
    }
    call->claims =
        response == OLD_RESPONSE_CLAIM ? ovnha_sync_record(r)->generation.counter : 0;
    return response;
}

void ovnha_pacemaker_withhold_score(const struct resident *r,
                                    struct ovnha_eligibility *eligibility)
{
    const bool stays =
        ovnha_holder_judge(&r->pacemaker->holder.facts) == OLD_HOLDER_STAYS;

    if ((stays || r->pacemaker->calls.is_mistaken) &&
        eligibility->score > OVNHA_SCORE_NEVER &&
        eligibility->score < OVNHA_SCORE_ACTIVE) {
        eligibility->score = OVNHA_SCORE_NEVER;
        snprintf(eligibility->reason, sizeof eligibility->reason,
                 stays ? "leaves the role to %.128s, which Pacemaker cannot demote"
                       : "is promoted only in Pacemaker; the last active node is %.128s",
                 ovnha_sync_record(r)->active);
    }
}

/* A demote that has failed is not repeated. */
void ovnha_pacemaker_say_demote_need(struct resident *r, struct ovnha_request *request)
{
    const bool is_needed =
        ovnha_pacemaker_holds_role(r) && role_if_healthy(r) == OVNHA_ROLE_ACTIVE;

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

/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the old stages with the new decision, which has no effect yet.  With
 * OVNHA_TEST_COMPARE, prints each difference. */
#include "private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/resident/core.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "agent/resident/takeover.h"

static void expect(const struct resident *r, const char *what, long long old,
                   long long new)
{
    const struct ovnha_role_decision *d = ovnha_decision(r);

    if (old != new && getenv("OVNHA_TEST_COMPARE")) {
        fprintf(stderr, "DIFFERS %s: old %lld, new %lld (%s, %s, %s) @ %s %lld\n", what,
                old, new, d->row.verdict, d->row.score, d->row.publication,
                ovnha_instance_node(r), (long long)ovnha_now());
    }
}

static void compare_roles(struct resident *r, const struct ovnha_role_decision *d)
{
    expect(r, "serving", ovnha_resident_is_serving(r), d->role == OVNHA_NODE_SERVING);
    expect(r, "silent", ovnha_resident_is_silent(r), d->role == OVNHA_NODE_SILENT);
    expect(r, "may-write", ovnha_resident_may_write(r), d->role >= OVNHA_NODE_WRITABLE);
    expect(r, "holder", ovnha_holder_judge(&r->pacemaker->holder.facts), d->holder);
    expect(r, "holder-serves", ovnha_pacemaker_holder_serves(r), d->holder_serves);
    expect(r, "probes", ovnha_holder_needs_probe(&r->pacemaker->holder.facts),
           d->probes_holder);
    expect(r, "untracked", ovnha_pacemaker_holder_untracked_at(r),
           d->holder_untracked_at);
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        expect(r, "impeded", ovnha_takeover_is_impeded(r, p), d->is_impeded[p]);
    }
}

void ovnha_compare_score(struct resident *r, bool has_judged,
                         const struct ovnha_eligibility *score, bool publishes)
{
    const struct ovnha_role_decision *d = ovnha_decision(r);
    const struct ovnha_role_memory *memory = ovnha_decision_memory(r);
    const struct ovnha_lineage_facts *old = &ovnha_instance_facts(r)->lineage;
    bool *was_early = &r->pacemaker->score.was_early;

    if (getenv("OVNHA_TEST_COMPARE") && ovnha_now() % 1000 == 0) {
        fputs("COMPARED\n", stderr);
    }
    compare_roles(r, d);
    if (*was_early && !publishes && !r->pacemaker->score.is_publishing) {
        expect(r, "publishes a turn later", 0, 1);
    }
    *was_early = !publishes && d->publication == OVNHA_PUBLISH_SCORE;
    expect(r, "publishes", publishes, d->publication == OVNHA_PUBLISH_SCORE);
    if (has_judged) {
        expect(r, "verdict", old->candidacy, d->verdict.candidacy);
        expect(r, "preferred", old->preferred, d->verdict.preferred);
        expect(r, "first", old->first, d->verdict.first);
        expect(r, "reason", 0, strcmp(old->reason, d->verdict.reason) != 0);
        expect(r, "code", ovnha_sync_reason(r), d->code);
        expect(r, "awaited", (long long)ovnha_pacemaker_n_awaited(r),
               (long long)d->verdict.n_awaited);
        expect(r, "candidate", ovnha_sync_is_candidate(r), memory->is_candidate);
        expect(r, "ineligible", ovnha_sync_is_ineligible(r), memory->is_ineligible);
    }
    if (score) {
        expect(r, "score", score->score, d->score.score);
        expect(r, "score-reason", 0, strcmp(score->reason, d->score.reason) != 0);
        expect(r, "withheld", ovnha_takeover_is_withheld(r),
               d->takeover.cause == OVNHA_FAILED_CLIENTS);
        expect(r, "blocks", ovnha_takeover_blocks_successor(r), d->blocks_successor);
        expect(r, "leaving", ovnha_takeover_is_leaving(r),
               memory->given_up[0] &&
                   strcmp(memory->given_up, ovnha_sync_record(r)->generation.uuid) == 0);
    }
}

void ovnha_compare_order(struct resident *r, const struct resident_call *call)
{
    const struct ovnha_order_facts order = {
        .action = call->operation.action,
        .is_ordered = call->is_order,
        .is_probe = call->is_probe,
        .is_manual = call->operation.is_manual,
        .expects_promoted = call->expects_promoted,
        .is_overdue = ovnha_deadline_passed(call->patience, ovnha_now()),
        .has_claimed = call->claims != 0,
        .has_yielded = r->pacemaker->calls.has_yielded};

    ovnha_decision_make(r, &order);
}

void ovnha_compare_response(struct resident *r, int response)
{
    const struct ovnha_role_decision *d = ovnha_decision(r);

    expect(r, d->row.response, response, d->response);
    expect(r, "mistaken", r->pacemaker->calls.is_mistaken,
           ovnha_decision_memory(r)->is_mistaken);
}

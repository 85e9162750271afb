/* SPDX-License-Identifier: Apache-2.0 */
/* Applies the takeover rule to this node's score, and explains the result. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"

static const char *name_of(const struct resident *r, int p)
{
    return ovnha_peers_at(r, (size_t)p)->state.node;
}

/*
 * The decision.
 */

/* Once the node gives way, Pacemaker stops the virtual IP and demotes it.  A score that
 * returned in the meantime would have it promoted again. */
static bool has_role(const struct resident *r)
{
    return ovnha_resident_may_acknowledge(r) && !ovnha_takeover_is_leaving(r);
}

/* A promotion needs a majority of the voters to store the replication state. */
static bool is_needed_as_voter(const struct resident *r)
{
    const struct ovnha_voters *voters = &ovnha_sync_record(r)->voters;

    return !ovnha_resident_can_vote(r) && ovnha_resident_may_acknowledge(r) &&
           voters->n > 0 && !ovnha_peers_can_commit(r, voters);
}

/* Pacemaker is asked only about a peer that would otherwise be the successor. */
static struct ovnha_takeover find_successor(struct resident *r,
                                            struct ovnha_takeover_facts *facts)
{
    bool was_asked[OVNHA_NODES_MAX] = {false};
    struct ovnha_takeover result = ovnha_takeover_decide(facts);

    while (result.successor != OVNHA_NO_PEER && !was_asked[result.successor]) {
        const size_t p = (size_t)result.successor;

        was_asked[p] = true;
        facts->peer[p].impediments |= ovnha_takeover_ask_pacemaker(
            r, p, has_role(r) ? FORECAST_FRESH : FORECAST_NONE);
        result = ovnha_takeover_decide(facts);
    }
    return result;
}

static struct ovnha_takeover decide(struct resident *r, int score,
                                    struct ovnha_takeover_facts *facts)
{
    const struct ovnha_vacancy_facts vacancy = {
        .attempt = ovnha_repl_counter(ovnha_sync_record(r)),
        .has_role =
            ovnha_resident_may_acknowledge(r) || ovnha_resident_awaits_handover(r),
        .peer_serves = ovnha_resident_serving_peer(r) != NULL};

    ovnha_takeover_gather(r, facts);
    facts->score = score;
    const struct ovnha_takeover found = find_successor(r, facts);

    facts->must_stay =
        ovnha_vacancy_observe(&r->takeover->vacancy, &vacancy, &found, ovnha_now()) ||
        is_needed_as_voter(r);
    return ovnha_takeover_decide(facts);
}

/*
 * The explanations.
 */

static void explain_score(const struct resident *r, const struct ovnha_takeover *result,
                          char *text, size_t size)
{
    const unsigned cause = result->cause;

    if (cause & OVNHA_IS_UNWRITABLE) {
        snprintf(text, size, "cannot write to %.80s: %.120s; another node can take over",
                 ovnha_resident_can_vote(r) ? r->context->database_dir
                                            : r->context->paths.record,
                 ovnha_resident_write_trouble(r));
    } else if (cause & OVNHA_FAILED_GATE) {
        snprintf(text, size,
                 "its gate has failed repeatedly; another node can take over");
    } else if (cause & OVNHA_LACKS_CARRIER) {
        snprintf(text, size,
                 "%s has no steady carrier; another node can serve the virtual IP",
                 ovnha_pacemaker_interface(r));
    } else if (cause & OVNHA_FAILED_PROMOTION) {
        snprintf(text, size,
                 "is waiting for %.128s to take over, because its own promotion failed",
                 name_of(r, result->successor));
    } else if (cause & (OVNHA_FAILED_CLIENTS | OVNHA_WAS_TRIED)) {
        snprintf(text, size, "did not serve its clients, and leaves the role to %.128s",
                 name_of(r, result->successor));
    } else if (cause & OVNHA_LACKS_GATE) {
        snprintf(text, size, "is not ready to start its gate: %.160s",
                 ovnha_pacemaker_gate_obstacle(r));
    } else if (cause & OVNHA_IS_OUTDATED) {
        snprintf(
            text, size,
            "has every Northbound write, but its Southbound lags by more than max_lag");
    } else if (cause & OVNHA_RELAY_LOADS) {
        snprintf(text, size, "has a relay that is behind");
    } else if (cause & OVNHA_IS_UPGRADED) {
        snprintf(text, size, "has a newer schema than another node that can be promoted");
    } else if (cause) {
        snprintf(text, size, "is not ready to serve: %.200s",
                 ovnha_pacemaker_hindrance(r));
    }
}

static void append_obstacle(const struct resident *r, size_t p, unsigned obstacles,
                            struct ovnha_err *out)
{
    const size_t used = strlen(out->text);
    const char *objection = r->takeover->prospect[p].objection.text;

    if (obstacles & ~(OVNHA_LACKS_ADDRESS | OVNHA_LACKS_FORECAST)) {
        snprintf(out->text + used, sizeof out->text - used, "; %.64s %s",
                 name_of(r, (int)p), ovnha_impediments_describe(obstacles));
    } else if (!objection[0]) {
        out->text[0] = '\0'; /* the scheduler is being asked */
    } else if (!strstr(out->text, objection)) {
        snprintf(out->text + used, sizeof out->text - used, "; %.200s", objection);
    }
}

static void explain_stay(const struct resident *r,
                         const struct ovnha_takeover_facts *facts,
                         const struct ovnha_takeover *result, struct ovnha_err *out)
{
    if (result->successor != OVNHA_NO_PEER) {
        ovnha_fail(
            out, OVNHA_ERR_REFUSED, "%s",
            is_needed_as_voter(r)
                ? "no other node can be promoted until the instance there has stopped"
                : "no other node was promoted when this node last gave way");
        return;
    }
    ovnha_fail(out, OVNHA_ERR_REFUSED, "no other node can take over");
    for (size_t p = 0; p < facts->n_peers && out->text[0]; p++) {
        append_obstacle(
            r, p, ovnha_takeover_obstacles(result->motive, &facts->self, &facts->peer[p]),
            out);
    }
}

/*
 * The results.
 */

bool ovnha_takeover_amend_verdict(struct resident *r,
                                  struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_takeover_facts facts;
    struct ovnha_takeover result = {.cause = 0};

    if (verdict->candidacy == OVNHA_MAY && ovnha_sync_failed_turn(r) > 0) {
        result = decide(r, OVNHA_SCORE_FOLLOWING, &facts);
    }
    r->takeover->has_amended = result.cause == OVNHA_FAILED_PROMOTION;
    if (r->takeover->has_amended) {
        *verdict = (struct ovnha_candidacy_verdict){.candidacy = OVNHA_MUST_WAIT,
                                                    .n_awaited = 1};
        ovnha_text_copy(verdict->awaited[0], OVNHA_NODE_SIZE,
                        name_of(r, result.successor));
        explain_score(r, &result, verdict->reason, sizeof verdict->reason);
    }
    return r->takeover->has_amended;
}

void ovnha_takeover_lower_score(struct resident *r, struct ovnha_eligibility *eligibility)
{
    struct resident_takeover *self = r->takeover;
    struct ovnha_takeover_facts facts;

    self->obstacle.text[0] = '\0';
    self->is_withheld = self->blocks_successor = false;
    if (eligibility->score <= OVNHA_SCORE_NEVER) {
        self->vacancy.since = self->has_amended ? self->vacancy.since : 0;
        return;
    }
    const struct ovnha_takeover result = decide(r, eligibility->score, &facts);
    const bool gives_way = result.score <= OVNHA_SCORE_NEVER;

    eligibility->score = result.score;
    explain_score(r, &result, eligibility->reason, sizeof eligibility->reason);
    self->blocks_successor = result.successor != OVNHA_NO_PEER && is_needed_as_voter(r);
    self->is_withheld = result.cause == OVNHA_FAILED_CLIENTS;
    ovnha_text_copy(self->left_generation, sizeof self->left_generation,
                    gives_way ? ovnha_sync_record(r)->generation.uuid : "");
    if (result.motive && facts.n_peers > 0 && has_role(r)) {
        explain_stay(r, &facts, &result, &self->obstacle);
    }
}

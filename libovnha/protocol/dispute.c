/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which of several histories is the site's. */
#include "dispute.h"

#include <string.h>

#include <ovnha/text.h>

#include "promotion.h"

static const struct ovnha_repl_state no_state;

static bool has_generation(const struct ovnha_repl_state *state)
{
    return state->generation.uuid[0];
}

static bool have_one_generation(const struct ovnha_repl_state *a,
                                const struct ovnha_repl_state *b)
{
    return strcmp(a->generation.uuid, b->generation.uuid) == 0;
}

/*
 * Forks.  Disks that were cloned for a test cluster keep the identity of their history.
 */

/* Whether `node` has stored nothing after `state`.  That proves nothing if its host has
 * booted, because its disk may have been reverted to a snapshot. */
static bool vouches(const struct ovnha_promotion_facts *facts, const char *node,
                    const struct ovnha_repl_state *state)
{
    const struct ovnha_node_report *report = ovnha_find_report(facts, node);

    if (!report) {
        return false;
    }
    if (!report->kept_power) {
        return false;
    }
    if (!have_one_generation(report->record, state)) {
        return false;
    }
    return report->record->revision < state->revision ||
           ovnha_repl_same(report->record, state);
}

static bool all_vouch(const struct ovnha_promotion_facts *facts,
                      const struct ovnha_members *nodes,
                      const struct ovnha_repl_state *state)
{
    for (size_t i = 0; i < nodes->n; i++) {
        if (!vouches(facts, nodes->member[i].node, state)) {
            return false;
        }
    }
    return true;
}

/* Only a node that the last revision names can open the next generation, and it stores
 * that before any other node does. */
static bool has_no_successor(const struct ovnha_promotion_facts *facts,
                             const struct ovnha_repl_state *last)
{
    return all_vouch(facts, &last->in_sync, last) &&
           all_vouch(facts, &last->leaving, last);
}

/* A node's final barrier counts only if every node that could succeed it reported it. */
static bool is_disproven_by_barrier(const struct ovnha_repl_state *later,
                                    const struct ovnha_node_report *report)
{
    if (report->was_barrier_missed) {
        return false;
    }
    return ovnha_history_lacks_barrier(later, report->record, report->final_barrier);
}

/* Whether a node of the generation of `state` shows that `later` does not continue it. */
static bool is_disproven(const struct ovnha_promotion_facts *facts,
                         const struct ovnha_repl_state *later,
                         const struct ovnha_repl_state *state)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        if (!have_one_generation(report->record, state)) {
            continue;
        }
        if (is_disproven_by_barrier(later, report)) {
            return true;
        }
        if (has_no_successor(facts, report->record)) {
            return true;
        }
    }
    return false;
}

static bool is_generation_served(const struct ovnha_promotion_facts *facts,
                                 const struct ovnha_repl_state *state)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        if (report->serves && have_one_generation(report->record, state)) {
            return true;
        }
    }
    return false;
}

/* A generation that is being served always counts, so that two nodes never stay active.
 */
static bool claims_to_succeed(const struct ovnha_promotion_facts *facts,
                              const struct ovnha_repl_state *later,
                              const struct ovnha_repl_state *state)
{
    if (!has_generation(state)) {
        return false;
    }
    if (have_one_generation(later, state)) {
        return false;
    }
    if (later->generation.counter < state->generation.counter) {
        return false;
    }
    return !is_generation_served(facts, later);
}

/* Whether `later` was opened on a copy of the disks that have `state`. */
static bool is_clone(const struct ovnha_promotion_facts *facts,
                     const struct ovnha_repl_state *later,
                     const struct ovnha_repl_state *state)
{
    if (!claims_to_succeed(facts, later, state)) {
        return false;
    }
    /* An accept-loss that was stored without an identity would look like a clone. */
    const bool may_be_chosen =
        !later->history.id[0] && !is_generation_served(facts, state);

    return !may_be_chosen && is_disproven(facts, later, state);
}

static bool is_fork(const struct ovnha_promotion_facts *facts,
                    const struct ovnha_repl_state *later,
                    const struct ovnha_repl_state *state)
{
    if (is_clone(facts, later, state)) {
        return true;
    }
    return claims_to_succeed(facts, later, state) &&
           ovnha_history_have_parted(later, state);
}

/*
 * The relation of two states, given what their nodes report.
 */

static enum ovnha_relation relate_states(const struct ovnha_promotion_facts *facts,
                                         const struct ovnha_repl_state *a,
                                         const struct ovnha_repl_state *b)
{
    const enum ovnha_relation relation = ovnha_history_relate(a, b);

    if (relation != OVNHA_RELATION_SAME) {
        return relation;
    }
    const bool have_parted = is_fork(facts, a, b) || is_fork(facts, b, a);

    return have_parted ? OVNHA_RELATION_CONFLICT : OVNHA_RELATION_SAME;
}

/* What the nodes of one history report together. */
struct side {
    bool is_present;
    bool serves;
    bool kept_power;
    int64_t written_at_ms;
};

static struct side find_side(const struct ovnha_promotion_facts *facts,
                             const struct ovnha_repl_state *state)
{
    struct side side = {.is_present = false};

    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        if (!has_generation(report->record)) {
            continue;
        }
        if (relate_states(facts, report->record, state) != OVNHA_RELATION_SAME) {
            continue;
        }
        side.is_present = true;
        side.serves |= report->serves;
        side.kept_power |= report->kept_power;
        if (report->written_at_ms > side.written_at_ms) {
            side.written_at_ms = report->written_at_ms;
        }
    }
    return side;
}

/* An administrator discards what a history held at that time.  If it has served clients
 * since, the choice may have been made on a test machine, and must be made again.  If
 * both are served, one has to give way. */
static bool choice_holds(const struct ovnha_promotion_facts *facts,
                         const struct ovnha_repl_state *chosen,
                         const struct ovnha_repl_state *discarded)
{
    const struct side loser = find_side(facts, discarded);

    if (find_side(facts, chosen).serves) {
        return true;
    }
    if (loser.serves) {
        return false;
    }
    return loser.written_at_ms <= chosen->history.chosen_at_ms;
}

static enum ovnha_relation relate(const struct ovnha_promotion_facts *facts,
                                  const struct ovnha_repl_state *other,
                                  const struct ovnha_repl_state *own)
{
    const enum ovnha_relation relation = relate_states(facts, other, own);

    if (relation == OVNHA_RELATION_SUPERSEDES) {
        return choice_holds(facts, other, own) ? relation : OVNHA_RELATION_CONFLICT;
    }
    if (relation == OVNHA_RELATION_SUPERSEDED) {
        return choice_holds(facts, own, other) ? relation : OVNHA_RELATION_CONFLICT;
    }
    return relation;
}

/*
 * The outcome.
 */

static const struct ovnha_repl_state *own_state(const struct ovnha_promotion_facts *facts)
{
    const struct ovnha_node_report *own = ovnha_find_report(facts, facts->self);

    return own ? own->record : &no_state;
}

/* A node without a generation belongs to the history that is served, or else to any. */
static const struct ovnha_repl_state *
find_own_history(const struct ovnha_promotion_facts *facts)
{
    const struct ovnha_repl_state *found = own_state(facts);

    if (has_generation(found)) {
        return found;
    }
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        if (report->serves) {
            return report->record;
        }
        if (has_generation(report->record)) {
            found = report->record;
        }
    }
    return found;
}

static void conclude(struct ovnha_dispute *dispute, enum ovnha_dispute_outcome outcome,
                     const char *node, enum ovnha_relation relation)
{
    dispute->outcome = outcome;
    dispute->relation = relation;
    ovnha_text_copy(dispute->node, sizeof dispute->node, node);
}

/* A node gives up the claim to have kept its power when it sees another history served,
 * and a machine from elsewhere has normally booted.  So the side that alone has that
 * claim is the one that served here last. */
static bool prevails(const struct ovnha_promotion_facts *facts, const struct side *own,
                     const struct ovnha_repl_state *rival)
{
    const bool is_in_cib =
        has_generation(&facts->shared) &&
        relate_states(facts, &facts->shared, rival) == OVNHA_RELATION_SAME;

    if (own->serves) {
        return true;
    }
    if (is_in_cib && !ovnha_standing_knows_newest(facts->standing)) {
        return false;
    }
    return own->kept_power && !find_side(facts, rival).kept_power;
}

static void weigh_rivals(struct ovnha_promotion_facts *facts, const struct side *own)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *rival = &facts->report[i];
        const bool is_rival = rival->relation != OVNHA_RELATION_SAME &&
                              rival->relation != OVNHA_RELATION_SUPERSEDED;
        const bool serves_alone = rival->serves && !own->serves;

        if (!is_rival) {
            continue;
        }
        if (serves_alone || rival->relation == OVNHA_RELATION_SUPERSEDES) {
            conclude(&facts->dispute, OVNHA_DISPUTE_LOST, rival->node, rival->relation);
            return;
        }
        if (!prevails(facts, own, rival->record)) {
            conclude(&facts->dispute, OVNHA_DISPUTE_UNDECIDED, rival->node,
                     rival->relation);
        }
    }
}

/* A node without a state proves nothing, because its volume may not be mounted. */
static bool may_hold_unseen_state(const struct ovnha_promotion_facts *facts,
                                  const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(facts, node);

    if (report) {
        return !ovnha_repl_exists(report->record);
    }
    for (size_t i = 0; i < facts->n_configured; i++) {
        if (strcmp(facts->configured[i], node) == 0) {
            return true;
        }
    }
    return facts->n_configured == 0;
}

/* Returns a voter of the CIB's state if at least half of them may still have it. */
static const char *find_unseen_voter(const struct ovnha_promotion_facts *facts)
{
    const struct ovnha_voters *voters = &facts->shared.voters;
    const char *unseen = NULL;
    size_t n_unseen = 0;

    for (size_t i = 0; i < voters->n; i++) {
        if (may_hold_unseen_state(facts, voters->voter[i].node)) {
            unseen = voters->voter[i].node;
            n_unseen++;
        }
    }
    return 2 * n_unseen >= voters->n ? unseen : NULL;
}

static bool is_unread(const struct ovnha_promotion_facts *facts, const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(facts, node);

    return !report || report->unreadable[0];
}

/* A foreign machine that is its own only voter would overrule the CIB by its own report.
 * It takes a second node, if the cluster has one.  Prefers one whose state is unknown. */
static const char *find_missing_witness(const struct ovnha_promotion_facts *facts)
{
    const char *missing = NULL;

    for (size_t i = 0; i < facts->n_configured; i++) {
        const char *node = facts->configured[i];

        if (strcmp(node, facts->self) == 0) {
            continue;
        }
        if (!may_hold_unseen_state(facts, node)) {
            return NULL;
        }
        if (!missing || is_unread(facts, node)) {
            missing = node;
        }
    }
    return missing;
}

static const char *find_awaited_node(const struct ovnha_promotion_facts *facts)
{
    const char *voter = find_unseen_voter(facts);

    return voter ? voter : find_missing_witness(facts);
}

/* A saved configuration, or a node that joins, can bring any history into the CIB.  But
 * the CIB is also the only sign that a lone node is the one that came from elsewhere. */
static void weigh_shared(struct ovnha_promotion_facts *facts, const struct side *own)
{
    struct ovnha_dispute *dispute = &facts->dispute;
    const bool is_discarded = dispute->shared == OVNHA_RELATION_SUPERSEDED;
    const bool knows_better = own->serves || ovnha_standing_knows_newest(facts->standing);

    if (dispute->shared == OVNHA_RELATION_SAME) {
        return;
    }
    if (dispute->outcome != OVNHA_DISPUTE_NONE) {
        return;
    }
    const char *unseen = is_discarded || knows_better ? NULL : find_awaited_node(facts);

    if (unseen) {
        conclude(dispute, OVNHA_DISPUTE_IN_CIB, unseen, dispute->shared);
    } else {
        dispute->replaces_shared = true;
    }
}

/* Whether the node has databases but no state, as before a migration, and those are not
 * from the history of `state`. */
static bool has_unrelated_data(const struct ovnha_node_report *report,
                               const struct ovnha_repl_state *state)
{
    const bool has_only_data = report->populated && !ovnha_repl_exists(report->record);

    return has_only_data &&
           !ovnha_history_continues(state, report->marker, report->last_barrier);
}

static const char *find_node_with_generation(const struct ovnha_promotion_facts *facts)
{
    size_t i = 0;

    while (!has_generation(facts->report[i].record)) {
        i++;
    }
    return facts->report[i].node;
}

/* The CIB of a new cluster confirms no history.  As at a first start, the site's data may
 * be on a node that has no state, or that has not reported. */
static void weigh_new_cluster(struct ovnha_promotion_facts *facts,
                              const struct ovnha_repl_state *own, const struct side *side)
{
    const bool is_cib_empty = !facts->is_cib_unread && !ovnha_repl_exists(&facts->shared);
    const bool is_new = side->is_present && is_cib_empty;
    const bool knows_better =
        side->serves || ovnha_standing_knows_newest(facts->standing);

    if (!is_new || knows_better) {
        return;
    }
    if (facts->dispute.outcome == OVNHA_DISPUTE_LOST) {
        return;
    }
    for (size_t i = 0; i < facts->n_reports; i++) {
        struct ovnha_node_report *report = &facts->report[i];
        const bool is_self = strcmp(report->node, facts->self) == 0;

        if (has_unrelated_data(report, own)) {
            report->relation = OVNHA_RELATION_FOREIGN;
            conclude(&facts->dispute, OVNHA_DISPUTE_UNDECIDED,
                     is_self ? find_node_with_generation(facts) : report->node,
                     report->relation);
        }
    }
    const char *witness = find_missing_witness(facts);
    const bool lacks_witness = witness && is_unread(facts, witness);

    if (lacks_witness && facts->dispute.outcome == OVNHA_DISPUTE_NONE) {
        conclude(&facts->dispute, OVNHA_DISPUTE_UNCONFIRMED, witness,
                 OVNHA_RELATION_SAME);
    }
}

/* Whether this node's state would replace that of `other`, but for what is reported now.
 */
static bool is_exposed_by(const struct ovnha_promotion_facts *facts,
                          const struct ovnha_node_report *other)
{
    const struct ovnha_repl_state *own = own_state(facts);
    const enum ovnha_relation relation = ovnha_history_relate(own, other->record);
    const bool is_overruled = other->serves && other->relation == OVNHA_RELATION_CONFLICT;

    if (relation == OVNHA_RELATION_SUPERSEDES) {
        return is_overruled && !ovnha_standing_knows_newest(facts->standing);
    }
    return relation == OVNHA_RELATION_SAME && is_clone(facts, own, other->record);
}

static bool has_forked(const struct ovnha_promotion_facts *facts)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        if (is_exposed_by(facts, &facts->report[i])) {
            return true;
        }
    }
    return false;
}

static void remove_state(struct ovnha_node_report *report)
{
    report->record = &no_state;
    report->unbroken = false;
    report->kept_power = false;
    report->candidate = false;
    report->final_barrier[0] = '\0';
}

void ovnha_dispute_resolve(struct ovnha_promotion_facts *facts)
{
    const struct ovnha_repl_state *own = find_own_history(facts);
    const struct side own_side = find_side(facts, own);

    facts->dispute = (struct ovnha_dispute){.shared = relate(facts, &facts->shared, own)};
    for (size_t i = 0; i < facts->n_reports; i++) {
        facts->report[i].relation = relate(facts, facts->report[i].record, own);
    }
    facts->dispute.has_forked = has_forked(facts);
    weigh_rivals(facts, &own_side);
    weigh_shared(facts, &own_side);
    weigh_new_cluster(facts, own, &own_side);

    for (size_t i = 0; i < facts->n_reports; i++) {
        if (facts->report[i].relation != OVNHA_RELATION_SAME) {
            remove_state(&facts->report[i]);
        }
    }
    if (facts->dispute.shared != OVNHA_RELATION_SAME) {
        facts->shared = no_state;
    }
}

/*
 * The administrator's choice.
 */

/* An absent node may be lost permanently.  A node without a state accepts one only from a
 * node that serves, so it could not confirm the promotion.  Both are admitted when they
 * replicate. */
static void choose_voters(const struct ovnha_promotion_facts *facts,
                          struct ovnha_repl_state *chosen)
{
    ovnha_promotion_first_voters(facts, chosen);
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];
        const bool can_vote =
            ovnha_repl_exists(report->record) &&
            relate_states(facts, report->record, own_state(facts)) == OVNHA_RELATION_SAME;

        if (!can_vote && strcmp(report->node, facts->self) != 0) {
            ovnha_voters_remove(&chosen->voters, report->node);
        }
    }
}

void ovnha_dispute_choose(const struct ovnha_promotion_facts *facts, const char *uuid,
                          int64_t now_ms, struct ovnha_repl_state *chosen)
{
    struct ovnha_history *history = &chosen->history;

    memset(chosen, 0, sizeof *chosen);
    choose_voters(facts, chosen);

    /* A state without an identity may be ordered by the number alone. */
    chosen->generation.counter = ovnha_promotion_counter(facts) + 1;
    ovnha_text_copy(chosen->generation.uuid, OVNHA_UUID_SIZE, uuid);
    ovnha_text_copy(chosen->active, OVNHA_NODE_SIZE, facts->self);
    ovnha_repl_join(chosen, facts->self, "");

    ovnha_text_copy(history->id, OVNHA_UUID_SIZE, uuid);
    history->origin = OVNHA_ORIGIN_ACCEPT_LOSS;
    history->chosen_at_ms = now_ms;
    ovnha_history_supersede(history, own_state(facts));
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        ovnha_history_supersede(history, report->record);
        /* That node's clock may be ahead. */
        if (report->written_at_ms > history->chosen_at_ms) {
            history->chosen_at_ms = report->written_at_ms;
        }
    }
    ovnha_history_supersede(history, &facts->shared);
}

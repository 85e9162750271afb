/* SPDX-License-Identifier: Apache-2.0 */
/* The identity of a history, and how two replication states relate. */
#include "history.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "repl_state.h"

const char *ovnha_history_id(const struct ovnha_repl_state *state)
{
    return state->history.id[0] ? state->history.id : state->generation.uuid;
}

static bool names_as_superseded(const struct ovnha_history *history, const char *id)
{
    for (size_t i = 0; i < history->n_superseded; i++) {
        if (strcmp(history->superseded[i], id) == 0) {
            return true;
        }
    }
    return false;
}

static bool supersede_the_same(const struct ovnha_history *a,
                               const struct ovnha_history *b)
{
    for (size_t i = 0; i < a->n_superseded; i++) {
        if (names_as_superseded(b, a->superseded[i])) {
            return true;
        }
    }
    return false;
}

/*
 * States that were stored without an identity.
 */

/* In format 1, every node votes. */
static bool has_voter(const struct ovnha_repl_state *state,
                      const struct ovnha_voter *voter)
{
    if (state->voters.n == 0) {
        return true;
    }
    return ovnha_voters_find_id(&state->voters, voter->id) ||
           ovnha_voters_find_id(&state->before, voter->id);
}

static bool shares_a_voter(const struct ovnha_repl_state *a,
                           const struct ovnha_repl_state *b)
{
    for (size_t i = 0; i < a->voters.n; i++) {
        if (has_voter(b, &a->voters.voter[i])) {
            return true;
        }
    }
    return a->voters.n == 0;
}

/* Only a voter can continue a history, and accept-loss leaves out the absent nodes.  So a
 * generation of any other node is from before the choice, even if `chosen` does not know
 * its name. */
static bool was_chosen_instead(const struct ovnha_repl_state *chosen,
                               const struct ovnha_repl_state *other)
{
    const struct ovnha_voter *author = ovnha_voters_find(&other->voters, other->active);

    if (chosen->history.origin != OVNHA_ORIGIN_ACCEPT_LOSS) {
        return false;
    }
    return author && !has_voter(chosen, author);
}

static enum ovnha_relation relate_by_voters(const struct ovnha_repl_state *a,
                                            const struct ovnha_repl_state *b)
{
    if (!shares_a_voter(a, b) && !shares_a_voter(b, a)) {
        return OVNHA_RELATION_FOREIGN;
    }
    if (was_chosen_instead(a, b)) {
        return OVNHA_RELATION_SUPERSEDES;
    }
    if (was_chosen_instead(b, a)) {
        return OVNHA_RELATION_SUPERSEDED;
    }
    return OVNHA_RELATION_SAME;
}

/*
 * The relation.
 */

enum ovnha_relation ovnha_history_relate(const struct ovnha_repl_state *a,
                                         const struct ovnha_repl_state *b)
{
    const char *id_a = ovnha_history_id(a);
    const char *id_b = ovnha_history_id(b);
    const bool lacks_generation = !id_a[0] || !id_b[0];
    const bool predates_identities = a->history.origin == OVNHA_ORIGIN_UPGRADE ||
                                     b->history.origin == OVNHA_ORIGIN_UPGRADE;
    const bool has_fork =
        a->history.origin == OVNHA_ORIGIN_FORK || b->history.origin == OVNHA_ORIGIN_FORK;

    if (lacks_generation) {
        return OVNHA_RELATION_SAME;
    }
    if (strcmp(id_a, id_b) == 0) {
        return OVNHA_RELATION_SAME;
    }
    if (strcmp(a->generation.uuid, b->generation.uuid) == 0) {
        return OVNHA_RELATION_SAME;
    }
    if (names_as_superseded(&a->history, id_b)) {
        return OVNHA_RELATION_SUPERSEDES;
    }
    if (names_as_superseded(&b->history, id_a)) {
        return OVNHA_RELATION_SUPERSEDED;
    }
    if (has_fork) {
        return OVNHA_RELATION_CONFLICT;
    }
    if (predates_identities) {
        return relate_by_voters(a, b);
    }
    if (supersede_the_same(&a->history, &b->history)) {
        return OVNHA_RELATION_CONFLICT;
    }
    return OVNHA_RELATION_FOREIGN;
}

/*
 * Beginning and continuing a history.
 */

void ovnha_history_continue(struct ovnha_repl_state *state)
{
    struct ovnha_history *history = &state->history;

    if (history->id[0]) {
        return;
    }
    if (state->generation.uuid[0]) {
        history->origin = OVNHA_ORIGIN_UPGRADE;
        ovnha_text_copy(history->id, sizeof history->id, state->generation.uuid);
    } else {
        history->origin = OVNHA_ORIGIN_FIRST_START;
        ovnha_text_copy(history->id, sizeof history->id, state->attempt.uuid);
    }
}

void ovnha_history_fork(struct ovnha_repl_state *state)
{
    state->history.origin = OVNHA_ORIGIN_FORK;
    state->history.n_superseded = 0;
    ovnha_text_copy(state->history.id, sizeof state->history.id, state->generation.uuid);
}

void ovnha_history_inherit(struct ovnha_repl_state *state,
                           const struct ovnha_repl_state *known)
{
    const bool lacks_identity = state->generation.uuid[0] && !state->history.id[0];

    if (!lacks_identity) {
        return;
    }
    if (ovnha_history_relate(state, known) == OVNHA_RELATION_SAME) {
        state->history = known->history;
    }
}

static void add_superseded(struct ovnha_history *chosen, const char *id)
{
    const bool is_new = id[0] && !names_as_superseded(chosen, id);
    const bool has_room = chosen->n_superseded < OVNHA_SUPERSEDED_MAX;

    if (is_new && has_room) {
        ovnha_text_copy(chosen->superseded[chosen->n_superseded++], OVNHA_UUID_SIZE, id);
    }
}

void ovnha_history_supersede(struct ovnha_history *chosen,
                             const struct ovnha_repl_state *discarded)
{
    /* Another node may have opened the first generation, and told no other node. */
    const bool is_first_attempt = !discarded->generation.uuid[0];

    add_superseded(chosen, is_first_attempt ? discarded->attempt.uuid
                                            : ovnha_history_id(discarded));
    for (size_t i = 0; i < discarded->history.n_superseded; i++) {
        add_superseded(chosen, discarded->history.superseded[i]);
    }
}

/*
 * Ancestors.
 */

void ovnha_history_add_ancestor(struct ovnha_repl_state *state, const char *barrier)
{
    struct ovnha_history *history = &state->history;
    struct ovnha_ancestor *newest = &history->ancestor[0];

    if (!state->generation.uuid[0]) {
        return;
    }
    if (history->n_ancestors < OVNHA_ANCESTORS_MAX) {
        history->n_ancestors++;
    }
    memmove(newest + 1, newest, (history->n_ancestors - 1) * sizeof *newest);
    *newest = (struct ovnha_ancestor){.counter = state->generation.counter};
    snprintf(newest->generation, OVNHA_SHORT_UUID_SIZE, "%.8s", state->generation.uuid);
    snprintf(newest->barrier, OVNHA_SHORT_UUID_SIZE, "%.8s", barrier);
}

static bool abbreviates(const char *short_uuid, const char *uuid)
{
    return strncmp(short_uuid, uuid, OVNHA_SHORT_UUID_SIZE - 1) == 0;
}

bool ovnha_history_continues(const struct ovnha_repl_state *state, const char *generation,
                             const char *barrier)
{
    for (size_t i = 0; i < state->history.n_ancestors; i++) {
        const struct ovnha_ancestor *ancestor = &state->history.ancestor[i];

        if (abbreviates(ancestor->generation, generation)) {
            return !barrier[0] || abbreviates(ancestor->barrier, barrier);
        }
    }
    return strcmp(state->generation.uuid, generation) == 0 ||
           strcmp(ovnha_history_id(state), generation) == 0;
}

static const struct ovnha_ancestor *find_ancestor(const struct ovnha_history *history,
                                                  uint64_t counter)
{
    for (size_t i = 0; i < history->n_ancestors; i++) {
        if (history->ancestor[i].counter == counter) {
            return &history->ancestor[i];
        }
    }
    return NULL;
}

static bool names_another(const struct ovnha_history *history, uint64_t counter,
                          const char *generation)
{
    const struct ovnha_ancestor *ancestor = find_ancestor(history, counter);

    return ancestor && !abbreviates(ancestor->generation, generation);
}

bool ovnha_history_have_parted(const struct ovnha_repl_state *later,
                               const struct ovnha_repl_state *state)
{
    for (size_t i = 0; i < state->history.n_ancestors; i++) {
        const struct ovnha_ancestor *ancestor = &state->history.ancestor[i];

        if (names_another(&later->history, ancestor->counter, ancestor->generation)) {
            return true;
        }
    }
    return names_another(&later->history, state->generation.counter,
                         state->generation.uuid);
}

bool ovnha_history_lacks_barrier(const struct ovnha_repl_state *later,
                                 const struct ovnha_repl_state *state,
                                 const char *barrier)
{
    const struct ovnha_ancestor *ancestor =
        find_ancestor(&later->history, state->generation.counter);

    if (!ancestor || !barrier[0]) {
        return false;
    }
    return abbreviates(ancestor->generation, state->generation.uuid) &&
           !abbreviates(ancestor->barrier, barrier);
}

/*
 * Names.
 */

const char *ovnha_history_origin_name(enum ovnha_history_origin origin)
{
    static const char *const names[] = {
        [OVNHA_ORIGIN_UPGRADE] = "upgrade",
        [OVNHA_ORIGIN_FIRST_START] = "first-start",
        [OVNHA_ORIGIN_ACCEPT_LOSS] = "accept-loss",
        [OVNHA_ORIGIN_FORK] = "fork",
    };

    return names[origin];
}

const char *ovnha_relation_name(enum ovnha_relation relation)
{
    static const char *const names[] = {
        [OVNHA_RELATION_SAME] = "same",
        [OVNHA_RELATION_SUPERSEDES] = "supersedes",
        [OVNHA_RELATION_SUPERSEDED] = "superseded",
        [OVNHA_RELATION_CONFLICT] = "conflict",
        [OVNHA_RELATION_FOREIGN] = "foreign",
    };

    return names[relation];
}

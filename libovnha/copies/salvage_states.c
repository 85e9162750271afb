/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes the content after each record of a log, and finds the inherited one. */
#include "salvage_model.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/hash.h"

/* A node that is further behind has normally fallen out of sync, and lacks a position. */
#define RECENT_MS 30000

/* A state is the exclusive or of one term for each row and each cell.  While the rows are
 * replayed, a record's `state` has only the terms that the record changes. */
struct row_hash {
    struct salvage *s;
    const struct salvage_row *row;
    const struct salvage_fragment *next; /* the first one that is not yet counted */
    uint64_t terms;                      /* of the row and its present cells */
    uint64_t counted;                    /* the same before `next`; 0 if it is deleted */
};

/* The terms of equal rows with one UUID would cancel out.  Any other row must keep the
 * hash that earlier versions compute. */
static uint64_t identity(const struct salvage_row *row)
{
    const uint64_t hash = hash_text(HASH_EMPTY, row->uuid);

    return salvage_shares_uuid(row) ? hash_text(hash, row->table->name) : hash;
}

/* Default values have no term, so that a column that only one schema has is ignored. */
static uint64_t cell_term(const struct row_hash *h, const struct salvage_column *column,
                          const char *key, json_t *element)
{
    if (!element || json_equal(element, column->initial) ||
        salvage_is_daemons_cell(h->s, h->row, column, key, element)) {
        return 0;
    }
    OVNHA_AUTO_FREE char *text = json_dumps(element, JSON_COMPACT | JSON_ENCODE_ANY);
    const uint64_t hash = hash_text(identity(h->row), column->name);
    const uint64_t term = text ? hash_mix(hash_text(hash_mix(hash), text)) : 0;

    h->s->out_of_memory |= !text;
    return term;
}

static void count_fragments_before(struct row_hash *h, uint32_t time)
{
    for (; h->next && h->next->time < time; h->next = h->next->next) {
        const uint64_t terms = h->next->text[0] ? h->terms : 0;

        h->s->records[h->next->time].state ^= h->counted ^ terms;
        h->counted = terms;
    }
}

static void observe(void *aux, const struct salvage_column *column, const char *key,
                    json_t *before, json_t *after, uint32_t time)
{
    struct row_hash *h = aux;

    count_fragments_before(h, time);
    h->terms ^= cell_term(h, column, key, before) ^ cell_term(h, column, key, after);
}

void salvage_hash_states(struct salvage *s)
{
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (!row->born || row->is_daemons) {
            continue;
        }
        struct row_hash h = {
            .s = s, .row = row, .next = row->first, .terms = hash_mix(identity(row))};

        json_decref(salvage_replay(s, row, observe, &h));
        count_fragments_before(&h, SALVAGE_NEVER);
    }
    for (uint32_t time = 2; time <= s->n_records; time++) {
        s->records[time].state ^= s->records[time - 1].state;
    }
}

/* The last time before `time` with another content in the same generation, or 0. */
static uint32_t previous(const struct salvage *s, uint32_t time)
{
    const uint64_t hash = s->records[time].state;

    while (time > 0 && s->records[time].state == hash) {
        time--;
    }
    return time >= s->begun ? time : 0;
}

struct ovnha_states salvage_states(const struct salvage *s, uint32_t time,
                                   char older[OVNHA_OLDER_SIZE])
{
    struct ovnha_states states = {.older = older};
    const int64_t since = s->records[previous(s, time) + 1].date - RECENT_MS;
    size_t n_spare = OVNHA_STATES_MAX / 2; /* for the steps before the recent ones */

    for (; time > 0 && states.n_older < OVNHA_OLDER_MAX; time = previous(s, time)) {
        const uint64_t hash = s->records[time].state;

        n_spare -= n_spare > 0 && s->records[time].date < since;
        if (states.n < OVNHA_STATES_MAX) {
            states.hash[states.n++] = hash;
        } else if (n_spare > 0) {
            snprintf(older + OVNHA_OLDER_DIGITS * states.n_older++,
                     OVNHA_OLDER_DIGITS + 1, "%08" PRIx32, (uint32_t)hash);
        }
    }
    return states;
}

bool salvage_read_inherited(const struct salvage *s, const char *key, json_t *value,
                            struct ovnha_inherited *inherited)
{
    const char *suffix = key ? strrchr(key, '-') : NULL;
    struct ovnha_inheritance list;

    if (!suffix || strcmp(suffix, OVNHA_INHERITED_SUFFIX) != 0) {
        return false;
    }
    ovnha_inheritance_parse(json_string_value(value), &list);
    const struct ovnha_inherited *entry =
        ovnha_inheritance_find(&list, s->request->entry->mark.generation);

    if (entry) {
        *inherited = *entry;
    }
    return entry != NULL;
}

/* The last time up to `time` at which the generation had the state, or 0. */
static uint32_t find_state(const struct salvage *s, uint32_t time, uint64_t hash)
{
    while (time > 0 && s->records[time].state != hash) {
        time--;
    }
    return time >= s->begun ? time : 0;
}

/* Whether the promoted node cannot know the content at `time` from a time that the log
 * does not show.  Hashes without a position may include earlier generations. */
static bool is_new(const struct salvage *s, const struct ovnha_inherited *inherited,
                   uint32_t time)
{
    bool is_new = s->begun > 1 && inherited->position > 0;

    for (const struct salvage_row *row = s->rows; row && !is_new; row = row->next) {
        is_new = !row->is_daemons && row->born > 1 && row->born > s->begun &&
                 row->born <= time && (!row->died || row->died > time);
    }
    return is_new;
}

/* Whether the promoted node went through the log's last contents in the same order, and
 * then on.  Clients can repeat contents, so the order must hold back to an anchor: a
 * content that occurred for the first time.  `match` is the last time at which the log
 * had the inherited content.
 *
 * Replication merges transactions, so either side may lack contents of the other.  The
 * number of steps proves nothing: a client may have written to the promoted node. */
static bool was_behind(const struct salvage *s, const struct ovnha_inherited *inherited,
                       uint32_t match)
{
    const bool was_active = s->request->entry->mark.kind == OVNHA_ASIDE_ACTIVE;
    const struct ovnha_states *states = &inherited->states;
    size_t index = 0, n_shared = 0, n_unique = 0;
    bool is_anchored = false;

    if (s->position > inherited->position && inherited->position > 0) {
        return false;
    }
    if (match && s->compacted && s->begun <= 1 && !previous(s, match)) {
        return false; /* the rest may restore rows that the compaction hides */
    }
    for (uint32_t time = s->n_records; time > 0; time = previous(s, time)) {
        const uint64_t hash = s->records[time].state;

        if (n_shared > 0 && hash != states->hash[0] &&
            !ovnha_states_find(states, 1, hash)) {
            continue;
        }
        index = ovnha_states_find(states, index + 1, hash);
        if (index == 0) {
            return false;
        }
        n_shared++;
        n_unique += ovnha_states_find(states, 1, hash) == index &&
                    !ovnha_states_find(states, index + 1, hash);
        /* Without a match, only a compaction or a merge can hide that the log went on.
         * Contents that clients have repeated before are no evidence against that. */
        is_anchored = is_anchored || (!match && n_unique >= OVNHA_STATES_MAX) ||
                      (!find_state(s, previous(s, time), hash) &&
                       ((!match && !was_active && n_shared > 1 && n_unique > 0) ||
                        is_new(s, inherited, time)));
        if (is_anchored && n_shared > 1 && (!match || time <= match)) {
            return true;
        }
    }
    return is_anchored;
}

/* Whether the promoted node may have had the whole log, and then have returned to the
 * content at `match`.  Replication merges transactions, so that node's previous content
 * can be anywhere before the match.  It is empty after a resync. */
static bool may_have_returned(const struct salvage *s,
                              const struct ovnha_states *inherited, uint32_t match)
{
    if (inherited->n < 2 || inherited->hash[1] == 0) {
        return false;
    }
    const bool had_end =
        ovnha_states_find(inherited, 1, s->records[s->n_records].state) > 0;
    const bool is_replica = s->request->entry->mark.kind == OVNHA_ASIDE_REPLICA;

    if (find_state(s, match, inherited->hash[1])) {
        return ovnha_states_is_return(inherited, 0) &&
               (had_end || ovnha_states_is_return(inherited, 1));
    }
    return had_end || is_replica || previous(s, match) > 0 ||
           ovnha_states_is_return(inherited, 0);
}

/* Both sides must agree.  The heir cannot know whether the former active node went on
 * alone, and that node cannot know whether its heir lost power or accepted a loss. */
static bool is_unacknowledged(const struct salvage *s,
                              const struct ovnha_inherited *inherited)
{
    const bool was_active = s->request->entry->mark.kind == OVNHA_ASIDE_ACTIVE;
    const bool has_ended = inherited->end != OVNHA_END_OPEN;

    return was_active && has_ended && s->is_confirmed && inherited->is_confirmed;
}

uint32_t salvage_find_inherited(struct salvage *s)
{
    const enum ovnha_aside_kind kind = s->request->entry->mark.kind;
    struct ovnha_inherited inherited = {.position = 0};
    const struct ovnha_states *states = &inherited.states;
    const char *key;
    json_t *value;

    json_object_foreach(s->markers, key, value)
    {
        if (salvage_read_inherited(s, key, value, &inherited)) {
            break;
        }
    }
    /* An active node has a lower position if it was reverted, and then it wrote on. */
    if ((kind != OVNHA_ASIDE_DOUBTED && inherited.end == OVNHA_END_ALL) ||
        (kind == OVNHA_ASIDE_REPLICA && s->position > 0 &&
         s->position < inherited.position)) {
        return s->n_records;
    }
    s->summary.is_unacknowledged = is_unacknowledged(s, &inherited);
    s->summary.is_provisional = inherited.end == OVNHA_END_PENDING;
    if (states->n > 0) {
        salvage_hash_states(s);
    }
    const uint32_t match =
        states->n > 0 ? find_state(s, s->n_records, states->hash[0]) : 0;

    if (match == s->n_records || (states->n > 0 && kind != OVNHA_ASIDE_DOUBTED &&
                                  was_behind(s, &inherited, match))) {
        return s->n_records;
    }
    s->summary.in_doubt = !match || may_have_returned(s, states, match);
    return match;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes the content after each record of a log, and finds the inherited one. */
#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "libovnha/base/hash.h"

/* A state is the exclusive or of one term for each row and each cell.  While the rows are
 * replayed, a record's `state` has only the terms that the record changes. */
struct row_hash {
    struct salvage *s;
    const struct salvage_row *row;
    const struct salvage_fragment *next; /* the first one that is not yet counted */
    uint64_t terms;                      /* of the row and its present cells */
    uint64_t counted;                    /* the same before `next`; 0 if it is deleted */
};

/* FNV-1a spreads its last bytes too little for terms that are combined. */
static uint64_t mix(uint64_t hash)
{
    hash = (hash ^ (hash >> 30)) * 0xbf58476d1ce4e5b9U;
    hash = (hash ^ (hash >> 27)) * 0x94d049bb133111ebU;
    return hash ^ (hash >> 31);
}

/* Default values have no term, so that a column that only one schema has is ignored. */
static uint64_t cell_term(const struct row_hash *h, const struct salvage_column *column,
                          const char *key, json_t *element)
{
    if (!element || json_equal(element, column->initial) ||
        salvage_is_daemons_cell(h->s, h->row, column, key, element)) {
        return 0;
    }
    char *text = json_dumps(element, JSON_COMPACT | JSON_ENCODE_ANY);
    const uint64_t hash = hash_text(hash_text(HASH_EMPTY, h->row->uuid), column->name);
    const uint64_t term = text ? mix(hash_text(mix(hash), text)) : 0;

    h->s->out_of_memory |= !text;
    free(text);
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
        struct row_hash h = {.s = s,
                             .row = row,
                             .next = row->first,
                             .terms = mix(hash_text(HASH_EMPTY, row->uuid))};

        json_decref(salvage_replay(s, row, observe, &h));
        count_fragments_before(&h, SALVAGE_NEVER);
    }
    for (uint32_t time = 2; time <= s->n_records; time++) {
        s->records[time].state ^= s->records[time - 1].state;
    }
}

struct ovnha_states salvage_states(const struct salvage *s, uint32_t time)
{
    struct ovnha_states states = {.n = 0};

    for (; time > 0 && states.n < OVNHA_STATES_MAX; time--) {
        if (states.n == 0 || states.hash[states.n - 1] != s->records[time].state) {
            states.hash[states.n++] = s->records[time].state;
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

/* The last time up to `time` at which the log had one of `n` states, or 0. */
static uint32_t find_state(const struct salvage *s, uint32_t time, const uint64_t *hash,
                           size_t n)
{
    for (; time > 0; time--) {
        for (size_t i = 0; i < n; i++) {
            if (s->records[time].state == hash[i]) {
                return time;
            }
        }
    }
    return 0;
}

/* `match` is the last time at which the log had the inherited content.  A former active
 * node can be behind after a power loss.  A node that succeeds itself has all that it
 * sent, unless its file was truncated: the log then continues after one of its states. */
static bool was_behind(const struct salvage *s, const struct ovnha_inherited *inherited,
                       uint32_t match)
{
    const enum ovnha_aside_kind kind = s->request->entry->mark.kind;
    const struct ovnha_states own = salvage_states(s, s->n_records);
    const struct ovnha_states *states = &inherited->states;

    if (kind != OVNHA_ASIDE_REPLICA) {
        return kind == OVNHA_ASIDE_ACTIVE && !match &&
               (!s->compacted || own.n == OVNHA_STATES_MAX) &&
               ovnha_inheritance_is_behind(&own, states);
    }
    const uint32_t shared = find_state(s, s->n_records, states->hash, states->n);

    return ovnha_inheritance_is_behind(&own, states) ||
           (inherited->is_own && !match && (shared == 0 || shared == s->n_records));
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
    if (kind != OVNHA_ASIDE_DOUBTED &&
        (inherited.end == OVNHA_END_ALL ||
         (s->position > 0 && s->position < inherited.position))) {
        return s->n_records;
    }
    s->summary.is_provisional = inherited.end == OVNHA_END_PENDING;
    if (states->n > 0) {
        salvage_hash_states(s);
    }
    const uint32_t match = find_state(s, s->n_records, states->hash, states->n > 0);

    if (match == s->n_records || (states->n > 0 && was_behind(s, &inherited, match))) {
        return s->n_records;
    }
    /* The promoted node may have been far ahead, and have returned to an old content. */
    s->summary.in_doubt =
        !match || (kind == OVNHA_ASIDE_REPLICA && states->n == OVNHA_STATES_MAX &&
                   !find_state(s, match, &states->hash[1], 1));
    return match;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Digests the rows of a table, and compares the digests of two servers. */
#include "content_digest.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "libovnha/base/hash.h"

/* Bounds the memory of a window.  Further rows are compared like all others. */
#define REWRITTEN_MAX 10000

/* A bucket as text: its sum, its sum without rewritten rows, and whether it changed. */
enum {
    HEX = 16,
    AT_SUM = 0,
    AT_REST = HEX,
    AT_CHANGED = 2 * HEX,
    BUCKET_LENGTH = 2 * HEX + 1,
    DETAILED_LENGTH = BUCKET_LENGTH * OVNHA_DIGEST_BUCKETS,
};

/*
 * Hashing.
 */

static uint64_t hash_atom(uint64_t seed, const json_t *atom)
{
    const json_t *string = json_is_array(atom) ? json_array_get(atom, 1) : atom;
    char number[32];

    if (json_is_string(string)) {
        return hash_mix(hash_text(seed, json_string_value(string)));
    }
    if (json_is_integer(atom)) {
        snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT,
                 json_integer_value(atom));
    } else if (json_is_real(atom)) {
        snprintf(number, sizeof number, "%.17g", json_real_value(atom));
    } else {
        snprintf(number, sizeof number, "%s", json_is_true(atom) ? "true" : "false");
    }
    return hash_mix(hash_text(seed, number));
}

/* Independent of the order of elements, and of whether a set of one is a bare atom. */
static uint64_t hash_value(uint64_t seed, const json_t *value)
{
    const json_t *elements = json_array_get(value, 1);
    const char *kind = json_string_value(json_array_get(value, 0));
    uint64_t sum = 0;

    if (!kind || !json_is_array(elements)) {
        return hash_atom(seed, value);
    }
    const bool is_map = strcmp(kind, "map") == 0;

    for (size_t i = 0; i < json_array_size(elements); i++) {
        const json_t *element = json_array_get(elements, i);

        sum += is_map ? hash_atom(hash_atom(seed, json_array_get(element, 0)),
                                  json_array_get(element, 1))
                      : hash_atom(seed, element);
    }
    return sum;
}

/* Hashes the values in `row` of the columns that `columns` has. */
static uint64_t hash_columns(uint64_t identity, json_t *columns, const json_t *row)
{
    uint64_t sum = 0;

    for (void *i = json_object_iter(columns); i; i = json_object_iter_next(columns, i)) {
        const char *name = json_object_iter_key(i);

        if (name[0] != '_') {
            sum += hash_value(hash_mix(hash_text(identity, name)),
                              json_object_get(row, name));
        }
    }
    return sum;
}

/*
 * Updates.
 */

/* Replication sends all columns of a modified row, so the replica's values are the
 * active's from then on.  Only the row's existence remains to be compared. */
static void note_rewritten(struct ovnha_digest *digest, const char *uuid,
                           uint64_t identity, json_t *row)
{
    if (json_object_size(digest->rewritten_rows) >= REWRITTEN_MAX) {
        return;
    }
    if (!digest->rewritten_rows) {
        digest->rewritten_rows = json_object();
    }
    if (json_object_set_new(digest->rewritten_rows, uuid, json_true()) == 0) {
        digest->rewritten[identity % OVNHA_DIGEST_BUCKETS] +=
            hash_columns(identity, row, row);
    }
}

void ovnha_digest_update(struct ovnha_digest *digest, const char *uuid, json_t *old,
                         json_t *row)
{
    const uint64_t identity = hash_mix(hash_text(HASH_EMPTY, uuid));
    const size_t bucket = identity % OVNHA_DIGEST_BUCKETS;
    /* The `old` of a modification has only the columns that changed. */
    const uint64_t change = (row ? hash_columns(identity, old ? old : row, row) : 0) -
                            hash_columns(identity, old, old);

    digest->changed[bucket] = true;
    digest->sum[bucket] += change + (old ? 0 : identity) - (row ? 0 : identity);
    digest->n_rows += (row != NULL) - (old != NULL);
    if (json_object_get(digest->rewritten_rows, uuid)) {
        digest->rewritten[bucket] += change;
    } else if (old && row && change != 0) {
        note_rewritten(digest, uuid, identity, row);
    }
}

void ovnha_digest_exclude(struct ovnha_digest *digest, const char *uuid,
                          const char *column, const json_t *elements)
{
    const uint64_t identity = hash_mix(hash_text(HASH_EMPTY, uuid));
    const uint64_t sum = hash_value(hash_mix(hash_text(identity, column)), elements);

    digest->sum[identity % OVNHA_DIGEST_BUCKETS] -= sum;
    if (json_object_get(digest->rewritten_rows, uuid)) {
        digest->rewritten[identity % OVNHA_DIGEST_BUCKETS] -= sum;
    }
}

void ovnha_digest_begin_window(struct ovnha_digest *digest)
{
    json_decref(digest->rewritten_rows);
    digest->rewritten_rows = NULL;
    memset(digest->rewritten, 0, sizeof digest->rewritten);
    memset(digest->changed, 0, sizeof digest->changed);
}

json_t *ovnha_digest_to_json(const struct ovnha_digest *digest, bool detailed)
{
    const size_t step = detailed ? 1 : OVNHA_DIGEST_BUCKETS;
    char text[DETAILED_LENGTH + 1], *end = text;

    for (size_t first = 0; first < OVNHA_DIGEST_BUCKETS; first += step) {
        uint64_t sum = 0, rewritten = 0;
        bool changed = false;

        for (size_t i = first; i < first + step; i++) {
            sum += digest->sum[i];
            rewritten += digest->rewritten[i];
            changed = changed || digest->changed[i];
        }
        snprintf(end, BUCKET_LENGTH + 1, "%016" PRIx64 "%016" PRIx64 "%c", sum,
                 sum - rewritten, changed ? '+' : '.');
        end += BUCKET_LENGTH;
    }
    return json_string(text);
}

/*
 * Comparison.
 */

static enum ovnha_digest_verdict compare_bucket(const char *a, const char *b,
                                                bool whole_window)
{
    if (memcmp(a + AT_SUM, b + AT_SUM, HEX) == 0 ||
        memcmp(a + AT_REST, b + AT_REST, HEX) == 0) {
        return OVNHA_DIGEST_EQUAL;
    }
    return whole_window && a[AT_CHANGED] == '.' && b[AT_CHANGED] == '.'
               ? OVNHA_DIGEST_DIFFERENT
               : OVNHA_DIGEST_UNDECIDED;
}

void ovnha_digest_compare(struct ovnha_digest_comparison *comparison, const char *active,
                          const char *replica, bool whole_window)
{
    const size_t length = active ? strlen(active) : 0;
    bool all_equal = true;

    if (comparison->verdict != OVNHA_DIGEST_UNDECIDED || !active || !replica ||
        strlen(replica) != length) {
        return;
    }
    if (length == BUCKET_LENGTH) {
        comparison->verdict = compare_bucket(active, replica, whole_window);
    }
    if (length != DETAILED_LENGTH) {
        return;
    }
    for (size_t i = 0; i < OVNHA_DIGEST_BUCKETS; i++) {
        const size_t at = i * BUCKET_LENGTH;
        const enum ovnha_digest_verdict verdict =
            compare_bucket(active + at, replica + at, whole_window);

        if (verdict == OVNHA_DIGEST_DIFFERENT) {
            comparison->verdict = verdict;
            return;
        }
        comparison->equal[i] = comparison->equal[i] || verdict == OVNHA_DIGEST_EQUAL;
        all_equal = all_equal && comparison->equal[i];
    }
    comparison->verdict = all_equal ? OVNHA_DIGEST_EQUAL : OVNHA_DIGEST_UNDECIDED;
}

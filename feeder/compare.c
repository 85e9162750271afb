/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the rows that may differ from the active server's. */
#include "compare.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"

/* About ten rows of OVN's Southbound database. */
#define FILE_BYTES_PER_BUCKET 5000

/* The active node reads its file for each list. */
#define MAX_LISTS  24
#define FEW_LISTS  2
#define NEARLY_ALL 0.95

/* Selecting a row costs the active server about four times as much as sending it in a
 * monitor's reply.  Fewer than FEW_ROWS cost little either way. */
#define SELECT_COST 4
#define FEW_ROWS    2000

static void ask(struct feeder_compare *compare)
{
    compare->question.id++;
    free(compare->open);
    compare->open = feeder_question_format(&compare->question);
}

void feeder_compare_start(struct feeder_compare *compare, off_t size)
{
    size_t n = CHAR_BIT;

    while (n < FEEDER_MAX_BUCKETS && (off_t)n * FILE_BYTES_PER_BUCKET < size) {
        n *= 2;
    }
    compare->question.topic = FEEDER_SUMS;
    compare->question.buckets = (struct feeder_buckets){.n = n};
    compare->n_lists = 0;
    ask(compare);
}

void feeder_compare_list(struct feeder_compare *compare)
{
    compare->question.topic = FEEDER_HASHES;
    compare->question.wants_changes = compare->n_lists++ == 0;
    ask(compare);
}

void feeder_compare_receive(struct feeder_compare *compare, const char *text)
{
    json_auto_t *answer = text ? json_loads(text, 0, NULL)
                               : json_pack("{s:I, s:s}", "id", compare->question.id,
                                           "refused", "the active node did not answer");

    if (compare->open &&
        json_integer_value(json_object_get(answer, "id")) == compare->question.id) {
        free(compare->open);
        compare->open = NULL;
        compare->answer = json_incref(answer);
    }
}

static enum feeder_verdict fetch_all(struct ovnha_err *why, const char *reason)
{
    ovnha_fail(why, OVNHA_ERR_REFUSED, "%s", reason);
    return FEEDER_FETCH_ALL;
}

static enum feeder_verdict invalid(struct ovnha_err *why)
{
    return fetch_all(why, "the active node's answer is invalid");
}

static enum feeder_verdict too_many(struct ovnha_err *why)
{
    return fetch_all(why, "too many rows differ");
}

/* Returns the number of buckets that differ. */
static size_t compare_sums(struct feeder_buckets *buckets, const struct feeder_rows *rows,
                           const uint8_t *theirs)
{
    uint64_t *ours = feeder_buckets_sum(buckets, rows);
    size_t n = 0;

    for (size_t i = 0; i < buckets->n; i++) {
        const bool differs =
            memcmp(&ours[i], theirs + i * sizeof *ours, sizeof *ours) != 0;

        feeder_buckets_put(buckets, i, differs);
        n += differs;
    }
    free(ours);
    return n;
}

/* `share` is the part of the buckets that differ.  If nearly all do, the lists would most
 * likely show that too many rows differ. */
static bool is_worth_listing(double n_rows, double share)
{
    const double n_lists = n_rows * share * FEEDER_HASH_ENTRY_SIZE / FEEDER_LIST_LIMIT;

    return n_lists <= (share > NEARLY_ALL ? FEW_LISTS : MAX_LISTS);
}

static enum feeder_verdict evaluate_sums(struct feeder_compare *compare,
                                         const json_t *answer,
                                         const struct feeder_rows *rows,
                                         struct ovnha_err *why)
{
    struct feeder_question *question = &compare->question;
    size_t size;
    uint8_t *sums = feeder_bytes_from_json(json_object_get(answer, "sums"), &size);
    const bool valid =
        sums && size == question->buckets.n * sizeof(uint64_t) &&
        feeder_prefix_from_json(json_object_get(answer, "prefix"), &question->prefix);
    const size_t n = valid ? compare_sums(&question->buckets, rows, sums) : 0;

    free(sums);
    compare->different = question->buckets;
    if (!is_worth_listing(json_number_value(json_object_get(answer, "rows")),
                          (double)n / (double)question->buckets.n)) {
        return too_many(why);
    }
    return valid ? FEEDER_NEEDS_MONITOR : invalid(why);
}

static void mark_entry(struct feeder_row *row, const uint8_t *hash_bytes)
{
    uint64_t hash = 0;

    if (hash_bytes) {
        memcpy(&hash, hash_bytes, sizeof hash);
    }
    if (hash_bytes && row->is_present && row->hash == le64toh(hash)) {
        row->found.is_listed = true;
    } else {
        row->found.is_wanted = true;
    }
}

static bool mark_list(struct feeder_rows *rows, const char *table, const json_t *json,
                      bool has_hashes)
{
    const size_t entry = has_hashes ? FEEDER_HASH_ENTRY_SIZE : DATUM_UUID_SIZE;
    struct feeder_row_id id = {
        .table =
            feeder_schema_table(rows->schema, (struct json_text){table, strlen(table)})};
    size_t size;
    OVNHA_AUTO_FREE uint8_t *list = feeder_bytes_from_json(json, &size);

    if (!list || size % entry != 0 || !id.table) {
        return false;
    }
    for (size_t at = 0; at < size; at += entry) {
        memcpy(id.uuid, list + at, sizeof id.uuid);
        mark_entry(feeder_rows_get(rows, &id),
                   has_hashes ? list + at + sizeof id.uuid : NULL);
    }
    return true;
}

static bool mark_lists(struct feeder_rows *rows, json_t *tables, bool has_hashes)
{
    const char *table;
    json_t *list;

    json_object_foreach(tables, table, list)
    {
        if (!mark_list(rows, table, list, has_hashes)) {
            return false;
        }
    }
    return json_is_object(tables);
}

/* Marks the rows that only the replica has, and those that a file cannot vouch for.
 * Returns whether it is cheaper to select the marked rows than to fetch all. */
static bool mark_rest(const struct feeder_buckets *different, struct feeder_rows *rows)
{
    size_t n_wanted = 0, n_rows = 0;

    for (size_t i = 0; i < rows->n; i++) {
        struct feeder_row *row = &rows->row[i];
        const bool is_unlisted =
            !row->found.is_listed &&
            feeder_buckets_have(different, feeder_bucket_of(different, row->spread));

        if (row->is_present && (is_unlisted || row->is_uncertain ||
                                feeder_rows_table(rows, row)->has_ephemeral)) {
            row->found.is_wanted = true;
        }
        n_wanted += row->found.is_wanted;
        n_rows += row->is_present || row->found.is_wanted;
    }
    return n_wanted < FEW_ROWS || n_wanted * SELECT_COST < n_rows;
}

static enum feeder_verdict evaluate_lists(struct feeder_compare *compare,
                                          const json_t *answer, struct feeder_rows *rows,
                                          struct ovnha_err *why)
{
    struct feeder_buckets *left = &compare->question.buckets;
    const json_t *json = json_object_get(answer, "next");
    const size_t next = (size_t)json_integer_value(json);

    if (!json_is_integer(json) || next > left->n ||
        !mark_lists(rows, json_object_get(answer, "changes"), false) ||
        !mark_lists(rows, json_object_get(answer, "hashes"), true)) {
        return invalid(why);
    }
    if (next == left->n) {
        return mark_rest(&compare->different, rows) ? FEEDER_COMPARED : too_many(why);
    }
    if (compare->n_lists == MAX_LISTS) {
        return too_many(why);
    }
    for (size_t i = 0; i < next; i++) {
        feeder_buckets_put(left, i, false);
    }
    feeder_compare_list(compare);
    return FEEDER_ASKED_AGAIN;
}

enum feeder_verdict feeder_compare_evaluate(struct feeder_compare *compare,
                                            struct feeder_rows *rows,
                                            struct ovnha_err *why)
{
    json_auto_t *answer = compare->answer;
    const char *refusal = ovnha_json_string(answer, "refused");

    compare->answer = NULL;
    if (refusal) {
        fetch_all(why, refusal);
        return json_is_true(json_object_get(answer, "retry")) ? FEEDER_RETRY
                                                              : FEEDER_FETCH_ALL;
    }
    if (compare->question.topic == FEEDER_SUMS) {
        return evaluate_sums(compare, answer, rows, why);
    }
    return evaluate_lists(compare, answer, rows, why);
}

void feeder_compare_free(struct feeder_compare *compare)
{
    free(compare->open);
    json_decref(compare->answer);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Answers a feeder's question from a database file. */
#include "answer.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "gate/buffer.h"
#include "gate/log.h"
#include "scan.h"

json_t *feeder_refusal(const struct feeder_question *question, const char *reason,
                       bool retry)
{
    char text[OVNHA_ERR_SIZE];

    ovnha_text_copy_utf8(text, sizeof text, reason);
    return json_pack("{s:I, s:s, s:b}", "id", question->id, "refused", text, "retry",
                     retry);
}

/* A wrong hash makes the replica fetch the row from the server's memory. */
static void hash_file(struct feeder_file *file, struct feeder_rows *rows,
                      const struct feeder_buckets *only)
{
    struct feeder_scan scan;

    feeder_scan_init(&scan, file, rows, only);
    while (feeder_scan_step(&scan)) {
    }
    feeder_scan_free(&scan);
    for (size_t i = 0; i < rows->n; i++) {
        rows->row[i].hash += rows->row[i].is_uncertain;
    }
}

static size_t count_in_file(const struct feeder_rows *rows)
{
    size_t n = 0;

    for (size_t i = 0; i < rows->n; i++) {
        n += rows->row[i].is_present;
    }
    return n;
}

static json_t *answer_sums(const struct feeder_question *question,
                           struct feeder_file *file)
{
    struct feeder_rows rows = {.schema = &file->schema};

    hash_file(file, &rows, NULL);
    uint64_t *sums = feeder_buckets_sum(&question->buckets, &rows);
    json_t *answer = json_pack(
        "{s:I, s:o, s:I, s:o}", "id", question->id, "prefix",
        feeder_prefix_to_json(file->read), "rows", (json_int_t)count_in_file(&rows),
        "sums", feeder_bytes_to_json(sums, question->buckets.n * sizeof *sums));

    free(sums);
    feeder_rows_free(&rows);
    return answer;
}

static void append_entry(struct gate_buffer *list, const struct feeder_row *row,
                         bool with_hash)
{
    const uint64_t hash = htole64(row->hash);

    gate_buffer_append(list, (const char *)row->uuid, sizeof row->uuid);
    gate_buffer_append(list, (const char *)&hash, with_hash ? sizeof hash : 0);
}

/* Lists the wanted rows by table. */
static json_t *list_rows(const struct feeder_rows *rows, bool with_hashes)
{
    const struct feeder_schema *schema = rows->schema;
    struct gate_buffer *lists = gate_alloc(schema->n_tables * sizeof *lists);
    json_t *tables = json_object();

    for (size_t i = 0; i < rows->n; i++) {
        if (rows->row[i].found.is_wanted) {
            append_entry(&lists[rows->row[i].table], &rows->row[i], with_hashes);
        }
    }
    for (size_t i = 0; i < schema->n_tables; i++) {
        if (lists[i].length > 0) {
            json_object_set_new(
                tables, schema->tables[i].name.bytes,
                feeder_bytes_to_json(gate_buffer_data(&lists[i]), lists[i].length));
            gate_buffer_consume(&lists[i], lists[i].length);
        }
    }
    free(lists);
    return tables;
}

/* Marks the rows of as many whole buckets as fit into `room` bytes, and returns the first
 * bucket that does not. */
static size_t choose_buckets(const struct feeder_buckets *buckets,
                             struct feeder_rows *rows, size_t room)
{
    size_t *sizes = gate_alloc(buckets->n * sizeof *sizes), next = 0;

    for (size_t i = 0; i < rows->n; i++) {
        sizes[feeder_bucket_of(buckets, rows->row[i].spread)] +=
            rows->row[i].is_present ? FEEDER_HASH_ENTRY_SIZE : 0;
    }
    while (next < buckets->n && sizes[next] <= room) {
        room -= sizes[next++];
    }
    for (size_t i = 0; i < rows->n; i++) {
        struct feeder_row *row = &rows->row[i];

        row->found.is_wanted =
            row->is_present && feeder_bucket_of(buckets, row->spread) < next;
    }
    free(sizes);
    return next;
}

static json_t *list_both(const struct feeder_question *question, struct feeder_file *file,
                         const struct feeder_rows *changed)
{
    struct feeder_rows rows = {.schema = &file->schema};

    file->trusted = question->prefix.offset;
    feeder_file_select(file, file->first, question->prefix.offset);
    hash_file(file, &rows, &question->buckets);
    const size_t next = choose_buckets(&question->buckets, &rows,
                                       FEEDER_LIST_LIMIT - changed->n * DATUM_UUID_SIZE);
    json_t *answer = json_pack("{s:I, s:o, s:o, s:I}", "id", question->id, "changes",
                               list_rows(changed, false), "hashes",
                               list_rows(&rows, true), "next", (json_int_t)next);

    feeder_rows_free(&rows);
    return answer;
}

static void find_changes(struct feeder_file *file, struct feeder_rows *changed)
{
    for (enum feeder_file_item item;
         (item = feeder_file_next(file)) != FEEDER_FILE_END;) {
        if (item == FEEDER_FILE_ROW) {
            feeder_rows_get(changed, &file->tables.id)->found.is_wanted = true;
        }
    }
}

/* A file that starts with the same records has the same state at their end, even if it is
 * another file.  A compaction changes the records. */
static bool skip_prefix(struct feeder_file *file, const struct feeder_prefix *prefix)
{
    feeder_file_skip(file, prefix->offset);
    return file->read.offset == prefix->offset &&
           memcmp(&file->read.mac, &prefix->mac, sizeof prefix->mac) == 0;
}

static json_t *answer_hashes(const struct feeder_question *question,
                             struct feeder_file *file)
{
    struct feeder_rows changed = {.schema = &file->schema};

    if (!skip_prefix(file, &question->prefix)) {
        return feeder_refusal(question, "the database was compacted", true);
    }
    if (question->wants_changes) {
        find_changes(file, &changed);
    }
    json_t *answer = changed.n * DATUM_UUID_SIZE <= FEEDER_LIST_LIMIT
                         ? list_both(question, file, &changed)
                         : feeder_refusal(question, "too many rows have changed", true);

    feeder_rows_free(&changed);
    return answer;
}

json_t *feeder_answer(const struct feeder_question *question, struct feeder_file *file)
{
    json_t *answer = NULL;

    if (file->result == OVNHA_OK) {
        answer = question->topic == FEEDER_SUMS ? answer_sums(question, file)
                                                : answer_hashes(question, file);
    }
    if (file->result != OVNHA_OK) {
        json_decref(answer);
        return feeder_refusal(question, file->err.text, false);
    }
    return answer;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Answers a feeder's question from a database file. */
#include "answer.h"

#include <endian.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "gate/buffer.h"
#include "gate/log.h"
#include "kept.h"
#include "libovnha/ovsdb/file_lock.h"

/* Each row that has changed since the kept hashes is fetched, and has its bucket listed.
 * Beyond this share or number of rows, a scan costs less. */
#define CHANGED_SHARE 64
#define CHANGED_MAX   4000

/* The hashes are renewed at a quarter of those limits. */
#define RENEWAL_FACTOR 4

#define AUTO_FREE_KEPT [[gnu::cleanup(feeder_kept_free)]]
#define AUTO_FREE_ROWS [[gnu::cleanup(feeder_rows_free)]]

json_t *feeder_refusal(const struct feeder_question *question, const char *reason,
                       bool retry)
{
    char text[OVNHA_ERR_SIZE];

    ovnha_text_copy_utf8(text, sizeof text, reason);
    return json_pack("{s:I, s:s, s:b}", "id", question->id, "refused", text, "retry",
                     retry);
}

/* A wrong hash makes the replica fetch the row from the server's memory. */
static void hash_file(struct feeder_file *file, struct feeder_kept *result,
                      const struct feeder_buckets *only, bool with_references)
{
    struct feeder_rows *rows = &result->rows;
    struct feeder_scan scan;

    feeder_kept_free(result);
    feeder_file_select(file, file->first, file->log.size);
    feeder_scan_init(&scan, file, rows, only);
    scan.references = with_references ? &result->references : NULL;
    while (feeder_scan_step(&scan)) {
    }
    feeder_scan_free(&scan);
    result->prefix = file->read;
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

static bool is_same(const struct feeder_prefix *a, const struct feeder_prefix *b)
{
    return a->offset == b->offset && memcmp(&a->mac, &b->mac, sizeof a->mac) == 0;
}

static void find_changes(struct feeder_file *file, struct feeder_rows *changed)
{
    for (enum feeder_file_item item;
         (item = feeder_file_next(file)) != FEEDER_FILE_END;) {
        if (item == FEEDER_FILE_ROW) {
            struct feeder_row *row = feeder_rows_get(changed, &file->tables.id);

            row->found.is_wanted = true;
            row->is_present = file->row.length > 0;
            row->is_dangled_at |= file->row.length == 0;
        }
    }
}

/* A file that starts with the same records has the same state at their end, even if it is
 * another file.  A compaction changes the records. */
static bool skip_prefix(struct feeder_file *file, const struct feeder_prefix *prefix)
{
    feeder_file_skip(file, prefix->offset);
    return is_same(&file->read, prefix);
}

static struct feeder_row_id id_of(const struct feeder_rows *rows,
                                  const struct feeder_row *row)
{
    struct feeder_row_id id = {.table = feeder_rows_table(rows, row)};

    memcpy(id.uuid, row->uuid, sizeof id.uuid);
    return id;
}

static const struct feeder_row *find_row(const struct feeder_rows *rows,
                                         const struct feeder_row *row)
{
    const struct feeder_row_id id = id_of(rows, row);

    return feeder_rows_find(rows, &id);
}

/* This is the only way in which a record changes the hash of a row that it omits. */
static bool leaves_dangling(const struct feeder_kept *kept,
                            const struct feeder_rows *changed)
{
    for (size_t i = 0; i < kept->references.n; i++) {
        const struct feeder_reference *reference = &kept->references.item[i];
        const struct feeder_row *target =
            find_row(changed, &kept->rows.row[reference->to]);

        if (target && target->is_dangled_at &&
            !find_row(changed, &kept->rows.row[reference->from])) {
            return true;
        }
    }
    return false;
}

/* The hash of a changed row is unknown, so it gets a wrong one. */
static void add_changes(struct feeder_rows *rows, const struct feeder_rows *changed)
{
    for (size_t i = 0; i < changed->n; i++) {
        const struct feeder_row_id id = id_of(changed, &changed->row[i]);
        struct feeder_row *row = feeder_rows_get(rows, &id);

        row->is_present = row->is_uncertain = changed->row[i].is_present;
        row->is_dangled_at |= changed->row[i].is_dangled_at && id.table->is_weak_target;
        row->hash++;
    }
}

static pid_t server_of(const struct feeder_file *file)
{
    struct ovnha_file_lock lock;

    return ovnha_database_lock_query(file->path, &lock, NULL) == OVNHA_OK ? lock.pid : 0;
}

/* Each changed row counts `factor` times.  A server that has started since the scan may
 * have met damage, and lack the later records, so the checksums are verified again. */
static bool is_usable(struct feeder_kept *kept, struct feeder_file *file, size_t factor,
                      bool adds_changes)
{
    AUTO_FREE_ROWS struct feeder_rows changed = {.schema = &file->schema};

    file->trusted =
        kept->server && kept->server == server_of(file) ? kept->prefix.offset : 0;
    const bool has_prefix = skip_prefix(file, &kept->prefix);

    file->trusted = 0;
    if (!has_prefix) {
        return false;
    }
    find_changes(file, &changed);
    const size_t n = changed.n * factor;
    const bool usable = n <= CHANGED_MAX &&
                        n * CHANGED_SHARE <= count_in_file(&kept->rows) &&
                        !leaves_dangling(kept, &changed);

    if (usable && adds_changes) {
        add_changes(&kept->rows, &changed);
    }
    return usable;
}

size_t feeder_rows_from_kept(struct feeder_file *file, const uint8_t key[FEEDER_KEY_SIZE],
                             struct feeder_rows *rows)
{
    AUTO_FREE_KEPT struct feeder_kept kept = {.rows = *rows};

    if (feeder_kept_load(&kept, file->kept, key) && is_usable(&kept, file, 1, true)) {
        *rows = kept.rows;
        kept.rows = (struct feeder_rows){0};
    } else {
        feeder_file_select(file, file->first, file->log.size);
    }
    return count_in_file(rows);
}

enum ovnha_result feeder_keep_hashes(struct feeder_file *file,
                                     const uint8_t key[FEEDER_KEY_SIZE])
{
    AUTO_FREE_KEPT struct feeder_kept kept = {.rows.schema = &file->schema};
    const pid_t server = server_of(file);
    int error = 0;

    if (!feeder_kept_load(&kept, file->kept, key) || kept.server != server ||
        !is_usable(&kept, file, RENEWAL_FACTOR, false)) {
        kept.server = server;
        hash_file(file, &kept, NULL, true);
        error = file->result == OVNHA_OK ? feeder_kept_store(&kept, file->kept, key) : 0;
    }
    return error ? ovnha_fail_errno(&file->err, error, "cannot write %s", file->kept)
                 : file->result;
}

static json_t *answer_sums(const struct feeder_question *question,
                           struct feeder_file *file)
{
    AUTO_FREE_KEPT struct feeder_kept kept = {.rows.schema = &file->schema};
    const bool is_kept = feeder_kept_load(&kept, file->kept, question->key) &&
                         is_usable(&kept, file, 1, false);

    if (!is_kept) {
        hash_file(file, &kept, NULL, false);
    }
    uint64_t *sums = feeder_buckets_sum(&question->buckets, &kept.rows);
    json_t *answer = json_pack(
        "{s:I, s:o, s:I, s:o}", "id", question->id, "prefix",
        feeder_prefix_to_json(kept.prefix), "rows", (json_int_t)count_in_file(&kept.rows),
        "sums", feeder_bytes_to_json(sums, question->buckets.n * sizeof *sums));

    if (is_kept) {
        json_object_set_new(answer, "kept", json_true());
    }
    free(sums);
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
        struct feeder_row *row = &rows->row[i];
        const size_t bucket = feeder_bucket_of(buckets, row->spread);

        row->is_present &= feeder_buckets_have(buckets, bucket);
        sizes[bucket] += row->is_present ? FEEDER_HASH_ENTRY_SIZE : 0;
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
                         const struct feeder_rows *changed, size_t room)
{
    AUTO_FREE_KEPT struct feeder_kept kept = {.rows.schema = &file->schema};

    if (!feeder_kept_load(&kept, file->kept, question->key) ||
        !is_same(&kept.prefix, &question->prefix)) {
        feeder_file_select(file, file->first, question->prefix.offset);
        hash_file(file, &kept, &question->buckets, false);
    }
    const size_t next = choose_buckets(&question->buckets, &kept.rows, room);

    return json_pack("{s:I, s:o, s:o, s:I}", "id", question->id, "changes",
                     list_rows(changed, false), "hashes", list_rows(&kept.rows, true),
                     "next", (json_int_t)next);
}

static json_t *answer_hashes(const struct feeder_question *question,
                             struct feeder_file *file)
{
    AUTO_FREE_ROWS struct feeder_rows changed = {.schema = &file->schema};
    size_t room;

    file->trusted = question->prefix.offset;
    if (!skip_prefix(file, &question->prefix)) {
        return feeder_refusal(question, "the database was compacted", true);
    }
    if (question->wants_changes) {
        find_changes(file, &changed);
    }
    if (ckd_sub(&room, FEEDER_LIST_LIMIT, changed.n * DATUM_UUID_SIZE)) {
        return feeder_refusal(question, "too many rows have changed", true);
    }
    return list_both(question, file, &changed, room);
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

/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes the rows of a database file. */
#include "scan.h"

#include <stdlib.h>

#include "gate/log.h"

/* The rows are hashed in about the order of their insertion. */
#define INSERTS_READ_AHEAD (16 * (size_t)1024)

/* A row as one record has it. */
struct feeder_version {
    uint64_t offset : 63;
    uint64_t is_diff : 1;
    uint32_t length;
    uint32_t older; /* like a row's `history`: an index plus 1, or 0 */
};

static void add_reference(struct feeder_scan *scan, const struct feeder_row *target)
{
    struct feeder_references *list = scan->references;

    if (list) {
        list->item =
            gate_reserve(list->item, &list->capacity, list->n + 1, sizeof *list->item);
        list->item[list->n++] = (struct feeder_reference){
            (uint32_t)(scan->next - 1), (uint32_t)(target - scan->rows->row)};
    }
}

/* A weak reference ends with its target, even if a row with that UUID exists again. */
static bool dangles(void *aux, const struct feeder_row_id *id)
{
    struct feeder_scan *scan = aux;
    const struct feeder_row *target = feeder_rows_find(scan->rows, id);

    if (target && target->history && target->inserted_at <= scan->version_at) {
        add_reference(scan, target);
        return false;
    }
    if (scan->marks_targets) {
        feeder_rows_get(scan->rows, id)->is_dangled_at = true;
    }
    return true;
}

void feeder_scan_init(struct feeder_scan *scan, struct feeder_file *file,
                      struct feeder_rows *rows, const struct feeder_buckets *only)
{
    *scan = (struct feeder_scan){
        .file = file,
        .rows = rows,
        .only = only,
        .inserts = json_pull_of_file(file->log.fd, file->log.size, INSERTS_READ_AHEAD),
        .changes = json_pull_of_file(file->log.fd, file->log.size, 0),
        .hash = {.schema = &file->schema, .dangles = dangles, .aux = scan},
    };
}

static bool is_selected(const struct feeder_scan *scan, uint32_t spread)
{
    return !scan->only ||
           feeder_buckets_have(scan->only, feeder_bucket_of(scan->only, spread));
}

static bool is_needed(const struct feeder_scan *scan, const struct feeder_row_id *id)
{
    return !scan->only || id->table->is_weak_target ||
           is_selected(scan, feeder_rows_spread(scan->rows, id));
}

/* A server does not load the records from the deletion of a missing row onwards. */
static void add_version(struct feeder_scan *scan)
{
    struct feeder_file *file = scan->file;
    struct feeder_row *row = feeder_rows_get(scan->rows, &file->tables.id);
    /* For a deleted row, `inserted_at` is the record that has deleted it. */
    const bool is_repeated =
        row->history > scan->n_before_record || row->inserted_at == file->record.offset;

    if ((file->row.length == 0 && !row->history) || file->row.length > UINT32_MAX ||
        is_repeated) {
        feeder_file_reject(file, &file->reader, file->row.offset);
    } else if (file->row.length == 0) {
        row->history = 0;
        row->inserted_at = file->record.offset;
    } else {
        scan->versions = gate_reserve(scan->versions, &scan->capacity,
                                      scan->n_versions + 1, sizeof *scan->versions);
        scan->versions[scan->n_versions++] =
            (struct feeder_version){.offset = (uint64_t)file->row.offset,
                                    .length = (uint32_t)file->row.length,
                                    .older = row->history};
        row->inserted_at = row->history ? row->inserted_at : file->record.offset;
        row->history = (uint32_t)scan->n_versions;
    }
}

/* An insertion has whole values even in a record of differences. */
static void end_record(struct feeder_scan *scan)
{
    for (; scan->n_before_record < scan->n_versions; scan->n_before_record++) {
        struct feeder_version *version = &scan->versions[scan->n_before_record];

        version->is_diff = scan->file->tables.is_diff && version->older;
    }
}

static void read_item(struct feeder_scan *scan)
{
    switch (feeder_file_next(scan->file)) {
    case FEEDER_FILE_ROW:
        if (is_needed(scan, &scan->file->tables.id)) {
            add_version(scan);
        }
        break;
    case FEEDER_FILE_RECORD:
        end_record(scan);
        break;
    case FEEDER_FILE_END:
        scan->is_hashing = true;
        break;
    }
}

/* Takes a copy of the row, because marking a target can move the rows. */
static bool add_history(struct feeder_scan *scan, struct feeder_row copy)
{
    const struct feeder_row *row = &copy;

    feeder_row_hash_begin(&scan->hash, feeder_rows_table(scan->rows, row));
    for (uint32_t i = row->history; i; i = scan->versions[i - 1].older) {
        const struct feeder_version *version = &scan->versions[i - 1];
        struct json_pull *reader = version->older ? &scan->changes : &scan->inserts;
        const struct json_extent extent = {(off_t)version->offset, version->length};

        scan->version_at = extent.offset;
        if (!feeder_row_hash_add(&scan->hash, json_pull_load(reader, extent),
                                 version->is_diff)) {
            feeder_file_reject(scan->file, reader, extent.offset);
            return false;
        }
    }
    return true;
}

static void hash_row(struct feeder_scan *scan, struct feeder_row *row)
{
    if (!row->history || !is_selected(scan, row->spread) || !add_history(scan, *row)) {
        return;
    }
    row->hash = feeder_row_hash_end(&scan->hash, row->uuid);
    row->has_new_values = scan->hash.new_sum != 0;
    row->is_uncertain = scan->hash.dangling || scan->hash.changes_default;
    row->is_present = true;
    scan->n_rows++;
    if (scan->hash.dangling) {
        scan->marks_targets = true;
        (void)add_history(scan, *row);
        scan->marks_targets = false;
    }
}

bool feeder_scan_step(struct feeder_scan *scan)
{
    if (scan->file->result != OVNHA_OK ||
        (scan->is_hashing && scan->next == scan->rows->n)) {
        return false;
    }
    if (!scan->is_hashing) {
        read_item(scan);
    } else {
        hash_row(scan, &scan->rows->row[scan->next++]);
    }
    return true;
}

void feeder_scan_free(struct feeder_scan *scan)
{
    free(scan->versions);
    scan->versions = NULL;
    json_pull_free(&scan->inserts);
    json_pull_free(&scan->changes);
    feeder_row_hash_free(&scan->hash);
}

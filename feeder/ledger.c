/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the rows of a relay, and the changes that it has yet to receive. */
#include "ledger.h"

#include <stdlib.h>
#include <string.h>

#include "gate/log.h"
#include "gate/random.h"
#include "tables.h"

/* Deleted rows and old texts are forgotten when they exceed the others by this much. */
#define SPARE_ROWS  100
#define SPARE_BYTES (8 * (size_t)1024 * 1024)

#define LARGE_ROW_BYTES 4096

/* A patch costs this much more than its text.  A row is written whole when its patches
 * cost more than it does, which limits their memory and the time to load it. */
#define PATCH_BYTES 512

static void require(struct feeder_ledger *ledger, bool is_valid)
{
    if (ledger->store.reader.result) {
        ledger->problem = "a temporary file in /var/tmp cannot be read";
    } else if (!is_valid) {
        ledger->problem = "the active server sent an error or invalid rows; see its log";
    }
}

/*
 * Versions of rows.
 */

static const struct feeder_patch *patch_at(const struct feeder_ledger *ledger,
                                           off_t offset)
{
    return offset < 0 ? &ledger->patches[-offset - 1] : NULL;
}

/* Appends a text that has just been loaded. */
static void put(struct feeder_ledger *ledger, struct json_text text,
                struct gate_buffer *output)
{
    gate_buffer_append(output, text.bytes, text.length);
    require(ledger, true);
}

/* The text is valid until the next load, or the next call on the store. */
static struct json_text load(struct feeder_ledger *ledger, const struct feeder_row *row,
                             struct json_extent version)
{
    const struct feeder_table *table = feeder_rows_table(&ledger->rows, row);
    struct gate_buffer texts = {0}; /* the newest first */
    size_t n = 0;

    for (const struct feeder_patch *patch; (patch = patch_at(ledger, version.offset));
         n++) {
        put(ledger, feeder_store_load(&ledger->store, patch->difference), &texts);
        version.offset = patch->older;
    }
    const struct json_text whole = feeder_store_load(&ledger->store, version);

    if (n == 0) {
        return whole;
    }
    struct json_pull reader = json_pull_of_text(feeder_text_of(&texts));
    struct feeder_values old = feeder_values_of(table, whole);
    struct feeder_values *differences = gate_alloc(n * sizeof *differences);

    for (size_t i = n; i > 0; i--) {
        differences[i - 1] = feeder_values_of(table, json_pull_text(&reader));
    }
    gate_buffer_consume(&ledger->patched, ledger->patched.length);
    feeder_values_apply(&old, differences, n, &ledger->patched);
    for (size_t i = 0; i < n; i++) {
        require(ledger, feeder_values_free(&differences[i]));
    }
    require(ledger, feeder_values_free(&old));
    free(differences);
    gate_buffer_consume(&texts, texts.length);
    return feeder_text_of(&ledger->patched);
}

/* Returns the version that `difference` makes of the row. */
static struct json_extent add_version(struct feeder_ledger *ledger,
                                      const struct feeder_row *row,
                                      struct json_extent difference)
{
    const struct feeder_patch *older = patch_at(ledger, row->text.offset);
    const size_t cost = (older ? older->cost : 0) + difference.length + PATCH_BYTES;

    ledger->patches = gate_reserve(ledger->patches, &ledger->patches_capacity,
                                   ledger->n_patches + 1, sizeof *ledger->patches);
    ledger->patches[ledger->n_patches++] =
        (struct feeder_patch){row->text.offset, difference, cost};
    struct json_extent version = {-(off_t)ledger->n_patches, row->text.length};

    if (version.length < LARGE_ROW_BYTES || cost > version.length) {
        version = feeder_store_append(&ledger->store, load(ledger, row, version));
        ledger->n_patches--;
    }
    return version;
}

static struct feeder_values load_values(struct feeder_ledger *ledger,
                                        const struct feeder_row *row)
{
    return feeder_values_of(feeder_rows_table(&ledger->rows, row),
                            load(ledger, row, row->text));
}

bool feeder_ledger_init(struct feeder_ledger *ledger, json_t *schema, bool has_digest)
{
    gate_random_fill(ledger->key, sizeof ledger->key);
    ledger->rows.schema = ledger->hash.schema = &ledger->schema;
    ledger->has_digest = has_digest;
    feeder_digest_init(&ledger->digest, schema);
    return feeder_schema_init(&ledger->schema, schema, schema, ledger->key);
}

/*
 * Changing rows.
 */

static void set_version(struct feeder_ledger *ledger, struct feeder_row *row,
                        struct json_extent version, struct json_extent difference)
{
    if (row->history) {
        ledger->changes[row->history - 1].difference.length = 0;
    } else {
        ledger->changes = gate_reserve(ledger->changes, &ledger->changes_capacity,
                                       ledger->n_changes + 1, sizeof *ledger->changes);
        ledger->changes[ledger->n_changes++] = (struct feeder_change){
            (uint32_t)(row - ledger->rows.row), row->table, row->text, difference};
        row->history = (uint32_t)ledger->n_changes;
    }
    ledger->n_present += (size_t)(version.length > 0) - row->is_present;
    ledger->n_bytes += version.length - row->text.length;
    row->is_present = version.length > 0;
    row->text = version;
}

static void toggle_in_digest(struct feeder_ledger *ledger, const struct feeder_row *row)
{
    if (ledger->has_digest && row->is_present) {
        struct feeder_values values = load_values(ledger, row);

        feeder_digest_toggle(&ledger->digest, row->uuid, &values);
        require(ledger, feeder_values_free(&values));
    }
}

void feeder_ledger_put(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                       struct json_text text)
{
    struct feeder_row *row = feeder_rows_get(&ledger->rows, id);

    toggle_in_digest(ledger, row);
    set_version(ledger, row, feeder_store_append(&ledger->store, text),
                (struct json_extent){0});
    toggle_in_digest(ledger, row);
}

/* A missing row has no valid text. */
static void modify(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                   struct json_text text)
{
    struct feeder_row *row = feeder_rows_get(&ledger->rows, id);
    const struct json_extent stored = feeder_store_append(&ledger->store, text);
    struct feeder_values difference = feeder_values_of(id->table, text);

    if (ledger->has_digest) {
        struct feeder_values old =
            feeder_digest_needs_old(&difference)
                ? load_values(ledger, row)
                : feeder_values_of(id->table, (struct json_text){"{}", 2});

        feeder_digest_modify(&ledger->digest, row->uuid, &old, &difference);
        require(ledger, feeder_values_free(&old));
    }
    require(ledger, feeder_values_free(&difference));
    set_version(ledger, row, add_version(ledger, row, stored), stored);
}

/* "new" has all columns, even if only one has changed. */
static void update_row(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                       struct json_pull *reader)
{
    struct json_text name;
    bool is_deleted = true;

    for (size_t n = 0; json_pull_raw_member(reader, &n, &name);) {
        const bool is_whole = json_text_is(name, "new") || json_text_is(name, "insert");
        const bool is_difference = json_text_is(name, "modify");

        json_pull_require(reader, is_whole || is_difference ||
                                      json_text_is(name, "old") ||
                                      json_text_is(name, "delete"));
        const struct json_text text = json_pull_text(reader);

        if (is_whole || is_difference) {
            (is_whole ? feeder_ledger_put : modify)(ledger, id, text);
            is_deleted = false;
        }
    }
    if (is_deleted) {
        feeder_ledger_put(ledger, id, (struct json_text){"", 0});
    }
}

void feeder_ledger_update(struct feeder_ledger *ledger, struct json_pull *reader)
{
    struct feeder_tables tables = {0};

    while (feeder_tables_next(&tables, reader, &ledger->schema)) {
        update_row(ledger, &tables.id, reader);
    }
    require(ledger, !reader->result);
}

/*
 * Hashes.
 */

static bool mark_if_missing(void *aux, const struct feeder_row_id *id)
{
    struct feeder_ledger *ledger = aux;
    struct feeder_row *target = feeder_rows_get(&ledger->rows, id);

    ledger->n_dangled_at += !target->is_present && !target->is_dangled_at;
    target->is_dangled_at |= !target->is_present;
    return !target->is_present;
}

/* Moves the rows if it finds a dangling reference. */
static void hash_row(struct feeder_ledger *ledger, size_t i)
{
    struct feeder_row row = ledger->rows.row[i];

    ledger->hash.dangles = mark_if_missing;
    ledger->hash.aux = ledger;
    feeder_row_hash_begin(&ledger->hash, feeder_rows_table(&ledger->rows, &row));
    if (row.is_present) {
        const struct json_text text = load(ledger, &row, row.text);

        require(ledger, feeder_row_hash_add(&ledger->hash, text, false));
        row.hash = feeder_row_hash_end(&ledger->hash, row.uuid);
    }
    const bool is_uncertain = row.is_present && ledger->hash.dangling;

    ledger->n_uncertain += (size_t)is_uncertain - row.is_uncertain;
    row.is_uncertain = is_uncertain;
    row.is_unhashed = false;
    ledger->rows.row[i] = row;
}

static bool has_weak_columns(const struct feeder_table *table)
{
    for (size_t i = 0; i < table->n_columns; i++) {
        if (table->columns[i].key_target || table->columns[i].value_target) {
            return true;
        }
    }
    return false;
}

static bool deletes_weak_target(const struct feeder_ledger *ledger)
{
    for (size_t i = 0; i < ledger->n_changes; i++) {
        const struct feeder_row *row = &ledger->rows.row[ledger->changes[i].row];

        if (!row->is_present && feeder_rows_table(&ledger->rows, row)->is_weak_target) {
            return true;
        }
    }
    return false;
}

/* A difference leaves a dangling reference only if its target is deleted with it. */
static bool may_hash_later(const struct feeder_ledger *ledger,
                           const struct feeder_change *change, bool deletes_target)
{
    const struct feeder_row *row = &ledger->rows.row[change->row];

    return change->difference.length > 0 && row->text.length >= LARGE_ROW_BYTES &&
           !row->is_uncertain &&
           !(deletes_target && has_weak_columns(feeder_rows_table(&ledger->rows, row)));
}

static int by_table(const void *a_, const void *b_)
{
    const struct feeder_change *a = a_, *b = b_;

    if (a->table != b->table) {
        return a->table < b->table ? -1 : 1;
    }
    return (a->row > b->row) - (a->row < b->row);
}

/* The relay may or may not have a dangling reference, so no difference is right for it
 * once its target exists. */
void feeder_ledger_seal(struct feeder_ledger *ledger)
{
    const bool was_uncertain = ledger->n_uncertain > 0;
    const bool deletes_target = deletes_weak_target(ledger);

    if (ledger->n_changes > 0) {
        qsort(ledger->changes, ledger->n_changes, sizeof *ledger->changes, by_table);
    }
    for (size_t i = 0; i < ledger->n_changes; i++) {
        const struct feeder_change *change = &ledger->changes[i];
        struct feeder_row *row = &ledger->rows.row[change->row];

        if (was_uncertain && row->is_dangled_at && row->is_present &&
            change->old.length == 0) {
            ledger->problem = "the target of a dangling reference exists again";
        }
        row->history = 0;
        if (may_hash_later(ledger, change, deletes_target)) {
            row->is_unhashed = true;
        } else {
            hash_row(ledger, change->row);
        }
    }
}

void feeder_ledger_finish_hashes(struct feeder_ledger *ledger)
{
    for (size_t i = 0; i < ledger->rows.n; i++) {
        if (ledger->rows.row[i].is_unhashed) {
            hash_row(ledger, i);
        }
    }
}

/*
 * Sending changes.
 */

static void put_difference(struct feeder_ledger *ledger,
                           const struct feeder_change *change, struct gate_buffer *output)
{
    const struct feeder_row *row = &ledger->rows.row[change->row];
    struct gate_buffer copy = {0};

    put(ledger, load(ledger, row, change->old), &copy);
    struct feeder_values new = load_values(ledger, row);
    struct feeder_values old = feeder_values_of(new.table, feeder_text_of(&copy));

    feeder_values_subtract(&old, &new, output);
    require(ledger, feeder_values_free(&old));
    require(ledger, feeder_values_free(&new));
    gate_buffer_consume(&copy, copy.length);
}

void feeder_ledger_format(struct feeder_ledger *ledger,
                          const struct feeder_change *change, struct gate_buffer *output)
{
    const struct feeder_row *row = &ledger->rows.row[change->row];

    if (!row->is_present) {
        gate_buffer_append_text(output, "{\"delete\":null");
    } else if (change->old.length == 0) {
        gate_buffer_append_text(output, "{\"insert\":");
        put(ledger, load(ledger, row, row->text), output);
    } else if (change->difference.length > 0) {
        gate_buffer_append_text(output, "{\"modify\":");
        put(ledger, feeder_store_load(&ledger->store, change->difference), output);
    } else {
        gate_buffer_append_text(output, "{\"modify\":");
        put_difference(ledger, change, output);
    }
    gate_buffer_append_text(output, "}");
}

/*
 * Space.
 */

static struct feeder_rows copy_rows(const struct feeder_ledger *ledger)
{
    struct feeder_rows copy = {.schema = &ledger->schema};

    for (size_t i = 0; i < ledger->rows.n; i++) {
        const struct feeder_row *row = &ledger->rows.row[i];
        struct feeder_row_id id = {.table = feeder_rows_table(&ledger->rows, row)};

        if (row->is_present || row->is_dangled_at) {
            memcpy(id.uuid, row->uuid, sizeof id.uuid);
            *feeder_rows_get(&copy, &id) = *row;
        }
    }
    return copy;
}

struct feeder_rows feeder_ledger_copy(const struct feeder_ledger *ledger)
{
    const struct feeder_rows copy = copy_rows(ledger);

    for (size_t i = 0; i < copy.n; i++) {
        copy.row[i].text = (struct json_extent){0};
    }
    return copy;
}

bool feeder_ledger_is_wasteful(const struct feeder_ledger *ledger)
{
    return ledger->rows.n > 2 * ledger->n_present + ledger->n_dangled_at + SPARE_ROWS ||
           feeder_store_size(&ledger->store) > 2 * ledger->n_bytes + SPARE_BYTES;
}

static void compact(struct feeder_ledger *ledger)
{
    const struct feeder_rows rows = copy_rows(ledger);
    struct feeder_store store = {0};

    for (size_t i = 0; i < rows.n; i++) {
        rows.row[i].text =
            feeder_store_append(&store, load(ledger, &rows.row[i], rows.row[i].text));
    }
    require(ledger, true);
    feeder_rows_free(&ledger->rows);
    feeder_store_free(&ledger->store);
    ledger->rows = rows;
    ledger->store = store;
    ledger->n_bytes = feeder_store_size(&store);
    ledger->n_patches = 0;
}

void feeder_ledger_forget_changes(struct feeder_ledger *ledger)
{
    free(ledger->changes);
    ledger->changes = NULL;
    ledger->n_changes = ledger->changes_capacity = 0;
    if (feeder_ledger_is_wasteful(ledger)) {
        compact(ledger);
    }
}

void feeder_ledger_free(struct feeder_ledger *ledger)
{
    free(ledger->changes);
    free(ledger->patches);
    gate_buffer_consume(&ledger->patched, ledger->patched.length);
    feeder_store_free(&ledger->store);
    feeder_row_hash_free(&ledger->hash);
    feeder_rows_free(&ledger->rows);
    feeder_schema_free(&ledger->schema);
    *ledger = (struct feeder_ledger){0};
}

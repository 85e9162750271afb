/* SPDX-License-Identifier: Apache-2.0 */
/* Fetches rows from the active server. */
#include "fetch.h"

#include "question.h"

#define READ_AHEAD (64 * (size_t)1024)

/*
 * Requests.
 */

static void send_request(const struct feeder_fetch *fetch, const char *id,
                         const char *method, json_t *params)
{
    gate_buffer_append_json(fetch->to_active,
                            json_pack("{s:o, s:s, s:o}", "id",
                                      json_loads(id, JSON_DECODE_ANY, NULL), "method",
                                      method, "params", params));
}

void feeder_fetch_monitor(struct feeder_fetch *fetch, bool initial)
{
    const struct feeder_schema *schema = fetch->rows->schema;
    json_t *tables = json_object();

    for (size_t i = 0; i < schema->n_tables; i++) {
        if (!schema->tables[i].is_new) {
            json_object_set_new(tables, schema->tables[i].name.bytes,
                                json_pack("{s:{s:b}}", "select", "initial", initial));
        }
    }
    send_request(fetch, FEEDER_MONITOR_ID, "monitor",
                 json_pack("[O, O, o]", fetch->database, fetch->monitor, tables));
}

void feeder_fetch_cancel(struct feeder_fetch *fetch)
{
    send_request(fetch, FEEDER_CANCEL_ID, "monitor_cancel",
                 json_pack("[O]", fetch->monitor));
}

static void note_absent(struct feeder_row *row)
{
    row->text.length = 0;
    row->found.is_fetched = true;
    row->found.differs = row->is_present;
}

/* The monitor reports every change of a row that it has reported once. */
bool feeder_fetch_wants_more(struct feeder_fetch *fetch)
{
    for (; fetch->next < fetch->rows->n; fetch->next++) {
        struct feeder_row *row = &fetch->rows->row[fetch->next];

        if (row->found.is_wanted && !row->found.is_fetched) {
            if (!feeder_rows_table(fetch->rows, row)->is_new) {
                return true;
            }
            note_absent(row);
        }
    }
    return false;
}

void feeder_fetch_select(struct feeder_fetch *fetch)
{
    json_t *params = json_pack("[O]", fetch->database);

    for (fetch->n_batch = 0;
         fetch->n_batch < FEEDER_BATCH && feeder_fetch_wants_more(fetch); fetch->next++) {
        const struct feeder_row *row = &fetch->rows->row[fetch->next];
        char uuid[DATUM_UUID_TEXT_SIZE];

        datum_uuid_format(row->uuid, uuid);
        json_array_append_new(
            params, json_pack("{s:s, s:s, s:[[s, s, [s, s]]]}", "op", "select", "table",
                              feeder_rows_table(fetch->rows, row)->name.bytes, "where",
                              "_uuid", "==", "uuid", uuid));
        fetch->batch[fetch->n_batch++] = (uint32_t)fetch->next;
    }
    send_request(fetch, FEEDER_SELECT_ID, "transact", params);
}

/*
 * Messages.
 */

/* Returns false if `text` is invalid. */
static bool compare_row(struct feeder_fetch *fetch, struct feeder_row *row,
                        struct json_text text)
{
    feeder_row_hash_begin(&fetch->hash, feeder_rows_table(fetch->rows, row));
    const bool is_valid = feeder_row_hash_add(&fetch->hash, text, false);

    row->found.differs =
        feeder_row_hash_end(&fetch->hash, row->uuid) != row->hash || !row->is_present;
    row->found.has_weak_refs = fetch->hash.has_weak_refs;
    row->found.has_dangling = fetch->hash.dangling != 0;
    return is_valid;
}

static void read_row(struct feeder_fetch *fetch, struct feeder_row *row)
{
    const struct json_text text = json_pull_text(&fetch->reader);

    json_pull_require(&fetch->reader, compare_row(fetch, row, text));
    row->text = json_pull_extent(&fetch->reader, text);
    fetch->n_received++;
}

/* "new" has all columns, even if only one has changed. */
static bool read_row_update(struct feeder_fetch *fetch)
{
    struct json_pull *reader = &fetch->reader;
    struct json_text name;

    if (!feeder_tables_next(&fetch->tables, reader, fetch->rows->schema)) {
        return false;
    }
    struct feeder_row *row = feeder_rows_get(fetch->rows, &fetch->tables.id);

    note_absent(row);
    for (size_t n = 0; json_pull_raw_member(reader, &n, &name);) {
        if (json_text_is(name, "new")) {
            read_row(fetch, row);
        } else {
            json_pull_text(reader);
        }
    }
    return true;
}

static bool read_result(struct feeder_fetch *fetch)
{
    struct json_pull *reader = &fetch->reader;
    struct json_text name;
    size_t n_members = 1;

    if (!json_pull_element(reader, &fetch->n_results)) {
        json_pull_require(reader, fetch->n_results == fetch->n_batch);
        return false;
    }
    if (!json_pull_require(reader, fetch->n_results <= fetch->n_batch &&
                                       json_pull_find(reader, "rows"))) {
        return false;
    }
    struct feeder_row *row = &fetch->rows->row[fetch->batch[fetch->n_results - 1]];

    note_absent(row);
    for (size_t n = 0; json_pull_element(reader, &n);) {
        read_row(fetch, row);
    }
    return json_pull_require(reader, !json_pull_raw_member(reader, &n_members, &name));
}

void feeder_fetch_begin(struct feeder_fetch *fetch, enum feeder_source source, int spool,
                        struct json_extent extent)
{
    struct json_pull *reader = &fetch->reader;
    size_t n = 0;

    json_pull_free(reader);
    *reader = json_pull_of_file(spool, extent.offset + (off_t)extent.length, READ_AHEAD);
    json_pull_seek(reader, extent.offset);
    fetch->source = source;
    fetch->tables = (struct feeder_tables){0};
    fetch->n_results = 0;
    json_pull_require(
        reader, json_pull_find(reader, source == FEEDER_UPDATE ? "params" : "result"));
    if (source == FEEDER_UPDATE) {
        json_pull_require(reader, json_pull_element(reader, &n));
        json_pull_text(reader);
        json_pull_require(reader, json_pull_element(reader, &n));
    }
}

bool feeder_fetch_step(struct feeder_fetch *fetch)
{
    return fetch->source == FEEDER_SELECT_REPLY ? read_result(fetch)
                                                : read_row_update(fetch);
}

static bool will_dangle(void *rows, const struct feeder_row_id *id)
{
    const struct feeder_row *target = feeder_rows_find(rows, id);

    return !target || !feeder_row_will_exist(target);
}

bool feeder_fetch_finish(struct feeder_fetch *fetch, int spool, off_t size)
{
    json_pull_free(&fetch->reader);
    fetch->reader = json_pull_of_file(spool, size, 0);
    fetch->hash.dangles = will_dangle;
    fetch->hash.aux = fetch->rows;
    for (size_t i = 0; i < fetch->rows->n; i++) {
        struct feeder_row *row = &fetch->rows->row[i];

        if (row->found.has_weak_refs && row->text.length > 0) {
            (void)compare_row(fetch, row, json_pull_load(&fetch->reader, row->text));
        }
    }
    return !fetch->reader.result;
}

void feeder_fetch_free(struct feeder_fetch *fetch)
{
    json_pull_free(&fetch->reader);
    feeder_row_hash_free(&fetch->hash);
}

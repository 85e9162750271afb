/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the differences as a monitor's reply. */
#include "reply.h"

static bool is_update(const struct feeder_row *row)
{
    return row->found.is_fetched && row->is_present && row->text.length > 0;
}

const struct feeder_table *feeder_reply_plan(const struct feeder_rows *rows,
                                             struct feeder_changes *changes)
{
    *changes = (struct feeder_changes){0};
    for (size_t i = 0; i < rows->n; i++) {
        const struct feeder_row *row = &rows->row[i];

        if (is_update(row) && row->has_new_values &&
            !feeder_rows_table(rows, row)->can_reset) {
            return feeder_rows_table(rows, row);
        }
        if (row->found.differs) {
            ++*(is_update(row)    ? &changes->updated
                : row->is_present ? &changes->deleted
                                  : &changes->inserted);
        }
    }
    return NULL;
}

static void put(const struct feeder_reply *reply, const char *text)
{
    gate_buffer_append_text(reply->output, text);
}

static void put_key(const struct feeder_reply *reply, size_t *n, const char *key)
{
    put(reply, (*n)++ ? ",\"" : "\"");
    put(reply, key);
    put(reply, "\":");
}

/* An update keeps the columns that it does not mention, unlike a reload. */
static void put_defaults(const struct feeder_reply *reply,
                         const struct feeder_table *table, size_t *n)
{
    for (size_t i = 0; i < table->n_columns; i++) {
        if (table->columns[i].is_new) {
            put_key(reply, n, table->columns[i].name.bytes);
            put(reply, table->columns[i].default_text);
        }
    }
}

static void put_columns(struct feeder_reply *reply, const struct feeder_row *row)
{
    const struct feeder_table *table = feeder_rows_table(reply->rows, row);
    struct json_pull reader = json_pull_of_text(json_pull_load(&reply->spool, row->text));
    struct json_text name;
    size_t n_written = 0;

    for (size_t n = 0; json_pull_raw_member(&reader, &n, &name);) {
        const struct feeder_column *column = feeder_table_column(table, name);
        const struct json_text value = json_pull_text(&reader);

        if (column) {
            put_key(reply, &n_written, column->name.bytes);
            gate_buffer_append(reply->output, value.bytes, value.length);
        }
    }
    json_pull_require(&reply->spool, !reader.result);
    if (row->has_new_values) {
        put_defaults(reply, table, &n_written);
    }
}

/* Whether there is an "old" or a "new" tells a replica what to do with the row. */
static void put_row(struct feeder_reply *reply, const struct feeder_row *row)
{
    char uuid[DATUM_UUID_TEXT_SIZE];
    size_t n = 0;

    if (reply->n_rows == 0) {
        put_key(reply, &reply->n_tables, feeder_rows_table(reply->rows, row)->name.bytes);
        put(reply, "{");
    }
    datum_uuid_format(row->uuid, uuid);
    put_key(reply, &reply->n_rows, uuid);
    put(reply, "{");
    if (row->is_present) {
        put_key(reply, &n, "old");
        put(reply, "{}");
    }
    if (row->text.length > 0) {
        put_key(reply, &n, "new");
        put(reply, "{");
        put_columns(reply, row);
        put(reply, "}");
    }
    put(reply, "}");
}

static bool is_sent(const struct feeder_reply *reply, const struct feeder_row *row)
{
    return row->found.differs ||
           (is_update(row) && (reply->sends_equal_rows || row->is_uncertain ||
                               (reply->sends_dangling && row->found.has_dangling) ||
                               feeder_rows_table(reply->rows, row)->has_ephemeral));
}

void feeder_reply_begin(struct feeder_reply *reply, const char *id)
{
    put(reply, "{\"id\":");
    put(reply, id);
    put(reply, ",\"error\":null,\"result\":{");
}

bool feeder_reply_step(struct feeder_reply *reply)
{
    const struct feeder_rows *rows = reply->rows;

    while (reply->next < rows->n) {
        const struct feeder_row *row = &rows->row[reply->next++];

        if (row->table == reply->table && is_sent(reply, row)) {
            put_row(reply, row);
            return !reply->spool.result;
        }
    }
    put(reply, reply->n_rows > 0 ? "}" : "");
    reply->next = reply->n_rows = 0;
    if (++reply->table < rows->schema->n_tables) {
        return true;
    }
    put(reply, "}}");
    return false;
}

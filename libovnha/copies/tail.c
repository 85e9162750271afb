/* SPDX-License-Identifier: Apache-2.0 */
/* What was written after a barrier, from the end of a database file. */

#include <ovnha/tail.h>

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../ovsdb/db_json.h"
#include "../ovsdb/db_log.h"

/*
 * Records.
 */

/* A header ends with a line break, which JSON escapes in a string. */
static const char *begin_of_record(const char *bytes, const char *inside)
{
    struct ovnha_db_header header;

    for (const char *at = inside; (at = memrchr(bytes, 'O', (size_t)(at - bytes)));) {
        if (ovnha_db_log_parse_header(at, (size_t)(inside - at), &header) ==
            OVNHA_DB_LOG_OK) {
            return at;
        }
    }
    return NULL;
}

/* The JSON of the record at *at, which moves past it; NULL when it is damaged. */
static json_t *next_record(const char **at, const char *end)
{
    const size_t left = (size_t)(end - *at);
    struct ovnha_db_header header;

    if (ovnha_db_log_parse_header(*at, left, &header) != OVNHA_DB_LOG_OK ||
        header.length > left - header.size) {
        return NULL;
    }
    json_t *record =
        ovnha_db_json_parse(*at + header.size, header.length, OVNHA_DB_RECORD, NULL);

    if (!json_is_object(record)) {
        json_decref(record);
        return NULL;
    }
    *at += header.size + header.length;
    return record;
}

static void add_row(json_t *rows, const char *table, const char *uuid)
{
    json_t *list = json_object_get(rows, table);

    if (!list) {
        list = json_array();
        json_object_set_new(rows, table, list);
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (strcmp(json_string_value(json_array_get(list, i)), uuid) == 0) {
            return;
        }
    }
    json_array_append_new(list, json_string(uuid));
}

/* Keys that begin with _ are about the transaction.  How many rows the others have. */
static size_t add_rows(json_t *rows, json_t *record)
{
    const char *table, *uuid;
    json_t *touched, *row;
    size_t n = 0;

    json_object_foreach(record, table, touched)
    {
        if (table[0] == '_') {
            continue;
        }
        json_object_foreach(touched, uuid, row)
        {
            n++;
            add_row(rows, table, uuid);
        }
    }
    return n;
}

void ovnha_tail_comment(const char *barrier, char comment[OVNHA_TAIL_COMMENT_SIZE])
{
    snprintf(comment, OVNHA_TAIL_COMMENT_SIZE, "ovnha barrier %s", barrier);
}

/* The barrier's own record has the comment as its own, in place of what a client may have
 * quoted. */
enum ovnha_result ovnha_tail_read(const char *bytes, size_t n, const char *barrier,
                                  json_t **rows, struct ovnha_err *err)
{
    char comment[OVNHA_TAIL_COMMENT_SIZE];

    *rows = NULL;
    ovnha_tail_comment(barrier, comment);
    const char *found = memmem(bytes, n, comment, strlen(comment)), *end = bytes + n;
    const char *at = found ? begin_of_record(bytes, found) : NULL;

    if (!at) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "the switchover marker (barrier) is not in the last %zu bytes "
                          "of the file: the file was compacted, or too much was written "
                          "since",
                          n);
    }
    json_t *record = next_record(&at, end);
    const char *own = json_string_value(json_object_get(record, "_comment"));
    const bool is_barrier = own && strcmp(own, comment) == 0;

    json_decref(record);
    if (!is_barrier) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "the ID of the switchover marker (barrier) appears in an "
                          "unrelated record");
    }
    json_t *touched = json_object();
    size_t total = 0;

    while (at < end && total <= OVNHA_TAIL_ROWS_MAX && (record = next_record(&at, end))) {
        total += add_rows(touched, record);
        json_decref(record);
    }
    if (total <= OVNHA_TAIL_ROWS_MAX && at == end) {
        *rows = touched;
        return OVNHA_OK;
    }
    json_decref(touched);
    return total > OVNHA_TAIL_ROWS_MAX
               ? ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "more than %d rows changed after the barrier (the switchover "
                            "marker)",
                            OVNHA_TAIL_ROWS_MAX)
               : ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "a record after the barrier (the switchover marker) is "
                            "damaged");
}

/*
 * Rows.
 */

json_t *ovnha_tail_query(json_t *rows)
{
    json_t *operations = NULL, *list, *uuid;
    const char *table;
    size_t i;

    json_object_foreach(rows, table, list)
    {
        json_array_foreach(list, i, uuid)
        {
            operations = operations ? operations : json_array();
            json_array_append_new(operations, json_pack("{s:s,s:s,s:[[s,s,[s,O]]]}", "op",
                                                        "select", "table", table, "where",
                                                        "_uuid", "==", "uuid", uuid));
        }
    }
    return operations;
}

/*
 * All rows, where no barrier tells which were written last.
 */

json_t *ovnha_tail_query_all(json_t *schema)
{
    json_t *operations = json_array(), *definition;
    const char *table;

    json_object_foreach(json_object_get(schema, "tables"), table, definition)
    {
        json_array_append_new(operations, json_pack("{s:s,s:s,s:[]}", "op", "select",
                                                    "table", table, "where"));
    }
    return operations;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the rows in a record or an update. */
#include "tables.h"

#include <string.h>

#include <ovnha/text.h>

#include "row_hash.h"

#define NAME_SIZE 256

/* Like feeder_reader_member(), but a name with escapes is decoded into `plain`. */
static bool next_member(struct feeder_reader *reader, size_t *n, struct feeder_text *name,
                        char plain[NAME_SIZE])
{
    const bool found = feeder_reader_member(reader, n, name);
    json_t *json =
        found && memchr(name->bytes, '\\', name->length)
            ? json_loadb(name->bytes - 1, name->length + 2, JSON_DECODE_ANY, NULL)
            : NULL;

    if (json && ovnha_text_copy(plain, NAME_SIZE, json_string_value(json))) {
        *name = (struct feeder_text){plain, strlen(plain)};
    }
    json_decref(json);
    return found;
}

static bool next_table(struct feeder_tables *tables, struct feeder_reader *reader,
                       const struct feeder_schema *schema)
{
    struct feeder_text name;
    char plain[NAME_SIZE];

    while (next_member(reader, &tables->n_tables, &name, plain)) {
        if (name.length == 0 || name.bytes[0] != '_') {
            tables->id.table = feeder_schema_table(schema, name);
            tables->n_rows = 0;
            return feeder_reader_require(reader, tables->id.table != NULL) &&
                   feeder_reader_require_new(reader, &tables->seen,
                                             (size_t)(tables->id.table - schema->tables));
        }
        const bool is_flag = feeder_text_is(name, "_is_diff");
        const bool is_true = feeder_text_is(feeder_reader_value(reader), "true");

        tables->is_diff = is_flag ? is_true : tables->is_diff;
    }
    return false;
}

bool feeder_tables_next(struct feeder_tables *tables, struct feeder_reader *reader,
                        const struct feeder_schema *schema)
{
    struct feeder_text uuid;
    char plain[NAME_SIZE];

    while (!tables->id.table || !next_member(reader, &tables->n_rows, &uuid, plain)) {
        if (!next_table(tables, reader, schema)) {
            return false;
        }
    }
    return feeder_reader_require(reader, feeder_uuid_parse(uuid, tables->id.uuid));
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the rows in a record or an update. */
#include "tables.h"

#include "row_hash.h"

static bool next_table(struct feeder_tables *tables, struct feeder_reader *reader,
                       const struct feeder_schema *schema)
{
    struct feeder_text name;

    while (feeder_reader_member(reader, &tables->n_tables, &name)) {
        if (name.length == 0 || name.bytes[0] != '_') {
            tables->id.table = feeder_schema_table(schema, name);
            tables->n_rows = 0;
            return feeder_reader_require(reader, tables->id.table != NULL);
        }
        const bool is_flag = feeder_text_is(name, "_is_diff");

        tables->is_diff |= feeder_text_is(feeder_reader_value(reader), "true") && is_flag;
    }
    return false;
}

bool feeder_tables_next(struct feeder_tables *tables, struct feeder_reader *reader,
                        const struct feeder_schema *schema)
{
    struct feeder_text uuid;

    while (!tables->id.table || !feeder_reader_member(reader, &tables->n_rows, &uuid)) {
        if (!next_table(tables, reader, schema)) {
            return false;
        }
    }
    return feeder_reader_require(reader, feeder_uuid_parse(uuid, tables->id.uuid));
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the rows in a record or an update. */
#include "tables.h"

#include <string.h>

static bool next_table(struct feeder_tables *tables, struct json_pull *reader,
                       const struct feeder_schema *schema)
{
    char name[JSON_PULL_KEY_SIZE];

    while (json_pull_member(reader, &tables->n_tables, name)) {
        if (name[0] != '_') {
            tables->id.table =
                feeder_schema_table(schema, (struct json_text){name, strlen(name)});
            tables->n_rows = 0;
            if (!tables->id.table) {
                return json_pull_require(reader, false);
            }
            return feeder_require_new(reader, &tables->seen,
                                      (size_t)(tables->id.table - schema->tables));
        }
        const bool is_flag = strcmp(name, "_is_diff") == 0;
        const bool is_true = json_text_is(json_pull_text(reader), "true");

        tables->is_diff = is_flag ? is_true : tables->is_diff;
    }
    return false;
}

bool feeder_tables_next(struct feeder_tables *tables, struct json_pull *reader,
                        const struct feeder_schema *schema)
{
    char uuid[JSON_PULL_KEY_SIZE];

    while (!tables->id.table || !json_pull_member(reader, &tables->n_rows, uuid)) {
        if (!next_table(tables, reader, schema)) {
            return false;
        }
    }
    return json_pull_require(reader, datum_uuid_parse(uuid, tables->id.uuid));
}

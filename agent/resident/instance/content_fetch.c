/* SPDX-License-Identifier: Apache-2.0 */
/* Summarizes which rows a server has, without storing them. */
#include "content_fetch.h"

#include "libovnha/copies/content.h"
#include "libovnha/ovsdb/row_stream.h"

static enum ovnha_result add_row(void *sum, const char *table, const char *uuid,
                                 json_t *row, struct ovnha_err *err)
{
    (void)table;
    (void)row;
    (void)err;
    ovnha_content_add(sum, uuid);
    return OVNHA_OK;
}

enum ovnha_result ovnha_content_fetch(const char *method,
                                      const struct ovnha_database *database,
                                      const char *path, char content[OVNHA_CONTENT_SIZE],
                                      bool *populated, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    struct ovnha_content_sum sum = {0};
    const struct ovnha_row_visitor visitor = {.row = add_row, .aux = &sum};
    json_t *query = ovnha_content_query_all(database, path);

    if (!query) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = ovnha_row_stream_transact(
        method, database->schema, query, &visitor, deadline, err);

    json_decref(query);
    ovnha_content_format(&sum, content);
    *populated = *populated || sum.n > 0;
    return result;
}

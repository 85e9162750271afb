/* SPDX-License-Identifier: Apache-2.0 */
#include "database_name.h"

#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "log.h"
#include "round.h"

const char *gate_database_name(const char *path)
{
    static char database[GATE_MAX_DATABASE_NAME + 1];
    struct ovnha_err err;
    json_t *schema;

    if (ovnha_saved_copy_schema(path, &schema, &err) != OVNHA_OK) {
        gate_fatal("%s", err.text);
    }
    const char *name = json_string_value(json_object_get(schema, "name"));

    if (!name || !ovnha_text_copy(database, sizeof database, name)) {
        gate_fatal("the schema in %s must have a name of at most %d bytes", path,
                   GATE_MAX_DATABASE_NAME);
    }
    json_decref(schema);
    return database;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a replica can replicate, by the two schemas. */
#include <ovnha/schema.h>

#include <stddef.h>

#include "schema_change.h"

const char *ovnha_schema_version(json_t *schema)
{
    const char *version = json_string_value(json_object_get(schema, "version"));

    return version ? version : "?";
}

/* What is wrong with a table's columns, and which column it is; or NULL. */
static const char *compare_columns(json_t *replica, json_t *active, const char **column)
{
    json_t *theirs, *ours;

    json_object_foreach(active, *column, theirs)
    {
        ours = json_object_get(replica, *column);
        if (!ours) {
            return "is missing from";
        }
        if (!json_equal(ours, theirs)) {
            return "differs from";
        }
    }
    return NULL;
}

enum ovnha_result ovnha_schema_replicates(json_t *replica, json_t *active,
                                          struct ovnha_err *err)
{
    json_t *replicas = json_object_get(replica, "tables"), *ours;
    json_t *actives = json_object_get(active, "tables"), *theirs;
    const char *table, *column, *difference;

    if (!json_is_object(replicas) || !json_is_object(actives)) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "cannot compare the local schema with that of the active node: "
                          "a schema has no tables");
    }
    json_object_foreach(actives, table, theirs)
    {
        ours = json_object_get(replicas, table);
        column = NULL;
        difference = ours ? compare_columns(json_object_get(ours, "columns"),
                                            json_object_get(theirs, "columns"), &column)
                          : "is missing from";
        /* ovsdb-server accepts this, and then drops the unreferenced rows as garbage. */
        if (!difference && ovnha_schema_is_root(active, table) &&
            !ovnha_schema_is_root(replica, table)) {
            column = NULL;
            difference = "is a root table, unlike in";
        }
        if (difference) {
            return ovnha_fail(
                err, OVNHA_ERR_REFUSED,
                "%s%s%s in the active node's schema (%s) %s the local schema (%s)", table,
                column ? "." : "", column ? column : "", ovnha_schema_version(active),
                difference, ovnha_schema_version(replica));
        }
    }
    return OVNHA_OK;
}

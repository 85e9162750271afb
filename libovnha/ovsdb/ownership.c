/* SPDX-License-Identifier: Apache-2.0 */
/* Which tables, rows, columns and keys are written by daemons. */
#include "ownership.h"

#include <stdio.h>
#include <string.h>

#define MARKER_PREFIX "ovnha-"

static bool is_one_of(const char *const *names, const char *name)
{
    for (; *names; names++) {
        if (strcmp(*names, name) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_table_is_users(const struct ovnha_database *database, const char *table)
{
    return !database->client_tables[0] || is_one_of(database->client_tables, table);
}

bool ovnha_column_is_derived(const struct ovnha_database *database, const char *table,
                             const char *column)
{
    char name[256];

    snprintf(name, sizeof name, "%s.%s", table, column);
    return is_one_of(database->derived_columns, name);
}

/* Without a tag_request, OVN 23.03 leaves the tag alone, and clients set it directly. */
const char *ovnha_column_derived_from(const char *table, const char *column)
{
    return strcmp(table, "Logical_Switch_Port") == 0 && strcmp(column, "tag") == 0
               ? "tag_request"
               : NULL;
}

enum ovnha_owner ovnha_key_owner(const struct ovnha_database *database, const char *table,
                                 const char *column, const char *key)
{
    static const char *const computed[] = {"max_tunid", "northd_internal_version", NULL};
    static const char *const generated[] = {"mac_prefix", "svc_monitor_mac",
                                            "svc_monitor_mac_dst", NULL};

    if (strcmp(table, database->root_table) != 0) {
        return OVNHA_OWNER_USER;
    }
    if (strcmp(column, database->marker_column) == 0) {
        return strncmp(key, MARKER_PREFIX, strlen(MARKER_PREFIX)) == 0
                   ? OVNHA_OWNER_DAEMON
                   : OVNHA_OWNER_USER;
    }
    if (strcmp(column, "options") != 0) {
        return OVNHA_OWNER_USER;
    }
    return is_one_of(computed, key)    ? OVNHA_OWNER_DAEMON
           : is_one_of(generated, key) ? OVNHA_OWNER_EITHER
                                       : OVNHA_OWNER_USER;
}

bool ovnha_row_is_daemons(json_t *row)
{
    /* Ours, and those of ovn-ic for routes and address sets. */
    static const char *const keys[] = {"ovnha-owner", "ic-learned-route", "ic-learnt",
                                       NULL};
    json_t *pair;
    size_t i;

    json_array_foreach(json_array_get(json_object_get(row, "external_ids"), 1), i, pair)
    {
        const char *key = json_string_value(json_array_get(pair, 0));

        if (key && is_one_of(keys, key)) {
            return true;
        }
    }
    return false;
}

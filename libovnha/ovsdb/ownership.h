/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_OWNERSHIP_H
#define LIBOVNHA_OWNERSHIP_H

#include <jansson.h>
#include <ovnha/database.h>

/* Internal: which parts of a database belong to users, and which are written by OVN's
 * daemons or by ovnha and are therefore recreated if they are lost. */

enum ovnha_owner {
    OVNHA_OWNER_USER,
    OVNHA_OWNER_DAEMON,
    OVNHA_OWNER_EITHER, /* a daemon generates a value unless the user has set one */
};

bool ovnha_table_is_users(const struct ovnha_database *database, const char *table);

bool ovnha_column_is_derived(const struct ovnha_database *database, const char *table,
                             const char *column);

/* The column that makes `column` derived in the rows in which it is set, or NULL. */
const char *ovnha_column_derived_from(const char *table, const char *column);

/* The owner of one key of a map column. */
enum ovnha_owner ovnha_key_owner(const struct ovnha_database *database, const char *table,
                                 const char *column, const char *key);

/* Whether the external_ids of `row` (RFC 7047) mark it as created by a daemon. */
bool ovnha_row_is_daemons(json_t *row);

#endif

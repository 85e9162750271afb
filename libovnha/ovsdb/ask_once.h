/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_ASK_ONCE_H
#define OVNHA_OVSDB_ASK_ONCE_H

#include <ovnha/ovsdb.h>

/* Requests to a database server, each on a connection of its own. */

/* One transaction.  `operations` are taken, whatever comes of it; *results are a new
 * reference, or NULL. */
OVNHA_MUST_USE
static inline enum ovnha_result ovnha_ask_database(const char *method, const char *schema,
                                                   json_t *operations, json_t **results,
                                                   ovnha_msec deadline,
                                                   struct ovnha_err *err)
{
    struct ovnha_ovsdb *db = NULL;
    enum ovnha_result result = ovnha_ovsdb_open(method, deadline, &db, err);

    *results = NULL;
    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_transact(db, schema, operations, results, deadline, err);
    }
    ovnha_ovsdb_close(db);
    json_decref(operations);
    return result;
}

/* *schema is a new reference, or NULL. */
OVNHA_MUST_USE
static inline enum ovnha_result ovnha_ask_schema(const char *method, const char *name,
                                                 json_t **schema, ovnha_msec deadline,
                                                 struct ovnha_err *err)
{
    struct ovnha_ovsdb *db = NULL;
    enum ovnha_result result = ovnha_ovsdb_open(method, deadline, &db, err);

    *schema = NULL;
    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_get_schema(db, name, schema, deadline, err);
    }
    ovnha_ovsdb_close(db);
    return result;
}

#endif

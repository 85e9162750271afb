/* SPDX-License-Identifier: Apache-2.0 */
/* A client of databases. */
#include <ovnha/ovsdb.h>

#include <stdbool.h>
#include <stdlib.h>

#include "client_state.h"
#include "jsonrpc_reply.h"
#include "patient_client.h"

/* RFC 7047, as far as transactions go (4.1.3, 4.1.11).
 *
 * Results stand in the order of operations.  After one that failed the rest are
 * null, and a failure of the commit itself is one more element at the end: any
 * element with an `error` member means that nothing was changed.
 *
 * As in unixctl.c, ids tell late replies of a run that timed out from ours. */

enum ovnha_result ovnha_ovsdb_open(const char *method, ovnha_msec deadline,
                                   struct ovnha_ovsdb **db, struct ovnha_err *err)
{
    return ovnha_ovsdb_open_patiently(method, &(struct ovnha_patience){.pid = 0},
                                      deadline, db, err);
}

void ovnha_ovsdb_close(struct ovnha_ovsdb *db)
{
    if (db) {
        jsonrpc_close(&db->sock);
        free(db);
    }
}

/* Of `n` operations. */
static enum ovnha_result check_results(const struct ovnha_ovsdb *db,
                                       const json_t *results, size_t n,
                                       struct ovnha_err *err)
{
    size_t i;
    json_t *one;

    if (!json_is_array(results)) {
        return jsonrpc_nonsense(&db->sock, "a reply without results", err);
    }
    json_array_foreach(results, i, one)
    {
        const enum ovnha_result result = jsonrpc_check_error(&db->sock, one, err);

        if (result) {
            return result;
        }
        if (!json_is_object(one)) {
            return jsonrpc_nonsense(&db->sock,
                                    "an operation result that is not an object", err);
        }
    }
    return json_array_size(results) == n
               ? OVNHA_OK
               : jsonrpc_nonsense(&db->sock,
                                  "a reply in which the number of results differs from "
                                  "the number of operations",
                                  err);
}

/* `more` are the parameters behind `name`, or NULL.  The reply is a new reference, and no
 * error. */
static enum ovnha_result call(struct ovnha_ovsdb *db, const char *method,
                              const char *name, json_t *more, json_t **reply,
                              ovnha_msec deadline, struct ovnha_err *err)
{
    const json_int_t id = db->next_id++;
    json_t *params = json_pack("[s]", name);
    enum ovnha_result result;

    if (more && json_array_extend(params, more) < 0) {
        json_decref(params);
        params = NULL; /* as when `name` is not UTF-8: then nothing is sent */
    }
    result = jsonrpc_call(&db->sock, id, method, params, NULL, reply, deadline, err);
    return result ? result : jsonrpc_check_error(&db->sock, *reply, err);
}

enum ovnha_result ovnha_ovsdb_transact(struct ovnha_ovsdb *db, const char *schema,
                                       json_t *operations, json_t **results,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result;

    *results = NULL;
    if (!json_is_array(operations)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "operations must be a JSON array");
    }
    result = call(db, "transact", schema, operations, &reply, deadline, err);
    if (!result) {
        json_t *found = json_object_get(reply, "result");

        result = check_results(db, found, json_array_size(operations), err);
        *results = result ? NULL : json_incref(found);
    }
    json_decref(reply);
    return result;
}

enum ovnha_result ovnha_ovsdb_get_schema(struct ovnha_ovsdb *db, const char *name,
                                         json_t **schema, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result = call(db, "get_schema", name, NULL, &reply, deadline, err);

    *schema = NULL;
    if (!result && !json_is_object(json_object_get(reply, "result"))) {
        result = jsonrpc_nonsense(&db->sock, "a schema that is not an object", err);
    }
    if (!result) {
        *schema = json_incref(json_object_get(reply, "result"));
    }
    json_decref(reply);
    return result;
}

/* Whoever asks for a lock that is held waits for it: so it is given back, or up, at once.
 */
enum ovnha_result ovnha_ovsdb_lock_is_free(struct ovnha_ovsdb *db, const char *name,
                                           bool *is_free, ovnha_msec deadline,
                                           struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result = call(db, "lock", name, NULL, &reply, deadline, err);

    *is_free = !result &&
               json_is_true(json_object_get(json_object_get(reply, "result"), "locked"));
    json_decref(reply);
    if (!result) {
        result = call(db, "unlock", name, NULL, &reply, deadline, err);
        json_decref(reply);
    }
    return result;
}

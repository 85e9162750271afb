/* SPDX-License-Identifier: Apache-2.0 */
/* Publishes what a promoted node has inherited. */
#include "inheritance.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/marks.h>
#include <ovnha/ovsdb.h>
#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "salvage_model.h"

#define KEY_SIZE (OVNHA_NODE_SIZE + 32)

/* A promotion adds the listeners' database, which makes the server end all sessions. */
#define ATTEMPTS 5

/* Takes `operations`, which must be safe to repeat. */
static enum ovnha_result transact(const struct ovnha_inheritance_request *request,
                                  json_t *operations, json_t **results,
                                  struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_ERR_LOST;

    for (int n = 0; n < ATTEMPTS && result == OVNHA_ERR_LOST; n++) {
        struct ovnha_ovsdb *db = NULL;

        result = ovnha_ovsdb_open(request->socket, request->deadline, &db, err);
        if (result == OVNHA_OK) {
            result = ovnha_ovsdb_transact(db, request->database->schema, operations,
                                          results, request->deadline, err);
        }
        ovnha_ovsdb_close(db);
    }
    json_decref(operations);
    return result;
}

static const char *find_value(json_t *results, const char *column, const char *key)
{
    json_t *row = json_array_get(json_object_get(json_array_get(results, 0), "rows"), 0);
    json_t *pair;
    size_t i;

    json_array_foreach(json_array_get(json_object_get(row, column), 1), i, pair)
    {
        const char *name = json_string_value(json_array_get(pair, 0));

        if (name && strcmp(name, key) == 0) {
            return json_string_value(json_array_get(pair, 1));
        }
    }
    return NULL;
}

/* A result only replaces its pending entry, which a resync in between would remove. */
static enum ovnha_result store(const struct ovnha_inheritance_request *request,
                               const struct ovnha_states *states, struct ovnha_err *err)
{
    const struct ovnha_database *database = request->database;
    const char *column = database->marker_column;
    json_t *before = NULL, *results = NULL;
    char key[KEY_SIZE];

    snprintf(key, sizeof key, "ovnha-%s" OVNHA_INHERITED_SUFFIX, request->resource);
    enum ovnha_result result =
        transact(request, ovnha_marks_query(database), &before, err);
    const char *old = find_value(before, column, key);
    char *value = ovnha_inheritance_add(old, request->parent, states);

    if (result == OVNHA_OK && value &&
        (states->is_pending ||
         ovnha_inheritance_parse(old, request->parent).is_pending)) {
        result = transact(
            request,
            json_pack("[{s:s,s:s,s:[],s:[[s,s,[s,[s]]],[s,s,[s,[[s,s]]]]]}]", "op",
                      "mutate", "table", database->root_table, "where", "mutations",
                      column, "delete", "set", key, column, "insert", "map", key, value),
            &results, err);
    }
    free(value);
    json_decref(before);
    json_decref(results);
    return result;
}

/* The log is compared with a server that has nothing but the new generation's marker. */
static enum ovnha_result replay(const struct ovnha_inheritance_request *request,
                                struct ovnha_states *states, struct ovnha_err *err)
{
    struct ovnha_aside_entry entry = {.mark.kind = OVNHA_ASIDE_ACTIVE};
    const struct ovnha_salvage_request log = {.entry = &entry,
                                              .deadline = request->deadline};
    struct salvage *s = calloc(1, sizeof *s);
    char key[KEY_SIZE];

    if (!s) {
        return ovnha_salvage_status(s, err);
    }
    ovnha_text_copy(entry.path, sizeof entry.path, request->file);
    snprintf(key, sizeof key, "ovnha-%s-generation", request->resource);
    s->request = &log;
    s->database = request->database;
    s->markers = json_pack("{s:s}", key, request->generation);
    enum ovnha_result result = ovnha_saved_copy_schema(entry.path, &s->file_schema, err);

    if (result == OVNHA_OK) {
        s->server_schema = json_incref(s->file_schema);
        salvage_read_schemas(s);
        result = salvage_read_log(s, err);
        salvage_repair_weak_refs(s);
    }
    for (uint32_t time = 2; result == OVNHA_OK && time <= s->n_records; time++) {
        if (s->records[time].proven) {
            salvage_hash_states(s);
            *states = salvage_states(s, time);
            result = ovnha_salvage_status(s, err);
        }
    }
    ovnha_salvage_free(s);
    return result;
}

enum ovnha_result
ovnha_inheritance_publish(const struct ovnha_inheritance_request *request,
                          struct ovnha_err *err)
{
    const struct ovnha_states pending = {.is_pending = true}, none = {.n = 0};
    struct ovnha_states states = none;
    enum ovnha_result result = store(request, &pending, err);

    if (result != OVNHA_OK) {
        return result;
    }
    result = replay(request, &states, err);
    if (result != OVNHA_OK) {
        (void)store(request, &none, NULL);
        return result;
    }
    return store(request, &states, err);
}

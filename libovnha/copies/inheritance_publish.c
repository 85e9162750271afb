/* SPDX-License-Identifier: Apache-2.0 */
/* Publishes what a promoted node has inherited. */
#include "inheritance.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/marks.h>
#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "libovnha/base/hash.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/ask_once.h"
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
        result =
            ovnha_ask_database(request->socket, request->database->schema,
                               json_incref(operations), results, request->deadline, err);
    }
    json_decref(operations);
    return result;
}

static const char *find_value(json_t *results, const char *column, const char *key)
{
    json_t *row = json_array_get(json_object_get(json_array_get(results, 0), "rows"), 0);
    const char *value = ovnha_json_map_value(json_object_get(row, column), key);

    return value ? value : "";
}

/* A node's name can be long, and can contain the list's separators. */
static const char *name_author(const char *node, char author[OVNHA_UUID_SIZE])
{
    snprintf(author, OVNHA_UUID_SIZE, "%016" PRIx64, hash_text(HASH_EMPTY, node));
    return author;
}

bool ovnha_inheritance_is_author(const struct ovnha_inheritance_request *request,
                                 json_t *root)
{
    char key[KEY_SIZE], author[OVNHA_UUID_SIZE];
    struct ovnha_inheritance list;

    snprintf(key, sizeof key, "ovnha-%s" OVNHA_INHERITED_SUFFIX, request->resource);
    ovnha_inheritance_parse(find_value(root, request->database->marker_column, key),
                            &list);
    const struct ovnha_inherited *entry =
        ovnha_inheritance_find(&list, request->generation);

    return entry && strcmp(entry->author, name_author(request->node, author)) == 0;
}

/* Returns false if the server, whose root row is in `root`, must not be changed. */
typedef bool edit_fn(struct ovnha_inheritance *list, json_t *root, const void *aux);

/* The daemon and its task both edit the list.  The mutation has no effect unless the old
 * value is still there, so the edit is repeated until it changes nothing.  The `older`
 * hashes of `list` are invalid afterwards. */
static enum ovnha_result update(const struct ovnha_inheritance_request *request,
                                edit_fn *edit, const void *aux,
                                struct ovnha_inheritance *list, struct ovnha_err *err)
{
    const struct ovnha_database *database = request->database;
    const char *column = database->marker_column;
    char key[KEY_SIZE];

    snprintf(key, sizeof key, "ovnha-%s" OVNHA_INHERITED_SUFFIX, request->resource);
    for (int n = 0; n < ATTEMPTS; n++) {
        json_t *root = NULL, *results = NULL;
        enum ovnha_result result =
            transact(request, ovnha_marks_query(database), &root, err);
        const char *old = find_value(root, column, key);

        ovnha_inheritance_parse(old, list);
        char *value = result == OVNHA_OK && edit(list, root, aux)
                          ? ovnha_inheritance_format(list)
                          : NULL;
        const bool is_stored = value && strcmp(value, old) == 0;

        if (value && !is_stored) {
            result = transact(
                request,
                json_pack("[{s:s,s:s,s:[],s:[[s,s,[s,[[s,s]]]],[s,s,[s,[[s,s]]]]]}]",
                          "op", "mutate", "table", database->root_table, "where",
                          "mutations", column, "delete", "map", key, old, column,
                          "insert", "map", key, value),
                &results, err);
        }
        free(value);
        json_decref(root);
        json_decref(results);
        if (is_stored || result != OVNHA_OK) {
            return result;
        }
    }
    return ovnha_fail(err, OVNHA_ERR_CONFLICT, "%s: ovnha's keys in %s have changed",
                      database->schema, database->root_table);
}

static bool advance(struct ovnha_inheritance *list, json_t *root, const void *aux)
{
    const struct ovnha_inheritance_request *request = aux;
    char complete[OVNHA_COMPLETE_SIZE], author[OVNHA_UUID_SIZE];
    struct ovnha_copy_marks marks;

    if (ovnha_marks_read(request->database, request->resource, "", root, &marks, NULL) !=
            OVNHA_OK ||
        strcmp(marks.generation, request->generation) != 0) {
        return false;
    }
    ovnha_marks_read_complete(request->database, request->resource, root, complete);
    const struct ovnha_inheritance_facts facts = {
        .generation = marks.generation,
        .parent = marks.parent,
        .complete = complete,
        .position = request->position,
        .author = name_author(request->node, author),
        .is_confirmed = request->is_confirmed,
        .has_all_confirmed = request->has_all_confirmed};

    ovnha_inheritance_advance(list, &facts);
    return true;
}

static const struct ovnha_inherited *first_pending(const struct ovnha_inheritance *list)
{
    for (size_t i = 0; i < list->n; i++) {
        if (list->entry[i].end == OVNHA_END_PENDING) {
            return &list->entry[i];
        }
    }
    return NULL;
}

enum ovnha_result
ovnha_inheritance_publish(const struct ovnha_inheritance_request *request,
                          bool *is_pending, struct ovnha_err *err)
{
    struct ovnha_inheritance list;
    const enum ovnha_result result = update(request, advance, request, &list, err);

    *is_pending |= result == OVNHA_OK && first_pending(&list);
    return result;
}

/* A result only replaces its pending entry, which a resync in between may remove. */
static bool add_hashes(struct ovnha_inheritance *list, json_t *root, const void *aux)
{
    const struct ovnha_inherited *hashed = aux;
    struct ovnha_inherited *entry = ovnha_inheritance_find(list, hashed->generation);

    (void)root;
    if (entry && entry->end == OVNHA_END_PENDING &&
        strcmp(entry->heir, hashed->heir) == 0) {
        entry->end = OVNHA_END_HASHED;
        entry->states = hashed->states;
    }
    return true;
}

/* The log is compared with a server that has nothing but the heir's marker.  If that
 * arrived together with data, the file does not show the contents at the promotion. */
static enum ovnha_result replay(const struct ovnha_inheritance_request *request,
                                struct ovnha_inherited *pending,
                                char older[OVNHA_OLDER_SIZE], struct ovnha_err *err)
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
    ovnha_text_copy(entry.mark.generation, sizeof entry.mark.generation,
                    pending->generation);
    snprintf(key, sizeof key, "ovnha-%s-generation", request->resource);
    s->request = &log;
    s->database = request->database;
    s->markers = json_pack("{s:s}", key, pending->heir);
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
            result = ovnha_salvage_status(s, err);
            if (result == OVNHA_OK &&
                s->records[time].state == s->records[time - 1].state) {
                pending->states = salvage_states(s, time, older);
            }
        }
    }
    ovnha_salvage_free(s);
    return result;
}

enum ovnha_result ovnha_inheritance_hash(const struct ovnha_inheritance_request *request,
                                         struct ovnha_err *err)
{
    struct ovnha_inheritance list;
    enum ovnha_result result = update(request, advance, request, &list, err);

    for (int n = 0; n < OVNHA_GENERATIONS_MAX && result == OVNHA_OK; n++) {
        const struct ovnha_inherited *pending = first_pending(&list);

        if (!pending) {
            break;
        }
        struct ovnha_inherited entry = *pending;
        char older[OVNHA_OLDER_SIZE];

        entry.states = (struct ovnha_states){.n = 0};
        const enum ovnha_result replayed = replay(request, &entry, older, err);

        result = update(request, add_hashes, &entry, &list, err);
        result = result ? result : replayed;
    }
    return result;
}

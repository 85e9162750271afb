/* SPDX-License-Identifier: Apache-2.0 */
/* Our keys in the databases: which generation a copy is of. */
#include <ovnha/marks.h>

#include <stdio.h>
#include <string.h>

#include <ovnha/saved_copy.h>
#include <ovnha/tail.h>
#include <ovnha/text.h>

#include "../base/json_member.h"
#include "content.h"

#define KEY_SIZE (2 * OVNHA_NODE_SIZE + 32)

json_t *ovnha_marks_query(const struct ovnha_database *database)
{
    return json_pack("[{s:s,s:s,s:[],s:[s]}]", "op", "select", "table",
                     database->root_table, "where", "columns", database->marker_column);
}

/* "token-" is followed by a node. */
static void name_key(const char *resource, const char *what, const char *node,
                     char key[KEY_SIZE])
{
    snprintf(key, KEY_SIZE, "ovnha-%s-%s%s", resource, what, node);
}

/* What a select of the root row says of a key; "" when that is not one of ours. */
static void read_key(const struct ovnha_database *database, const char *resource,
                     const char *what, const char *node, json_t *results, char *value,
                     size_t size)
{
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");
    json_t *map = json_object_get(json_array_get(rows, 0), database->marker_column);
    char key[KEY_SIZE];

    name_key(resource, what, node, key);
    const char *text = ovnha_json_map_value(map, key);
    if (!text || !ovnha_text_copy(value, size, text)) {
        value[0] = '\0';
    }
}

enum ovnha_result ovnha_marks_read(const struct ovnha_database *database,
                                   const char *resource, const char *node,
                                   json_t *results, struct ovnha_copy_marks *marks,
                                   struct ovnha_err *err)
{
    memset(marks, 0, sizeof *marks);
    if (!json_is_array(json_object_get(json_array_get(results, 0), "rows"))) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s: invalid reply to a select operation: 'rows' is missing",
                          database->schema);
    }
    read_key(database, resource, "generation", "", results, marks->generation,
             OVNHA_UUID_SIZE);
    read_key(database, resource, "parent", "", results, marks->parent, OVNHA_UUID_SIZE);
    read_key(database, resource, "token-", node, results, marks->attachment,
             OVNHA_UUID_SIZE);
    read_key(database, resource, "barrier", "", results, marks->barrier, OVNHA_UUID_SIZE);
    return OVNHA_OK;
}

/* An insert into a map keeps the value of a key that is there: delete it first. */
static json_t *set_key(const struct ovnha_database *database, const char *resource,
                       const char *what, const char *node, const char *value)
{
    char key[KEY_SIZE];

    name_key(resource, what, node, key);
    return json_pack("[{s:s,s:s,s:[],s:[[s,s,[s,[s]]],[s,s,[s,[[s,s]]]]]}]", "op",
                     "mutate", "table", database->root_table, "where", "mutations",
                     database->marker_column, "delete", "set", key,
                     database->marker_column, "insert", "map", key, value);
}

json_t *ovnha_marks_set_generation(const struct ovnha_database *database,
                                   const char *resource, const char *uuid,
                                   const char *parent)
{
    char key[KEY_SIZE], parent_key[KEY_SIZE];

    name_key(resource, "generation", "", key);
    name_key(resource, "parent", "", parent_key);
    json_t *pairs = json_pack("[[s,s]]", key, uuid);

    if (parent[0]) {
        json_array_append_new(pairs, json_pack("[s,s]", parent_key, parent));
    }
    return json_pack("[{s:s,s:s,s:[],s:[[s,s,[s,[s,s]]],[s,s,[s,o]]]},{s:s,s:b}]", "op",
                     "mutate", "table", database->root_table, "where", "mutations",
                     database->marker_column, "delete", "set", key, parent_key,
                     database->marker_column, "insert", "map", pairs, "op", "commit",
                     "durable", 1);
}

/* The comment stands in the record of this transaction and in no other one: a compaction
 * leaves it out, and whoever changes the column later has his own, if any. */
json_t *ovnha_marks_set_barrier(const struct ovnha_database *database,
                                const char *resource, const char *uuid)
{
    char comment[OVNHA_TAIL_COMMENT_SIZE];
    json_t *operations = set_key(database, resource, "barrier", "", uuid);

    ovnha_tail_comment(uuid, comment);
    json_array_append_new(operations,
                          json_pack("{s:s,s:s}", "op", "comment", "comment", comment));
    return operations;
}

json_t *ovnha_marks_set_token(const struct ovnha_database *database, const char *resource,
                              const char *node, const char *uuid)
{
    return set_key(database, resource, "token-", node, uuid);
}

/*
 * Complete generations.
 */

void ovnha_marks_read_complete(const struct ovnha_database *database,
                               const char *resource, json_t *results,
                               char complete[OVNHA_COMPLETE_SIZE])
{
    read_key(database, resource, "complete", "", results, complete, OVNHA_COMPLETE_SIZE);
}

bool ovnha_marks_complete_has(const char *complete, const char *generation)
{
    const size_t length = strlen(generation);

    for (const char *at = complete; length > 0 && *at; at += strcspn(at, " ")) {
        at += strspn(at, " ");
        if (strncmp(at, generation, length) == 0 && strcspn(at, " ") == length) {
            return true;
        }
    }
    return false;
}

void ovnha_marks_complete_add(char complete[OVNHA_COMPLETE_SIZE], const char *generation)
{
    char before[OVNHA_COMPLETE_SIZE - OVNHA_UUID_SIZE];

    if (!generation[0] || ovnha_marks_complete_has(complete, generation)) {
        return;
    }
    if (!ovnha_text_copy(before, sizeof before, complete)) {
        char *last = strrchr(before, ' ');

        *(last ? last : before) = '\0'; /* the oldest goes */
    }
    snprintf(complete, OVNHA_COMPLETE_SIZE, "%.36s%s%s", generation, before[0] ? " " : "",
             before);
}

json_t *ovnha_marks_set_complete(const struct ovnha_database *database,
                                 const char *resource, const char *complete)
{
    return set_key(database, resource, "complete", "", complete);
}

static json_t *select_uuids(const char *table)
{
    return json_pack("{s:s,s:s,s:[],s:[s]}", "op", "select", "table", table, "where",
                     "columns", "_uuid");
}

json_t *ovnha_content_query(const struct ovnha_database *database)
{
    json_t *operations = database->content[0] ? json_array() : NULL;

    for (size_t i = 0; database->content[i]; i++) {
        json_array_append_new(operations, select_uuids(database->content[i]));
    }
    return operations;
}

/* Rows of other tables exist only while a row of a root table refers to them.  A fixed
 * list cannot name all root tables, because a select from a table that the schema lacks
 * fails the whole transaction. */
json_t *ovnha_content_query_all(const struct ovnha_database *database, const char *path)
{
    json_t *schema, *table;
    const char *name;

    if (!database->content[0] || ovnha_saved_copy_schema(path, &schema, NULL)) {
        return ovnha_content_query(database);
    }
    json_t *operations = json_array();

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        if (json_is_true(json_object_get(table, "isRoot")) &&
            strcmp(name, database->root_table) != 0) {
            json_array_append_new(operations, select_uuids(name));
        }
    }
    json_decref(schema);
    return operations;
}

/* Any order of rows comes to the same sum. */
enum ovnha_result ovnha_content_read(json_t *results, char content[OVNHA_CONTENT_SIZE],
                                     bool *populated, struct ovnha_err *err)
{
    struct ovnha_content_sum sum = {0};

    for (size_t i = 0; i < json_array_size(results); i++) {
        json_t *rows = json_object_get(json_array_get(results, i), "rows");

        if (!json_is_array(rows)) {
            return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                              "invalid reply to a select operation: 'rows' is missing");
        }
        for (size_t j = 0; j < json_array_size(rows); j++) {
            json_t *uuid = json_object_get(json_array_get(rows, j), "_uuid");

            ovnha_content_add(&sum, json_string_value(json_array_get(uuid, 1)));
        }
    }
    *populated = sum.n > 0;
    ovnha_content_format(&sum, content);
    return OVNHA_OK;
}

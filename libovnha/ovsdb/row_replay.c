/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the records of a database file into a row store. */
#include "row_replay.h"

#include <stdlib.h>

#include "../base/json_member.h"
#include "../base/no_memory.h"
#include "datum.h"
#include "weak_refs.h"

enum ovnha_result ovnha_row_normalize(json_t *schema, const char *table, const char *uuid,
                                      json_t *row, bool is_diff, struct ovnha_err *err)
{
    json_t *definition = json_object_get(json_object_get(schema, "tables"), table),
           *value;
    unsigned char key[DATUM_UUID_SIZE];
    const char *name;

    if (!definition || !datum_uuid_parse(uuid, key)) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "invalid row '%s' in table %s", uuid,
                          table);
    }
    json_object_del(row, "_uuid");
    json_object_del(row, "_version");
    json_object_foreach(row, name, value)
    {
        json_t *column = json_object_get(json_object_get(definition, "columns"), name);
        struct datum_buffer packed = {0};
        struct datum_type type;
        const bool is_packed = datum_type_parse(json_object_get(column, "type"), &type) &&
                               datum_pack(&type, value, &packed) && !packed.out_of_memory;
        const struct datum datum = {packed.bytes, packed.size};
        const bool is_valid =
            is_packed && ((is_diff && type.max > 1) || datum_fits(&type, datum));

        packed.out_of_memory |=
            is_valid && json_object_set_new(row, name, datum_unpack(&type, datum)) != 0;
        free(packed.bytes);
        if (packed.out_of_memory) {
            return ovnha_fail_memory(err);
        }
        if (!is_valid) {
            return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                              "column %s of table %s does not match the schema", name,
                              table);
        }
    }
    return OVNHA_OK;
}

static enum ovnha_result note_uuid(json_t *set, const char *uuid, struct ovnha_err *err)
{
    return json_object_set(set, uuid, json_null()) ? ovnha_fail_memory(err) : OVNHA_OK;
}

/* A column that must not be empty keeps its reference. */
static enum ovnha_result drop_entry(struct ovnha_row_replay *replay,
                                    struct ovnha_row_store *rows, json_t *entry,
                                    struct ovnha_err *err)
{
    json_auto_t *change = json_pack("{s:O}", ovnha_json_string(entry, "column"),
                                    json_object_get(entry, "rest"));
    json_t *targets = json_object_get(entry, "targets");
    enum ovnha_result result =
        change
            ? ovnha_row_store_apply(rows, ovnha_json_string(entry, "table"),
                                    ovnha_json_string(entry, "uuid"), change, false, err)
            : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    result = result == OVNHA_ERR_PROTOCOL ? OVNHA_OK : result;
    for (size_t i = 0; i < json_array_size(targets) && result == OVNHA_OK; i++) {
        json_t *target = json_array_get(targets, i);

        result =
            note_uuid(replay->dropped, json_string_value(json_array_get(target, 1)), err);
    }
    return result;
}

/* Afterwards, the other deleted rows can return without another search. */
static enum ovnha_result drop_dangling(struct ovnha_row_replay *replay,
                                       struct ovnha_row_store *rows,
                                       struct ovnha_err *err)
{
    json_t *dangling;
    enum ovnha_result result = ovnha_weak_refs_find(rows, &dangling, err);

    for (size_t i = 0; i < json_array_size(dangling) && result == OVNHA_OK; i++) {
        result = drop_entry(replay, rows, json_array_get(dangling, i), err);
    }
    json_decref(dangling);
    json_object_clear(replay->deleted);
    return result;
}

struct preview {
    struct ovnha_row_replay *replay;
    const struct ovnha_row_store *rows;
    json_t *deleted; /* by the record */
    bool has_return; /* the record inserts a row that was gone */
};

static enum ovnha_result preview_row(void *aux, const char *table, const char *uuid,
                                     json_t *row, struct ovnha_err *err)
{
    struct preview *preview = aux;
    const struct ovnha_row_replay *replay = preview->replay;

    if (!json_object_get(json_object_get(replay->weak, "tables"), table)) {
        return OVNHA_OK;
    }
    preview->has_return |= row &&
                           (json_object_get(replay->deleted, uuid) ||
                            json_object_get(replay->dropped, uuid)) &&
                           !ovnha_row_store_has(preview->rows, table, uuid);
    return row ? OVNHA_OK : note_uuid(preview->deleted, uuid, err);
}

/* The first record may be a snapshot, with references to rows that no record deletes. */
enum ovnha_result ovnha_row_replay_prepare(struct ovnha_row_replay *replay,
                                           struct ovnha_row_store *rows,
                                           const struct ovnha_record_body *body,
                                           ovnha_msec deadline, struct ovnha_err *err)
{
    struct preview preview = {.replay = replay, .rows = rows};
    const struct ovnha_row_visitor visitor = {
        .row = preview_row, .aux = &preview, .skip_columns = true};

    if (replay->n_records++ == 0) {
        replay->weak = ovnha_weak_refs_schema(ovnha_row_store_schema(rows));
        replay->deleted = json_object();
        replay->dropped = json_object();
        return replay->weak && replay->deleted ? OVNHA_OK : ovnha_fail_memory(err);
    }
    preview.deleted = json_object();
    enum ovnha_result result =
        replay->n_records == 2 ? drop_dangling(replay, rows, err) : OVNHA_OK;

    if (result == OVNHA_OK && !replay->is_literal) {
        result = ovnha_row_stream_record(body, NULL, &visitor, deadline, err);
    }
    result = result || !preview.has_return ? result : drop_dangling(replay, rows, err);
    if (json_object_update_new(replay->deleted, preview.deleted) != 0 && !result) {
        result = ovnha_fail_memory(err);
    }
    return result;
}

enum ovnha_result ovnha_row_replay_apply(struct ovnha_row_replay *replay,
                                         struct ovnha_row_store *rows,
                                         const struct ovnha_record_body *body,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_row_replay_prepare(replay, rows, body, deadline, err);

    return result ? result : ovnha_row_store_apply_record(rows, body, deadline, err);
}

void ovnha_row_replay_clear(struct ovnha_row_replay *replay)
{
    json_decref(replay->weak);
    json_decref(replay->deleted);
    json_decref(replay->dropped);
    *replay = (struct ovnha_row_replay){0};
}

/*
 * A whole file.
 */

struct load {
    json_t *schema;
    struct ovnha_row_store *store;
    struct ovnha_row_replay replay;
    ovnha_msec deadline;
};

static enum ovnha_result load_schema(struct load *load,
                                     const struct ovnha_record_body *body,
                                     struct ovnha_err *err)
{
    json_auto_t *own = NULL;
    enum ovnha_result result =
        ovnha_row_stream_record_json(body, &own, load->deadline, err);

    if (!result) {
        result =
            ovnha_row_store_new(load->schema ? load->schema : own, &load->store, err);
    }
    return result;
}

static enum ovnha_result load_record(void *aux, size_t index,
                                     const struct ovnha_record_body *body,
                                     struct ovnha_err *err)
{
    struct load *load = aux;

    return index == 0 ? load_schema(load, body, err)
                      : ovnha_row_replay_apply(&load->replay, load->store, body,
                                               load->deadline, err);
}

static enum ovnha_result load_file(struct load *load, const char *path,
                                   struct ovnha_row_store **store,
                                   struct ovnha_db_log_report *report,
                                   struct ovnha_err *err)
{
    enum ovnha_result result =
        ovnha_row_stream_file(path, load_record, load, report, err);

    if (result == OVNHA_OK && load->replay.n_records > 0) {
        result = drop_dangling(&load->replay, load->store, err);
    }
    if (result) {
        ovnha_row_store_free(load->store);
    }
    ovnha_row_replay_clear(&load->replay);
    *store = result ? NULL : load->store;
    return result;
}

enum ovnha_result ovnha_row_store_load(const char *path, json_t *schema,
                                       struct ovnha_row_store **store,
                                       struct ovnha_db_log_report *report,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    struct load load = {.schema = schema, .deadline = deadline};

    return load_file(&load, path, store, report, err);
}

enum ovnha_result ovnha_row_store_load_literally(const char *path,
                                                 struct ovnha_row_store **store,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err)
{
    struct load load = {.replay.is_literal = true, .deadline = deadline};
    struct ovnha_db_log_report report;

    return load_file(&load, path, store, &report, err);
}

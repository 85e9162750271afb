/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the records of a database file into a row store. */
#include "row_replay.h"

#include "../base/json_member.h"
#include "weak_refs.h"

/* A row that the schema lacks is reported when its record is applied. */
static enum ovnha_result note_gone(struct ovnha_row_replay *replay, const char *table,
                                   const char *uuid, struct ovnha_err *err)
{
    json_t *empty = json_object();
    const enum ovnha_result result =
        empty ? ovnha_row_store_apply(replay->gone, table, uuid, empty, false, err)
              : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");

    json_decref(empty);
    return result == OVNHA_ERR_PROTOCOL ? OVNHA_OK : result;
}

/* A column that must not be empty keeps its reference. */
static enum ovnha_result drop_entry(struct ovnha_row_replay *replay,
                                    struct ovnha_row_store *rows, json_t *entry,
                                    struct ovnha_err *err)
{
    json_t *change = json_pack("{s:O}", ovnha_json_string(entry, "column"),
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

        result = note_gone(replay, json_string_value(json_array_get(target, 0)),
                           json_string_value(json_array_get(target, 1)), err);
    }
    json_decref(change);
    return result;
}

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
    return result;
}

struct preview {
    struct ovnha_row_replay *replay;
    bool has_return; /* the record inserts a row that was gone */
};

static enum ovnha_result preview_row(void *aux, const char *table, const char *uuid,
                                     json_t *row, struct ovnha_err *err)
{
    struct preview *preview = aux;

    if (!row) {
        return note_gone(preview->replay, table, uuid, err);
    }
    if (!ovnha_row_store_has(preview->replay->gone, table, uuid)) {
        return OVNHA_OK;
    }
    preview->has_return = true;
    return ovnha_row_store_apply(preview->replay->gone, table, uuid, NULL, false, err);
}

/* The first record may be a snapshot, with references to rows that no record deletes. */
enum ovnha_result ovnha_row_replay_prepare(struct ovnha_row_replay *replay,
                                           struct ovnha_row_store *rows,
                                           const struct ovnha_record_body *body,
                                           ovnha_msec deadline, struct ovnha_err *err)
{
    struct preview preview = {.replay = replay};
    const struct ovnha_row_visitor visitor = {
        .row = preview_row, .aux = &preview, .skip_columns = true};

    if (replay->n_records++ == 0) {
        return ovnha_row_store_new(ovnha_row_store_schema(rows), &replay->gone, err);
    }
    enum ovnha_result result =
        replay->n_records == 2 ? drop_dangling(replay, rows, err) : OVNHA_OK;

    if (result == OVNHA_OK && !replay->is_literal) {
        result = ovnha_row_stream_record(body, NULL, &visitor, deadline, err);
    }
    return result || !preview.has_return ? result : drop_dangling(replay, rows, err);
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
    ovnha_row_store_free(replay->gone);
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
    json_t *own = NULL;
    enum ovnha_result result =
        ovnha_row_stream_record_json(body, &own, load->deadline, err);

    if (!result) {
        result =
            ovnha_row_store_new(load->schema ? load->schema : own, &load->store, err);
    }
    json_decref(own);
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

    if (result == OVNHA_OK && load->replay.gone) {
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

/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the steps of a comparison between a preserved database and the server. */
#include "salvage_model.h"

#include <search.h>
#include <stdlib.h>

#include <ovnha/saved_copy.h>

#include "libovnha/ovsdb/private_socket.h"

void salvage_summarize(struct salvage *s)
{
    struct ovnha_salvage_summary *summary = &s->summary;
    const struct salvage_row *counted = NULL;

    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        summary->inserts += c->kind == SALVAGE_INSERT;
        summary->deletions += c->kind == SALVAGE_DELETE;
        if (c->kind == SALVAGE_UPDATE && c->row != counted && !salvage_is_link(c) &&
            !salvage_is_unlink(c)) {
            summary->updates++;
            counted = c->row;
        }
        summary->conflicts += c->conflict != SALVAGE_NO_CONFLICT;
        summary->skipped += c->skipped;
        summary->to_apply += !c->skipped;
    }
}

/* The base may lie in the history that a snapshot replaces.  Two databases that share
 * nothing have the empty database as their base. */
static bool is_base_known(const struct salvage *s)
{
    const struct salvage_bounds *bounds = &s->bounds;

    return bounds->visible == bounds->base ||
           (s->records[bounds->visible].kind != SALVAGE_SNAPSHOT &&
            (!s->compacted || bounds->base > 0));
}

/* The server has seen all of a backup, and may have changed any of it since. */
static void find_bounds(struct salvage *s)
{
    if (s->request->is_backup) {
        s->bounds =
            (struct salvage_bounds){.visible = s->n_records, .lost = SALVAGE_NEVER};
        return;
    }
    salvage_read_stored(s);
    if (s->stored_format != SALVAGE_LOST_FORMAT) {
        salvage_find_bounds(s, salvage_find_inherited(s));
        /* The server has a row that the next record deletes, or shares no history. */
        if (s->bounds.lost == s->bounds.base + 1 || s->bounds.visible == 0) {
            s->summary.in_doubt = false;
        }
    }
}

static void compare(struct salvage *s)
{
    salvage_repair_weak_refs(s);
    s->comparing = true;
    find_bounds(s);
    s->summary.base_known = is_base_known(s);
    if (s->request->all) {
        s->bounds.base = 0;
    }
    salvage_find_twins(s);
    salvage_find_changes(s);
    if (!s->request->is_backup) {
        salvage_flag_applied(s);
    }
    salvage_resolve(s);
    salvage_summarize(s);
    s->comparing = false;
}

enum ovnha_result ovnha_salvage_status(const struct salvage *s, struct ovnha_err *err)
{
    return s && !s->out_of_memory ? OVNHA_OK
                                  : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

enum ovnha_result ovnha_salvage_plan(const struct ovnha_salvage_request *request,
                                     struct salvage **plan, struct ovnha_err *err)
{
    const char *db = request->entry->mark.db;
    const struct ovnha_aside_place *place = ovnha_aside_store_place(request->store, db);
    const struct ovnha_database *database = ovnha_database_find(db);

    *plan = NULL;
    if (!place || !database) {
        return ovnha_fail(err, OVNHA_ERR_MISSING, "this node has no database '%s'", db);
    }
    struct salvage *s = calloc(1, sizeof *s);

    if (!s) {
        return ovnha_salvage_status(s, err);
    }
    char direct[sizeof place->socket];

    ovnha_direct_socket(place->socket, direct, sizeof direct);
    const char *socket = request->confirmed ? place->socket : direct;

    s->request = request;
    s->database = database;
    enum ovnha_result result =
        ovnha_saved_copy_schema(request->entry->path, &s->file_schema, err);

    result = result ? result : salvage_read_server(s, socket, err);
    result = result ? result : salvage_read_log(s, err);
    if (result == OVNHA_OK) {
        compare(s);
        result = s->timed_out ? ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                                           "the comparison of %s did not finish in time",
                                           request->entry->path)
                              : ovnha_salvage_status(s, err);
    }
    if (result != OVNHA_OK) {
        ovnha_salvage_free(s);
        return result;
    }
    *plan = s;
    return OVNHA_OK;
}

const struct ovnha_salvage_summary *ovnha_salvage_summary(const struct salvage *s)
{
    return &s->summary;
}

json_t *ovnha_salvage_schema(const struct salvage *s)
{
    return s->server_schema;
}

static void keep_row(void *row)
{
    (void)row; /* the list owns it */
}

void ovnha_salvage_free(struct salvage *s)
{
    if (!s) {
        return;
    }
    tdestroy(s->tree, keep_row);
    for (struct salvage_change *c = s->changes, *next; c; c = next) {
        next = c->next;
        json_decref(c->saved);
        json_decref(c->now);
        free(c);
    }
    for (struct salvage_row *row = s->rows, *next_row; row; row = next_row) {
        next_row = row->next;
        salvage_drop_fragments(row);
        json_decref(row->allocated);
        free(row);
    }
    json_decref(s->markers);
    ovnha_row_store_free(s->server);
    salvage_free_schemas(s);
    free(s->records);
    free(s);
}

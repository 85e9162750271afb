/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the changes that revert the selected transactions.
 *
 * A value is a row's existence, a cell, or a set that clients replace as a whole.  One
 * rule covers them all.  A value returns to what it was before the last run of selected
 * transactions that changed it.  If another transaction has changed it since, that is a
 * conflict. */

#include "undo_model.h"

/* The last run of one row's existence. */
struct existence {
    uint32_t begins; /* 0: no selected transaction inserts or deletes the row */
    bool before, after;
    bool is_overwritten;
};

struct walk {
    const struct ovnha_undo *undo;
    struct salvage *s;
    struct salvage_row *row;
    struct existence existence;
    bool is_edited; /* by a transaction that is kept, after `existence.begins` */

    /* {COLUMN: {VALUE: RUN}}, where RUN is {"cells": {KEY: [BEFORE, AFTER]}}, with null
     * for an absent cell, and has the member "overwritten" if it is. */
    json_t *runs;
    json_t *last;   /* the cells at the end of the history */
    json_t *now;    /* those on the server, or the last ones of a deleted row */
    json_t *target; /* those after the undo */
};

static bool is_selected(const struct walk *w, uint32_t time)
{
    return time > 0 && w->undo->transactions[time - 1].is_selected;
}

static json_t *element_of(json_t *pair, size_t i)
{
    return json_is_null(json_array_get(pair, i)) ? NULL : json_array_get(pair, i);
}

/*
 * Runs.
 */

static struct existence find_existence(const struct walk *w)
{
    struct existence run = {.begins = 0};
    bool exists = false;

    for (const struct salvage_fragment *f = w->row->first; f; f = f->next) {
        if (exists == (f->text[0] != '\0')) {
            continue;
        }
        if (!is_selected(w, f->time)) {
            run.is_overwritten = true;
        } else if (!run.begins || run.is_overwritten) {
            run = (struct existence){.begins = f->time, .before = exists};
        }
        exists = !exists;
        run.after = is_selected(w, f->time) ? exists : run.after;
    }
    return run;
}

static void extend_run(struct walk *w, json_t *run, const char *key, json_t *before,
                       json_t *after)
{
    json_t *cells = salvage_member(w->s, run, "cells"),
           *pair = json_object_get(cells, key);

    pair = json_pack("[O?,O?]", pair ? element_of(pair, 0) : before, after);
    w->s->out_of_memory |= json_object_set_new_nocheck(cells, key, pair) != 0;
}

/* Whether ovn-northd fills `column` on a request that is being reverted. */
static bool follows_selected(const struct walk *w, const struct salvage_column *column)
{
    const struct salvage_column *request =
        salvage_column(w->row->table, column->derived_from);
    json_t *run = request ? cell_of(w->runs, request, "") : NULL;

    return run && !json_object_get(run, "overwritten") &&
           salvage_is_derived(column, w->last);
}

static void observe(void *aux, const struct salvage_column *column, const char *key,
                    json_t *before, json_t *after, uint32_t time)
{
    struct walk *w = aux;
    const char *value = column->is_whole ? "" : key;
    json_t *run = cell_of(w->runs, column, value);

    if (time <= w->row->born ||
        undo_is_daemons_change(w->s, w->row, column, key, before, after)) {
        return;
    }
    if (is_selected(w, time) || follows_selected(w, column)) {
        if (json_object_get(run, "overwritten")) {
            json_object_clear(run);
        }
        extend_run(
            w, salvage_member(w->s, salvage_member(w->s, w->runs, column->name), value),
            key, before, after);
        return;
    }
    if (salvage_is_derived(column, w->last)) {
        return;
    }
    w->is_edited = w->is_edited || time > w->existence.begins;
    if (run) {
        json_object_set_new(run, "overwritten", json_true());
        if (!json_object_get(json_object_get(run, "cells"), key)) {
            extend_run(w, run, key, before, before);
        }
    }
}

static bool has_effect(json_t *run)
{
    const char *key;
    json_t *pair;

    json_object_foreach(json_object_get(run, "cells"), key, pair)
    {
        if (!is_same_value(element_of(pair, 0), element_of(pair, 1))) {
            return true;
        }
    }
    return false;
}

/*
 * Changes.
 */

static void set_target(struct walk *w, const struct salvage_column *column,
                       const char *key, json_t *element)
{
    json_t *cells = salvage_member(w->s, w->target, column->name);

    if (element) {
        w->s->out_of_memory |= json_object_set_nocheck(cells, key, element) != 0;
    } else {
        json_object_del(cells, key);
    }
}

/* The server can differ from the history by a transaction that is in flight. */
static enum salvage_conflict find_conflict(const struct walk *w,
                                           const struct salvage_column *column,
                                           const char *value, json_t *run)
{
    const bool is_current = column->is_whole
                                ? is_same_value(json_object_get(w->now, column->name),
                                                json_object_get(w->last, column->name))
                                : is_same_value(cell_of(w->now, column, value),
                                                cell_of(w->last, column, value));

    return is_current && !json_object_get(run, "overwritten") ? SALVAGE_NO_CONFLICT
                                                              : SALVAGE_CHANGED;
}

/* A row that is restored needs no updates: it is inserted with its target cells. */
static void revert_run(struct walk *w, const struct salvage_column *column,
                       const char *value, json_t *run, bool is_restored)
{
    const enum salvage_conflict conflict = w->row->on_server || is_restored
                                               ? find_conflict(w, column, value, run)
                                               : SALVAGE_ROW_GONE;
    const char *key;
    json_t *pair;

    json_object_foreach(json_object_get(run, "cells"), key, pair)
    {
        struct salvage_change c = {.row = w->row,
                                   .column = column,
                                   .conflict = conflict,
                                   .saved = element_of(pair, 0),
                                   .now = cell_of(w->now, column, key)};

        if (!conflict || (w->s->request->force && !is_restored)) {
            set_target(w, column, key, c.saved);
        }
        if (!is_restored && !is_same_value(c.saved, c.now)) {
            c.to = salvage_target(w->s, column, c.saved);
            c.from = salvage_target(w->s, column, c.now);
            salvage_add_update(w->s, &c);
        }
    }
}

static void revert_column(struct walk *w, const struct salvage_column *column,
                          bool is_restored)
{
    const char *value;
    json_t *run;

    json_object_foreach(json_object_get(w->runs, column->name), value, run)
    {
        if (has_effect(run)) {
            revert_run(w, column, value, run, is_restored);
        }
    }
}

/* The other columns decide whether a daemon will fill a column after the undo. */
static void revert_cells(struct walk *w, bool is_restored)
{
    SALVAGE_FOREACH_COLUMN(column, w->row->table)
    {
        if (!column->derived_from) {
            revert_column(w, column, is_restored);
        }
    }
    SALVAGE_FOREACH_COLUMN(column, w->row->table)
    {
        if (column->derived_from && !salvage_is_derived(column, w->target)) {
            revert_column(w, column, is_restored);
        }
    }
}

/* Extends the history of the row, so that salvage_saved_cells() returns the target. */
static void store_target(struct walk *w)
{
    const struct salvage_fragment kind = {.time = SALVAGE_NEVER, .is_insert = true};
    json_auto_t *values = json_object();

    SALVAGE_FOREACH_COLUMN(column, w->row->table)
    {
        if (!column->ignored) {
            json_object_set_new(values, column->name, salvage_value(column, w->target));
        }
        if (!salvage_is_derived(column, w->target)) {
            json_object_del(w->row->allocated, column->name);
        }
    }
    (void)salvage_add_fragment(w->s, w->row, values, &kind);
}

static void revert_row(struct walk *w)
{
    const struct existence *run = &w->existence;
    const bool is_reverted = run->begins && run->before != run->after;

    if (run->begins && !run->before && (is_reverted || !w->row->on_server)) {
        if (w->row->on_server) {
            salvage_add_change(w->s, w->row, SALVAGE_DELETE,
                               run->is_overwritten || w->is_edited ? SALVAGE_CHANGED
                                                                   : SALVAGE_NO_CONFLICT);
        }
    } else if (is_reverted && !w->row->on_server) {
        salvage_add_change(w->s, w->row, SALVAGE_INSERT,
                           run->is_overwritten ? SALVAGE_CHANGED : SALVAGE_NO_CONFLICT);
        revert_cells(w, true);
    } else {
        revert_cells(w, false);
    }
}

static bool is_affected(const struct walk *w)
{
    for (const struct salvage_fragment *f = w->row->first; f; f = f->next) {
        if (is_selected(w, f->time)) {
            return !w->row->is_daemons;
        }
    }
    return false;
}

void undo_find_changes(const struct ovnha_undo *undo)
{
    struct salvage *s = undo->changes;

    for (struct salvage_row *row = s->rows; row; row = row->next) {
        struct walk w = {.undo = undo, .s = s, .row = row};

        if (!is_affected(&w)) {
            continue;
        }
        w.existence = find_existence(&w);
        w.runs = json_object();
        w.last = salvage_replay(s, row, NULL, NULL);
        w.now = row->on_server ? salvage_server_cells(s, row) : json_incref(w.last);
        w.target = json_deep_copy(w.now);
        json_decref(salvage_replay(s, row, observe, &w));
        revert_row(&w);
        store_target(&w);
        json_decref(w.runs);
        json_decref(w.last);
        json_decref(w.now);
        json_decref(w.target);
    }
}

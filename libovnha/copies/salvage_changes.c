/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies each difference as a lost change, a conflict or a later change. */
#include "salvage_model.h"

#include "../ovsdb/ownership.h"

/* One row on both sides. */
struct sides {
    struct salvage_row *row;
    json_t *saved, *now, *history;
};

struct salvage_change *salvage_add_change(struct salvage *s, struct salvage_row *row,
                                          enum salvage_kind kind,
                                          enum salvage_conflict conflict)
{
    struct salvage_change *change = salvage_alloc(s, sizeof *change);

    if (change) {
        change->row = row;
        change->kind = kind;
        change->conflict = conflict;
        *(s->last_change ? &s->last_change->next : &s->changes) = change;
        s->last_change = change;
        row->change = row->change ? row->change : change;
    }
    return change;
}

/* Whether the record may have been replicated, and its effect undone afterwards. */
static bool is_uncertain(const struct salvage *s, uint32_t time)
{
    return time <= s->bounds.visible;
}

/* Whether a snapshot may hide deletions that were not replicated.  A replica originates
 * none: they are in the file of the server that it followed.  Without markers, nothing
 * tells an idle server's resync from one that hides them, so only a compaction counts. */
static bool may_hide_deletions(const struct salvage *s)
{
    const enum ovnha_aside_kind kind = s->request->entry->mark.kind;

    return !s->summary.base_known &&
           (kind == OVNHA_ASIDE_ACTIVE ||
            (kind == OVNHA_ASIDE_DOUBTED && s->compacted && s->bounds.base == 0));
}

/* Whether the stored result, if any, allows for a change in these columns. */
static bool is_listed(const struct salvage *s, const struct salvage_row *row,
                      uint64_t columns)
{
    return !s->stored_format || s->request->all ||
           ((row->listed | (row->twin ? row->twin->listed : 0)) & columns) != 0;
}

static struct sides read_sides(struct salvage *s, struct salvage_row *row)
{
    struct sides sides = {.row = row,
                          .now = salvage_server_cells(s, salvage_present(row))};

    sides.history = salvage_history(s, row, sides.now, &sides.saved);
    sides.saved = salvage_translate(s, row->table, sides.saved);
    return sides;
}

static void free_sides(struct sides *sides)
{
    json_decref(sides->saved);
    json_decref(sides->now);
    json_decref(sides->history);
}

/*
 * Whole rows.
 */

static bool loses_columns(struct salvage *s, const struct salvage_row *row)
{
    json_auto_t *cells = NULL;
    bool loses = false;

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        if (!column->known) {
            cells = cells ? cells : salvage_saved_cells(s, row);
            loses = loses || !salvage_is_default(column, cells);
        }
    }
    return loses;
}

/* If the last record with a trace on the server is not one transaction, nothing tells a
 * lost row from a deleted one.  A script, which the user reviews, still restores it. */
static void find_insert(struct salvage *s, struct salvage_row *row)
{
    uint32_t time = row->born;

    for (const struct salvage_fragment *f = row->first; f && f->next; f = f->next) {
        if (!f->text[0] && f->next->time > f->time) {
            time = f->next->time; /* deleted, and inserted again later */
        }
    }
    if (time <= s->bounds.base || !is_listed(s, row, UINT64_MAX)) {
        return;
    }
    const bool unverified =
        is_uncertain(s, time) &&
        (s->request->all ||
         (time == s->bounds.visible && s->records[time].kind != SALVAGE_ATOMIC));
    const bool uncertain = is_uncertain(s, time) && !s->request->is_backup &&
                           (!unverified || s->request->apply);
    struct salvage_change *change =
        salvage_add_change(s, row, SALVAGE_INSERT,
                           !row->table->known      ? SALVAGE_NO_SCHEMA
                           : uncertain             ? SALVAGE_UNCERTAIN
                           : loses_columns(s, row) ? SALVAGE_PARTIAL
                                                   : SALVAGE_NO_CONFLICT);

    if (change) {
        change->unverified = unverified;
    }
}

/* Whether a cell of `cells` has a value on the server that it never had since the base.
 */
static bool has_new_value(const struct salvage *s, const struct sides *sides,
                          json_t *cells)
{
    SALVAGE_FOREACH_COLUMN(column, sides->row->table)
    {
        const char *key;
        json_t *element;

        if (!column->known || salvage_is_derived(column, sides->now)) {
            continue;
        }
        json_object_foreach(json_object_get(cells, column->name), key, element)
        {
            json_t *seen = json_array_get(cell_of(sides->history, column, key), 1);

            if (!json_equal(cell_of(sides->saved, column, key),
                            cell_of(sides->now, column, key)) &&
                (!seen || json_integer_value(seen) < 0) &&
                !salvage_is_daemons_cell(s, sides->row, column, key, element)) {
                return true;
            }
        }
    }
    return false;
}

/* The row's UUID is still on the server, so the deletion was lost or the row restored. */
static void find_deletion(struct salvage *s, struct salvage_row *row)
{
    if (row->died <= s->bounds.base ||
        (s->stored_format == SALVAGE_LOST_FORMAT && !is_listed(s, row, UINT64_MAX))) {
        return;
    }
    struct sides sides = read_sides(s, row);
    const bool changed =
        has_new_value(s, &sides, sides.now) || has_new_value(s, &sides, sides.saved);

    salvage_add_change(s, row, SALVAGE_DELETE,
                       is_uncertain(s, row->died) ? SALVAGE_UNCERTAIN
                       : changed                  ? SALVAGE_CHANGED
                                                  : SALVAGE_NO_CONFLICT);
    free_sides(&sides);
}

/*
 * Cells.
 */

/* 0.2.0 stored neither removals nor false, 0 and "". */
static bool is_cell_listed(const struct salvage *s, const struct salvage_row *row,
                           const struct salvage_column *column, json_t *saved)
{
    const bool unnoticed = !saved || json_is_false(saved) ||
                           (json_is_number(saved) && json_number_value(saved) == 0) ||
                           (json_is_string(saved) && json_string_length(saved) == 0);

    return (s->stored_format < SALVAGE_LOST_FORMAT && unnoticed) ||
           is_listed(s, row, UINT64_C(1) << (column->index % 64));
}

/* The history names a recreated row by its UUID in the file. */
static json_t *history_of_twin(const struct sides *sides, const struct salvage_change *c)
{
    return c->to && c->to->twin ? cell_of(sides->history, c->column, c->to->twin->uuid)
                                : NULL;
}

/* A replica may merge an update into the record that inserts the row.  Only a value that
 * it has counts, since the server usually has more. */
static bool may_be_merged_update(const struct salvage *s, const struct salvage_change *c)
{
    return s->request->entry->mark.kind == OVNHA_ASIDE_REPLICA && c->saved &&
           !json_equal(c->saved, c->column->initial);
}

/* Sets `c->conflict` for a row that the server has under its own UUID, or not at all.
 * False if the difference comes from a change after the failover. */
static bool classify(struct salvage *s, const struct sides *sides, const char *key,
                     struct salvage_change *c)
{
    const struct salvage_row *row = sides->row, *to = c->to;
    json_t *entry = cell_of(sides->history, c->column, key);

    entry = entry ? entry : history_of_twin(sides, c);
    if (!entry) {
        /* A new row that it refers to is counted by itself. */
        s->summary.undecided +=
            may_hide_deletions(s) && !c->saved && !(c->from && !c->from->born);
        return false;
    }
    const uint32_t time = (uint32_t)json_integer_value(json_array_get(entry, 0));
    const bool is_old_value = json_integer_value(json_array_get(entry, 1)) >= 0;

    if (time == row->born && row->on_server && s->records[time].kind == SALVAGE_BATCH &&
        !may_be_merged_update(s, c)) {
        return false;
    }
    if (!row->on_server) {
        c->conflict = SALVAGE_ROW_GONE;
    } else if ((!c->now && salvage_row_change(to, SALVAGE_INSERT)) ||
               (!c->saved && salvage_row_change(c->from, SALVAGE_DELETE))) {
        c->conflict = SALVAGE_NO_CONFLICT; /* follows the fate of that row */
    } else if (is_uncertain(s, time)) {
        c->conflict = SALVAGE_UNCERTAIN;
    } else if (to && to->twin && to->twin->born && is_uncertain(s, to->twin->born)) {
        c->conflict = SALVAGE_RECREATED;
    } else {
        c->conflict = is_old_value ? SALVAGE_NO_CONFLICT : SALVAGE_CHANGED;
    }
    return true;
}

/* If a row was recreated, only the values that the lost row has in addition count. */
static bool classify_twin(struct salvage *s, const struct sides *sides, const char *key,
                          struct salvage_change *c)
{
    const bool is_link = !c->now && salvage_row_change(c->to, SALVAGE_INSERT);
    const bool is_new = sides->row->born > s->bounds.base;

    c->conflict = is_link ? SALVAGE_NO_CONFLICT : SALVAGE_RECREATED;
    return is_new ? c->saved && !json_equal(c->saved, c->column->omitted)
                  : cell_of(sides->history, c->column, key) || history_of_twin(sides, c);
}

static bool is_generated(const struct salvage *s, const struct salvage_change *c,
                         const char *key)
{
    return c->conflict != SALVAGE_NO_CONFLICT && c->column->is_map && c->now &&
           ovnha_key_owner(s->database, c->row->table->name, c->column->name, key) ==
               OVNHA_OWNER_EITHER;
}

void salvage_add_update(struct salvage *s, const struct salvage_change *c)
{
    struct salvage_change *change = salvage_add_change(
        s, c->row, SALVAGE_UPDATE, c->column->known ? c->conflict : SALVAGE_NO_SCHEMA);

    if (change) {
        change->column = c->column;
        change->saved = json_incref(c->saved);
        change->now = json_incref(c->now);
        change->to = c->to;
        change->from = c->from;
    }
}

/* Appends the key to `later` if the cell differs, but not by a lost change. */
static void compare_cell(struct salvage *s, const struct sides *sides,
                         const struct salvage_column *column, const char *key,
                         json_t *later)
{
    struct salvage_change c = {.row = sides->row,
                               .column = column,
                               .saved = cell_of(sides->saved, column, key),
                               .now = cell_of(sides->now, column, key)};

    if (json_equal(c.saved, c.now) ||
        salvage_is_daemons_cell(s, c.row, column, key, c.saved ? c.saved : c.now)) {
        return;
    }
    c.to = salvage_target(s, column, c.saved);
    c.from = salvage_target(s, column, c.now);
    if (!(c.row->twin ? classify_twin : classify)(s, sides, key, &c) ||
        is_generated(s, &c, key) || !is_cell_listed(s, c.row, column, c.saved)) {
        s->out_of_memory |= json_array_append_new(later, json_string_nocheck(key)) != 0;
    } else {
        salvage_add_update(s, &c);
    }
}

/* A mix of two values of such a set is one that no client wrote.  The changes from
 * `first` on therefore share one conflict, and include the elements that changed later.
 */
static void replace_whole(struct salvage *s, const struct sides *sides,
                          struct salvage_change *first, json_t *later)
{
    struct salvage_change whole = {.row = first->row, .column = first->column};
    json_t *key;
    size_t i;

    for (const struct salvage_change *c = first; c; c = c->next) {
        whole.conflict = c->conflict > whole.conflict ? c->conflict : whole.conflict;
    }
    if (whole.conflict > SALVAGE_PARTIAL) {
        return;
    }
    json_array_foreach(later, i, key)
    {
        whole.conflict = whole.row->twin ? SALVAGE_RECREATED : SALVAGE_CHANGED;
        whole.saved = cell_of(sides->saved, whole.column, json_string_value(key));
        whole.now = cell_of(sides->now, whole.column, json_string_value(key));
        salvage_add_update(s, &whole);
    }
    for (struct salvage_change *c = first; c; c = c->next) {
        c->conflict = whole.conflict;
    }
}

static void compare_column(struct salvage *s, const struct sides *sides,
                           const struct salvage_column *column)
{
    struct salvage_change **first = s->last_change ? &s->last_change->next : &s->changes;
    json_t *later = json_array(), *element;
    const char *key;

    json_object_foreach(json_object_get(sides->saved, column->name), key, element)
    {
        compare_cell(s, sides, column, key, later);
    }
    json_object_foreach(json_object_get(sides->now, column->name), key, element)
    {
        if (!cell_of(sides->saved, column, key)) {
            compare_cell(s, sides, column, key, later);
        }
    }
    if (*first && column->is_whole) {
        replace_whole(s, sides, *first, later);
    }
    json_decref(later);
}

static void find_updates(struct salvage *s, struct salvage_row *row)
{
    struct sides sides = read_sides(s, row);

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        if (!salvage_is_derived(column, sides.saved)) {
            compare_column(s, &sides, column);
        }
    }
    free_sides(&sides);
}

/* Rows first: the class of a reference depends on the row that it refers to. */
void salvage_find_changes(struct salvage *s)
{
    for (struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->is_daemons || row->twin || row->table->is_global) {
            continue;
        }
        if (!row->born) {
            s->summary.undecided += may_hide_deletions(s);
        } else if (row->in_file && !row->on_server) {
            find_insert(s, row);
        } else if (!row->in_file && row->on_server) {
            find_deletion(s, row);
        }
    }
    for (struct salvage_row *row = s->rows; row; row = row->next) {
        const bool was_deleted_later =
            !salvage_present(row)->on_server && row->born > s->bounds.base;

        if (row->in_file && !row->change && !row->is_equal && !was_deleted_later &&
            salvage_is_touched(s, row)) {
            find_updates(s, row);
        }
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Rewrites the fragments of a log as if its server had left no weak reference dangling.
 *
 * A reference then ends with the record that deletes its target.  Its later removal is no
 * change, and adding it again does not look like a removal; see ovsdb/row_replay.h. */
#include "salvage_model.h"

#include <string.h>

#include "row_index.h"

/* One column of one row. */
struct walk {
    struct salvage *s;
    struct salvage_row *row;
    const struct salvage_column *column;
    json_t *ends; /* {UUID: TIME}: the references, and when their targets are deleted */
};

/* The first record from `time` on after which the row does not exist.  An undo has
 * fragments only for the rows that change. */
static uint32_t find_end(const struct walk *w, const char *uuid, uint32_t time)
{
    const struct salvage_row *row = salvage_row(w->s, w->column->target, uuid);
    bool exists = row && !row->first && w->s->is_undo && row->on_server;

    for (const struct salvage_fragment *f = row ? row->first : NULL;
         f && (exists || f->time <= time); f = f->next) {
        time = f->time > time ? f->time : time;
        exists = f->text[0] != '\0';
    }
    return exists ? SALVAGE_NEVER : time;
}

/* Adds a fragment that removes the reference, at its place in the history. */
static void add_removal(const struct walk *w, const char *uuid, uint32_t time)
{
    const struct salvage_fragment kind = {.time = time, .is_diff = true};
    struct salvage_row removal = {.first = NULL}, *row = w->row;
    struct salvage_fragment **link = &row->first;
    json_auto_t *values = w->column->diff_is_value
                              ? json_pack("{s:[s,[]]}", w->column->name, "set")
                              : json_pack("{s:[s,s]}", w->column->name, "uuid", uuid);

    while (*link && (*link)->time <= time) {
        link = &(*link)->next;
    }
    w->s->out_of_memory |= !values;
    if (values && salvage_add_fragment(w->s, &removal, values, &kind)) {
        removal.first->next = *link;
        row->last = *link ? row->last : removal.first;
        *link = removal.first;
        row->is_equal = false;
    }
}

/* Forgets all references, and removes those whose target is deleted before `time`. */
static void end_all(const struct walk *w, uint32_t time)
{
    const char *uuid;
    json_t *end;

    json_object_foreach(w->ends, uuid, end)
    {
        if (json_integer_value(end) < time) {
            add_removal(w, uuid, (uint32_t)json_integer_value(end));
        }
    }
    json_object_clear(w->ends);
}

/* Adds or removes a reference.  Returns false if that has no effect. */
static bool toggle(const struct walk *w, const char *uuid, uint32_t time)
{
    const json_int_t old_end = json_integer_value(json_object_get(w->ends, uuid));

    if (json_object_del(w->ends, uuid) == 0) {
        if (old_end >= time) {
            return true;
        }
        add_removal(w, uuid, (uint32_t)old_end);
    }
    const uint32_t end = find_end(w, uuid, time);

    if (end > time) {
        w->s->out_of_memory |= json_object_set_new(w->ends, uuid, json_integer(end)) != 0;
    }
    return end > time;
}

/* The text only becomes shorter. */
static void replace_value(const struct walk *w, struct salvage_fragment *f,
                          json_t *values, json_t *elements)
{
    const size_t room = strlen(f->text);
    const size_t size =
        json_object_set_new(values, w->column->name,
                            salvage_collection(w->column, json_incref(elements))) == 0
            ? json_dumpb(values, f->text, room, JSON_COMPACT)
            : 0;

    w->s->out_of_memory |= size == 0 || size > room;
    f->text[size < room ? size : room] = '\0';
}

static void repair_value(const struct walk *w, struct salvage_fragment *f, json_t *values)
{
    json_t *value = json_object_get(values, w->column->name), *kept = json_array();
    json_auto_t *given = is_tagged(value, "set") ? json_incref(json_array_get(value, 1))
                                                 : json_pack("[O*]", value);

    if (f->is_insert || (value && (!f->is_diff || w->column->diff_is_value))) {
        end_all(w, f->time);
    }
    for (size_t i = 0; i < json_array_size(given); i++) {
        const char *uuid = atom_uuid(json_array_get(given, i));

        if (!uuid || toggle(w, uuid, f->time)) {
            json_array_append(kept, json_array_get(given, i));
        }
    }
    if (json_array_size(kept) < json_array_size(given)) {
        replace_value(w, f, values, kept);
    }
    json_decref(kept);
}

/* A removal is always added before the current fragment. */
static void repair_column(const struct walk *w)
{
    for (struct salvage_fragment *f = w->row->first; f; f = f->next) {
        if (strstr(f->text, w->column->name)) {
            json_t *values = json_loads(f->text, 0, NULL);

            w->s->out_of_memory |= !values;
            repair_value(w, f, values);
            json_decref(values);
        } else if (!f->text[0] || f->is_insert) {
            end_all(w, f->time);
        }
    }
    end_all(w, SALVAGE_NEVER);
}

void salvage_repair_weak_refs(struct salvage *s)
{
    json_auto_t *ends = json_object();

    for (struct salvage_row *row = s->rows; row; row = row->next) {
        SALVAGE_FOREACH_COLUMN(column, row->table)
        {
            if (column->is_weak && column->is_reference && !column->is_map) {
                repair_column(&(struct walk){s, row, column, ends});
            }
        }
    }
}

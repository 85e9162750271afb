/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out how much of a preserved log was replicated. */
#include "salvage_model.h"

#include "../ovsdb/ownership.h"

struct history {
    struct salvage *s;
    const struct salvage_row *row;
    json_t *now, *cells;
};

static void observe(void *aux, const struct salvage_column *column, const char *key,
                    json_t *before, json_t *after, uint32_t time)
{
    struct history *h = aux;

    if (time <= h->s->bounds.base) {
        return;
    }
    json_t *cells = salvage_member(h->s, h->cells, column->name);
    json_t *now = json_object_get(json_object_get(h->now, column->name), key);
    json_t *entry = json_object_get(cells, key);
    json_int_t seen = entry ? json_integer_value(json_array_get(entry, 1)) : -1;

    if (!entry && time > h->row->born && is_same_value(before, now)) {
        seen = h->s->bounds.base;
    } else if (seen < 0 && is_same_value(after, now)) {
        seen = time;
    }
    if (json_object_set_new_nocheck(cells, key,
                                    json_pack("[I,I]", (json_int_t)time, seen)) != 0) {
        h->s->out_of_memory = true;
    }
}

json_t *salvage_history(struct salvage *s, const struct salvage_row *row, json_t *now,
                        json_t **saved)
{
    struct history h = {.s = s, .row = row, .now = now, .cells = json_object()};

    *saved = salvage_replay(s, row, observe, &h);
    return h.cells;
}

bool salvage_is_touched(const struct salvage *s, const struct salvage_row *row)
{
    return row->last && row->last->time > s->bounds.base && !row->is_daemons;
}

bool salvage_is_daemons_cell(const struct salvage *s, const struct salvage_row *row,
                             const struct salvage_column *column, const char *key,
                             json_t *element)
{
    const struct salvage_row *target = salvage_target(s, column, element);

    return (target && target->is_daemons) ||
           (column->is_map && ovnha_key_owner(s->database, row->table->name, column->name,
                                              key) == OVNHA_OWNER_DAEMON);
}

/* Nothing that the promoted node inherited was lost, whatever the server has now.
 *
 * After that, a row that the log deletes and the server still has proves that the record
 * was lost.  A marker from the record proves the opposite, and a UUID suggests it.  If
 * the two contradict each other, as after a restore, neither is believed, and the records
 * between them are uncertain. */
static void find_proven_bounds(struct salvage *s, uint32_t inherited)
{
    struct salvage_bounds *bounds = &s->bounds;

    *bounds = (struct salvage_bounds){
        .base = inherited, .visible = inherited, .lost = SALVAGE_NEVER};
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->died > inherited && row->on_server) {
            const uint32_t time =
                row->died + (s->records[row->died].kind == SALVAGE_ATOMIC ? 0 : 1);

            bounds->lost = time < bounds->lost ? time : bounds->lost;
        }
    }
    for (uint32_t time = inherited + 1; time <= s->n_records; time++) {
        if (s->records[time].proven && time < bounds->lost) {
            bounds->base = s->records[time].kind == SALVAGE_ATOMIC ? time : time - 1;
        }
        if (s->records[time].proven || s->records[time].has_trace) {
            bounds->visible = time;
        }
    }
    if (bounds->visible >= bounds->lost) {
        bounds->lost = SALVAGE_NEVER;
    }
}

static void note_visible(struct salvage *s, json_int_t time)
{
    if (time > s->bounds.visible && time < s->bounds.lost) {
        s->bounds.visible = (uint32_t)time;
    }
}

static void note_visible_cells(struct salvage *s, const struct salvage_row *row)
{
    json_t *now = salvage_server_cells(s, row), *saved, *entry;
    json_auto_t *history = salvage_history(s, row, now, &saved);
    const char *key;

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        if (!column->known || salvage_is_derived(column, saved)) {
            continue;
        }
        json_object_foreach(json_object_get(history, column->name), key, entry)
        {
            if (!column->is_map ||
                ovnha_key_owner(s->database, row->table->name, column->name, key) ==
                    OVNHA_OWNER_USER) {
                note_visible(s, json_integer_value(json_array_get(entry, 1)));
            }
        }
    }
    json_decref(saved);
    json_decref(now);
}

/* An update or deletion that the server shows is weaker evidence, because a client may
 * have repeated it after the failover. */
void salvage_find_bounds(struct salvage *s, uint32_t inherited)
{
    find_proven_bounds(s, inherited);
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (!salvage_is_touched(s, row) || row->last->time <= s->bounds.visible) {
            continue;
        }
        if (row->on_server) {
            note_visible_cells(s, row);
        } else if (row->died && row->born <= s->bounds.visible && row->table->known) {
            note_visible(s, row->died);
        }
    }
}

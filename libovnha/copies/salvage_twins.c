/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes missing rows that a client has created again with another UUID. */
#include "salvage_model.h"

#include <stdlib.h>

#include "../base/hash.h"

/* A row can be identified by its parent and by the rows that it refers to, so matches
 * lead to more matches.  No OVN schema nests deeper than this. */
#define ROUNDS_MAX 4

static uint64_t hash_column(const struct salvage_column *column, json_t *cells)
{
    const char *key;
    json_t *element;
    uint64_t sum = 0;

    if (!column || !column->known || salvage_is_derived(column, cells)) {
        return 0;
    }
    json_object_foreach(json_object_get(cells, column->name), key, element)
    {
        char *text = json_dumps(element, JSON_COMPACT | JSON_ENCODE_ANY);
        const uint64_t hash = hash_text(HASH_EMPTY, text ? text : key);

        /* FNV alone is too linear for a sum: similar elements would cancel out. */
        sum += hash_text(hash ^ (hash >> 32), column->name);
        free(text);
    }
    return sum;
}

uint64_t salvage_hash(const struct salvage_table *table, json_t *names, json_t *cells)
{
    uint64_t sum = 0;
    json_t *name;
    size_t i;

    json_array_foreach(names, i, name)
    {
        sum += hash_column(salvage_column(table, json_string_value(name)), cells);
    }
    for (i = 0; !names && i < table->n_columns; i++) {
        sum += hash_column(&table->columns[i], cells);
    }
    return sum;
}

void salvage_keys_add(struct salvage *s, struct salvage_keys *keys, uint64_t key,
                      struct salvage_row *row)
{
    if (keys->n == keys->allocated) {
        void *entries =
            reallocarray(keys->entries, 2 * keys->n + 16, sizeof *keys->entries);

        if (!entries) {
            s->out_of_memory = true;
            return;
        }
        keys->entries = entries;
        keys->allocated = 2 * keys->n + 16;
    }
    keys->entries[keys->n++] = (struct salvage_keyed_row){.key = key, .row = row};
}

static int compare_keys(const void *a, const void *b)
{
    const struct salvage_keyed_row *left = a, *right = b;

    return (left->key > right->key) - (left->key < right->key);
}

void salvage_keys_sort(struct salvage_keys *keys)
{
    if (keys->n > 0) {
        qsort(keys->entries, keys->n, sizeof *keys->entries, compare_keys);
    }
}

size_t salvage_keys_find(const struct salvage_keys *keys, uint64_t key)
{
    size_t low = 0, high = keys->n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;

        if (keys->entries[middle].key < key) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void salvage_visit_references(struct salvage *s, struct salvage_row *row, json_t *cells,
                              salvage_reference_fn *visit, void *aux)
{
    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        json_t *own = column->is_reference && column->known
                          ? json_object_get(cells, column->name)
                          : NULL;
        const char *key;
        json_t *element;

        json_object_foreach(own, key, element)
        {
            visit(aux, row, column, salvage_target(s, column, element));
        }
    }
}

static bool is_missing(const struct salvage_row *row)
{
    return row->in_file && !row->on_server && !row->twin && !row->is_daemons;
}

static bool is_candidate(const struct salvage_row *row)
{
    return row->on_server && !row->born && !row->twin && !row->is_daemons;
}

/* The first index of the table, else the name of a root row, else all columns.  A child
 * row without an index is the same only under the same parent: identical ACLs on two
 * switches are two ACLs. */
static uint64_t identity(struct salvage *s, struct salvage_row *row)
{
    const struct salvage_table *table = row->table;
    const struct salvage_column *name = salvage_column(table, "name");
    json_auto_t *cells =
        row->on_server ? salvage_server_cells(s, row) : salvage_saved_cells(s, row);
    json_t *index = json_array_get(table->indexes, 0);
    uint64_t key;

    if (table->is_global) {
        key = 0;
    } else if (index) {
        key = salvage_hash(table, index, cells);
    } else if (table->is_root && name && !salvage_is_default(name, cells)) {
        key = hash_column(name, cells);
    } else {
        key = salvage_hash(table, NULL, cells);
        if (!table->is_root) {
            const struct salvage_row *parent =
                salvage_present(row->parent ? row->parent : row);

            key = hash_text(hash_text(key, parent->table->name), parent->uuid);
        }
    }
    return key;
}

static bool has_row(const struct salvage *s, const struct salvage_table *table,
                    bool (*is_meant)(const struct salvage_row *row))
{
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->table == table && is_meant(row)) {
            return true;
        }
    }
    return false;
}

static bool may_have_twins(const struct salvage *s, const struct salvage_table *table)
{
    return has_row(s, table, is_missing) && has_row(s, table, is_candidate);
}

static bool match_table(struct salvage *s, const struct salvage_table *table)
{
    struct salvage_keys keys = {.n = 0};
    bool found = false;

    for (struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->table == table && is_candidate(row)) {
            salvage_keys_add(s, &keys, identity(s, row), row);
        }
    }
    salvage_keys_sort(&keys);
    for (struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->table != table || !is_missing(row)) {
            continue;
        }
        const uint64_t key = identity(s, row);

        for (size_t i = salvage_keys_find(&keys, key);
             i < keys.n && keys.entries[i].key == key && !row->twin; i++) {
            if (!keys.entries[i].row->twin) {
                row->twin = keys.entries[i].row;
                row->twin->twin = row;
                found = true;
            }
        }
    }
    free(keys.entries);
    return found;
}

static void note_parent(void *aux, struct salvage_row *row,
                        const struct salvage_column *column, struct salvage_row *target)
{
    (void)aux;
    if (target && !column->is_weak && !target->parent) {
        target->parent = row;
    }
}

static void find_parents(struct salvage *s)
{
    for (struct salvage_row *row = s->rows; row; row = row->next) {
        json_t *now = salvage_server_cells(s, row);
        json_t *saved = row->in_file && salvage_is_touched(s, row)
                            ? salvage_replay(s, row, NULL, NULL)
                            : NULL;

        salvage_visit_references(s, row, now, note_parent, NULL);
        salvage_visit_references(s, row, saved, note_parent, NULL);
        json_decref(now);
        json_decref(saved);
    }
}

void salvage_find_twins(struct salvage *s)
{
    bool found = true, parents_known = false;

    for (int round = 0; round < ROUNDS_MAX && found; round++) {
        found = false;
        for (const struct salvage_table *table = s->tables;
             table < s->tables + s->n_tables; table++) {
            if (!may_have_twins(s, table)) {
                continue;
            }
            if (!parents_known && !table->is_root && !table->indexes) {
                find_parents(s);
                parents_known = true;
            }
            found = match_table(s, table) || found;
        }
    }
}

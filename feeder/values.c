/* SPDX-License-Identifier: Apache-2.0 */
/* Applies and computes the differences of rows. */
#include "values.h"

#include <stdlib.h>
#include <string.h>

#include "gate/log.h"
#include "store.h"

/* Searching a text for at most this many keys is faster than reading its elements. */
#define SEARCHED_KEYS_MAX 4

/*
 * Elements.
 */

struct feeder_elements feeder_elements_of(struct json_text value)
{
    struct json_pull reader = json_pull_of_text(value);
    size_t n = 0;

    if (json_pull_peek(&reader) == '[' && json_pull_element(&reader, &n)) {
        const struct json_text tag = json_pull_text(&reader);

        if (json_text_is(tag, "\"set\"") || json_text_is(tag, "\"map\"")) {
            json_pull_require(&reader, json_pull_element(&reader, &n));
            return (struct feeder_elements){.reader = reader};
        }
    }
    return (struct feeder_elements){.reader = json_pull_of_text(value),
                                    .is_single = true};
}

bool feeder_elements_next(struct feeder_elements *elements, struct json_text *element)
{
    if (elements->is_single ? elements->n++ > 0
                            : !json_pull_element(&elements->reader, &elements->n)) {
        return false;
    }
    *element = json_pull_text(&elements->reader);
    return !elements->reader.result;
}

struct entry {
    struct json_text key, element;
    bool is_removed;
};

static struct json_text key_of_pair(struct json_text element)
{
    struct json_pull pair = json_pull_of_text(element);
    size_t n = 0;

    json_pull_element(&pair, &n);
    return json_pull_text(&pair);
}

static inline struct entry entry_of(const struct feeder_column *column,
                                    struct json_text element)
{
    return (struct entry){.key = column->type.value ? key_of_pair(element) : element,
                          .element = element};
}

static int compare_texts(struct json_text a, struct json_text b)
{
    if (a.length != b.length) {
        return a.length < b.length ? -1 : 1;
    }
    return memcmp(a.bytes, b.bytes, a.length);
}

static int by_key(const void *a, const void *b)
{
    return compare_texts(((const struct entry *)a)->key, ((const struct entry *)b)->key);
}

static int by_key_and_position(const void *a_, const void *b_)
{
    const struct entry *a = a_, *b = b_;
    const int order = by_key(a, b);

    return order ? order
                 : (a->element.bytes > b->element.bytes) -
                       (a->element.bytes < b->element.bytes);
}

/* Never returns NULL. */
static struct entry *sort_elements(const struct feeder_column *column,
                                   struct feeder_elements *elements, size_t *n)
{
    size_t capacity = 0;
    struct entry *entries = gate_reserve(NULL, &capacity, 1, sizeof *entries);
    struct json_text element;

    for (*n = 0; feeder_elements_next(elements, &element); ++*n) {
        entries = gate_reserve(entries, &capacity, *n + 1, sizeof *entries);
        entries[*n] = entry_of(column, element);
    }
    qsort(entries, *n, sizeof *entries, by_key_and_position);
    return entries;
}

static void put_elements(struct gate_buffer *output, bool *has_any, struct json_text text)
{
    if (text.length > 0) {
        gate_buffer_append(output, ",", *has_any);
        gate_buffer_append(output, text.bytes, text.length);
        *has_any = true;
    }
}

/* Only the last entry for a key can remain, unless it cancels the one before it. */
static void put_entries(struct gate_buffer *output, bool *has_any, struct entry *entries,
                        size_t n)
{
    for (struct entry *entry = entries; entry < entries + n; entry++) {
        struct entry *next = entry + 1;

        if (next < entries + n && by_key(entry, next) == 0) {
            next->is_removed =
                !entry->is_removed && compare_texts(entry->element, next->element) == 0;
        } else if (!entry->is_removed) {
            put_elements(output, has_any, entry->element);
        }
    }
}

/* Returns a position in `text` after which none of the keys begins. */
static const char *find_last_key(struct json_text text, const struct entry *entries,
                                 size_t n)
{
    const char *const end = text.bytes + text.length;
    const char *last = n > SEARCHED_KEYS_MAX ? end : text.bytes;

    for (size_t i = 0; i < n; i++) {
        const struct json_text key = entries[i].key;
        const char *found;

        while (last < end && (found = memmem(last + 1, (size_t)(end - last - 1),
                                             key.bytes, key.length))) {
            last = found + key.length;
        }
    }
    return last;
}

int feeder_elements_toggle(const struct feeder_column *column, struct json_text a,
                           struct json_text b, struct gate_buffer *output)
{
    struct feeder_elements of_a = feeder_elements_of(a), of_b = feeder_elements_of(b);
    size_t n;
    struct entry *entries = sort_elements(column, &of_b, &n);
    const char *const last_key = find_last_key(a, entries, n);
    const bool can_skip = !of_a.is_single && memcmp(a.bytes + a.length - 2, "]]", 2) == 0;
    struct json_text kept = {0}; /* consecutive elements of `a` */
    bool has_any = false;

    gate_buffer_append_text(output, column->type.value ? "[\"map\",[" : "[\"set\",[");
    for (struct json_text element; feeder_elements_next(&of_a, &element);) {
        const struct entry wanted = entry_of(column, element);
        struct entry *found = bsearch(&wanted, entries, n, sizeof wanted, by_key);

        if (found) {
            while (found > entries && by_key(found - 1, found) == 0) {
                found--;
            }
            found->is_removed = compare_texts(found->element, element) == 0;
            put_elements(output, &has_any, kept);
            kept.length = 0;
        } else {
            kept.bytes = kept.length > 0 ? kept.bytes : element.bytes;
            kept.length = (size_t)(element.bytes - kept.bytes) + element.length;
        }
        /* In a truncated text, the final brackets may be the element's own. */
        if (can_skip && !found && element.bytes > last_key &&
            element.bytes + element.length <= a.bytes + a.length - 2) {
            kept.length =
                (size_t)(a.bytes + a.length - 2 - kept.bytes); /* all the rest */
            break;
        }
    }
    put_elements(output, &has_any, kept);
    put_entries(output, &has_any, entries, n);
    gate_buffer_append_text(output, "]]");
    free(entries);
    return of_a.reader.result || of_b.reader.result ? -1 : has_any;
}

/*
 * Rows.
 */

struct feeder_values feeder_values_of(const struct feeder_table *table,
                                      struct json_text row)
{
    struct feeder_values values = {
        .table = table, .given = gate_alloc(table->n_columns * sizeof *values.given)};
    struct json_pull reader = json_pull_of_text(row);
    struct json_text name;

    for (size_t n = 0; json_pull_raw_member(&reader, &n, &name);) {
        const struct feeder_column *column = feeder_table_column(table, name);
        const struct json_text value = json_pull_text(&reader);

        if (column) {
            values.given[column - table->columns] = value;
        }
        json_pull_require(&reader, column || json_text_is(name, "_version"));
    }
    values.failed = reader.result != OVNHA_OK;
    return values;
}

bool feeder_values_free(struct feeder_values *values)
{
    free(values->given);
    return !values->failed;
}

struct json_text feeder_values_get(const struct feeder_values *values, size_t i)
{
    const char *fallback = values->table->columns[i].default_text;

    return values->given[i].length > 0 ? values->given[i]
                                       : (struct json_text){fallback, strlen(fallback)};
}

static void put_name(struct gate_buffer *output, size_t *n,
                     const struct feeder_column *column)
{
    gate_buffer_append_text(output, (*n)++ > 0 ? ",\"" : "\"");
    gate_buffer_append_text(output, column->name.bytes);
    gate_buffer_append_text(output, "\":");
}

/* Reads the old value of column `i` once, however many differences there are. */
static void toggle_all(struct feeder_values *old, size_t i,
                       const struct feeder_values *differences, size_t n_differences,
                       struct gate_buffer *output)
{
    struct gate_buffer all = {0};
    bool has_any = false;

    gate_buffer_append_text(&all, "[\"set\",[");
    for (size_t k = 0; k < n_differences; k++) {
        if (differences[k].given[i].length > 0) {
            struct feeder_elements elements = feeder_elements_of(differences[k].given[i]);

            for (struct json_text element; feeder_elements_next(&elements, &element);) {
                put_elements(&all, &has_any, element);
            }
            old->failed |= elements.reader.result != OVNHA_OK;
        }
    }
    gate_buffer_append_text(&all, "]]");
    old->failed |=
        feeder_elements_toggle(&old->table->columns[i], feeder_values_get(old, i),
                               feeder_text_of(&all), output) < 0;
    gate_buffer_consume(&all, all.length);
}

/* The difference for a column of at most one element is its new value. */
void feeder_values_apply(struct feeder_values *old,
                         const struct feeder_values *differences, size_t n_differences,
                         struct gate_buffer *output)
{
    gate_buffer_append_text(output, "{");
    for (size_t i = 0, n = 0; i < old->table->n_columns; i++) {
        const struct feeder_column *column = &old->table->columns[i];
        struct json_text change = {0};

        for (size_t k = n_differences; k > 0 && change.length == 0; k--) {
            change = differences[k - 1].given[i];
        }
        const struct json_text value = change.length > 0 ? change : old->given[i];

        if (value.length > 0) {
            put_name(output, &n, column);
        }
        if (change.length > 0 && column->type.max > 1) {
            toggle_all(old, i, differences, n_differences, output);
        } else {
            gate_buffer_append(output, value.bytes, value.length);
        }
    }
    gate_buffer_append_text(output, "}");
}

/* A relay rejects an empty difference for a column that must have an element. */
void feeder_values_subtract(struct feeder_values *old, const struct feeder_values *new,
                            struct gate_buffer *output)
{
    gate_buffer_append_text(output, "{");
    for (size_t i = 0, n = 0; i < old->table->n_columns; i++) {
        const struct feeder_column *column = &old->table->columns[i];
        const struct json_text a = feeder_values_get(old, i);
        const struct json_text b = feeder_values_get(new, i);
        struct gate_buffer change = {0};
        int differs = compare_texts(a, b) != 0;

        if (differs > 0 && column->type.max > 1) {
            differs = feeder_elements_toggle(column, a, b, &change);
        } else if (differs > 0) {
            gate_buffer_append(&change, b.bytes, b.length);
        }
        if (differs > 0) {
            put_name(output, &n, column);
            gate_buffer_move(output, &change);
        }
        old->failed |= differs < 0;
        gate_buffer_consume(&change, change.length);
    }
    gate_buffer_append_text(output, "}");
}

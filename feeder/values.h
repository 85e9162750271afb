/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_VALUES_H
#define OVNHA_FEEDER_VALUES_H

#include "gate/buffer.h"
#include "schema.h"

/* Rows and their differences as text, as in "update2" of ovsdb-server(7).  Atoms are
 * compared as text too, because a server always spells them in the same way. */

/* Refers to the text of a row. */
struct feeder_values {
    const struct feeder_table *table;
    struct json_text *given; /* for each column; empty if the row omits it */
    bool failed;             /* the text is invalid */
};

struct feeder_values feeder_values_of(const struct feeder_table *table,
                                      struct json_text row);

/* Returns whether they have not failed. */
bool feeder_values_free(struct feeder_values *values);

/* The value of column `i`, which may be its default. */
struct json_text feeder_values_get(const struct feeder_values *values, size_t i);

/* Appends the row that results from applying the differences to `old`, in order. */
void feeder_values_apply(struct feeder_values *old,
                         const struct feeder_values *differences, size_t n_differences,
                         struct gate_buffer *output);

/* Appends the difference that turns `old` into `new`. */
void feeder_values_subtract(struct feeder_values *old, const struct feeder_values *new,
                            struct gate_buffer *output);

/* Steps through the atoms of a set or the pairs of a map.  A single atom is a set. */
struct feeder_elements {
    struct json_pull reader;
    size_t n;
    bool is_single;
};

struct feeder_elements feeder_elements_of(struct json_text value);
bool feeder_elements_next(struct feeder_elements *elements, struct json_text *element);

/* Appends the set or map that has the elements of only `a` or only `b`.  For a key in
 * both maps, the pair of `b` counts.  This both applies and computes a difference.
 * Elements of `b` with the same key apply one after the other.
 * Returns 1 if the result has an element, 0 if not, and -1 if a text is invalid.  The
 * elements of `a` after the last changed one may be copied without a check. */
int feeder_elements_toggle(const struct feeder_column *column, struct json_text a,
                           struct json_text b, struct gate_buffer *output);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_DATUM_H
#define LIBOVNHA_DATUM_H

#include <stddef.h>

#include <jansson.h>

/* Internal: the value of a column (RFC 7047, 5.1) in packed form, for memory only.  The
 * elements follow each other in key order, so equal values have equal bytes. */

#define DATUM_UUID_SIZE      16
#define DATUM_UUID_TEXT_SIZE 37

enum datum_atom {
    DATUM_NONE,
    DATUM_INTEGER,
    DATUM_REAL,
    DATUM_BOOLEAN,
    DATUM_STRING,
    DATUM_UUID,
};

struct datum_type {
    enum datum_atom key, value; /* `value` is DATUM_NONE except in a map */
    size_t min, max;
    /* The tables that they refer to weakly, or NULL.  Borrowed from the schema. */
    const char *weak_key, *weak_value;
};

struct datum {
    const char *bytes;
    size_t size;
};

/* Grows as needed; initialize to zero, and free `bytes`. */
struct datum_buffer {
    char *bytes;
    size_t size, capacity;
    bool out_of_memory;
};

void datum_buffer_put(struct datum_buffer *buffer, const void *bytes, size_t size);

bool datum_uuid_parse(const char *text, unsigned char uuid[DATUM_UUID_SIZE]);
void datum_uuid_format(const unsigned char uuid[DATUM_UUID_SIZE],
                       char text[DATUM_UUID_TEXT_SIZE]);

/* From the "type" of a column in a schema. */
bool datum_type_parse(json_t *json, struct datum_type *type);

/* Whether the default value has an element that a difference can remove or keep. */
bool datum_has_default_element(const struct datum_type *type);

struct datum datum_default(const struct datum_type *type);
bool datum_equal(struct datum a, struct datum b);

/* Whether the number of elements is within the type's limits. */
bool datum_fits(const struct datum_type *type, struct datum datum);

/* Appends the packed form.  False for a wrong type or a duplicate key. */
bool datum_pack(const struct datum_type *type, json_t *json, struct datum_buffer *out);

/* Appends the result of applying `diff` to `old`, as for "_is_diff" in ovsdb(5). */
void datum_apply_diff(const struct datum_type *type, struct datum old, struct datum diff,
                      struct datum_buffer *out);

/* The atom or pair in the default value, as a new reference; NULL if that is empty. */
json_t *datum_default_element(const struct datum_type *type);

/* A new reference; NULL if out of memory. */
json_t *datum_unpack(const struct datum_type *type, struct datum datum);

#endif

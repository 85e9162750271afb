/* SPDX-License-Identifier: Apache-2.0 */
/* Packs, compares and unpacks the values of columns. */
#include "datum.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Numbers take eight bytes in host order, a boolean one, a UUID sixteen, and a string its
 * bytes and a NUL.  The default of every atom is therefore all zeros. */

void datum_buffer_put(struct datum_buffer *buffer, const void *bytes, size_t size)
{
    if (size == 0 || buffer->out_of_memory) {
        return;
    }
    if (buffer->capacity - buffer->size < size) {
        const size_t capacity = (buffer->size + size) / 2 * 3 + 256;
        char *larger = realloc(buffer->bytes, capacity);

        if (!larger) {
            buffer->out_of_memory = true;
            return;
        }
        buffer->bytes = larger;
        buffer->capacity = capacity;
    }
    memcpy(buffer->bytes + buffer->size, bytes, size);
    buffer->size += size;
}

/*
 * UUIDs.
 */

static bool follows_dash(size_t byte)
{
    return byte == 4 || byte == 6 || byte == 8 || byte == 10;
}

static int hex_value(char c)
{
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    if (c >= 'a' && c <= 'f') {
        return c - 'a' + 10;
    }
    return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

bool datum_uuid_parse(const char *text, unsigned char uuid[DATUM_UUID_SIZE])
{
    if (!text || strlen(text) != DATUM_UUID_TEXT_SIZE - 1) {
        return false;
    }
    for (size_t i = 0; i < DATUM_UUID_SIZE; i++, text += 2) {
        if (follows_dash(i) && *text++ != '-') {
            return false;
        }
        const int high = hex_value(text[0]), low = hex_value(text[1]);

        if (high < 0 || low < 0) {
            return false;
        }
        uuid[i] = (unsigned char)(high * 16 + low);
    }
    return true;
}

void datum_uuid_format(const unsigned char uuid[DATUM_UUID_SIZE],
                       char text[DATUM_UUID_TEXT_SIZE])
{
    static const char digits[] = "0123456789abcdef";

    for (size_t i = 0; i < DATUM_UUID_SIZE; i++) {
        if (follows_dash(i)) {
            *text++ = '-';
        }
        *text++ = digits[uuid[i] / 16];
        *text++ = digits[uuid[i] % 16];
    }
    *text = '\0';
}

/*
 * Types.
 */

static bool is_word(json_t *json, const char *word)
{
    return json_is_string(json) && strcmp(json_string_value(json), word) == 0;
}

static enum datum_atom parse_atom_type(json_t *base)
{
    static const char *const names[] = {
        [DATUM_INTEGER] = "integer", [DATUM_REAL] = "real", [DATUM_BOOLEAN] = "boolean",
        [DATUM_STRING] = "string",   [DATUM_UUID] = "uuid",
    };
    json_t *name = json_is_object(base) ? json_object_get(base, "type") : base;

    for (int atom = DATUM_INTEGER; atom <= DATUM_UUID; atom++) {
        if (is_word(name, names[atom])) {
            return (enum datum_atom)atom;
        }
    }
    return DATUM_NONE;
}

static const char *parse_weak_table(json_t *base)
{
    return is_word(json_object_get(base, "refType"), "weak")
               ? json_string_value(json_object_get(base, "refTable"))
               : NULL;
}

bool datum_type_parse(json_t *json, struct datum_type *type)
{
    json_t *min = json_object_get(json, "min"), *max = json_object_get(json, "max");
    json_t *value = json_object_get(json, "value");

    type->key =
        parse_atom_type(json_is_object(json) ? json_object_get(json, "key") : json);
    type->value = parse_atom_type(value);
    type->weak_key = parse_weak_table(json_object_get(json, "key"));
    type->weak_value = parse_weak_table(value);
    type->min = min ? (size_t)json_integer_value(min) : 1;
    type->max = max ? (size_t)json_integer_value(max) : 1;
    if (is_word(max, "unlimited")) {
        type->max = SIZE_MAX;
    }
    return type->key != DATUM_NONE && (!value || type->value != DATUM_NONE) &&
           type->min <= 1 && type->max >= 1;
}

/* No transaction can commit a reference to the default UUID. */
bool datum_has_default_element(const struct datum_type *type)
{
    return type->min > 0 && type->max > 1 && type->key != DATUM_UUID;
}

/*
 * Packed values.
 */

static size_t atom_size(enum datum_atom atom, const char *bytes)
{
    switch (atom) {
    case DATUM_INTEGER:
        return sizeof(json_int_t);
    case DATUM_REAL:
        return sizeof(double);
    case DATUM_BOOLEAN:
        return 1;
    case DATUM_STRING:
        return strlen(bytes) + 1;
    case DATUM_UUID:
        return DATUM_UUID_SIZE;
    case DATUM_NONE:
        break;
    }
    return 0;
}

static size_t element_size(const struct datum_type *type, const char *bytes)
{
    const size_t key = atom_size(type->key, bytes);

    return key + atom_size(type->value, bytes + key);
}

union number {
    json_int_t integer;
    double real;
};

static union number load_number(const char *bytes)
{
    union number number;

    memcpy(&number, bytes, sizeof number);
    return number;
}

static int compare_atoms(enum datum_atom atom, const char *a, const char *b)
{
    if (atom == DATUM_STRING) {
        return strcmp(a, b);
    }
    if (atom != DATUM_INTEGER && atom != DATUM_REAL) {
        return memcmp(a, b, atom_size(atom, a));
    }
    const union number x = load_number(a), y = load_number(b);

    return atom == DATUM_INTEGER ? (x.integer > y.integer) - (x.integer < y.integer)
                                 : (x.real > y.real) - (x.real < y.real);
}

static size_t count(const struct datum_type *type, struct datum datum)
{
    size_t n = 0;

    for (size_t at = 0; at < datum.size; at += element_size(type, datum.bytes + at)) {
        n++;
    }
    return n;
}

struct datum datum_default(const struct datum_type *type)
{
    static const char zeros[2 * DATUM_UUID_SIZE];

    return (struct datum){zeros, type->min > 0 ? element_size(type, zeros) : 0};
}

bool datum_equal(struct datum a, struct datum b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.bytes, b.bytes, a.size) == 0);
}

bool datum_fits(const struct datum_type *type, struct datum datum)
{
    if (datum.size == 0) {
        return type->min == 0;
    }
    return type->max == SIZE_MAX || count(type, datum) <= type->max;
}

void datum_apply_diff(const struct datum_type *type, struct datum old, struct datum diff,
                      struct datum_buffer *out)
{
    size_t at = 0;

    if (type->max == 1) {
        datum_buffer_put(out, diff.bytes, diff.size);
        return;
    }
    for (size_t i = 0; i < diff.size;) {
        const struct datum change = {diff.bytes + i, element_size(type, diff.bytes + i)};
        struct datum same_key = {NULL, 0};
        const size_t start = at;
        int order = -1;

        while (at < old.size &&
               (order = compare_atoms(type->key, old.bytes + at, change.bytes)) < 0) {
            at += element_size(type, old.bytes + at);
        }
        datum_buffer_put(out, old.bytes + start, at - start);
        if (order == 0) {
            same_key = (struct datum){old.bytes + at, element_size(type, old.bytes + at)};
        }
        if (!datum_equal(same_key, change)) {
            datum_buffer_put(out, change.bytes, change.size);
        }
        at += same_key.size;
        i += change.size;
    }
    datum_buffer_put(out, old.bytes + at, old.size - at);
}

/*
 * From JSON.
 */

/* The second member of [TAG, ...], or NULL. */
static json_t *untag(json_t *json, const char *tag)
{
    return json_array_size(json) == 2 && is_word(json_array_get(json, 0), tag)
               ? json_array_get(json, 1)
               : NULL;
}

static bool pack_atom(enum datum_atom atom, json_t *json, struct datum_buffer *out)
{
    unsigned char bytes[DATUM_UUID_SIZE] = {json_is_true(json)};
    union number number;

    switch (atom) {
    case DATUM_INTEGER:
        number.integer = json_integer_value(json);
        datum_buffer_put(out, &number, sizeof number);
        return json_is_integer(json);
    case DATUM_REAL:
        number.real = json_number_value(json) + 0.0; /* turns -0 into 0 */
        datum_buffer_put(out, &number, sizeof number);
        return json_is_number(json);
    case DATUM_BOOLEAN:
        datum_buffer_put(out, bytes, 1);
        return json_is_boolean(json);
    case DATUM_STRING:
        if (json_is_string(json)) {
            datum_buffer_put(out, json_string_value(json),
                             strlen(json_string_value(json)) + 1);
        }
        return json_is_string(json);
    case DATUM_UUID:
        if (!datum_uuid_parse(json_string_value(untag(json, "uuid")), bytes)) {
            return false;
        }
        datum_buffer_put(out, bytes, sizeof bytes);
        return true;
    case DATUM_NONE:
        break;
    }
    return false;
}

static bool pack_element(const struct datum_type *type, json_t *json,
                         struct datum_buffer *out)
{
    if (type->value == DATUM_NONE) {
        return pack_atom(type->key, json, out);
    }
    return json_array_size(json) == 2 &&
           pack_atom(type->key, json_array_get(json, 0), out) &&
           pack_atom(type->value, json_array_get(json, 1), out);
}

static bool is_strictly_sorted(const struct datum_type *type, const char *bytes, size_t n)
{
    for (; n > 1; n--) {
        const char *next = bytes + element_size(type, bytes);

        if (compare_atoms(type->key, bytes, next) >= 0) {
            return false;
        }
        bytes = next;
    }
    return true;
}

static int compare_elements(const void *a, const void *b, void *key)
{
    return compare_atoms(*(enum datum_atom *)key, *(const char *const *)a,
                         *(const char *const *)b);
}

/* Sorts the `n` elements from `start` to the end of the buffer. */
static void sort(const struct datum_type *type, struct datum_buffer *buffer, size_t start,
                 size_t n)
{
    const size_t size = buffer->size - start;
    const char **elements = calloc(n, sizeof *elements);
    char *unsorted = malloc(size);
    enum datum_atom key = type->key;

    if (elements && unsorted) {
        elements[0] = memcpy(unsorted, buffer->bytes + start, size);
        for (size_t i = 1; i < n; i++) {
            elements[i] = elements[i - 1] + element_size(type, elements[i - 1]);
        }
        qsort_r(elements, n, sizeof *elements, compare_elements, &key);
        buffer->size = start;
        for (size_t i = 0; i < n; i++) {
            datum_buffer_put(buffer, elements[i], element_size(type, elements[i]));
        }
    } else {
        buffer->out_of_memory = true;
    }
    free(unsorted);
    free(elements);
}

bool datum_pack(const struct datum_type *type, json_t *json, struct datum_buffer *out)
{
    json_t *elements = untag(json, type->value == DATUM_NONE ? "set" : "map");
    const size_t start = out->size, n = json_array_size(elements);

    if (!json_is_array(elements)) {
        return type->value == DATUM_NONE && pack_atom(type->key, json, out);
    }
    for (size_t i = 0; i < n; i++) {
        if (!pack_element(type, json_array_get(elements, i), out)) {
            return false;
        }
    }
    if (n < 2 || out->out_of_memory || is_strictly_sorted(type, out->bytes + start, n)) {
        return true;
    }
    sort(type, out, start, n);
    return out->out_of_memory || is_strictly_sorted(type, out->bytes + start, n);
}

/*
 * To JSON.
 */

static json_t *unpack_atom(enum datum_atom atom, const char *bytes)
{
    char text[DATUM_UUID_TEXT_SIZE];

    switch (atom) {
    case DATUM_INTEGER:
        return json_integer(load_number(bytes).integer);
    case DATUM_REAL:
        return json_real(load_number(bytes).real);
    case DATUM_BOOLEAN:
        return json_boolean(bytes[0]);
    case DATUM_STRING:
        return json_string_nocheck(bytes);
    case DATUM_UUID:
        datum_uuid_format((const unsigned char *)bytes, text);
        return json_pack("[s,s]", "uuid", text);
    case DATUM_NONE:
        break;
    }
    return NULL;
}

static json_t *unpack_element(const struct datum_type *type, const char *bytes)
{
    json_t *key = unpack_atom(type->key, bytes);

    return type->value == DATUM_NONE
               ? key
               : json_pack("[o,o]", key,
                           unpack_atom(type->value, bytes + atom_size(type->key, bytes)));
}

json_t *datum_default_element(const struct datum_type *type)
{
    return type->min > 0 ? unpack_element(type, datum_default(type).bytes) : NULL;
}

json_t *datum_unpack(const struct datum_type *type, struct datum datum)
{
    if (type->value == DATUM_NONE && count(type, datum) == 1) {
        return unpack_atom(type->key, datum.bytes);
    }
    json_t *elements = json_array();

    for (size_t at = 0; at < datum.size; at += element_size(type, datum.bytes + at)) {
        if (json_array_append_new(elements, unpack_element(type, datum.bytes + at)) !=
            0) {
            json_decref(elements);
            return NULL;
        }
    }
    return json_pack("[s,o]", type->value == DATUM_NONE ? "set" : "map", elements);
}

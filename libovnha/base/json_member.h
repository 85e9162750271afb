/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_BASE_JSON_MEMBER_H
#define LIBOVNHA_BASE_JSON_MEMBER_H

#include <string.h>

#include <jansson.h>

/* Returns the string member `key` of `object`, or NULL if there is no such string.
 * `object` owns the string, and may be NULL or of another type. */
static inline const char *ovnha_json_string(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

/* Like ovnha_json_string(), but returns "" instead of NULL. */
static inline const char *ovnha_json_string_or_empty(const json_t *object,
                                                     const char *key)
{
    const char *text = ovnha_json_string(object, key);

    return text ? text : "";
}

/* The value of `key` in an OVSDB map of strings (RFC 7047, 5.1), or NULL. */
static inline const char *ovnha_json_map_value(const json_t *map, const char *key)
{
    json_t *pair;
    size_t i;

    json_array_foreach(json_array_get(map, 1), i, pair)
    {
        const char *name = json_string_value(json_array_get(pair, 0));

        if (name && strcmp(name, key) == 0) {
            return json_string_value(json_array_get(pair, 1));
        }
    }
    return NULL;
}

static inline bool ovnha_json_contains(const json_t *array, const json_t *value)
{
    for (size_t i = 0; i < json_array_size(array); i++) {
        if (json_equal(json_array_get(array, i), value)) {
            return true;
        }
    }
    return false;
}

struct ovnha_json_member {
    const char *key;
    json_t *value; /* a new reference, or NULL to omit the member */
};

/* Returns a new object with the members up to the first that has no key. */
static inline json_t *ovnha_json_object(const struct ovnha_json_member *member)
{
    json_t *object = json_object();

    for (; member->key; member++) {
        json_object_set_new(object, member->key, member->value);
    }
    return object;
}

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_BASE_JSON_MEMBER_H
#define LIBOVNHA_BASE_JSON_MEMBER_H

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

#endif

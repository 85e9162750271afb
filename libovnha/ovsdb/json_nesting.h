/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_JSON_NESTING_H
#define LIBOVNHA_JSON_NESTING_H

#include <stddef.h>

/* Internal: the state needed to find the end of a JSON value without parsing it. */
struct json_nesting {
    size_t depth; /* 0 between values */
    bool in_string;
    bool escaped;
};

static inline void json_nesting_step(struct json_nesting *nesting, char c)
{
    if (nesting->escaped) {
        nesting->escaped = false;
    } else if (nesting->in_string) {
        nesting->escaped = c == '\\';
        nesting->in_string = c != '"';
    } else if (c == '"') {
        nesting->in_string = true;
    } else if (c == '{' || c == '[') {
        nesting->depth++;
    } else if (c == '}' || c == ']') {
        nesting->depth--;
    }
}

static inline bool is_json_space(char c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

#endif

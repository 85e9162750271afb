/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_JSON_PULL_H
#define LIBOVNHA_JSON_PULL_H

#include <stdbool.h>
#include <stddef.h>

#include <jansson.h>
#include <ovnha/err.h>

#include "datum.h"
#include "db_json.h"

/* Internal: walks through a JSON text of any size.  The caller steps into the outer
 * objects and arrays, and parses or skips the values inside them one at a time.
 *
 * The first failure is kept in `result`, and from then on every call returns false or
 * NULL, so a caller checks `result` once, after its loops.
 *
 *     for (size_t n = 0; json_pull_member(pull, &n, key);) { parse or skip the value } */

#define JSON_PULL_KEY_SIZE 256

/* Reads up to `size` bytes; *got is 0 at the end of the input. */
typedef enum ovnha_result json_pull_read_fn(void *aux, char *bytes, size_t size,
                                            size_t *got, struct ovnha_err *err);

struct json_pull {
    json_pull_read_fn *read;
    void *aux;
    struct ovnha_err *err;
    enum ovnha_result result;
    size_t head, used;        /* the unread part of `buffer` */
    struct datum_buffer text; /* the value that is being parsed */
    char buffer[32768];
};

void json_pull_init(struct json_pull *pull, json_pull_read_fn *read, void *aux,
                    struct ovnha_err *err);

/* Frees the memory and returns `result`. */
enum ovnha_result json_pull_finish(struct json_pull *pull) OVNHA_MUST_USE;

/* Records OVNHA_ERR_PROTOCOL, unless there was a failure before.  Returns false. */
bool json_pull_invalid(struct json_pull *pull, const char *what);

/* The next byte that is not white space, which stays unread; -1 at the end. */
int json_pull_peek(struct json_pull *pull);

/* Step to the next value of an object or array; false after the closing bracket.  *n
 * counts the values and is 0 before the opening bracket. */
bool json_pull_member(struct json_pull *pull, size_t *n, char key[JSON_PULL_KEY_SIZE]);
bool json_pull_element(struct json_pull *pull, size_t *n);

/* Parses the next value; a new reference. */
json_t *json_pull_value(struct json_pull *pull);

/* The same for a part of a record of a database file. */
json_t *json_pull_part(struct json_pull *pull, enum ovnha_db_part part);

/* Skips the next value in constant memory.  Only its nesting is checked. */
bool json_pull_skip(struct json_pull *pull);

#endif

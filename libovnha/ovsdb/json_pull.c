/* SPDX-License-Identifier: Apache-2.0 */
/* Walks through a large JSON text, one value at a time. */
#include "json_pull.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../base/no_memory.h"
#include "json_nesting.h"

void json_pull_init(struct json_pull *pull, json_pull_read_fn *read, void *aux,
                    struct ovnha_err *err)
{
    memset(pull, 0, offsetof(struct json_pull, buffer));
    pull->read = read;
    pull->aux = aux;
    pull->err = err;
}

enum ovnha_result json_pull_finish(struct json_pull *pull)
{
    free(pull->text.bytes);
    pull->text.bytes = NULL;
    return pull->result;
}

bool json_pull_invalid(struct json_pull *pull, const char *what)
{
    if (!pull->result) {
        pull->result =
            ovnha_fail(pull->err, OVNHA_ERR_PROTOCOL, "invalid JSON: %s", what);
    }
    return false;
}

/* Whether there is an unread byte. */
static bool fill(struct json_pull *pull)
{
    if (!pull->result && pull->head == pull->used) {
        pull->head = pull->used = 0;
        pull->result = pull->read(pull->aux, pull->buffer, sizeof pull->buffer,
                                  &pull->used, pull->err);
    }
    return !pull->result && pull->head < pull->used;
}

int json_pull_peek(struct json_pull *pull)
{
    for (; fill(pull); pull->head++) {
        if (!is_json_space(pull->buffer[pull->head])) {
            return (unsigned char)pull->buffer[pull->head];
        }
    }
    return -1;
}

static bool accept(struct json_pull *pull, char c)
{
    const bool found = json_pull_peek(pull) == c;

    pull->head += found;
    return found;
}

static bool expect(struct json_pull *pull, char c)
{
    char what[16];

    if (accept(pull, c)) {
        return true;
    }
    snprintf(what, sizeof what, "'%c' expected", c);
    return json_pull_invalid(pull, what);
}

/* Each of these advances to the end of the value or buffer; true at the value's end. */
static bool scan_nested(struct json_pull *pull, struct json_nesting *state)
{
    struct json_nesting nesting = *state;
    size_t i = pull->head;
    bool ended = false;

    while (i < pull->used && !ended) {
        json_nesting_step(&nesting, pull->buffer[i++]);
        ended = nesting.depth == 0 && !nesting.in_string;
    }
    pull->head = i;
    *state = nesting;
    return ended;
}

static bool scan_literal(struct json_pull *pull)
{
    for (; pull->head < pull->used; pull->head++) {
        const char c = pull->buffer[pull->head];

        if (c == ',' || c == ']' || c == '}' || is_json_space(c)) {
            return true;
        }
    }
    return false;
}

/* Passes over the next value, and copies it to `text` if `keep`. */
static bool scan(struct json_pull *pull, bool keep)
{
    const int first = json_pull_peek(pull);
    const bool nested = first == '{' || first == '[' || first == '"';
    struct json_nesting nesting = {0};
    bool ended = false;

    if (first <= 0 || (!nested && !strchr("-0123456789tfn", first))) {
        return json_pull_invalid(pull, "value expected");
    }
    pull->text.size = 0;
    while (!ended && fill(pull)) {
        const size_t start = pull->head;

        ended = nested ? scan_nested(pull, &nesting) : scan_literal(pull);
        if (keep) {
            datum_buffer_put(&pull->text, pull->buffer + start, pull->head - start);
        }
        if (pull->text.out_of_memory) {
            pull->result = ovnha_fail_memory(pull->err);
        }
    }
    return ended ? !pull->result : json_pull_invalid(pull, "unexpected end of input");
}

bool json_pull_skip(struct json_pull *pull)
{
    return scan(pull, false);
}

static json_t *parse(struct json_pull *pull)
{
    json_error_t error;
    json_t *value =
        json_loadb(pull->text.bytes, pull->text.size, JSON_DECODE_ANY, &error);

    if (!value) {
        json_pull_invalid(pull, error.text);
    }
    return value;
}

json_t *json_pull_value(struct json_pull *pull)
{
    return scan(pull, true) ? parse(pull) : NULL;
}

json_t *json_pull_part(struct json_pull *pull, enum ovnha_db_part part)
{
    json_error_t error = {0};
    json_t *value = scan(pull, true) ? ovnha_db_json_parse(pull->text.bytes,
                                                           pull->text.size, part, &error)
                                     : NULL;

    if (!value) {
        json_pull_invalid(pull, error.text);
    }
    return value;
}

/* Whether the string in `text` is printable ASCII without escapes, as names and UUIDs
 * are.  There is one key per row, so these bypass the parser. */
static bool is_plain(const struct json_pull *pull)
{
    for (size_t i = 0; i < pull->text.size; i++) {
        const unsigned char c = (unsigned char)pull->text.bytes[i];

        if (c < ' ' || c > '~' || c == '\\') {
            return false;
        }
    }
    return true;
}

static bool read_key(struct json_pull *pull, char key[JSON_PULL_KEY_SIZE])
{
    if (json_pull_peek(pull) != '"' || !scan(pull, true)) {
        return json_pull_invalid(pull, "member name expected");
    }
    if (pull->text.size > JSON_PULL_KEY_SIZE) {
        return json_pull_invalid(pull, "member name too long");
    }
    if (is_plain(pull)) {
        memcpy(key, pull->text.bytes + 1, pull->text.size - 2);
        key[pull->text.size - 2] = '\0';
        return true;
    }
    json_t *name = parse(pull);

    if (name) {
        snprintf(key, JSON_PULL_KEY_SIZE, "%s", json_string_value(name));
        json_decref(name);
    }
    return !pull->result;
}

static bool next(struct json_pull *pull, size_t *n, char open, char close)
{
    if ((*n == 0 && !expect(pull, open)) || accept(pull, close) ||
        (*n > 0 && !expect(pull, ','))) {
        return false;
    }
    ++*n;
    return !pull->result;
}

bool json_pull_member(struct json_pull *pull, size_t *n, char key[JSON_PULL_KEY_SIZE])
{
    return next(pull, n, '{', '}') && read_key(pull, key) && expect(pull, ':');
}

bool json_pull_element(struct json_pull *pull, size_t *n)
{
    return next(pull, n, '[', ']');
}

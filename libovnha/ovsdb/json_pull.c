/* SPDX-License-Identifier: Apache-2.0 */
/* Walks through a large JSON text, one value at a time. */
#include "json_pull.h"

#include <errno.h>
#include <stdckdint.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../base/no_memory.h"
#include "json_nesting.h"

constexpr size_t STREAM_READ_AHEAD = 32768;

static const struct json_text nothing = {"", 0};

struct json_pull json_pull_of_file(int fd, off_t end, size_t read_ahead)
{
    return (struct json_pull){
        .fd = fd, .end = end, .read_ahead = read_ahead, .window = ""};
}

struct json_pull json_pull_of_stream(json_pull_read_fn *read, void *aux,
                                     struct ovnha_err *err)
{
    struct json_pull pull = json_pull_of_file(-1, INT64_MAX, STREAM_READ_AHEAD);

    pull.read = read;
    pull.aux = aux;
    pull.err = err;
    return pull;
}

void json_pull_free(struct json_pull *pull)
{
    free(pull->memory);
    *pull = json_pull_of_text(nothing);
}

bool json_pull_invalid(struct json_pull *pull, const char *what)
{
    if (!pull->result) {
        pull->result =
            ovnha_fail(pull->err, OVNHA_ERR_PROTOCOL, "invalid JSON: %s", what);
    }
    return false;
}

/*
 * The window.
 */

static bool fail_without_memory(struct json_pull *pull)
{
    pull->error = ENOMEM;
    pull->result = ovnha_fail_memory(pull->err);
    return false;
}

/* Moves the unread bytes to the start of the window, with room for `size` more. */
static bool make_room(struct json_pull *pull, size_t size)
{
    size_t needed, capacity;

    pull->start += (off_t)pull->head;
    pull->length -= pull->head;
    if (pull->head > 0) {
        memmove(pull->memory, pull->memory + pull->head, pull->length);
    }
    pull->head = 0;
    if (size <= pull->capacity - pull->length) {
        return true;
    }
    if (ckd_add(&needed, pull->length, size) ||
        ckd_add(&capacity, needed, pull->capacity / 2)) {
        return fail_without_memory(pull);
    }
    char *larger = realloc(pull->memory, capacity);

    if (!larger) {
        return fail_without_memory(pull);
    }
    pull->window = pull->memory = larger;
    pull->capacity = capacity;
    return true;
}

/* Adds at least `size` bytes to the window.  Returns false if there are fewer, which is
 * a failure only if a file ends before `end`. */
static bool fill(struct json_pull *pull, size_t size)
{
    const off_t offset = pull->start + (off_t)pull->length;
    const uint64_t left = offset < pull->end ? (uint64_t)(pull->end - offset) : 0;
    const size_t wanted = size > pull->read_ahead ? size : pull->read_ahead;
    const size_t possible = wanted < left ? wanted : (size_t)left;

    if (pull->result || left < size) {
        return false;
    }
    if (!make_room(pull, possible)) {
        return false;
    }
    char *const room = pull->memory + pull->length;

    if (pull->read) {
        size_t got = 0;

        pull->result = pull->read(pull->aux, room, possible, &got, pull->err);
        pull->length += got;
        return !pull->result && got >= size;
    }
    const ssize_t got = pread(pull->fd, room, possible, offset);

    if (got < 0) {
        pull->error = errno;
        pull->result = ovnha_fail_errno(pull->err, errno, "cannot read JSON");
        return false;
    }
    pull->length += (size_t)got;
    return (size_t)got >= size || json_pull_invalid(pull, "unexpected end of input");
}

static struct json_text advance(struct json_pull *pull, size_t length)
{
    if (pull->result) {
        return nothing;
    }
    pull->head += length;
    return (struct json_text){pull->window + pull->head - length, length};
}

void json_pull_seek(struct json_pull *pull, off_t offset)
{
    if (offset < pull->start || offset > pull->start + (off_t)pull->length) {
        pull->start = offset;
        pull->length = 0;
    }
    pull->head = (size_t)(offset - pull->start);
}

off_t json_pull_tell(const struct json_pull *pull)
{
    return pull->start + (off_t)pull->head;
}

struct json_extent json_pull_extent(const struct json_pull *pull, struct json_text text)
{
    return (struct json_extent){json_pull_tell(pull) - (off_t)text.length, text.length};
}

struct json_text json_pull_load(struct json_pull *pull, struct json_extent extent)
{
    json_pull_seek(pull, extent.offset);
    const size_t there = pull->length - pull->head;

    if (there < extent.length && !fill(pull, extent.length - there)) {
        json_pull_invalid(pull, "unexpected end of input");
    }
    return advance(pull, extent.length);
}

static int skip_space(struct json_pull *pull)
{
    while (!pull->result && (pull->head < pull->length || fill(pull, 1))) {
        if (!is_json_space(pull->window[pull->head])) {
            return (unsigned char)pull->window[pull->head];
        }
        pull->head++;
    }
    return -1;
}

/* Runs three times for each element of a set, and servers write no white space. */
static inline int peek(struct json_pull *pull)
{
    return !pull->result && pull->head < pull->length && pull->window[pull->head] > ' '
               ? pull->window[pull->head]
               : skip_space(pull);
}

int json_pull_peek(struct json_pull *pull)
{
    return peek(pull);
}

/*
 * Values.
 */

/* The search for the end of a value, which can continue after a read. */
struct search {
    size_t length, depth;
    bool in_string;
};

/* Returns the quote that ends a string, which has begun before `from`, or null. */
static const char *find_quote(const char *from, const char *end)
{
    for (const char *quote; (quote = memchr(from, '"', (size_t)(end - from)));) {
        const char *escapes = quote;

        while (escapes[-1] == '\\') {
            escapes--;
        }
        if ((quote - escapes) % 2 == 0) {
            return quote;
        }
        from = quote + 1;
    }
    return nullptr;
}

/* Returns whether the string, array or object has ended. */
static inline bool search_composite(struct search *search, const char *bytes, size_t size)
{
    const char *at = bytes + search->length, *end = bytes + size;
    size_t depth = search->depth;
    bool in_string = search->in_string;

    do {
        if (in_string) {
            const char *quote = find_quote(at, end);

            in_string = !quote;
            at = quote ? quote + 1 : end;
        } else {
            const char c = *at++;

            in_string = c == '"';
            depth += c == '[' || c == '{';
            depth -= c == ']' || c == '}';
        }
    } while (at < end && (depth > 0 || in_string));
    *search = (struct search){(size_t)(at - bytes), depth, in_string};
    return depth == 0 && !in_string;
}

/* Drops what has been searched, except for the last byte that is no backslash and all
 * after it.  find_quote() looks back that far. */
static void drop_searched(struct json_pull *pull, struct search *search)
{
    size_t n = search->length - 1;

    while (n > 0 && pull->window[pull->head + n] == '\\') {
        n--;
    }
    pull->head += n;
    search->length -= n;
}

static size_t measure_composite(struct json_pull *pull, bool keeps_text)
{
    struct search search = {0};

    while (!search_composite(&search, pull->window + pull->head,
                             pull->length - pull->head)) {
        if (!keeps_text) {
            drop_searched(pull, &search);
        }
        if (!fill(pull, 1)) {
            json_pull_invalid(pull, "unexpected end of input");
            break;
        }
    }
    return search.length;
}

static bool is_in_word(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || c == '-' || c == '+' ||
           c == '.' || c == 'E';
}

static size_t measure_word(struct json_pull *pull)
{
    size_t length = 1;

    while ((pull->head + length < pull->length || fill(pull, 1)) &&
           is_in_word(pull->window[pull->head + length])) {
        length++;
    }
    return length;
}

/* Returns the length of the next value, which is then in the window.  Without
 * `keeps_text`, that is only its last part. */
static inline size_t measure(struct json_pull *pull, bool keeps_text)
{
    const int first = peek(pull);

    if (first == '"' || first == '[' || first == '{') {
        return measure_composite(pull, keeps_text);
    }
    if (first > 0 && strchr("-0123456789tfn", first)) {
        return measure_word(pull);
    }
    json_pull_invalid(pull, "value expected");
    return 0;
}

struct json_text json_pull_text(struct json_pull *pull)
{
    return advance(pull, measure(pull, true));
}

bool json_pull_skip(struct json_pull *pull)
{
    advance(pull, measure(pull, false));
    return !pull->result;
}

static json_t *parse(struct json_pull *pull, struct json_text text)
{
    json_error_t error;
    json_t *value = json_loadb(text.bytes, text.length, JSON_DECODE_ANY, &error);

    if (!value) {
        json_pull_invalid(pull, error.text);
    }
    return value;
}

json_t *json_pull_value(struct json_pull *pull)
{
    return parse(pull, json_pull_text(pull));
}

json_t *json_pull_part(struct json_pull *pull, enum ovnha_db_part part)
{
    const struct json_text text = json_pull_text(pull);
    json_error_t error = {0};

    if (pull->result) {
        return nullptr;
    }
    json_t *value = ovnha_db_json_parse(text.bytes, text.length, part, &error);

    if (!value) {
        json_pull_invalid(pull, error.text);
    }
    return value;
}

/*
 * Arrays and objects.
 */

static inline bool take(struct json_pull *pull, char c)
{
    const bool found = peek(pull) == c;

    pull->head += found;
    return found;
}

static inline bool step(struct json_pull *pull, size_t *n, char open, char close)
{
    if (*n == 0 && !take(pull, open)) {
        return json_pull_invalid(pull, open == '[' ? "'[' expected" : "'{' expected");
    }
    if (take(pull, close)) {
        return false;
    }
    if (*n > 0 && !take(pull, ',')) {
        return json_pull_invalid(pull, "',' expected");
    }
    ++*n;
    return !pull->result;
}

bool json_pull_element(struct json_pull *pull, size_t *n)
{
    return step(pull, n, '[', ']');
}

/* The key must stay in the window while the colon after it is read. */
bool json_pull_raw_member(struct json_pull *pull, size_t *n, struct json_text *key)
{
    if (!step(pull, n, '{', '}')) {
        return false;
    }
    if (peek(pull) != '"') {
        return json_pull_invalid(pull, "member name expected");
    }
    const size_t length = measure_composite(pull, true);

    for (size_t i = length; pull->head + i < pull->length || fill(pull, 1); i++) {
        const char c = pull->window[pull->head + i];

        if (c == ':') {
            *key = (struct json_text){pull->window + pull->head + 1, length - 2};
            pull->head += i + 1;
            return true;
        }
        if (!is_json_space(c)) {
            break;
        }
    }
    return json_pull_invalid(pull, "':' expected");
}

/* Whether `key` is printable ASCII without escapes, as names and UUIDs are.  There is one
 * key per row, so these bypass jansson. */
static bool is_plain(struct json_text key)
{
    for (size_t i = 0; i < key.length; i++) {
        const unsigned char c = (unsigned char)key.bytes[i];

        if (c < ' ' || c > '~' || c == '\\') {
            return false;
        }
    }
    return true;
}

bool json_pull_member(struct json_pull *pull, size_t *n, char key[JSON_PULL_KEY_SIZE])
{
    struct json_text raw = nothing;

    if (!json_pull_raw_member(pull, n, &raw)) {
        return false;
    }
    const struct json_text quoted = {raw.bytes - 1, raw.length + 2};

    if (quoted.length > JSON_PULL_KEY_SIZE) {
        return json_pull_invalid(pull, "member name too long");
    }
    if (is_plain(raw)) {
        memcpy(key, raw.bytes, raw.length);
        key[raw.length] = '\0';
        return true;
    }
    json_auto_t *name = parse(pull, quoted);

    if (!name) {
        return false;
    }
    snprintf(key, JSON_PULL_KEY_SIZE, "%s", json_string_value(name));
    return true;
}

bool json_pull_find(struct json_pull *pull, const char *name)
{
    struct json_text key = nothing;

    for (size_t n = 0; json_pull_raw_member(pull, &n, &key);) {
        if (json_text_is(key, name)) {
            return true;
        }
        json_pull_skip(pull);
    }
    return false;
}

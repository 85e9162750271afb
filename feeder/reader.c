/* SPDX-License-Identifier: Apache-2.0 */
/* Steps through JSON without parsing its values. */
#include "reader.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gate/framer.h"
#include "gate/log.h"

static const struct feeder_text nothing = {"", 0};

struct feeder_reader feeder_reader_of_text(struct feeder_text text)
{
    return (struct feeder_reader){
        .fd = -1, .end = (off_t)text.length, .window = text.bytes, .length = text.length};
}

struct feeder_reader feeder_reader_of_file(int fd, off_t end, size_t read_ahead)
{
    return (struct feeder_reader){
        .fd = fd, .end = end, .read_ahead = read_ahead, .window = ""};
}

void feeder_reader_free(struct feeder_reader *reader)
{
    free(reader->memory);
    *reader = feeder_reader_of_text(nothing);
}

bool feeder_text_is(struct feeder_text text, const char *expected)
{
    return text.length == strlen(expected) &&
           memcmp(text.bytes, expected, text.length) == 0;
}

void feeder_reader_seek(struct feeder_reader *reader, off_t offset)
{
    if (offset < reader->start || offset > reader->start + (off_t)reader->length) {
        reader->start = offset;
        reader->length = 0;
    }
    reader->head = (size_t)(offset - reader->start);
}

off_t feeder_reader_tell(const struct feeder_reader *reader)
{
    return reader->start + (off_t)reader->head;
}

/* Moves the unread bytes to the start of the window, with room for `size` more. */
static void make_room(struct feeder_reader *reader, size_t size)
{
    reader->start += (off_t)reader->head;
    reader->length -= reader->head;
    if (reader->length > 0) {
        memmove(reader->memory, reader->memory + reader->head, reader->length);
    }
    reader->head = 0;
    reader->memory =
        gate_reserve(reader->memory, &reader->capacity, reader->length + size, 1);
    reader->window = reader->memory;
}

/* Adds at least `size` bytes to the window.  Returns false if there are fewer. */
static bool fill(struct feeder_reader *reader, size_t size)
{
    const off_t offset = reader->start + (off_t)reader->length;
    const size_t left = offset < reader->end ? (size_t)(reader->end - offset) : 0;
    const size_t wanted = size > reader->read_ahead ? size : reader->read_ahead;
    const size_t possible = wanted < left ? wanted : left;

    if (reader->failed || left < size) {
        return false;
    }
    make_room(reader, possible);
    const ssize_t n =
        pread(reader->fd, reader->memory + reader->length, possible, offset);

    reader->error = n < 0 ? errno : 0;
    reader->length += n < 0 ? 0 : (size_t)n;
    return feeder_reader_require(reader, n >= (ssize_t)size);
}

static int skip_space(struct feeder_reader *reader)
{
    while (!reader->failed && (reader->head < reader->length || fill(reader, 1))) {
        if (!is_json_space(reader->window[reader->head])) {
            return (unsigned char)reader->window[reader->head];
        }
        reader->head++;
    }
    return -1;
}

/* Runs three times for each element of a set, and servers write no white space. */
static inline int peek(struct feeder_reader *reader)
{
    return !reader->failed && reader->head < reader->length &&
                   reader->window[reader->head] > ' '
               ? reader->window[reader->head]
               : skip_space(reader);
}

int feeder_reader_peek(struct feeder_reader *reader)
{
    return peek(reader);
}

static inline bool take(struct feeder_reader *reader, char c)
{
    const bool found = peek(reader) == c;

    reader->head += found;
    return found;
}

/* The search for the end of a value, which can continue after a read. */
struct search {
    size_t length, depth;
    bool in_string;
};

/* Returns the quote that ends a string, which has begun before `from`, or NULL. */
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
    return NULL;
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

static bool is_in_word(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || c == '-' || c == '+' ||
           c == '.' || c == 'E';
}

static bool search_word(struct search *search, const char *bytes, size_t size)
{
    while (search->length < size && is_in_word(bytes[search->length])) {
        search->length++;
    }
    return search->length < size;
}

static struct feeder_text advance(struct feeder_reader *reader, size_t length)
{
    if (reader->failed) {
        return nothing;
    }
    reader->head += length;
    return (struct feeder_text){reader->window + reader->head - length, length};
}

/* Returns the length of the next value, which is then in the window. */
static size_t measure(struct feeder_reader *reader)
{
    const int first = peek(reader);
    const bool is_word = first != '"' && first != '[' && first != '{';
    struct search search = {0};
    bool ended;

    do {
        const char *bytes = reader->window + reader->head;
        const size_t size = reader->length - reader->head;

        ended = is_word ? search_word(&search, bytes, size)
                        : search_composite(&search, bytes, size);
    } while (!ended && fill(reader, 1));
    feeder_reader_require(reader, is_word ? search.length > 0 : ended);
    return search.length;
}

struct feeder_text feeder_reader_value(struct feeder_reader *reader)
{
    return advance(reader, measure(reader));
}

static inline bool step(struct feeder_reader *reader, size_t *n, char open, char close)
{
    if (!feeder_reader_require(reader, *n > 0 || take(reader, open)) ||
        take(reader, close)) {
        return false;
    }
    return feeder_reader_require(reader, (*n)++ == 0 || take(reader, ','));
}

bool feeder_reader_element(struct feeder_reader *reader, size_t *n)
{
    return step(reader, n, '[', ']');
}

/* The key must stay in the window while the colon after it is read. */
bool feeder_reader_member(struct feeder_reader *reader, size_t *n,
                          struct feeder_text *key)
{
    if (!step(reader, n, '{', '}') ||
        !feeder_reader_require(reader, feeder_reader_peek(reader) == '"')) {
        return false;
    }
    const size_t length = measure(reader);

    for (size_t i = length; reader->head + i < reader->length || fill(reader, 1); i++) {
        const char c = reader->window[reader->head + i];

        if (!is_json_space(c)) {
            *key = (struct feeder_text){reader->window + reader->head + 1, length - 2};
            reader->head += i + 1;
            return feeder_reader_require(reader, c == ':');
        }
    }
    return feeder_reader_require(reader, false);
}

bool feeder_reader_find(struct feeder_reader *reader, const char *name)
{
    struct feeder_text key;

    for (size_t n = 0; feeder_reader_member(reader, &n, &key);) {
        if (feeder_text_is(key, name)) {
            return true;
        }
        feeder_reader_value(reader);
    }
    return false;
}

struct feeder_extent feeder_reader_extent(const struct feeder_reader *reader,
                                          struct feeder_text text)
{
    return (struct feeder_extent){feeder_reader_tell(reader) - (off_t)text.length,
                                  text.length};
}

struct feeder_text feeder_reader_load(struct feeder_reader *reader,
                                      struct feeder_extent extent)
{
    feeder_reader_seek(reader, extent.offset);
    const size_t there = reader->length - reader->head;

    feeder_reader_require(reader,
                          there >= extent.length || fill(reader, extent.length - there));
    return advance(reader, extent.length);
}

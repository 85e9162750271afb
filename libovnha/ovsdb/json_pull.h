/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_JSON_PULL_H
#define LIBOVNHA_JSON_PULL_H

#include <stddef.h>
#include <string.h>
#include <sys/types.h>

#include <jansson.h>
#include <ovnha/err.h>

#include "db_json.h"

/* Internal: walks through a JSON text of any size, in memory, a file or a stream.  The
 * caller steps into the outer objects and arrays, and takes the values inside them one at
 * a time.  Taking them as text builds no tree, which makes hashing a file several times
 * faster than loading it.
 *
 * The first failure is kept in `result`, and from then on every call returns false, null
 * or an empty text, so a caller checks `result` once, after its loops.
 *
 *     for (size_t n = 0; json_pull_member(pull, &n, key);) { take or skip the value } */

constexpr size_t JSON_PULL_KEY_SIZE = 256;

/* Valid until the next call on the parser that returned it. */
struct json_text {
    const char *bytes;
    size_t length;
};

/* A part of a file. */
struct json_extent {
    off_t offset;
    size_t length;
};

/* Reads up to `size` bytes; *got is 0 at the end of the input. */
typedef enum ovnha_result json_pull_read_fn(void *aux, char *bytes, size_t size,
                                            size_t *got, struct ovnha_err *err);

struct json_pull {
    enum ovnha_result result;
    int error;             /* an errno value if the file or the memory has failed */
    struct ovnha_err *err; /* or null */

    json_pull_read_fn *read; /* null unless the input is a stream */
    void *aux;
    int fd;
    off_t start, end;  /* of the window, and of the input */
    size_t read_ahead; /* the usual size of a read */
    const char *window;
    size_t head, length; /* the unread part of the window */
    char *memory;
    size_t capacity;
};

/* Needs no freeing, and may be copied. */
static inline struct json_pull json_pull_of_text(struct json_text text)
{
    return (struct json_pull){
        .fd = -1, .end = (off_t)text.length, .window = text.bytes, .length = text.length};
}

/* Reads `fd`, which stays the caller's, up to `end`. */
struct json_pull json_pull_of_file(int fd, off_t end, size_t read_ahead);
struct json_pull json_pull_of_stream(json_pull_read_fn *read, void *aux,
                                     struct ovnha_err *err);

/* Leaves a parser of an empty text. */
void json_pull_free(struct json_pull *pull);
#define JSON_PULL_AUTO_FREE [[gnu::cleanup(json_pull_free)]]

/* Records OVNHA_ERR_PROTOCOL, unless there was a failure before.  Returns false. */
[[gnu::cold]] bool json_pull_invalid(struct json_pull *pull, const char *what);

/* Fails unless `condition` holds.  Returns whether there has been no failure. */
static inline bool json_pull_require(struct json_pull *pull, bool condition)
{
    return condition ? !pull->result : json_pull_invalid(pull, "unexpected value");
}

/* The next byte that is not white space, which stays unread; -1 at the end. */
int json_pull_peek(struct json_pull *pull);

/* These step to the next value of an array or object, and return false after the closing
 * bracket.  *n counts the values and is 0 before the opening bracket.  A raw key is the
 * text between the quotes, which is neither decoded nor checked. */
bool json_pull_element(struct json_pull *pull, size_t *n);
bool json_pull_member(struct json_pull *pull, size_t *n, char key[JSON_PULL_KEY_SIZE]);
bool json_pull_raw_member(struct json_pull *pull, size_t *n, struct json_text *key);

/* Steps into an object, up to the value of the member with the raw key `name`. */
bool json_pull_find(struct json_pull *pull, const char *name);

/* These check only the nesting of the next value.  Skipping takes constant memory. */
struct json_text json_pull_text(struct json_pull *pull);
bool json_pull_skip(struct json_pull *pull);

/* Parses the next value; a new reference. */
[[nodiscard]] json_t *json_pull_value(struct json_pull *pull);

/* The same for a part of a record of a database file. */
[[nodiscard]] json_t *json_pull_part(struct json_pull *pull, enum ovnha_db_part part);

/* Random access, which a stream does not have. */
void json_pull_seek(struct json_pull *pull, off_t offset);
off_t json_pull_tell(const struct json_pull *pull);
struct json_text json_pull_load(struct json_pull *pull, struct json_extent extent);

/* Where `text`, which the parser has just returned, is in the file. */
struct json_extent json_pull_extent(const struct json_pull *pull, struct json_text text);

static inline bool json_text_is(struct json_text text, const char *expected)
{
    return text.length == strlen(expected) &&
           memcmp(text.bytes, expected, text.length) == 0;
}

#endif

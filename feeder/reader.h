/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_READER_H
#define OVNHA_FEEDER_READER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* Steps through JSON in a file or in memory, and returns values as text.  It builds no
 * tree, which is what makes hashing a file several times faster than loading it.  Of a
 * value that it returns whole, it checks only the nesting.
 *
 * After a failure, every call returns false or an empty text, so a caller checks `failed`
 * once, after its loops. */

/* Valid until the next call on the reader that returned it. */
struct feeder_text {
    const char *bytes;
    size_t length;
};

/* A part of a file. */
struct feeder_extent {
    off_t offset;
    size_t length;
};

struct feeder_reader {
    int fd;
    off_t start, end;  /* of the window, and of the input */
    size_t read_ahead; /* the usual size of a read */
    const char *window;
    size_t head, length; /* the unread part of the window */
    char *memory;
    size_t capacity;
    bool failed;
    int error; /* an errno value if a read has failed */
};

struct feeder_reader feeder_reader_of_text(struct feeder_text text);

/* Reads `fd`, which stays the caller's, up to `end`. */
struct feeder_reader feeder_reader_of_file(int fd, off_t end, size_t read_ahead);
void feeder_reader_free(struct feeder_reader *reader);

void feeder_reader_seek(struct feeder_reader *reader, off_t offset);
off_t feeder_reader_tell(const struct feeder_reader *reader);

/* The next byte that is not white space, which stays unread; -1 at the end. */
int feeder_reader_peek(struct feeder_reader *reader);

/* These step to the next value of an object or array, and return false after the closing
 * bracket.  *n counts the values and is 0 before the opening bracket.  `key` is without
 * its quotes. */
bool feeder_reader_member(struct feeder_reader *reader, size_t *n,
                          struct feeder_text *key);
bool feeder_reader_element(struct feeder_reader *reader, size_t *n);

/* Steps into an object, up to the value of its member `name`. */
bool feeder_reader_find(struct feeder_reader *reader, const char *name);

struct feeder_text feeder_reader_value(struct feeder_reader *reader);

/* Where `text`, which the reader has just returned, is in the file. */
struct feeder_extent feeder_reader_extent(const struct feeder_reader *reader,
                                          struct feeder_text text);
struct feeder_text feeder_reader_load(struct feeder_reader *reader,
                                      struct feeder_extent extent);

/* Fails the reader unless `condition` holds.  Returns whether it has not failed. */
static inline bool feeder_reader_require(struct feeder_reader *reader, bool condition)
{
    reader->failed |= !condition;
    return !reader->failed;
}

bool feeder_text_is(struct feeder_text text, const char *expected);

/* Refuses a second member with one name.  A server never writes one, and would load only
 * the last.  `i` is the index of the name; OVN's schemas have fewer than 64. */
static inline bool feeder_reader_require_new(struct feeder_reader *reader, uint64_t *seen,
                                             size_t i)
{
    const uint64_t before = *seen;

    *seen |= i < 64 ? (uint64_t)1 << i : 0;
    return feeder_reader_require(reader, i >= 64 || *seen != before);
}

#endif

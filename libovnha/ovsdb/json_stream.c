/* SPDX-License-Identifier: Apache-2.0 */
/* From bytes to JSON values. */
#include <ovnha/json_stream.h>

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "json_nesting.h"

/* jansson parses whole texts only, so the end of a value must be known before
 * it is parsed.  A value is an object, and its end is the bracket that closes
 * the first one: nesting depth, "inside a string" and "after a backslash" are
 * all there is to know.  Whether the brackets match in kind, and everything
 * else about grammar and UTF-8, is jansson's part.
 *
 * A UTF-8 continuation byte is never '"', '\\' or a bracket, so bytes will do.
 *
 * Layout of the buffer:   [0 taken | head .. scanned | scanned .. used | room]
 * Each byte is scanned once; what is left moves to the front only when at least
 * as much was taken, so that all the moving is linear in the input, too. */

struct ovnha_json_stream {
    char *bytes;
    size_t size;
    size_t head;    /* start of the value in the making */
    size_t scanned; /* everything before went through the machine */
    size_t used;
    struct json_nesting nesting;
    enum ovnha_result broken; /* OVNHA_OK, or what every call answers from now on */
    struct ovnha_err why;
};

struct ovnha_json_stream *ovnha_json_stream_new(void)
{
    return calloc(1, sizeof(struct ovnha_json_stream));
}

void ovnha_json_stream_free(struct ovnha_json_stream *stream)
{
    if (stream) {
        free(stream->bytes);
        free(stream);
    }
}

static enum ovnha_result repeat_failure(const struct ovnha_json_stream *stream,
                                        struct ovnha_err *err)
{
    return ovnha_fail(err, stream->broken, "%s", stream->why.text);
}

static enum ovnha_result make_room(struct ovnha_json_stream *stream, size_t more)
{
    const size_t left = stream->used - stream->head;
    size_t size = stream->size ? stream->size : 4096;

    if (stream->head >= left) {
        if (left > 0) {
            memmove(stream->bytes, stream->bytes + stream->head, left);
        }
        stream->scanned -= stream->head;
        stream->used = left;
        stream->head = 0;
    }
    if (more > OVNHA_JSON_STREAM_MAX || left > OVNHA_JSON_STREAM_MAX - more) {
        return ovnha_fail(&stream->why, OVNHA_ERR_PROTOCOL, "a message exceeds %u bytes",
                          OVNHA_JSON_STREAM_MAX);
    }
    while (size - stream->used < more) {
        size *= 2; /* `used` is below twice the maximum: no overflow */
    }
    if (size != stream->size) {
        char *bytes = realloc(stream->bytes, size);

        if (!bytes) {
            return ovnha_fail(&stream->why, OVNHA_ERR_SYSTEM,
                              "out of memory for a message");
        }
        stream->bytes = bytes;
        stream->size = size;
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_json_stream_feed(struct ovnha_json_stream *stream,
                                         const char *bytes, size_t size,
                                         struct ovnha_err *err)
{
    if (!stream->broken && size > 0) {
        stream->broken = make_room(stream, size);
    }
    if (stream->broken) {
        return repeat_failure(stream, err);
    }
    if (size > 0) {
        memcpy(stream->bytes + stream->used, bytes, size);
        stream->used += size;
    }
    return OVNHA_OK;
}

/* Pass over what stands between values; true at the start of one. */
static bool find_start(struct ovnha_json_stream *stream)
{
    while (stream->head < stream->used &&
           memchr(" \t\n\r", stream->bytes[stream->head], 4)) {
        stream->head++;
    }
    stream->scanned = stream->head;
    if (stream->head < stream->used && stream->bytes[stream->head] != '{') {
        stream->broken = ovnha_fail(&stream->why, OVNHA_ERR_PROTOCOL,
                                    "a message must start with '{', not with byte 0x%02x",
                                    (unsigned char)stream->bytes[stream->head]);
    }
    return !stream->broken && stream->head < stream->used;
}

static bool find_end(struct ovnha_json_stream *stream)
{
    while (stream->scanned < stream->used) {
        json_nesting_step(&stream->nesting, stream->bytes[stream->scanned++]);
        if (stream->nesting.depth == 0) {
            return true;
        }
    }
    return false;
}

enum ovnha_result ovnha_json_stream_get(struct ovnha_json_stream *stream, json_t **value,
                                        struct ovnha_err *err)
{
    json_error_t error;

    *value = NULL;
    if (!stream->broken && (stream->nesting.depth > 0 || find_start(stream)) &&
        find_end(stream)) {
        *value = json_loadb(stream->bytes + stream->head, stream->scanned - stream->head,
                            0, &error);
        stream->head = stream->scanned;
        if (!*value) {
            stream->broken = ovnha_fail(&stream->why, OVNHA_ERR_PROTOCOL,
                                        "a message is not valid JSON: %s", error.text);
        }
    }
    return stream->broken ? repeat_failure(stream, err) : OVNHA_OK;
}

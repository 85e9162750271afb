/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_STORE_H
#define OVNHA_FEEDER_STORE_H

#include <stdio.h>

#include "gate/buffer.h"
#include "libovnha/ovsdb/json_pull.h"

/* Texts in a temporary file.  The latest ones are in memory, and so are all those that
 * the file could not take. */

/* All zeros is an empty store. */
struct feeder_store {
    FILE *file;              /* or NULL */
    struct json_pull reader; /* of `file`; it has failed if a text is lost */
    struct gate_buffer tail; /* follows `reader.end` */
    bool is_full;
};

struct json_extent feeder_store_append(struct feeder_store *store, struct json_text text);

/* The text is valid until the next call on the store. */
struct json_text feeder_store_load(struct feeder_store *store, struct json_extent extent);

/* Returns a reader of all texts.  Free it before the next call on the store. */
struct json_pull feeder_store_read(struct feeder_store *store);

size_t feeder_store_size(const struct feeder_store *store);

/* Leaves an empty store. */
void feeder_store_free(struct feeder_store *store);

static inline struct json_text feeder_text_of(const struct gate_buffer *buffer)
{
    return (struct json_text){buffer->length > 0 ? gate_buffer_data(buffer) : "",
                              buffer->length};
}

#endif

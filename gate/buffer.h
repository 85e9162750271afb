/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_BUFFER_H
#define OVNHA_GATE_BUFFER_H

#include <stddef.h>

#include <jansson.h>

/* A queue of bytes.  All zeros is an empty queue, and an empty queue owns no memory. */
struct gate_buffer {
    char *memory;
    size_t start, length, capacity;
};

static inline const char *gate_buffer_data(const struct gate_buffer *buffer)
{
    return buffer->memory + buffer->start;
}

void gate_buffer_append(struct gate_buffer *buffer, const char *bytes, size_t size);
void gate_buffer_append_text(struct gate_buffer *buffer, const char *text);

/* Takes over `json`, and appends it as ASCII. */
void gate_buffer_append_json(struct gate_buffer *buffer, json_t *json);

/* Appends all of `from`, which is then empty. */
void gate_buffer_move(struct gate_buffer *buffer, struct gate_buffer *from);

/* Removes the first `size` bytes. */
void gate_buffer_consume(struct gate_buffer *buffer, size_t size);

/* The memory that all buffers own together. */
size_t gate_buffer_total(void);

#endif

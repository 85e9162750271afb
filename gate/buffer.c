/* SPDX-License-Identifier: Apache-2.0 */
#include "buffer.h"

#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include "log.h"
#include "libovnha/base/cleanup.h"

static size_t total;

static void make_room(struct gate_buffer *buffer, size_t size)
{
    size_t needed, capacity;

    if (ckd_add(&needed, buffer->length, size) ||
        ckd_add(&capacity, needed, buffer->length / 2)) {
        gate_fatal("out of memory");
    }
    if (buffer->start > 0) {
        memmove(buffer->memory, gate_buffer_data(buffer), buffer->length);
        buffer->start = 0;
    }
    if (needed > buffer->capacity) {
        buffer->memory = gate_check_memory(realloc(buffer->memory, capacity));
        total += capacity - buffer->capacity;
        buffer->capacity = capacity;
    }
}

void gate_buffer_append(struct gate_buffer *buffer, const char *bytes, size_t size)
{
    if (size == 0) {
        return;
    }
    if (size > buffer->capacity - buffer->start - buffer->length) {
        make_room(buffer, size);
    }
    memcpy(buffer->memory + buffer->start + buffer->length, bytes, size);
    buffer->length += size;
}

void gate_buffer_append_text(struct gate_buffer *buffer, const char *text)
{
    gate_buffer_append(buffer, text, strlen(text));
}

void gate_buffer_append_json(struct gate_buffer *buffer, json_t *json)
{
    OVNHA_AUTO_FREE char *text = gate_check_memory(
        json_dumps(json, JSON_COMPACT | JSON_ENSURE_ASCII | JSON_ENCODE_ANY));

    gate_buffer_append_text(buffer, text);
    json_decref(json);
}

void gate_buffer_move(struct gate_buffer *buffer, struct gate_buffer *from)
{
    if (from->length > 0) {
        gate_buffer_append(buffer, gate_buffer_data(from), from->length);
        gate_buffer_consume(from, from->length);
    }
}

void gate_buffer_consume(struct gate_buffer *buffer, size_t size)
{
    buffer->start += size;
    buffer->length -= size;
    if (buffer->length == 0) {
        total -= buffer->capacity;
        free(buffer->memory);
        *buffer = (struct gate_buffer){0};
    }
}

size_t gate_buffer_total(void)
{
    return total;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the gate's announcements to the daemon, and its receipts back. */
#include "announcement.h"

#include <string.h>

#include "gate/round.h"

#define PREFIX "{\"id\":\"echo\",\"result\":[\"" GATE_ANNOUNCEMENT "\","

/* A replication state with 32 voters has less than 32 kB. */
#define MESSAGE_LIMIT (128 * (size_t)1024)

static void clear(struct gate_buffer *buffer)
{
    gate_buffer_consume(buffer, buffer->length);
}

static bool may_continue(const struct gate_buffer *message, const char *bytes,
                         size_t size)
{
    const size_t start = message->length;

    if (start >= strlen(PREFIX)) {
        return start + size <= MESSAGE_LIMIT;
    }
    const size_t rest = strlen(PREFIX) - start;

    return memcmp(bytes, &PREFIX[start], size < rest ? size : rest) == 0;
}

static void take_message(struct feeder_announcements *announcements)
{
    const struct gate_buffer *bytes = &announcements->message;
    json_auto_t *message = json_loadb(gate_buffer_data(bytes), bytes->length, 0, nullptr);
    const char *word, *text;
    json_int_t number;

    if (json_unpack(message, "{s:[s, I, s]}", "result", &word, &number, &text) == 0) {
        json_decref(announcements->open);
        announcements->open = json_pack("{s:I, s:s}", "number", number, "text", text);
    }
}

static void end_message(struct feeder_announcements *announcements)
{
    if (!announcements->is_other) {
        take_message(announcements);
    }
    clear(&announcements->message);
    announcements->is_other = false;
}

/* The replica itself rejects a stream that is not JSON-RPC. */
void feeder_announcements_from_active(struct feeder_announcements *announcements,
                                      const char *bytes, size_t size)
{
    for (size_t used; size > 0; bytes += used, size -= used) {
        if (announcements->active.nesting.depth == 0 && is_json_space(bytes[0])) {
            used = 1;
            continue;
        }
        const enum gate_frame frame =
            gate_framer_scan(&announcements->active, bytes, size, &used);

        if (frame == GATE_FRAME_INVALID) {
            return;
        }
        announcements->is_other |= !may_continue(&announcements->message, bytes, used);
        if (!announcements->is_other) {
            gate_buffer_append(&announcements->message, bytes, used);
        }
        if (frame == GATE_FRAME_COMPLETE) {
            end_message(announcements);
        }
    }
}

void feeder_announcements_from_replica(struct feeder_announcements *announcements,
                                       const char *bytes, size_t size)
{
    for (size_t used; size > 0 && !announcements->replica.invalid;
         bytes += used, size -= used) {
        (void)gate_framer_scan(&announcements->replica, bytes, size, &used);
    }
}

json_int_t feeder_announcements_number(const struct feeder_announcements *announcements)
{
    return json_integer_value(json_object_get(announcements->open, "number"));
}

void feeder_announcements_answer(struct feeder_announcements *announcements,
                                 json_int_t number, struct gate_buffer *to_active)
{
    if (!announcements->open || number != feeder_announcements_number(announcements)) {
        return;
    }
    if (announcements->replica.nesting.depth > 0) {
        return;
    }
    gate_buffer_append_json(to_active, json_pack("{s:s, s:[s, I]}", "id", "echo",
                                                 "result", GATE_RECEIPT, number));
    json_decref(announcements->open);
    announcements->open = nullptr;
}

void feeder_announcements_free(struct feeder_announcements *announcements)
{
    clear(&announcements->message);
    json_decref(announcements->open);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a stream into messages. */
#include "input.h"

enum gate_frame feeder_input_scan(struct feeder_input *input)
{
    const char *bytes = gate_buffer_data(&input->bytes);
    size_t used;
    const enum gate_frame frame =
        gate_framer_scan(&input->framer, bytes, input->bytes.length, &used);

    gate_buffer_append(&input->message, bytes, used);
    gate_buffer_consume(&input->bytes, used);
    return frame;
}

json_t *feeder_input_parse(const struct feeder_input *input)
{
    return json_loadb(gate_buffer_data(&input->message), input->message.length, 0, NULL);
}

void feeder_input_reset(struct feeder_input *input)
{
    gate_buffer_consume(&input->bytes, input->bytes.length);
    gate_buffer_consume(&input->message, input->message.length);
    *input = (struct feeder_input){0};
}

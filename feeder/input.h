/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_INPUT_H
#define OVNHA_FEEDER_INPUT_H

#include <jansson.h>

#include "gate/buffer.h"
#include "gate/framer.h"

/* The input from one server.  All zeros is the start of a stream.  Must not be copied. */
struct feeder_input {
    struct gate_buffer bytes;   /* that have not been framed */
    struct gate_buffer message; /* the start of the current one */
    struct gate_framer framer;
    bool is_spooled; /* an earlier part of the message is in the resume's spool */
};

/* Moves `bytes` to `message`, up to the end of the current message. */
enum gate_frame feeder_input_scan(struct feeder_input *input);

/* Returns `message` as a new reference, or NULL if it is invalid. */
json_t *feeder_input_parse(const struct feeder_input *input);

/* Frees the buffers, and returns to the start of a stream. */
void feeder_input_reset(struct feeder_input *input);

#endif

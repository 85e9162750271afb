/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_READ_FILTER_H
#define OVNHA_GATE_READ_FILTER_H

#include "buffer.h"
#include "framer.h"

/* Keeps a session on the replication port read-only, without I/O.
 *
 * The server never sees the peer's bytes.  Each message is parsed, and a known read is
 * written anew, so that two parsers cannot disagree on what it means. */

/* A feeder's largest request has about 130 kB. */
#define GATE_MAX_REQUEST (1024 * (size_t)1024)

/* All zeros is the start of a stream.  Must not be copied. */
struct gate_read_filter {
    struct gate_framer framer;
    struct gate_buffer message; /* what has arrived of the current one */
};

/* Appends whole messages for the server to `admitted`, and an error reply for each other
 * request to `refusals`.  Returns false if the input is not JSON-RPC or a message is too
 * long, and the session must then be closed. */
bool gate_read_filter_run(struct gate_read_filter *filter, const char *bytes, size_t size,
                          struct gate_buffer *admitted, struct gate_buffer *refusals);

void gate_read_filter_clear(struct gate_read_filter *filter);

#endif

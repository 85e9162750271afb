/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_CHANNEL_H
#define OVNHA_GATE_CHANNEL_H

#include <sys/types.h>

#include <openssl/ssl.h>

#include "buffer.h"
#include "loop.h"

/* One nonblocking connection, with or without TLS, and the output queued for it. */

/* A read of this size always takes a whole TLS record. */
#define GATE_MIN_READ (16 * (size_t)1024)

struct gate_channel {
    struct gate_socket socket;
    SSL *tls; /* or NULL */
    struct gate_buffer output;
    size_t held;           /* bytes at the end of `output` that must not be sent */
    uint64_t sent;         /* bytes that have left `output` */
    uint64_t received;     /* bytes that were read */
    bool eof;              /* the other side has finished sending */
    bool shut_down;        /* we have finished sending */
    bool blocked;          /* the socket did not take all output */
    bool read_needs_write; /* TLS must send something before it can read on */
};

/* Returns the number of bytes read, 0 if there are none (see `eof`), or -1 on failure. */
ssize_t gate_channel_read(struct gate_channel *channel, char *bytes, size_t size);

/* The number of bytes that wait in the socket. */
size_t gate_channel_unread(const struct gate_channel *channel);

/* Whether the other side has taken everything from the socket. */
bool gate_channel_is_delivered(const struct gate_channel *channel);

/* Whether input is buffered for which the socket will report no event. */
bool gate_channel_has_input(const struct gate_channel *channel);

bool gate_channel_in_handshake(const struct gate_channel *channel);

/* Sends as much of the output that is not held as possible.  False on failure. */
bool gate_channel_flush(struct gate_channel *channel);

void gate_channel_shut_down(struct gate_channel *channel);
void gate_channel_watch(struct gate_channel *channel, bool input);

/* Discards the output. */
void gate_channel_close(struct gate_channel *channel, bool reset);

#endif

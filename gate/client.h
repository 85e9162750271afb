/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_CLIENT_H
#define OVNHA_GATE_CLIENT_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/deadline.h>

#include "listener.h"

/* Client sessions.  Their bytes are opaque, and all output of the server is held. */

#define GATE_MAX_CLIENTS 16384

extern const struct gate_service gate_client_service;
extern const struct gate_service gate_tls_client_service; /* TLS ends in the gate */
extern const struct gate_service gate_privileged_service; /* see control_plane.h */

struct gate_client_totals {
    size_t n, limit;
    size_t held_bytes;
    ovnha_msec held_ms;
    uint64_t released; /* the highest epoch of any output that was released */
};

/* Unless `keeps_silent`, a session ends when its client's host does not answer. */
void gate_clients_init(size_t limit, bool keeps_silent);

/* Assigns an epoch to the output that was read since the last call. */
void gate_clients_stamp(void);

/* For how many milliseconds a round should wait for more output; see batch.h. */
int gate_clients_batch_delay(void);

/* Releases the output up to epoch `safe`. */
void gate_clients_release(uint64_t safe);

/* Resets the sessions that the server has closed while output was held. */
void gate_clients_reset_orphans(void);

struct gate_client_totals gate_clients_totals(void);

/* Notes how much output the server has produced, including what is still unread. */
void gate_clients_start_drain(void);

/* The number of clients that still wait for some of that output and can accept it. */
size_t gate_clients_draining(void);

#endif

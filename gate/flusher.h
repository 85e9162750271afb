/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_FLUSHER_H
#define OVNHA_GATE_FLUSHER_H

#include <stdint.h>

/* The child that flushes a durable database for a gate or a feeder.  A thread on a hung
 * disk would keep the sockets of its process open.
 *
 * The caller numbers its requests in ascending order, from 1. */

/* Starts the child, or exits.  Call this before dropping privileges.  `on_idle` is called
 * whenever the child can take another request. */
void gate_flusher_open(const char *database, const char *state_path,
                       void (*on_idle)(void));

bool gate_flusher_is_open(void);

/* Starts a flush of all that has been written so far.  Does nothing if the child is busy,
 * or if that number is done. */
void gate_flusher_request(uint64_t number);

/* The number of the last request that has succeeded, or 0.  Without a child, this is
 * UINT64_MAX, so that nothing waits. */
uint64_t gate_flusher_done(void);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_REPLICA_H
#define OVNHA_GATE_REPLICA_H

#include <stdint.h>

#include <jansson.h>

#include "ids.h"
#include "listener.h"

/* Sessions on the replication port. */

/* Beside clients, and with --replicas-only. */
#define GATE_MAX_REPLICAS      64
#define GATE_MAX_REPLICAS_ONLY 1024

extern const struct gate_service gate_replica_service;

/* Whether new sessions are plain even if the gate has TLS files. */
void gate_replicas_set_plain(bool plain);

/* `database` is the name that replicas monitor, and must remain valid. */
void gate_replicas_init(const char *database, size_t limit);

size_t gate_replicas_count(void);

/* The interval of the inactivity probe, or 0 for none. */
void gate_replicas_set_probe(int ms);
int gate_replicas_probe_ms(void);

/* Afterwards, everything that the server had sent is in the TCP sockets, except for
 * sessions whose status says "backlogged". */
void gate_replicas_forward(void);

/* These mark exactly the listed sessions.  One that opens later is not marked. */
void gate_replicas_await(const struct gate_ids *ids);
void gate_replicas_track(const struct gate_ids *ids);

/* Lets the listed sessions confirm without a flush, for as long as they last. */
void gate_replicas_exempt(const struct gate_ids *ids);

/* Sends `text` to each session once it has confirmed a round, and voids the receipts for
 * an earlier one. */
void gate_replicas_announce(const char *text);

/* Starts a round in each awaited or tracked session that is behind `epoch`.  With
 * `postpone`, starts none, and returns true if it must be called again with `postpone`
 * false. */
bool gate_replicas_run(uint64_t epoch, bool postpone);

/* Returns the number of awaited sessions that are still open, and lowers *epoch to the
 * highest one that all of them have confirmed. */
size_t gate_replicas_confirmed(uint64_t *epoch);

/* The highest epoch, up to `epoch`, for which every awaited session has begun a round. */
uint64_t gate_replicas_asked(uint64_t epoch);

json_t *gate_replicas_to_json(uint64_t released);

#endif

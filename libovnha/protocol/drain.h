/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_DRAIN_H
#define OVNHA_PROTOCOL_DRAIN_H

#include <stdint.h>

/* Finds where the writes end in a replication stream of a read-only server.  A replica
 * that has applied the stream up to there has every write.
 *
 * In each pass of its loop, ovsdb-server sends what it has queued for a session, and then
 * any updates that it has deferred.  It therefore holds nothing back if it completes a
 * pass without sending, although the socket has room.  A whole pass lies between its
 * answers on two successive connections. */

/* Initialize with zeros. */
struct ovnha_drain {
    uint64_t sent, read;
    unsigned n_quiet; /* successive samples with this `sent`, and room in the socket */
};

struct ovnha_drain_sample {
    bool answered; /* the server has, on a new connection, since the last sample */
    bool backlogged;
    uint64_t sent; /* bytes, by the server */
    uint64_t read; /* and applied, by the replica */
};

/* Returns whether the replica has come closer to the end. */
bool ovnha_drain_step(struct ovnha_drain *drain, const struct ovnha_drain_sample *sample);

bool ovnha_drain_is_complete(const struct ovnha_drain *drain);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_BATCH_H
#define OVNHA_GATE_BATCH_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/deadline.h>

/* Delays a round while the server is about to answer more clients, so that one round
 * covers them all.  This affects only the timing, never what is released.
 *
 * The gate does not parse the sessions of clients, so it treats any input as a request,
 * and any output as its reply.  The reply to an inactivity probe gets no answer, which
 * is why only clients that sent something shortly before are waited for. */

#define GATE_BATCH_MAX_MS  3
#define GATE_BATCH_BUSY_MS 100

/* Both start zeroed. */
struct gate_batch {
    uint64_t number;
    size_t n_unanswered;
    ovnha_msec opened_at;
};

struct gate_batch_member {
    uint64_t batch; /* the number of the batch that waits for its reply, or 0 */
    ovnha_msec busy_until;
};

/* Whether the client has sent something in the last GATE_BATCH_BUSY_MS. */
bool gate_batch_is_busy(const struct gate_batch_member *member, ovnha_msec now);

void gate_batch_note_request(struct gate_batch *batch, struct gate_batch_member *member,
                             ovnha_msec now);

/* Also for a client that has disconnected. */
void gate_batch_note_reply(struct gate_batch *batch, struct gate_batch_member *member);

/* For how many more milliseconds a round should wait; 0 if it can start. */
int gate_batch_delay(const struct gate_batch *batch, ovnha_msec now);

#endif

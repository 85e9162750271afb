/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_FANOUT_H
#define OVNHA_GATE_FANOUT_H

#include "session.h"

/* Moves the updates for watchers, which are clients without a recent request, so that the
 * copies delay neither a writer nor a round.  This affects only the timing, never what is
 * released or the order within a session. */

/* While writes follow each other, output for watchers is read this often in a millisecond
 * at most.  Each read, and the send after it, then carries several updates. */
#define GATE_FANOUT_READS_PER_MS 25
#define GATE_FANOUT_MAX_PAUSE_MS 40

struct gate_watcher {
    struct gate_session *session;
    struct qb_list_head node; /* in the queue for sending, or empty */
};

void gate_fanout_init(void);

void gate_fanout_note_read(ovnha_msec now);

/* Suspends the background if the reads are ahead of their rate.  Only a write does so,
 * because otherwise no update is coming that a later read could include. */
void gate_fanout_note_write(ovnha_msec now);

/* Sends the watcher's released output in its turn. */
void gate_fanout_add(struct gate_watcher *watcher);
void gate_fanout_remove(struct gate_watcher *watcher);

/* Sends to all watchers that wait for their turn. */
void gate_fanout_flush(void);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_SESSION_H
#define OVNHA_GATE_SESSION_H

#include <qb/qblist.h>

#include <ovnha/deadline.h>

#include "channel.h"

/* Relays between a peer (a client or a replica) and the server, with backpressure.  An
 * end of file is passed on after the data before it, and a failure resets both sides. */

struct gate_session;

struct gate_session_class {
    /* These queue the input for the other side.  Returning false resets the session. */
    bool (*from_peer)(struct gate_session *session, const char *bytes, size_t size);
    bool (*from_server)(struct gate_session *session, const char *bytes, size_t size);

    /* Frees the session, whose sockets are closed. */
    void (*destroy)(struct gate_session *session);
};

struct gate_session {
    const struct gate_session_class *class;
    struct gate_channel peer, server;
    struct qb_list_head timed; /* in the list of sessions that have a deadline */
    ovnha_msec deadline;
    uint64_t sent_at_deadline; /* the progress when the deadline was set */
    bool lists_databases;      /* the next output answers an initial list_dbs */
};

void gate_sessions_init(void);

/* Takes over the sockets and `tls`, which may be NULL.  `session` must be zeroed. */
void gate_session_open(struct gate_session *session,
                       const struct gate_session_class *class, int peer, int server,
                       SSL *tls);

/* Sends what is queued and not held.  May destroy the session, and then returns false. */
bool gate_session_run(struct gate_session *session);

/* Relays what the server has sent so far, until the peer's queue is full.  May destroy
 * the session. */
void gate_session_forward(struct gate_session *session);

/* Destroys the session and discards its output. */
void gate_session_reset(struct gate_session *session);

#endif

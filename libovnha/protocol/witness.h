/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_WITNESS_H
#define OVNHA_PROTOCOL_WITNESS_H

#include <stdint.h>

/* Whether one of two nodes, alone with the vote of a witness, has missed nothing.
 *
 * A host can stand still, clocks included, while its peer continues alone and is then
 * lost.  It wakes, forms the next ring, and gets the vote, exactly as if the peer had
 * just failed.  The witness stores nothing that would show the difference, but its TCP
 * connection to this host does: the *session*.  The witness votes for the peer alone only
 * after it has dropped that session, or this node has taken its refusal and lost quorum.
 *
 * A node therefore has missed nothing if it has kept its quorum, and still has a session
 * that it *shared* with the peer: one that existed before the peer's last heartbeat.
 * Heartbeats can wait in a queue during a pause, so only the group's order counts as
 * "before": the node announces the session, hears that, and then hears the peer.
 *
 * A session has a number that no other one has during a boot, and 0 means none. */

/* All zero is a node that knows nothing. */
struct ovnha_witness_state {
    /* These members outlast the daemon, while it keeps its standing. */
    uint64_t ring;     /* the last membership */
    uint64_t shared;   /* the session */
    bool peer_follows; /* the quorum, and so applies this rule to itself */

    uint64_t announced; /* the session in this node's last heartbeat that has returned */
    bool is_watched;    /* this daemon has seen a membership */
    bool is_alone;      /* in that */
};

/* Events. */

/* A heartbeat of this node has returned.  `session` has carried a vote, because the
 * witness ignores a client that has not finished its handshake. */
void ovnha_witness_own_beat(struct ovnha_witness_state *witness, uint64_t session);

void ovnha_witness_peer_beat(struct ovnha_witness_state *witness, bool follows_quorum);

/* A report of Corosync. */
struct ovnha_witness_report {
    uint64_t ring;
    bool is_alone, is_quorate;
    uint64_t session; /* read after that report */
};

/* Returns true if the peer may have continued alone since the last report.  The node must
 * then act as after a loss of quorum, even if it has quorum now. */
bool ovnha_witness_is_interrupted(struct ovnha_witness_state *witness,
                                  const struct ovnha_witness_report *report);

/* Questions. */

/* Whether the peer is absent, has not had the vote, and will know that it has not. */
bool ovnha_witness_outvotes_peer(const struct ovnha_witness_state *witness);

#endif

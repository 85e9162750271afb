/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_GATE_COVERAGE_H
#define OVNHA_PROTOCOL_GATE_COVERAGE_H

#include <ovnha/deadline.h>

#include "duty.h"

/* Which replicas keep the clients of a synchronous database waiting, and which may be
 * awaited.  Replicas are numbered like the daemon's peers. */

/* How long clients wait at least for the last replica. */
#define OVNHA_GATE_LATE_MS 1000

/* A replica's session at one gate. */
struct ovnha_session_facts {
    bool is_open; /* the gate reports it; otherwise the next seven are zero */
    bool awaited, caught_up, has_confirmed;
    int64_t late_ms;
    int64_t owed_bytes;  /* of updates that it has not confirmed; 0: unknown */
    int64_t computed_ms; /* the CPU time of the replica's server while it was late */
    bool has_epoch;      /* it has confirmed the gate's present epoch */
    bool is_ordered;     /* the last gate/await names it */
    bool lacks_nothing; /* the replica has every write of a client, even without a session
                         */
    bool owes_only_flush; /* that will be so when it reports its flush after a switchover
                           */
};

struct ovnha_gate_coverage_facts {
    ovnha_msec now;
    ovnha_msec assessed_at; /* when the coverage was last updated */
    ovnha_msec silent_at;   /* when Corosync last failed to deliver messages, or 0 */
    ovnha_msec heard_at;    /* when it last delivered a heartbeat of this node */
    int max_lag_ms;
    bool strict;
    bool is_serving;  /* even if a server is busy */
    bool is_removing; /* a replica, and clients must wait for that */
    size_t n_in_sync; /* including this node */
    size_t n_replicas;
    bool in_sync[OVNHA_NODES_MAX];      /* or lagging */
    bool is_returning[OVNHA_NODES_MAX]; /* nothing is known to keep it from connecting */
    bool is_present[OVNHA_NODES_MAX];   /* its daemon */
    bool is_heard[OVNHA_NODES_MAX];     /* its last heartbeat is recent */
    size_t n_gates;
    struct ovnha_gate_facts {
        bool has_status, is_holding;
        uint64_t file_bytes; /* of its database */
        struct ovnha_session_facts session[OVNHA_NODES_MAX];
    } gate[OVNHA_DB_MAX];
};

/* What is remembered about a replica, across all gates.  It starts as zeros. */
struct ovnha_replica_coverage {
    enum ovnha_gate_coverage coverage;
    bool is_asked;      /* ovnha_gate_coverage_asks(), at any gate */
    bool is_occupied;   /* it is not ready: clients would wait for its long work */
    bool is_late;       /* it keeps clients waiting */
    size_t late_gate;   /* where it last began to */
    ovnha_msec late_at; /* and when */
    int pause_ms;       /* for how long it is not awaited after that */
    ovnha_msec debt_ms; /* how long clients have recently waited for it alone */
    bool is_slow;       /* from when that reaches its limit until it is 0 again */
    bool is_missing; /* it is listed, but a gate has no confirmation from its session */
    ovnha_msec missed_since; /* when a client first waited for that, or 0 */
    bool is_overdue;         /* clients have waited for that as long as they should */
};

/* Updates replicas[p].  The coverage of the others is an input. */
void ovnha_gate_coverage_update(const struct ovnha_gate_coverage_facts *facts,
                                struct ovnha_replica_coverage *replicas, size_t p);

/* Whether clients wait for this session, so that its replica is to report `computed_ms`.
 */
bool ovnha_gate_coverage_asks(const struct ovnha_gate_coverage_facts *facts,
                              const struct ovnha_gate_facts *gate, size_t p);

/* Whether to release the present epoch of `gate`, which a listed replica has not
 * confirmed. That is safe if it has no write of a client that a promotable node lacks. */
bool ovnha_gate_coverage_releases(const struct ovnha_gate_coverage_facts *facts,
                                  const struct ovnha_gate_facts *gate);

/* Whether a replica can be awaited without delaying clients. */
bool ovnha_gate_coverage_joins(const struct ovnha_replica_coverage *replica,
                               const struct ovnha_session_facts *session,
                               const struct ovnha_partner *peer, bool is_unready,
                               ovnha_msec now);

#endif

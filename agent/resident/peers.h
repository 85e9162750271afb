/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PEERS_H
#define OVNHA_AGENT_RESIDENT_PEERS_H

#include <ovnha/progress.h>

#include "agent/host/listeners/stream.h"
#include "agent/resident/base.h"
#include "agent/resident/instance/summary.h"
#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/promotion.h"
#include "libovnha/rules/takeover.h"

/* The other daemons: the messages that are exchanged with them, what they last
 * reported, and their replication lag. */

/* Messages with another protocol number are ignored. */
#define RESIDENT_PROTOCOL 5

/* The state of an older daemon is refused. */
#define RESIDENT_OLDEST_PEER "1.4.0"

#define RESIDENT_VERSION_SIZE 32

/* The interval between heartbeats. */
#define BEAT_MS 1000

/* A replica's connection for one database, and how far its server has read. */
struct resident_stream {
    char name[OVNHA_STREAM_SIZE]; /* "": unknown */
    uint64_t read;
    bool is_fed; /* the local feeder has the connection, and is ahead of the server */
};

/* The CPU time that a replica's server has used since the replica was told that it is
 * late with a round.  A round is named by the last confirmed epoch plus one, and 0 is
 * none. */
struct resident_computation {
    int64_t round, ms;
};

/* A peer's last heartbeat, and what was derived from it. */
struct resident_peer_beat {
    bool serves;
    bool has_address;  /* it serves, and the virtual IP is there */
    bool clients_wait; /* for its address, a replica or a restart, although it serves */
    bool measures;     /* it reported this node's lag, so it may acknowledge writes */
    ovnha_msec lag_ms; /* that lag, or 0 */
    uint64_t counter;  /* of this node's generation when the heartbeat arrived */
    bool ineligible;   /* it runs as a replica and cannot be promoted */
    uint32_t failed_turn; /* its ovnha_sync_failed_turn() */
    int64_t failure;      /* its last ovnha_sync_failure() since a node served, or 0 */
    unsigned durable;     /* its durable databases, by their index in the settings */
    bool gated;           /* no lag behind it forbids a promotion */
    bool outdated;        /* it reported that this node's Southbound exceeds max_lag */
    bool northd_cold;     /* its ovnha_instance_northd_is_cold() */
    bool changes_ports;   /* its ovnha_pacemaker_changes_ports() */
    bool holds_role;      /* it serves, or ovnha_pacemaker_holds_role() */
    bool is_unmanaged, has_rival; /* as in membership.h */
    bool stays_away;              /* it cannot replicate, or cannot be promoted */
    bool asks_for_proofs;         /* it is about to give way */
    bool lacks_proof;             /* it reports that it has none (storage.h) */
    int64_t waiting_gate;         /* that lacks this node's session, or 0 */
    ovnha_msec waiting_since;
    bool is_loading;                  /* its ovnha_instance_is_loading() */
    int64_t late_round[OVNHA_DB_MAX]; /* for which its clients wait for this node */
    struct resident_computation computed[OVNHA_DB_MAX];
    uint64_t claim;           /* its ovnha_pacemaker_claim() */
    ovnha_msec at;            /* of the last heartbeat, or 0 */
    ovnha_msec storing_until; /* it is saving a replication state */
    ovnha_msec busy_at;       /* of the last one with ovnha_roles_is_catching_up() */
    struct ovnha_announced listeners;
    struct resident_stream stream[OVNHA_DB_MAX];
    char tracked[OVNHA_DB_MAX][OVNHA_STREAM_SIZE]; /* the streams of `progress` */
    struct ovnha_progress progress[OVNHA_DB_MAX];
    struct ovnha_backlog backlog[OVNHA_DB_MAX];
};

/* On the active node: how far a replica is behind. */
struct resident_lag {
    char entry[OVNHA_UUID_SIZE]; /* the attachment that is measured, or "" */
    char stream[OVNHA_DB_MAX][OVNHA_STREAM_SIZE]; /* its connections */
    struct ovnha_lag db[OVNHA_DB_MAX];
    ovnha_msec stepped_at;
    uint64_t unflushed[OVNHA_DB_MAX]; /* a stamp that counts once it reports a flush */
    bool is_inherited; /* it may lack up to max_lag from the previous generation */
};

/* From another node's ovnha_roles_drained(), if that names this node. */
struct resident_drained {
    char generation[OVNHA_UUID_SIZE], barrier[OVNHA_UUID_SIZE];
    char attachment[OVNHA_UUID_SIZE];
};

/* Another node's daemon.  Other modules get only const pointers to it. */
struct resident_peer {
    uint32_t nodeid;
    struct ovnha_partner state;
    struct ovnha_node_knowledge knowledge;
    ovnha_msec status_since; /* only a view that was read from then on is news of it */
    char barrier[OVNHA_UUID_SIZE];      /* the one that it has written, or "" */
    char barrier_seen[OVNHA_UUID_SIZE]; /* the last one in its databases */
    struct ovnha_tails tails;           /* written after `barrier` */
    char completed[OVNHA_UUID_SIZE];    /* the last barrier whose tails it has */
    struct resident_drained drained;
    struct ovnha_node_report report;
    char version[RESIDENT_VERSION_SIZE]; /* "": not heard by this daemon */
    bool looked;                         /* it has read its databases' contents */
    bool stopped;                        /* it reported that its servers have stopped */
    unsigned impediments;                /* of its host: libovnha/rules/takeover.h */
    bool votes;                          /* it can store the record */
    bool offered;                        /* its score lets Pacemaker promote it */
    char schema[OVNHA_DB_MAX][RESIDENT_VERSION_SIZE];
    ovnha_msec replaced_at; /* its promotion failed, and another node then served; or 0 */
    struct resident_peer_beat beat;
    struct resident_lag lag;
};

void ovnha_peers_destroy(struct resident_peers *peers);
void ovnha_peers_leave(struct resident *r);

/* State. */

/* The table of peers.  Entries are never removed or moved. */
size_t ovnha_peers_count(const struct resident *r);
const struct resident_peer *ovnha_peers_at(const struct resident *r, size_t i);
/* Whether `barrier` is the last one that each other node of `nodes` has reported. */
bool ovnha_peers_have_barrier(const struct resident *r, const struct ovnha_members *nodes,
                              const char *barrier);
/* Whether a majority of `voters` can store a revision without this node. */
bool ovnha_peers_can_commit(const struct resident *r, const struct ovnha_voters *voters);
/* The same for a revision of `record`, which may be changing its voters. */
bool ovnha_peers_can_commit_record(const struct resident *r,
                                   const struct ovnha_repl_state *record);
struct ovnha_group *ovnha_peers_group(const struct resident *r);
/* When all peers have had time to report; 0 before the group is joined. */
ovnha_msec ovnha_peers_settled_at(const struct resident *r);
/* Whether the last state message reported this node as serving. */
bool ovnha_peers_told_serving(const struct resident *r);
/* This replica's connection for database `i`, from the last valid sample. */
const struct resident_stream *ovnha_peers_own_stream(const struct resident *r, size_t i);
/* The same connection as it is now; the name is "" if it cannot be found. */
struct resident_stream ovnha_peers_find_own_stream(const struct resident *r, size_t i);
/* The same without `read`, but it reports a failed search. */
enum ovnha_result ovnha_peers_search_stream(const struct resident *r, size_t i,
                                            struct resident_stream *stream,
                                            struct ovnha_err *err);
/* Where the recorded active node listens for replicas; all zeros if that is unknown. */
const struct ovnha_announced *ovnha_peers_active_listeners(const struct resident *r);
/* Whether `peer` has an earlier version of any schema than this node. */
bool ovnha_peers_has_older_schema(const struct resident *r,
                                  const struct resident_peer *peer);
/* Whether a local server had no replication connection in the last sample. */
bool ovnha_peers_lacks_stream(const struct resident *r);
/* In synchronous mode: whether this replica has just attached, and has not reported its
 * connections yet.  The active node cannot await it before that. */
bool ovnha_peers_owes_streams(const struct resident *r);
/* Nonzero while a gate of the active node has only just begun to wait for this replica's
 * session.  A new gate gives another number. */
int64_t ovnha_peers_waiting_gate(const struct resident *r);
/* Whether the active node reports that clients wait for a confirmation of this replica.
 */
bool ovnha_peers_delays_clients(const struct resident *r);
/* The member "computed" of a heartbeat, as a new reference, or NULL. */
json_t *ovnha_peers_computed_to_json(const struct resident *r);
/* Whether the last heartbeat of `peer` is recent enough to act on at once. */
bool ovnha_peer_is_heard(const struct resident_peer *peer);
/* max_lag, or the smallest lag that heartbeats can measure. */
ovnha_msec ovnha_resident_stall_limit(const struct resident *r);
/* Whether its last heartbeat is recent. */
bool ovnha_peer_was_heard_lately(const struct resident_peer *peer);
/* Whether a switchover has given this replica every write of the generation. */
bool ovnha_peers_has_completed(const struct resident *r);
/* Whether this replica's Southbound lags beside a synchronous Northbound. */
bool ovnha_peers_is_outdated(const struct resident *r);
/* Whether no database of this node can acknowledge a write without a gate. */
bool ovnha_peers_all_are_gated(const struct resident *r);
/* Whether a client has written to a database without a gate since this node opened its
 * generation.  Known only while a replica is provisional. */
bool ovnha_peers_has_acknowledged(const struct resident *r);
/* The time that Pacemaker may need to stop and start a peer's instance. */
int ovnha_peers_recovery_ms(const struct resident *r);

/* Events. */

/* The group has changed or sessions have ended: peers need `ms` to report that. */
void ovnha_peers_expect_reports(struct resident *r, int ms);
/* Whether every database is synchronous, or is rebuilt from one that is. */
bool ovnha_peers_lag_never_bars(const struct resident *r);
/* The last time at which this node's own heartbeat was overdue, or 0. */
ovnha_msec ovnha_peers_silent_at(const struct resident *r);
/* The last time at which one returned, or 0. */
ovnha_msec ovnha_peers_heard_at(const struct resident *r);
/* How the history of peer `i` relates to this node's.  Call it after each report. */
void ovnha_peers_set_relation(struct resident *r, size_t i, enum ovnha_relation relation);
/* The Corosync membership has changed.  Nodes outside it no longer count as serving. */
void ovnha_peers_membership_changed(struct resident *r);
/* A peer's token was written to all local databases; "" if one lacks it. */
void ovnha_peers_token_written(struct resident *r, const char *node, const char *token);

/* Lookups. */

/* Returns NULL for an unknown node. */
const struct resident_peer *ovnha_resident_peer(const struct resident *r,
                                                const char *node);
/* The node that the record names as active.  NULL if that is no known peer, or if the
 * node of that name has another history. */
static inline const struct resident_peer *ovnha_peers_active(const struct resident *r)
{
    const struct resident_peer *peer =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);

    return peer && peer->report.relation == OVNHA_RELATION_SAME ? peer : NULL;
}
/* Whether Corosync is known to have lost `node`. */
bool ovnha_peers_has_left(const struct resident *r, const char *node);
/* Whether `node` is this node, or its daemon is in the group. */
bool ovnha_resident_is_there(const struct resident *r, const char *node);
/* A present peer whose last heartbeat reported that it serves, or NULL. */
const struct resident_peer *ovnha_resident_serving_peer(const struct resident *r);
/* A member of Corosync whose daemon was refused for its version, or NULL. */
const char *ovnha_peers_find_unsupported(const struct resident *r);
/* A node that asks the active node of the current generation to hand over, or NULL. */
const char *ovnha_peers_find_claimant(const struct resident *r);
/* Whether an in-sync peer runs, but fewer than half of the voters would without this
 * node.
 */
bool ovnha_peers_need_vote(const struct resident *r);

/* The nodes that may have an instance, and those that are known to be off. */

/* Checks periodically whether an absent voter was removed from the cluster. */
void ovnha_resident_keep_members(struct resident *r);
void ovnha_resident_all_nodes(const struct resident *r, struct ovnha_voters *nodes);
/* All nodes except those on which Pacemaker never runs an instance. */
void ovnha_resident_candidates(const struct resident *r, struct ovnha_voters *nodes);
/* Call once, when the record has been loaded. */
void ovnha_peers_recall_evidence(struct resident *r);
/* Call on every turn, after ovnha_view_keep(). */
void ovnha_peers_gather_evidence(struct resident *r);
/* By the evidence so far (protocol/liveness.h), even if its daemon has stayed to vote. */
bool ovnha_peers_instance_is_off(const struct resident *r, const char *node);
/* A probe has found a server on the recorded active node, or its ports closed. */
void ovnha_peers_note_probe(struct resident *r, bool has_answered);
/* The recorded active node if it was declared fenced but may still serve; or "". */
const char *ovnha_peers_falsely_fenced(const struct resident *r);
/* Whether the CIB or the fencer may be about to show that an unknown node is off. */
bool ovnha_peers_awaits_evidence(const struct resident *r);
/* A new object {NODE: REASON} of the voters that are neither running nor off. */
json_t *ovnha_peers_unknown_to_json(const struct resident *r);

/* Placement, for which a child runs Pacemaker's scheduler. */

void ovnha_resident_keep_placement(struct resident *r);
void ovnha_resident_placement_changed(struct resident *r);
bool ovnha_peers_is_banned_by_rule(const struct resident *r);
/* The node to which this instance must give way (cluster/relocation.h), or NULL. */
const char *ovnha_peers_relocation_target(const struct resident *r);

/* Messages. */

[[nodiscard]] enum ovnha_result
ovnha_peers_join(struct resident *r, const struct ovnha_group_callbacks *callbacks,
                 struct ovnha_err *err);
[[nodiscard]] enum ovnha_result
ovnha_peers_send_state(struct resident *r, json_t *message, struct ovnha_err *err);
/* Adds the members of this module, and `urgent`, to the heartbeat.  Takes both. */
void ovnha_peers_send_beat(struct resident *r, json_t *message, json_t *urgent);
/* Whether the last heartbeat had these members, and nothing else is urgent. */
bool ovnha_peers_has_told(const struct resident *r, const json_t *urgent);
void ovnha_resident_hear(struct resident *r, uint32_t nodeid, json_t *message);
/* The node's daemon has left the group. */
void ovnha_resident_lose(struct resident *r, uint32_t nodeid, bool has_exited);
/* Returns false if the message is not a heartbeat. */
bool ovnha_resident_hear_beat(struct resident *r, uint32_t nodeid, json_t *message);
/* A new object {NODE: FAILURE}. */
json_t *ovnha_peers_failures_to_json(const struct resident *r);
json_t *ovnha_peers_schemas_to_json(const struct resident *r);

/* Heartbeats, with which replicas report once a second how far they have read. */

/* The connection of database `i` when the previous daemon ended. */
void ovnha_peers_recall_stream(struct resident *r, size_t i, const char *name);
/* Whether a voter reports progress in saving a replication state. */
bool ovnha_peers_voter_is_storing(const struct resident *r);
/* Call before a check of the servers, and ovnha_resident_beat() after it. */
void ovnha_resident_sample_streams(struct resident *r);
void ovnha_resident_beat(struct resident *r);
/* Discards the samples because the attachment has changed. */
void ovnha_resident_forget_streams(struct resident *r);

/* Replication lag. */

/* Call once, at the start. */
void ovnha_peers_load_lags(struct resident *r);
/* A number that changes whenever a client writes to database `i`. */
uint64_t ovnha_peers_stamp(const struct resident *r, size_t i);
/* A gate has found that peer `p` has every write to database `i` up to that stamp. */
void ovnha_peers_note_confirmed(struct resident *r, size_t p, size_t i, uint64_t stamp);
/* Whether that stamp is `stamp`. */
bool ovnha_peer_has_stamp(const struct resident_peer *peer, size_t i, uint64_t stamp);

/* Adds the in-sync nodes of the previous generation to `opened` as lagging.  `continues`:
 * this node was active in that generation, and has measured their lag.  `barrier` is that
 * of the handover that ended it, if this node has every write of it, and otherwise "". */
void ovnha_resident_carry_replicas(struct resident *r, bool continues,
                                   const char *barrier, struct ovnha_repl_state *opened);

/* Call while a node serves.  A failed promotion then no longer decides who goes next, but
 * remains a reason not to give way to that node: an impediment of peer `p`. */
void ovnha_peers_settle_failures(struct resident *r);
unsigned ovnha_peers_failure_impediments(const struct resident *r, size_t p);

/* The active node's end of the streams.  These may wait briefly for a replica gate. */

struct resident_gate_answer {
    enum ovnha_result result;
    json_t *status;        /* or NULL */
    ovnha_msec checked_at; /* the check of the servers before the request */
    uint64_t stamp;        /* ovnha_peers_stamp() before the request */
};

/* The answer is valid until the next call. */
const struct resident_gate_answer *ovnha_peers_ask_replica_gate(const struct resident *r,
                                                                size_t i);

/* As ovnha_stream_look() for a replica's `stream` of database `i`.  `backlogged` also
 * covers output that has yet to pass a replica gate.  If the position is `unconfirmed`,
 * it says nothing about the server's output. */
[[nodiscard]] enum ovnha_result
ovnha_peers_look_at_stream(const struct resident *r, size_t i, const char *stream,
                           struct ovnha_stream_position *position, struct ovnha_err *err);

#endif

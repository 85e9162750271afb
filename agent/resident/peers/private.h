/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PEERS_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_PEERS_PRIVATE_H

#include "libovnha/protocol/withdrawal.h"

#include "agent/loop/task.h"
#include "agent/resident/peers.h"
#include "client_stamp.h"
#include "periods.h"

/* A replica that keeps up can appear to be one beat behind. */
#define SLOW_MS ((ovnha_msec)2 * BEAT_MS)

struct resident_beat {
    ovnha_msec due; /* of the next heartbeat */
    ovnha_msec
        unheard_since;    /* when the first one was sent that has not returned, or 0 */
    ovnha_msec silent_at; /* when one last returned late, or 0 */
    ovnha_msec heard_at;  /* when one last returned, or 0 */
    json_t *told;         /* the urgent members of the last heartbeat */
    bool told_lag;        /* the last heartbeat reported a replica's lag */
    bool sampled;         /* the last sample succeeded */
    bool sessionless;     /* and a server had no connection, despite its sync-status */
    struct resident_stream sample[OVNHA_DB_MAX];
    struct resident_stream stream[OVNHA_DB_MAX]; /* the last valid sample */
    bool was_member;                             /* of the in-sync set */
    struct ovnha_withdrawal withdrawal;
    struct resident_computation computed[OVNHA_DB_MAX];
    uint64_t computed_from_ms[OVNHA_DB_MAX]; /* each server's CPU time when that began */
    char told_listeners[OVNHA_DB_MAX][OVNHA_METHOD_SIZE];
};

struct resident_placement {
    struct ovnha_placement possible; /* by the configuration alone */
    bool barred;                     /* a rule prevents this node's promotion */
    struct ovnha_task task;
    bool asks_whether_barred; /* the child determines `barred`, not `possible` */
    ovnha_msec due;
    ovnha_msec stalled_at;       /* since when no node can be promoted, or 0 */
    struct ovnha_placement live; /* the last answer about the cluster in that time */
};

/* The ID of each peer's fencing results. */
struct resident_fencings {
    size_t n;
    uint32_t id[OVNHA_NODES_MAX];
    bool is_confirmed[OVNHA_NODES_MAX];
};

struct resident_fencer {
    struct ovnha_task task;
    ovnha_msec again_at; /* if an answer is still wanted then; or 0 */
    int pause_ms;
    bool has_failed;
};

struct resident_sources {
    json_t *own;   /* the addresses of this host, or NULL */
    json_t *noted; /* {NODE: ADDRESSES} that are in the file, or NULL */
    ovnha_msec due;
};

struct resident_peers {
    struct ovnha_group *group;
    bool told_serving; /* in the last state message */
    ovnha_msec settled_at;
    ovnha_msec nodes_due; /* of the next check for removed nodes */
    size_t n_peers;
    struct resident_peer peer[OVNHA_NODES_MAX];
    struct resident_fencer fencer;
    json_t *saved_knowledge;
    json_t *earlier_lags; /* of the previous daemon, or NULL */
    struct resident_placement placement;
    struct resident_beat beat;
    struct resident_periods periods;
    struct resident_sources sources;
    struct resident_gate_answer gate_answer[OVNHA_DB_MAX];
    struct ovnha_client_stamp stamp[OVNHA_DB_MAX];
    uint64_t opened_stamp[OVNHA_DB_MAX]; /* when this node last opened a generation */
};

/* Finds or adds an entry.  Returns NULL if the table is full. */
struct resident_peer *ovnha_resident_add_peer(struct resident *r, const char *node);
/* Call on every turn.  Sets each peer's `within_lag`. */
void ovnha_resident_measure_lag(struct resident *r, bool is_beat);
/* Adds "late": {NODE: ATTACHMENT}, "lag": {NODE: MS} for the replicas that are measured,
 * and "outdated": {NODE: true} for those whose lag lowers their score. */
void ovnha_peers_report_lags(const struct resident *r, json_t *beat);

/* Peer `p` reports that its durable databases are on disk. */
void ovnha_peers_note_flushed(struct resident *r, size_t p);
enum ovnha_lag_effect ovnha_peers_lag_effect(const struct resident *r, size_t i);

/* lag_file.c */
void ovnha_peers_save_lags(const struct resident *r);
/* Returns false if the previous daemon has not measured that entry. */
bool ovnha_peers_recall_lag(const struct resident *r, struct resident_peer *peer,
                            const char *entry);

/* returning.c */
void ovnha_peers_take_missing(struct resident *r, struct resident_peer *peer,
                              const json_t *beat);
/* Whether the last sample has other connections than the last heartbeat. */
bool ovnha_peers_streams_differ(const struct resident *r);

/* late_rounds.c */
void ovnha_peers_take_late_rounds(struct resident *r, struct resident_peer *peer,
                                  const json_t *beat);
/* Call on every turn. */
void ovnha_peers_time_late_rounds(struct resident *r);

/* evidence.c.  Call them after the peer's state has been updated. */
void ovnha_peers_note_heard(struct resident *r, struct resident_peer *peer);
void ovnha_peers_note_refused(struct resident *r, struct resident_peer *peer);
void ovnha_peers_note_lost(struct resident *r, struct resident_peer *peer,
                           bool has_exited);

/* knowledge_file.c.  Only the peers that have an entry are loaded, and the file is
 * written only after a change. */
void ovnha_peers_load_knowledge(struct resident *r);
void ovnha_peers_save_knowledge(struct resident *r);

/* sources.c.  The first returns a borrowed reference. */
json_t *ovnha_peers_own_sources(struct resident *r);
void ovnha_peers_take_sources(struct resident *r, const struct resident_peer *peer,
                              const json_t *beat);

/* listeners.c */
json_t *ovnha_peers_listeners_to_json(const struct resident *r);
/* See table_tls.h.  The second is for a heartbeat of the active node. */
void ovnha_peers_announce_table_tls(const struct resident *r, json_t *beat);
void ovnha_peers_take_table_tls(const struct resident *r, const json_t *beat);
void ovnha_peers_take_listeners(struct resident_peer *peer, const json_t *methods);

#endif

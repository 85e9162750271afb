/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_PRIVATE_H

#include "agent/host/listeners/gate_status.h"
#include "agent/loop/loop_timer.h"
#include "agent/resident/synchronous.h"
#include "forwarder_watch.h"
#include "gate_link.h"
#include "gate_task.h"
#include "libovnha/protocol/awaited.h"
#include "libovnha/protocol/gate_coverage.h"
#include "libovnha/rules/slow_replica.h"

/* A gate that fails more often than this within a minute is not restarted again. */
#define GATE_RESTARTS_MAX 5

/* Session IDs by the index of the peer; 0 means none. */
struct gate_sessions {
    json_int_t id[OVNHA_NODES_MAX];
};

/* The arguments of gate/await, gate/track and gate/exempt. */
struct gate_orders {
    struct gate_sessions awaited, tracked, exempt;
    bool hold;
};

/* What is known through one link.  control.c resets it when the link ends. */
struct gate_connection {
    struct gate_link *link; /* NULL: not connected */
    json_t *status;         /* the last one, or NULL */
    const char *pending;    /* the command that has no reply yet, or NULL */
    ovnha_msec silent_ms;   /* for how long */
    struct gate_orders sent;
    bool has_awaited;           /* gate/await was sent */
    struct gate_sessions bound; /* the open session of each peer */
    uint64_t asked_at_stamp;    /* `settled_stamp` at the last command */
    uint64_t stamp;             /* ovnha_peers_stamp() after the last status */
    json_int_t released;        /* the epoch of the last gate/release */
    uint64_t tls_stamp;         /* of the TLS files that were sent, or 0 */
    bool tls_rejected;
    struct ovnha_repl_state announced; /* by the last gate/announce */
    uint64_t receipts;                 /* for it: a bit for each peer */
};

struct resident_gate {
    struct resident *r;
    size_t i; /* the index of the database */
    struct gate_connection connection;
    bool is_loss_logged; /* since the gate last replied */

    /* replicas.c */
    struct ovnha_slow_replicas slow;
    uint64_t sampled_stamp; /* before the last check of the server */
    uint64_t settled_stamp; /* before the last one that it answered */

    /* supervise.c */
    struct gate_task *task; /* a restart or a stop */
    ovnha_msec failed_at;   /* when it was found dead or hung; 0: it is not */
    ovnha_msec retry_at;
    ovnha_msec restarted_at[GATE_RESTARTS_MAX]; /* a ring */
    unsigned n_restarts;
    struct ovnha_err error; /* of the last restart */

    /* audit.c */
    struct gate_task *audit;
    ovnha_msec audit_at;
    json_t *findings; /* the last report, or NULL */
};

/* The gate of an asynchronous database.  Written in replica_gates.c. */
struct resident_replica_gate {
    struct resident *r;
    struct gate_task *task; /* a restart or a stop */
    ovnha_msec silent_since, retry_at;
    uint64_t sum_of_ids; /* of its sessions, which changes with each new one */
    struct ovnha_err trouble;
};

/* The default socket of a database.  Written in local_clients.c. */
struct resident_local_clients {
    struct resident *r;
    struct gate_task *task;
    ovnha_msec retry_at;
    struct forwarder_watch forwarder;
};

/* The flush before the last replica leaves.  Written in flush.c. */
struct resident_flush {
    ovnha_msec since; /* 0: none is due; otherwise the gates hold all output */
    struct gate_task *task;
    bool is_done, has_failed;
    bool keeps_replica; /* it has failed, and the removal must not follow */
};

/* Whether the installed server behaves as the gate requires.  Written in probe.c. */
struct resident_probe {
    struct gate_task *task;
    pid_t pid[OVNHA_DB_MAX]; /* the servers at the last check */
    ovnha_msec due_at;       /* 0: no probe is due */
    unsigned n_incomplete;
    struct ovnha_err problem; /* "": none */
};

struct resident_synchronous {
    size_t n_gates; /* 0: the mode is off */
    struct resident_gate gate[OVNHA_DB_MAX];
    struct resident_replica_gate replica_gate[OVNHA_DB_MAX];   /* by database */
    struct resident_local_clients local_clients[OVNHA_DB_MAX]; /* likewise */
    struct ovnha_replica_coverage replica[OVNHA_NODES_MAX];    /* written in replicas.c */
    struct ovnha_awaited awaited;
    bool is_uncommitted; /* the record, as of the last update of `awaited` */
    struct resident_flush flush;
    struct resident_probe probe;
    ovnha_msec assessed_at;
    unsigned n_exclusions;
    struct ovnha_err lost_gate; /* why one was given up in this turn, or "" */
    bool has_failed;
    bool has_attribute; /* the mode is on, or has been since this host booted */

    struct ovnha_loop_timer *timer; /* polls the gates */
    ovnha_msec polled_at;
    ovnha_msec eager_until; /* something is changing, so they are polled more often */
};

/* synchronous.c */
const char *ovnha_gate_name(const struct resident_gate *gate);
/* Flags that outlive the daemon, but not a reboot. */
bool ovnha_synchronous_get_flag(const struct resident *r, enum ovnha_state_file flag);
void ovnha_synchronous_set_flag(const struct resident *r, enum ovnha_state_file flag,
                                bool value);
bool ovnha_gate_hangs(const struct resident_gate *gate);

/* Whether the gate was started with another value of synchronous_durable, before a
 * change for which Pacemaker has not restarted it. */
bool ovnha_gate_has_wrong_mode(const struct resident_gate *gate);

void ovnha_gate_disconnect(struct resident_gate *gate);

/* replicas.c */
/* Call after each check of the servers. */
void ovnha_gate_settle_stamp(struct resident_gate *gate);
/* Call when a status has arrived. */
void ovnha_gate_take_confirmations(struct resident_gate *gate);
/* The epoch that may be released although a replica has not confirmed it, because every
 * required replica has the clients' writes in it; or 0. */
json_int_t ovnha_gate_find_release(const struct resident_gate *gate);
/* Updates the coverage from the gates' status.  Returns true if it has changed. */
bool ovnha_synchronous_assess(struct resident *r);
/* Returns false if the gate must keep the orders of an earlier daemon for now. */
bool ovnha_gate_choose_orders(const struct resident_gate *gate,
                              struct gate_orders *orders);

/* announce.c */
/* The text for gate/announce, which the caller frees; or NULL if none is due. */
char *ovnha_gate_take_announcement(struct resident_gate *gate);
/* Call when a status has arrived.  Returns true if it has a new receipt. */
bool ovnha_gate_take_receipts(struct resident_gate *gate);

/* supervise.c */
/* Whether a task may start or stop a gate now. */
bool ovnha_synchronous_may_intervene(struct resident *r);
/* Whether the server of database `i` is known not to be active. */
bool ovnha_synchronous_lacks_server(const struct resident *r, size_t i);

/* control.c */
/* Connects to the gates, and sends each one its orders or asks for its status. */
void ovnha_synchronous_poll(struct resident *r);

#endif

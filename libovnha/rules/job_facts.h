/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_JOB_FACTS_H
#define OVNHA_RULES_JOB_FACTS_H

#include <ovnha/deadline.h>
#include <ovnha/facts.h>

#include "libovnha/base/disk_wait.h"
#include "barred_sources.h"
#include "resync_rules.h"

/* The facts from which a job is planned.  This header is not installed, so they can grow.
 * The zero value of every addition must leave the released plans unchanged. */

/* What the daemon knows about the recorded active node, if that is another node. */
enum ovnha_active_state {
    OVNHA_ACTIVE_RETIRED, /* demoted, stopped or lost; or there is none */
    OVNHA_ACTIVE_UNHEARD, /* its host may be up, but its daemon does not report */
    OVNHA_ACTIVE_SERVING, /* by its daemon's last message, which may be outdated */
};

/* The replication port of another node, which is open only while that node is active. */
enum ovnha_peer_port {
    OVNHA_PEER_UNCHECKED,
    OVNHA_PEER_CLOSED,
    OVNHA_PEER_OPEN,
    OVNHA_PEER_UNREACHABLE,
};

/* The cluster's nodes, the recorded active node and the last source. */
#define OVNHA_PEER_PROBES_MAX (OVNHA_NODES_MAX + 2)

struct ovnha_forced_facts {
    bool is_manual; /* run by an administrator, not by Pacemaker */
    enum ovnha_active_state active_state;
    struct ovnha_cluster_facts cluster; /* asked if the active node's port is open */
    size_t n_probes;
    struct ovnha_peer_probe {
        char node[OVNHA_NODE_SIZE];
        enum ovnha_peer_port port;
    } probe[OVNHA_PEER_PROBES_MAX];
};

/* The result of looking for guarded instances, for an unguarded one. */
struct ovnha_guard_facts {
    char guarded[OVNHA_NODE_SIZE];  /* a node with a guarded instance, or "" */
    char promoted[OVNHA_NODE_SIZE]; /* the promoted node at the time, or "" */
    ovnha_msec expires;             /* 0: there is no result */
    bool is_new;                    /* not stored yet */
    bool timed_out;                 /* Pacemaker is there, but did not answer */
    bool in_container;
};

/* The replication state in the CIB, as far as a reinit depends on it. */
struct ovnha_reinit_state {
    bool is_known;
    bool promotion_is_complete; /* that of Pacemaker's promoted node */
    bool self_is_in_sync;
};

#define OVNHA_REINIT_ID_SIZE 37

struct ovnha_reinit_facts {
    char request[OVNHA_REINIT_ID_SIZE]; /* a UUID, or "" */
    bool has_local_state;               /* this node has stored a replication state */
    bool has_other_history;             /* ... which the active node would not replace */
    struct ovnha_reinit_state state;
};

enum ovnha_disk_state {
    OVNHA_DISK_WORKS,
    OVNHA_DISK_SLOW,   /* a server that does not respond is waiting for it */
    OVNHA_DISK_HUNG,   /* a server or the daemon is blocked on it without progress */
    OVNHA_DISK_FAILED, /* a replica cannot start its servers on it */
};

struct ovnha_disk_facts {
    enum ovnha_disk_state state;
    char path[OVNHA_DISK_PATH_SIZE]; /* a file or directory on that disk */
    int errnum;                      /* with which a failed one refuses writes */
    bool can_vote; /* ... although the replication state can be stored */
    /* For a demote or a stop: the other nodes may need a vote that cannot be stored. */
    bool blocks_promotion;
    bool can_fence; /* the daemon knows that the cluster can */
};

struct ovnha_job_facts {
    struct ovnha_facts base;
    bool synchronous;   /* a database is, and the parameters are valid */
    bool has_recovered; /* the daemon has already handled a crash in this operation */
    /* The database directory, if a mount has changed under the servers; otherwise "". */
    char moved_directory[OVNHA_ERR_SIZE];
    struct ovnha_job_db_facts {
        bool is_detached; /* the server's file is no longer at the database's path */
        bool has_reassigned_port;       /* it listens on the port of another listener */
        struct ovnha_err gate_obstacle; /* why the gate could not start, or "" */
        struct ovnha_resync_facts resync;
    } db[OVNHA_DB_MAX];
    struct ovnha_barred_sources barred;
    struct ovnha_disk_facts disk;
    struct ovnha_forced_facts promotion;
    struct ovnha_guard_facts guard;
    struct ovnha_reinit_facts reinit;
};

#endif

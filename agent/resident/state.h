/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STATE_H
#define OVNHA_AGENT_RESIDENT_STATE_H

#include <corosync/quorum.h>
#include <qb/qbloop.h>

#include <ovnha/announcement.h>
#include <ovnha/northd_watch.h>
#include <ovnha/progress.h>
#include <ovnha/recovery.h>
#include <ovnha/tail.h>
#include <ovnha/withdrawal.h>

#include "agent/base/control_server.h"
#include "agent/base/loop_timer.h"
#include "agent/cluster/cib.h"
#include "agent/cluster/group.h"
#include "agent/cluster/nodes.h"
#include "agent/cluster/placement.h"
#include "agent/cluster/publisher.h"
#include "agent/host/client_sessions.h"
#include "agent/host/compactor.h"
#include "agent/host/file_sync.h"
#include "agent/host/operation.h"
#include "agent/host/stream.h"
#include "agent/host/worker.h"
#include "agent/record/in_sync.h"
#include "agent/record/judgement.h"

/* What the resident helper knows: struct resident, at the end, and before it what each
 * part keeps for itself.  What the parts do is in resident.h. */

struct resident;

/* phase.c: what this copy is in the midst of. */
enum resident_phase {
    RESIDENT_HELD,      /* it follows no active: it has just started, or does not run */
    RESIDENT_FOLLOWING, /* a replica */
    RESIDENT_PROMOTING,
    RESIDENT_SERVING,      /* the active */
    RESIDENT_HANDING_OVER, /* the active, from the barrier of a planned move on */
    RESIDENT_RESTARTING,   /* dead servers of the active are started again in place */
    RESIDENT_LEAVING,      /* the agent stops all, and publishes that itself */
    RESIDENT_N_PHASES,
};

/* watch.c: a process whose end is waited for. */
struct resident_pin {
    pid_t pid; /* 0: none */
    int pidfd;
    pid_t missed; /* had ended already; 0: none */
};

struct resident_watch {
    struct resident_pin pin[OVNHA_DB_MAX + 1]; /* of the servers, and of northd */
    pid_t unmonitored[OVNHA_DB_MAX]; /* the server whose --monitor was ended */
    int netlink;                               /* -1: not open */
};

/* tails.c: what the active of a planned move wrote between its barrier and read-only; or
 * all that it has, where that cannot be told: a full disk takes no barrier. */
struct ovnha_tails {
    bool known;
    json_t *rows[OVNHA_DB_MAX]; /* NULL: none */
    char digest[OVNHA_DB_MAX][OVNHA_TAIL_DIGEST_SIZE];
};

/* beat.c: over what a replica replicates a database, and how far its server has read it.
 */
struct resident_stream {
    char name[OVNHA_STREAM_SIZE]; /* "": not known */
    uint64_t read;
};

struct resident_beat {
    ovnha_msec due; /* the next one */
    bool told_serving;
    bool told_lag;    /* the last one reported the lag of a replica */
    bool sampled;     /* the last sample could be taken */
    bool sessionless; /* ... and a server had no session, whatever sync-status says */
    struct resident_stream sample[OVNHA_DB_MAX];
    struct resident_stream stream[OVNHA_DB_MAX]; /* the last sample that counts */
    bool was_member;
    size_t n_members; /* of the cluster, helper or not */
    uint32_t member[OVNHA_NODES_MAX];
    struct ovnha_withdrawal withdrawal;
    char withdrawn[OVNHA_UUID_SIZE]; /* the last attachment that was; as in the file */
};

/* What another node's last beat said, and what follows from it. */
struct resident_peer_beat {
    bool serves;
    bool measures; /* it reported the lag of this node, so it may acknowledge writes */
    ovnha_msec lag_ms; /* ... as this; else 0 */
    uint64_t counter;  /* of this node's generation when the beat arrived */
    bool ineligible;   /* its servers run as replicas, and it cannot be promoted */
    struct resident_stream stream[OVNHA_DB_MAX];
    char tracked[OVNHA_DB_MAX][OVNHA_STREAM_SIZE]; /* which of them `progress` is of */
    struct ovnha_progress progress[OVNHA_DB_MAX];
    struct ovnha_backlog backlog[OVNHA_DB_MAX];
};

/* lag.c: on the active, how far a replica is behind. */
struct resident_lag {
    char entry[OVNHA_UUID_SIZE]; /* of the record, which is measured; "": none */
    char stream[OVNHA_DB_MAX][OVNHA_STREAM_SIZE]; /* the sessions of that attachment */
    struct ovnha_lag db[OVNHA_DB_MAX];
    ovnha_msec stepped_at;
    ovnha_msec detached_ms; /* how long clients were served since the attachment ended */
};

/* lag.c: on a lagging replica, the wait for a node that has more writes. */
struct resident_deferral {
    bool waits;       /* by the last verdict */
    ovnha_msec since; /* such a node is a cluster member and no node serves; or 0 */
};

#define RESIDENT_VERSION_SIZE 32

/* peer.c: what is known of the helper of another node, by its last words and its last
 * beat. */
struct resident_peer {
    uint32_t nodeid;
    struct ovnha_partner state;
    char barrier[OVNHA_UUID_SIZE];      /* it has one out: look often */
    char barrier_seen[OVNHA_UUID_SIZE]; /* the last one that its copy holds */
    struct ovnha_tails tails;           /* what came after its own */
    char completed[OVNHA_UUID_SIZE];    /* the last one whose tails it holds, too */
    struct ovnha_report report;
    char version[RESIDENT_VERSION_SIZE]; /* of its helper; "": one that does not say */
    bool looked;                         /* it knows what its copy holds */
    bool stopped;    /* its last words: nobody runs its copy any more */
    bool unwritable; /* its disk is full, or the like */
    bool offered;    /* its score lets Pacemaker promote it */
    struct resident_peer_beat beat;
    struct resident_lag lag;
};

/* nodes.c: a child looks the nodes of the cluster up (node_lookup.h), for this helper and
 * for the agent. */
struct resident_nodes {
    struct ovnha_loop_timer *timer;
    struct ovnha_child child;
};

/* placement.c: where copies may run and be promoted. */
struct resident_placement {
    struct ovnha_placement possible; /* by the configuration, whoever is there */
    bool barred;                     /* a rule keeps this copy from being promoted */
    struct ovnha_child child;
    bool asks_whether_barred; /* what that child finds out; else what is possible */
    ovnha_msec due;
};

/* policy.c: what the cluster's configuration says. */
struct resident_policy {
    bool unmanaged;     /* nobody is promoted here; when it was last read */
    ovnha_msec due;     /* the next reading */
    uint64_t saved_version; /* of the CIB file at that reading; 0: not known */
    char no_quorum[32]; /* no-quorum-policy; "" is its default, stop */
    char former_active[OVNHA_NODE_SIZE]; /* of the agent that comes with OVN */
};

/* files.c: the database files are synced and noted by a child, and compacted after a
 * resync. */
struct resident_files {
    struct ovnha_file_sync *sync;
    struct ovnha_file_synced synced[OVNHA_DB_MAX]; /* as it was last logged */
    struct ovnha_compactor compactor;
    char compacting[OVNHA_UUID_SIZE];              /* the attachment that it is for */
    char compacted[OVNHA_DB_MAX][OVNHA_UUID_SIZE]; /* the last attachment done */
    uint64_t compacted_size[OVNHA_DB_MAX];
    ovnha_msec wanted_at[OVNHA_DB_MAX]; /* since then a compaction is; or 0 */
    unsigned n_compacted[OVNHA_DB_MAX];
    ovnha_msec compact_again_at; /* after a failure; or 0 */
    struct ovnha_scrub *scrub;
    struct resident_repair {
        pid_t pid;         /* the server, and ... */
        ovnha_msec since;  /* ... since when its file has shown no trouble; or 0 */
        bool is_trusted;   /* it was not started on a bad file */
        bool is_requested; /* whatever the scrubber finds */
        bool is_running;
        ovnha_msec again_at;
    } repair[OVNHA_DB_MAX];
    bool accept_when_repaired;
    size_t compacted_offline; /* 1 + the database that ovsdb-tool rewrote, or 0 */
    char ban[OVNHA_ERR_SIZE]; /* damage that a server was started on, or "" */
};

/* attributes.c: node attributes for people, ovnha-RESOURCE-*. */
enum resident_attribute {
    RESIDENT_IN_SYNC,
    RESIDENT_AWAITS,
    RESIDENT_SET_ASIDE,
    RESIDENT_CERTIFICATE,
    RESIDENT_N_ATTRIBUTES,
};

struct resident_attributes {
    struct ovnha_announcement value[RESIDENT_N_ATTRIBUTES];
    struct ovnha_child child; /* writes ... */
    enum resident_attribute writing;
    size_t n_awaited; /* by the last verdict */
    char awaited[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];
    size_t set_aside; /* copies that nobody has salvaged; counted again then */
    ovnha_msec count_at;
};

/* When this node's first certificate ends. */
struct resident_certificate {
    bool known;    /* there is one */
    char ends[32]; /* "2026-12-31 23:59:59Z"; "": not soon */
    ovnha_msec due;
    uint64_t stamp;           /* of the files, when they were last read */
    struct ovnha_child child; /* asks openssl */
};

/* aside.c: copies that were overwritten. */
struct resident_aside {
    pid_t settling; /* a child; 0: none is at it */
    ovnha_msec settle_at;
};

/* clients.c: clients that hold a session hear of a failover. */
struct resident_clients {
    /* Of their own: helpers of 0.1.0 take every message of the other group for a node's
     * state.  NULL: not joined. */
    struct ovnha_group *group;
    struct ovnha_loop_timer *timer; /* of the waking */
    json_t *told;                   /* this active's list; NULL: the others lack it */
    ovnha_msec listed_at;
    uint64_t accepted; /* client_sessions.h; of that list */
    size_t n_heard;
    struct ovnha_client *heard;   /* the list of the active before this one */
    int step;                     /* of waking these; 0: it has not begun */
    size_t at_once;               /* in each step */
    uint32_t queue[OVNHA_DB_MAX]; /* the sockets whose queues were seen to */
    uint32_t privileged_queue[OVNHA_DB_MAX];
    bool crowded;                 /* one of these stays short */
    ovnha_msec awaited; /* since when the servers should listen, and do not; or 0 */
};

#define RESIDENT_WAITERS_MAX 32
#define RESIDENT_WHERE_SIZE  2048 /* three names, and an address of each database */

/* where.c: who waits for another active, or another address. */
struct resident_where {
    size_t n_waiters;
    struct resident_waiter {
        struct ovnha_request *request;
        char known[RESIDENT_WHERE_SIZE]; /* what it was told last */
    } waiter[RESIDENT_WAITERS_MAX];
};

#define RESIDENT_INQUIRERS_MAX 16

/* inquiry.c: how all nodes are; one question at a time, for whoever asks meanwhile. */
struct resident_inquiry {
    int64_t number;  /* of the last question */
    json_t *answers; /* by node; NULL: none is awaited */
    json_t *judged;  /* as this node judges itself */
    size_t n_requests;
    struct ovnha_request *request[RESIDENT_INQUIRERS_MAX];
    qb_loop_timer_handle timer;
    json_t *given; /* this node's last answer, and ... */
    ovnha_msec given_at;
};

/* handover.c: a planned move. */
struct resident_handover {
    char barrier[OVNHA_UUID_SIZE]; /* ours; "": none is out */
    ovnha_msec barrier_ends_at;
    unsigned n_barriers;                /* of this switchover */
    bool barrier_is_out;                /* it is in every database */
    off_t barrier_from[OVNHA_DB_MAX];   /* no byte of a file before that is of it */
    struct ovnha_request *at_barrier;   /* answered when all in sync hold it */
    char barrier_seen[OVNHA_UUID_SIZE]; /* the last that our copy holds */
    struct ovnha_tails tails;           /* what came after ours */
    struct ovnha_request *handing_over; /* answered when that is recorded */
    bool tails_unread;                  /* a server that turned read-only is busy */
    ovnha_msec hand_over_at;            /* ... without who is not complete by then */
    ovnha_msec compare_at;              /* all rows with another's, not before */
    ovnha_msec record_again_at;         /* not before, when that has failed */
    char completed[OVNHA_UUID_SIZE];    /* the last one whose tails our copy holds */
    char completed_in[OVNHA_UUID_SIZE]; /* the generation of which our copy has all that
                                         * will ever be, seen in its handover */
};

/* job.c: the one thing that the helper has in hand. */
enum resident_job_kind {
    RESIDENT_IDLE,
    RESIDENT_OPERATION, /* for whoever has called the OCF program */
    RESIDENT_RESTART,   /* dead servers of the active, in place */
    RESIDENT_NORTHD,    /* ovn-northd is put right */
    RESIDENT_FOLLOW,    /* this replica turns to the active, or to another link */
};

/* Told when it is over, and another one may begin; may be NULL. */
typedef void resident_job_over(struct resident *r,
                               const struct ovnha_operation *operation);

struct resident_job {
    enum resident_job_kind kind;
    struct ovnha_operation *operation; /* shared with the workers */
    json_t *environment;               /* of the OCF program; NULL: this helper's own */
    resident_job_over *over;
    bool is_cancelled; /* ... for something else: what it has begun is being undone */
    struct ovnha_worker worker;
    bool has_turn;                   /* the helper: the worker waits for it */
    struct ovnha_request *recording; /* the part that is about the record */
    ovnha_msec recorded_by;          /* ... until then */
    pid_t aborted; /* a worker that was, and has not ended yet; 0: none */
};

/* calls.c: what Pacemaker calls for. */
#define RESIDENT_CALLS_MAX 8 /* Pacemaker's one, and some people's */

struct resident_call {
    struct ovnha_request *request;
    json_t *environment; /* of the OCF program */
    struct ovnha_operation operation;
    ovnha_msec patience; /* until then what is under way is waited for */
};

struct resident_calls {
    size_t n;
    struct resident_call *call[RESIDENT_CALLS_MAX]; /* the first is under way, or next */
    bool is_stopping; /* the OCF program stops all by itself: nothing is begun any more */
};

/* score.c: the promotion score. */
struct resident_score {
    struct ovnha_publisher publisher;
    bool known; /* what was published last, and nobody else has since */
    int published;
    char generation[OVNHA_UUID_SIZE]; /* the record's, and ... */
    ovnha_msec moved_at;              /* ... when it was first heard of */
    ovnha_msec again_at;              /* it is published again then; 0: never */
    bool relief;            /* another copy could take over from one that cannot write */
    ovnha_msec relief_due;  /* ... which is asked again then */
    ovnha_msec gave_way_at; /* nobody has served since then; 0: somebody does */
    ovnha_msec stay_until;  /* ... so this copy does not give way before */
    ovnha_msec demoted_at;  /* since when the record's active is a backup; 0: it is not */
};

/* restart.c: a server of the active has died. */
struct resident_restart {
    bool served; /* the copy was whole and open, and no death was dealt with since */
    ovnha_msec near_until; /* one may be about to be seen, and is waited for; 0: none */
    bool put_off; /* the last death is to be dealt with later, and that was logged */
    struct ovnha_restarts past;
};

/* The active has turned read-only for want of quorum. */
struct resident_resume {
    bool awaits_quorum;       /* that is why this copy is read-only */
    bool under_way;           /* it is being promoted again */
    ovnha_msec quorate_since; /* 0: there is no quorum yet */
};

/* northd.c: ovn-northd, as it was left by an operation. */
struct resident_northd {
    struct ovnha_northd_tries tries;
    pid_t pid;   /* 0: it does not run */
    bool asking; /* over `fd` */
    int fd;
    struct ovnha_json_stream *answer; /* as far as it has come, while it is asked */
    bool unanswered;
    ovnha_msec ask_at;
    enum ovnha_northd_status status; /* what it said last */
    ovnha_msec said_at;              /* ... or it was found, and has said nothing yet */
    ovnha_msec right_at;             /* when that was last what it is to be */
    ovnha_msec hands_off_until;      /* it was not managed when that was asked last */
    struct ovnha_northd_pulse pulse;
    struct ovnha_northd_cost cost;
};

/* exit.c: the helper's end. */
struct resident_exit {
    struct ovnha_request *request; /* answered when the record can do without us */
    ovnha_msec at;                 /* ... or then at the latest */
    bool leaving;                  /* it is told that this copy stops in order */
};

struct resident {
    qb_loop_t *loop;
    struct ovnha_loop_timer *timer; /* of the turns */
    enum resident_phase phase;      /* as it was last logged */
    bool woken;                     /* a look is due at once */
    ovnha_msec stirred_at;          /* when something last happened, or was awaited */
    struct ovnha_context context;
    int lock; /* helper_lock.h */
    struct ovnha_control_server *server;
    struct ovnha_group *group;
    struct ovnha_cib *cib;
    quorum_handle_t quorum;
    struct ovnha_ring *ring;
    enum ovnha_tristate quorate;
    bool without_corosync; /* it is gone; so is this helper, once its copy is read-only */

    /* Each union is one record, with its members (`full`) or without: most parts need to
     * know nothing of these. */
    union {
        struct ovnha_record record; /* the newest obeyed; as in the file */
        struct ovnha_full_record full;
    };
    char id[OVNHA_UUID_SIZE];               /* this node's, as a member of records */
    char unreadable[OVNHA_UNREADABLE_SIZE]; /* that file, when it is there and cannot be
                                             * understood; else "" */
    bool unkept;                            /* nor can a new one be written there */
    union {
        struct ovnha_record shared; /* the CIB's when it was last read */
        struct ovnha_full_record shared_full;
    };
    bool unshared;       /* the CIB may lack a record of ours */
    ovnha_msec share_at; /* then: not before */
    union {
        struct ovnha_record promotion; /* what the last promotion recorded; or none */
        struct ovnha_full_record promotion_full;
    };
    struct ovnha_request *promoting; /* answered when enough keep promotion_full */
    ovnha_msec unrecorded; /* no record can say since then who is out of sync; or 0 */
    ovnha_msec attempt_since; /* since when an attempt is stale; or 0 */
    ovnha_msec recheck_at;    /* when the active compares the CIB's record again */
    int recheck_ms;
    struct ovnha_final_state *final_state;
    ovnha_msec abandoned;  /* since when too few members keep the record; or 0 */

    ovnha_msec looked_at;
    struct ovnha_facts facts; /* of that look */
    struct ovnha_stall stall[OVNHA_DB_MAX];
    enum ovnha_stall_verdict stalled[OVNHA_DB_MAX]; /* as it was last logged */
    bool marks_known;
    struct ovnha_copy_marks marks[OVNHA_DB_MAX];
    uint64_t marks_stamp[OVNHA_DB_MAX]; /* of each file just before its marks were read */
    ovnha_msec marks_due; /* when they are read even if no file has changed */
    bool content_known; /* the next two are; they are read while there is no record */
    bool populated;
    char content[OVNHA_CONTENT_SIZE];
    char attachment[OVNHA_UUID_SIZE]; /* "": not attached */
    char attached_to[OVNHA_NODE_SIZE];
    ovnha_msec attached_at;
    struct ovnha_attachments attachments;
    bool confirmed;     /* our token of this attachment was read back */
    bool lived_through; /* in sync and quorate ever since: it need not hear the others */
    bool unbroken;      /* no power loss since the copy was confirmed, or opened */
    bool replaced;      /* a file is not the one that this node held */
    struct ovnha_judgement_facts judgement; /* room for it, half a megabyte */
    bool candidate; /* it can be promoted and is not lagging: lagging nodes give way, and
                       if it is `unbroken`, so do those that lost power */
    bool barred;    /* a ban, a rule or maintenance keeps this node from being promoted */
    ovnha_msec barred_due; /* when that is read again */
    bool ineligible;       /* it cannot be promoted: lagging nodes need not wait for it */
    bool told_serving;
    bool served;  /* this node did, when all its servers last said what they are */
    bool stopped; /* nobody runs this copy any more, and the helper goes, too */

    ovnha_msec settled_at; /* when the group had time to speak up; or 0 */
    struct ovnha_cluster_nodes configured;
    struct resident_nodes nodes; /* ... are kept up to date by it */
    ovnha_msec nodes_due;        /* when a member may be seen to have been removed */
    struct resident_placement placement;
    size_t n_peers;
    struct resident_peer peer[OVNHA_NODES_MAX];

    struct resident_watch watch;
    struct resident_policy policy;
    struct resident_beat beat;
    struct resident_deferral deferral;
    struct resident_handover handover;
    struct resident_job job;
    struct resident_calls calls;
    struct resident_restart restart;
    struct resident_resume resume;
    struct resident_northd northd;
    ovnha_msec loads_since;   /* this replica waits to load; 0: it does not */
    ovnha_msec reconnected_for; /* score.moved_at of the last generation seen to */
    ovnha_msec lacking_since; /* it gets nothing from the active that is there; or 0 */
    struct resident_clients clients;
    struct resident_aside aside;
    struct resident_files files;
    struct resident_score score;
    struct resident_attributes attributes;
    struct resident_certificate certificate;
    struct resident_exit exit;
    struct resident_inquiry inquiry;
    struct resident_where where;
    json_t *change; /* when and why this node was promoted last; NULL: not known */

    /* Private to their modules; NULL until they are needed. */
    struct ovnha_verify *verify;
    struct ovnha_divergence *divergence;
    struct ovnha_role_history *role_history;
};

#endif

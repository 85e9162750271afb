/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_LIVENESS_H
#define OVNHA_PROTOCOL_LIVENESS_H

#include <stdint.h>

#include <ovnha/facts.h>

#include "repl_state.h"

/* What is known of another node: whether it is running, off or unknown, and why.
 *
 * A node is *off* if its instance has ended since it was last heard.  If it starts again,
 * it cannot be promoted without the reports of the other nodes, so they may commit a
 * revision without it (majority.h).
 *
 * Only an event changes this knowledge.  Pacemaker's status section and its fencing
 * history can supply such an event, but ordinary commands rewrite both.  An entry that
 * disappears from them therefore changes nothing, and an entry that existed while the
 * node was running proves nothing. */

enum ovnha_liveness {
    OVNHA_LIVENESS_UNKNOWN,
    OVNHA_LIVENESS_RUNNING,
    OVNHA_LIVENESS_OFF,
};

enum ovnha_evidence {
    /* Unknown. */
    OVNHA_EVIDENCE_NONE,          /* it has not been heard since this host booted */
    OVNHA_EVIDENCE_SILENT,        /* it may have run since it was last heard */
    OVNHA_EVIDENCE_UNREACHABLE,   /* its daemon was running when its node was lost */
    OVNHA_EVIDENCE_DAEMON_EXITED, /* its daemon ended, but its servers may run */
    OVNHA_EVIDENCE_UNSUPPORTED,   /* its daemon was too old when it was last heard */
    OVNHA_EVIDENCE_LEFT_SERVING,  /* its cluster was stopped, and with it its watchdog */
    OVNHA_EVIDENCE_FALSE_FENCING, /* it was declared fenced, but answered or had left so
                                   */
    /* Running. */
    OVNHA_EVIDENCE_HEARD,
    /* Off, until it may be running again. */
    OVNHA_EVIDENCE_FENCED,
    OVNHA_EVIDENCE_STOP_REPORTED, /* by its daemon */
    OVNHA_EVIDENCE_STOP_RECORDED, /* by Pacemaker, from a stop or a probe on that node */
    OVNHA_EVIDENCE_LEFT_CLUSTER,  /* a replica's daemon ended with its cluster */
    /* Off, for as long as the configuration says so.  These come last, and are never
     * part of the knowledge. */
    OVNHA_EVIDENCE_REMOVED,
    OVNHA_EVIDENCE_ASSUMED,  /* it is absent, and Pacemaker does not fence it */
    OVNHA_EVIDENCE_OUTVOTED, /* it is absent, and will be fenced later (witness.h) */
    OVNHA_N_EVIDENCES
};

/* A node in Pacemaker's status section. */
enum ovnha_node_entry {
    OVNHA_NODE_UNSEEN,    /* it has not joined, or its entry was deleted */
    OVNHA_NODE_EXPECTED,  /* it has joined, and has announced no shutdown */
    OVNHA_NODE_SHUT_DOWN, /* Pacemaker has stopped there; resources may still run */
    OVNHA_NODE_RESET,     /* down, and without a history section, as after fencing */
};

/* What one read of the CIB shows of a node.  The ID of a result is never 0, and differs
 * from those of other results. */
struct ovnha_node_status {
    enum ovnha_node_entry entry;
    uint32_t stop;       /* its last result, if that found or left the instance down */
    bool is_started;     /* it has a last result of another kind */
    int64_t result_time; /* of that result, by the node's own clock; 0 if unknown */
    bool is_offline;     /* it is no member */
    bool lacks_fencing;  /* stonith-enabled is false */
    bool lacks_boot_fencing; /* startup-fencing is false */
    bool has_watchdog;       /* a fencing can succeed because a time has passed */
};

/* After a node's name, the key with which a list of fencings marks a confirmation. */
#define OVNHA_CONFIRMED_SUFFIX " confirmed"

/* All zero is a node of which nothing is known. */
struct ovnha_node_knowledge {
    /* These members outlast the daemon, until the host reboots. */
    enum ovnha_evidence evidence;
    uint32_t spent_stop, spent_fencing; /* results that preceded a sign of life */
    int64_t spent_time;                 /* that of its last result before that sign */
    char recorded_as[OVNHA_UUID_SIZE];  /* its last generation or token in the record */

    /* These end with the daemon. */
    struct ovnha_node_status status; /* as last read */
    uint32_t fencing;                /* the ID of its fencing results, as last read */
    bool is_confirmed;               /* the last of them is an administrator's word */
    bool knows_fencing;              /* they were read after it was first heard */
};

/* Events. */

/* Its daemon has sent its state. */
void ovnha_liveness_heard(struct ovnha_node_knowledge *node, bool has_stopped);

/* Its daemon has a version that cannot run beside this one.  Being off is a promise about
 * what a node does when it starts again, so such a node is unknown until a supported
 * daemon is heard there, or until it is removed from the cluster. */
void ovnha_liveness_refused(struct ovnha_node_knowledge *node);

/* Its daemon has left the group.  `has_exited` if Corosync on that node reported it. */
void ovnha_liveness_lost(struct ovnha_node_knowledge *node, bool has_exited);

/* The CIB was read, after the node was lost and its fencing results were read.
 * `is_member` is unknown if the membership has changed since the read began.  `is_active`
 * if the replication state names the node as active. */
void ovnha_liveness_status_read(struct ovnha_node_knowledge *node,
                                const struct ovnha_node_status *status,
                                enum ovnha_tristate is_member, bool is_active);

/* The CIB cannot be read.  It may be that of a new Pacemaker when it returns. */
void ovnha_liveness_status_failed(struct ovnha_node_knowledge *node);

/* The fencer's history was read.  `fencing` is 0 if it has no success for the node. */
void ovnha_liveness_fencing_read(struct ovnha_node_knowledge *node, uint32_t fencing);

/* The last success in that history is a confirmation, or is not. */
void ovnha_liveness_confirmation_read(struct ovnha_node_knowledge *node,
                                      bool is_confirmed);

/* A probe of the recorded active node's servers has begun and ended since the evidence
 * last changed.  It found a server, or the host has refused its connections. */
void ovnha_liveness_answered(struct ovnha_node_knowledge *node);
void ovnha_liveness_found_closed(struct ovnha_node_knowledge *node);

/* This node's replication state is `record`.  It may not have changed. */
void ovnha_liveness_record_stored(struct ovnha_node_knowledge *node, const char *name,
                                  const struct ovnha_repl_state *record);

/* This node's daemon has been replaced, and has missed any events in between. */
void ovnha_liveness_daemon_restarted(struct ovnha_node_knowledge *node);

/* Questions. */

/* Whether the fencer's history could add to the knowledge. */
bool ovnha_liveness_wants_fencing(const struct ovnha_node_knowledge *node);

/* The node in Corosync at present. */
struct ovnha_node_membership {
    bool is_removed;  /* it is not in the node list */
    bool is_absent;   /* it is no member, and the CIB was read since that changed */
    bool is_outvoted; /* this node has the witness, and the site follows the quorum */
};

enum ovnha_evidence ovnha_liveness_judge(const struct ovnha_node_knowledge *node,
                                         const struct ovnha_node_membership *membership);

enum ovnha_liveness ovnha_evidence_liveness(enum ovnha_evidence evidence);

/* Whether the node is off by more than an assumption.  Until it is fenced, an absent
 * node may be running in another partition. */
bool ovnha_evidence_is_final(enum ovnha_evidence evidence);

/* A fixed word for files, and the end of a sentence that begins with the node's name. */
const char *ovnha_evidence_name(enum ovnha_evidence evidence);
const char *ovnha_evidence_text(enum ovnha_evidence evidence);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_DUTY_H
#define OVNHA_PROTOCOL_DUTY_H

#include "liveness.h"
#include "repl_state.h"

/* What the active node must do to keep the record accurate.  The daemon performs the most
 * urgent duty, and then asks for the next one. */

/* Another node, from its daemon's last report and from the cluster. */
struct ovnha_partner {
    char node[OVNHA_NODE_SIZE];
    char id[OVNHA_UUID_SIZE];         /* "": unknown */
    bool present;                     /* its daemon is in the group */
    bool blank;                       /* ... and has no record of this history */
    bool leaves;                      /* it is stopping cleanly, or has done so */
    bool has_failed_disk;             /* it can store no record until that is repaired */
    bool removed;                     /* absent, and no longer in the cluster */
    enum ovnha_evidence evidence;     /* whether it is off, and why */
    char attachment[OVNHA_UUID_SIZE]; /* its replication session, or "" */
    char token[OVNHA_UUID_SIZE];      /* the last token written for it */
    char confirmed[OVNHA_UUID_SIZE];  /* the token that it has read back */
    bool late;                        /* it has not read the replication stream in time */
    bool slow;                        /* it is seconds behind, but may not be late yet */
    bool within_lag;                  /* its lag is known, and below max_lag */
    bool may_be_awaited;              /* by a gate while it lags: it has kept its power */
    bool provisional; /* it is lagging only in case this node's promotion fails */
    struct ovnha_repl_state kept; /* its record, as last reported */
    struct {
        char generation[OVNHA_UUID_SIZE];
        uint64_t revision;
    } removal; /* a record without it, for which it has given up its standing */
};

/* A daemon that outlives its instance still votes. */
static inline bool ovnha_partner_is_off(const struct ovnha_partner *partner)
{
    return !partner->present &&
           ovnha_evidence_liveness(partner->evidence) == OVNHA_LIVENESS_OFF;
}

/* What the gates report about a replica in synchronous mode (awaited.h). */
enum ovnha_gate_coverage {
    OVNHA_GATE_UNCOVERED, /* it may lack an acknowledged write, or is not awaited */
    OVNHA_GATE_COVERED,   /* every gate awaits it, and it has caught up */
    OVNHA_GATE_STALLED,   /* clients are waiting for it in vain */
};

struct ovnha_duty_facts {
    char self[OVNHA_NODE_SIZE];
    char id[OVNHA_UUID_SIZE];
    bool serving;          /* this node serves the record's generation */
    bool silent;           /* it was serving, but one server does not respond */
    bool has_acknowledged; /* without a gate, although its promotion is incomplete */
    enum ovnha_tristate quorate;
    bool synchronous; /* a database is synchronous */
    bool strict;      /* ... and its clients wait until a replica is in sync */
    enum ovnha_gate_coverage coverage[OVNHA_NODES_MAX]; /* of each partner, if so */
    bool is_impeded[OVNHA_NODES_MAX];  /* that partner could not take over */
    bool has_receipt[OVNHA_NODES_MAX]; /* from it, for `record` (announcement.h) */
    struct ovnha_voters configured;    /* all nodes: the voters in format 1 */
    struct ovnha_voters candidates;    /* those that can run the resource */
    struct ovnha_repl_state record;
    size_t n_partners;
    const struct ovnha_partner *partner[OVNHA_NODES_MAX];
};

enum ovnha_duty_kind {
    OVNHA_DUTY_NOTHING,
    OVNHA_DUTY_LEAVE,        /* remove `node` from the in-sync set */
    OVNHA_DUTY_WRITE_TOKEN,  /* write the token of `node` to every database */
    OVNHA_DUTY_JOIN,         /* add `node` to the in-sync set */
    OVNHA_DUTY_SETTLE,       /* complete the pending changes */
    OVNHA_DUTY_ADMIT,        /* add `node` to the voters */
    OVNHA_DUTY_DISMISS,      /* remove `node` from the voters */
    OVNHA_DUTY_NAME_MEMBERS, /* change to format 2: all voter IDs are known */
    OVNHA_DUTY_LAG,          /* mark `node` as lagging (lag.h) */
};

struct ovnha_duty {
    enum ovnha_duty_kind kind;
    char node[OVNHA_NODE_SIZE];
    char attachment[OVNHA_UUID_SIZE];
    bool can_wait;  /* no acknowledged write depends on when the CIB gets it */
    bool is_urgent; /* it depends on no report, and clients may be waiting for it */
    bool precedes_removal; /* another replica is lost, and leaves after this duty */
};

struct ovnha_duty ovnha_next_duty(const struct ovnha_duty_facts *facts);

/* Computes the next revision.  Returns false if the duty does not change the record. */
bool ovnha_duty_fulfil(const struct ovnha_duty_facts *facts,
                       const struct ovnha_duty *duty, struct ovnha_repl_state *fresh);

/* Whether enough voters store the record (majority.h), in both sets during a change.  A
 * record is also committed if no peer is present and only this node is in sync, because
 * no other node can then be promoted. */
bool ovnha_repl_is_committed(const struct ovnha_duty_facts *facts);

/* Whether fewer than half of the voters store the record.  `why` gets the numbers. */
bool ovnha_repl_is_abandoned(const struct ovnha_duty_facts *facts,
                             char why[OVNHA_ERR_SIZE]);

/* Whether so many voters are off that the record cannot be committed until one starts. */
bool ovnha_repl_lacks_voters(const struct ovnha_duty_facts *facts);

const char *ovnha_duty_to_str(enum ovnha_duty_kind kind);

#endif

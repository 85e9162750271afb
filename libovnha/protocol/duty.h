/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_DUTY_H
#define OVNHA_PROTOCOL_DUTY_H

#include "repl_state.h"

/* What the active has to do for the record, given what the other nodes have said: a pure
 * function that names one thing at a time, the most urgent first.  The resident helper
 * does it and asks again. */

/* Another node: what its helper said last, and what the cluster says of it. */
struct ovnha_partner {
    char node[OVNHA_NODE_SIZE];
    char id[OVNHA_UUID_SIZE]; /* "": not known; one that is present knows format 1 only */
    bool present;             /* its helper is in the group */
    bool blank;               /* ... and has no record that it could lose */
    bool off;                 /* absent, and known to be off */
    bool went;                /* ... because it was fenced, or went in order */
    bool leaves;  /* it stops in order: it waits for the record to do without it,
                   * or has gone since */
    bool removed; /* absent, and no node of this cluster any more */
    char attachment[OVNHA_UUID_SIZE]; /* it replicates from us since then; "" not */
    char token[OVNHA_UUID_SIZE];      /* the attachment whose token is in our data */
    char confirmed[OVNHA_UUID_SIZE];  /* the token it has read back from its own */
    bool late;                        /* it has not read in time what we sent it */
    bool slow;                        /* it is seconds behind, but may not be late yet */
    bool within_lag;                  /* its lag is known, and below max_lag */
    struct ovnha_repl_state kept;     /* by its last words: a file outlives its helper */
};

struct ovnha_duty_facts {
    char self[OVNHA_NODE_SIZE];
    char id[OVNHA_UUID_SIZE];
    bool serving;   /* this node is the active of the record's generation */
    bool silent;    /* ... by the last that all its servers said; one says nothing now */
    bool may_write; /* it was promoted, and one of its servers at least may take writes */
    enum ovnha_tristate quorate;
    bool serve_without_quorum;      /* no-quorum-policy freeze; or it is not managed */
    struct ovnha_voters configured; /* all nodes: the members by format 1 */
    struct ovnha_voters candidates; /* those of them that may have a copy */
    struct ovnha_repl_state record;
    size_t n_partners;
    const struct ovnha_partner *partner[OVNHA_NODES_MAX];
};

enum ovnha_duty_kind {
    OVNHA_DUTY_NOTHING,
    OVNHA_DUTY_STOP_SERVING,   /* turn read-only: quorum is lost */
    OVNHA_DUTY_LEAVE,          /* node: record that it is out of sync */
    OVNHA_DUTY_WRITE_TOKEN,    /* node, attachment: into every database */
    OVNHA_DUTY_JOIN,           /* node, attachment: record that it is in sync */
    OVNHA_DUTY_SETTLE,         /* record that nobody is leaving any more */
    OVNHA_DUTY_ADMIT,          /* node: record that it is a member */
    OVNHA_DUTY_DISMISS,        /* node: record that it is none any more */
    OVNHA_DUTY_NAME_MEMBERS,   /* all helpers know format 2: write it from now on */
    OVNHA_DUTY_FORGET_MEMBERS, /* one knows format 1 only: go back to that */
    OVNHA_DUTY_LAG,            /* node: record that it is lagging (lag.h) */
};

struct ovnha_duty {
    enum ovnha_duty_kind kind;
    char node[OVNHA_NODE_SIZE];
    char attachment[OVNHA_UUID_SIZE];
    bool can_wait; /* no acknowledged write depends on when the CIB gets it */
};

struct ovnha_duty ovnha_next_duty(const struct ovnha_duty_facts *facts);

/* The record that a duty leads to: false for one that is not about the record. */
bool ovnha_duty_fulfil(const struct ovnha_duty_facts *facts,
                       const struct ovnha_duty *duty, struct ovnha_repl_state *fresh);

/* Whether the record counts (majority.h), by the members and by those before a change. It
 * does, too, when nobody else is there and it leaves nobody but this node in sync: nobody
 * else could be promoted then, whatever he keeps. */
bool ovnha_repl_is_committed(const struct ovnha_duty_facts *facts);

/* Fewer than half of the members keep it.  "1 of 3 members keeps ...", without a full
 * stop, says so. */
bool ovnha_repl_is_abandoned(const struct ovnha_duty_facts *facts,
                             char why[OVNHA_ERR_SIZE]);

const char *ovnha_duty_to_str(enum ovnha_duty_kind kind);

#endif

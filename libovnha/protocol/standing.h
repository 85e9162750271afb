/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_STANDING_H
#define OVNHA_PROTOCOL_STANDING_H

/* A node's standing: what it knows about whether it has every write.
 *
 * The replication state names the nodes that may be promoted.  The standing adds what
 * only the node itself can know: whether it has lost writes since then, and whether the
 * other nodes can have removed it without its vote.
 *
 * Each state holds until the host loses power, so it is stored in the runtime directory.
 * The daemon stores ovnha_standing_stored() before it sends any report.  A claim is given
 * up by removing a file there, which needs neither a disk nor space. */

enum ovnha_standing {
    OVNHA_STANDING_UNPROVEN,  /* its host has booted, or a resync has begun */
    OVNHA_STANDING_TORN,      /* it has kept its power, but a file had a torn end */
    OVNHA_STANDING_INTACT,    /* it has lost nothing, but may have been removed */
    OVNHA_STANDING_UNWATCHED, /* it was current when its last daemon ended */
    OVNHA_STANDING_BEHIND,    /* it is listed, but may lack writes (withdrawal.h) */
    OVNHA_STANDING_CURRENT,   /* it is listed, and would have heard of a removal */
    OVNHA_N_STANDINGS
};

enum ovnha_standing_event {
    OVNHA_ON_RESYNC,        /* it has connected while it is not listed */
    OVNHA_ON_OTHER_HISTORY, /* another node serves one (dispute.h) */
    OVNHA_ON_TOKEN_READ,    /* from every database */
    OVNHA_ON_LISTED,        /* with that token, in the active node's latest report */
    OVNHA_ON_SERVING,
    OVNHA_ON_LAG_EXCEEDED,
    OVNHA_ON_LAG_ENDED,
    OVNHA_ON_REMOVAL_HEARD, /* whether or not it could save that revision */
    OVNHA_ON_QUORUM_LOST,
    OVNHA_ON_STOP,      /* of its instance */
    OVNHA_ON_LONE_STOP, /* the same, as Corosync's only member */
    /* The result of ovnha_standing_judge_gap(). */
    OVNHA_ON_GAP_HARMLESS,
    OVNHA_ON_GAP_DOUBTFUL,
    OVNHA_N_STANDING_EVENTS
};

enum ovnha_standing ovnha_standing_next(enum ovnha_standing standing,
                                        enum ovnha_standing_event event);

/* What a state claims.  Each claim is one file. */
enum ovnha_standing_claim {
    OVNHA_CLAIM_POWER = 1U << 0U,   /* the host has kept its power since it was in sync */
    OVNHA_CLAIM_FILES = 1U << 1U,   /* its files have lost no write since then */
    OVNHA_CLAIM_LISTING = 1U << 2U, /* it has heard of no removal */
};

/* The claims that must be stored, and no others, before the node reports anything. */
unsigned ovnha_standing_stored(enum ovnha_standing standing);

/* The state of a daemon that starts, and finds these claims. */
enum ovnha_standing ovnha_standing_recall(unsigned claims);

/* The time from the end of one daemon to the first membership that the next one sees. */
struct ovnha_standing_gap {
    bool is_quorate;
    bool is_alone;        /* in Corosync's membership */
    bool has_same_server; /* at least one server process has run throughout */
    bool has_same_ring;   /* so Corosync's membership has not changed */
    bool is_replacement;  /* one Pacemaker operation ended that daemon and started this */
};

enum ovnha_standing_event ovnha_standing_judge_gap(const struct ovnha_standing_gap *gap);

/* Whether the node needs no other node's report to know the newest replication state. */
bool ovnha_standing_knows_newest(enum ovnha_standing standing);

const char *ovnha_standing_name(enum ovnha_standing standing);

#endif

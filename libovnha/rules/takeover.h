/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_TAKEOVER_H
#define OVNHA_RULES_TAKEOVER_H

#include <ovnha/deadline.h>
#include <ovnha/facts.h>

#include "service_search.h"

/* The one rule for who gives way, and to whom.  Each node has a set of impediments, and a
 * table in takeover.c states their effects.  The rule only lowers the score that the
 * protocol allows, so it permits no promotion. */

#define OVNHA_SCORE_UPGRADED    45
#define OVNHA_SCORE_NO_PATH     42 /* above a node that lacks writes, or that was tried */
#define OVNHA_SCORE_BEHIND      40
#define OVNHA_SCORE_TRIED       20
#define OVNHA_SCORE_LAST_CHOICE 10

/* A caller leaves out those that it cannot observe. */
enum ovnha_impediment {
    OVNHA_NO_IMPEDIMENT = 0,

    /* The cluster. */
    OVNHA_IS_ABSENT = 1 << 0,      /* offline, in standby, or its daemon is unreachable */
    OVNHA_IS_UNMANAGED = 1 << 1,   /* Pacemaker does not act on it */
    OVNHA_IS_BANNED = 1 << 2,      /* from the promoted role */
    OVNHA_IS_STOPPED = 1 << 3,     /* or its instance is stopping */
    OVNHA_LACKS_SCORE = 1 << 4,    /* that would let Pacemaker choose it */
    OVNHA_LACKS_ADDRESS = 1 << 5,  /* the role and the virtual IP would not both arrive */
    OVNHA_LACKS_FORECAST = 1 << 6, /* the scheduler cannot be asked whether they would */

    /* Its data. */
    OVNHA_IS_OUT_OF_SYNC = 1 << 7,
    OVNHA_IS_LAGGING = 1 << 8,     /* disconnected, but within max_lag */
    OVNHA_IS_SLOW = 1 << 9,        /* its replication has stalled, or is seconds behind */
    OVNHA_IS_OUTDATED = 1 << 10,   /* Southbound lags beside a synchronous Northbound */
    OVNHA_IS_INELIGIBLE = 1 << 11, /* the protocol would not let it succeed this node */
    OVNHA_IS_UPGRADED = 1 << 12,   /* another candidate has an older schema */

    /* Its host. */
    OVNHA_IS_UNWRITABLE = 1 << 13,   /* for example, its disk is full */
    OVNHA_LACKS_CARRIER = 1 << 14,   /* on the interface of the virtual IP */
    OVNHA_IS_NOT_READY = 1 << 15,    /* it has failed the checks of a start */
    OVNHA_IS_UNFIT = 1 << 16,        /* ... so that a promotion would certainly fail */
    OVNHA_LACKS_GATE = 1 << 17,      /* its gate could not start */
    OVNHA_LACKS_RELAY = 1 << 18,     /* its relay is stopped, hung or not current */
    OVNHA_RELAY_LOADS = 1 << 19,     /* or has only just fallen behind */
    OVNHA_DOUBTS_TLS = 1 << 20,      /* its servers may hold an expired certificate */
    OVNHA_BLOCKS_REPLICAS = 1 << 21, /* so the role could not return from it */
    OVNHA_LACKS_PATH = 1 << 22,      /* to the clients, which it used to have */
    OVNHA_LACKS_PROOF = 1 << 27,     /* that it can store its promotion */

    /* What happened when it had the role. */
    OVNHA_FAILED_PROMOTION = 1 << 23,
    OVNHA_FAILED_GATE = 1 << 24,
    OVNHA_FAILED_CLIENTS = 1 << 25, /* now, a moment ago, or twice in a row */
    OVNHA_WAS_TRIED = 1 << 26,      /* earlier in an outage that has not ended */
    OVNHA_FAILED_EARLIER = 1 << 28, /* its promotion, and another node has served since */
    OVNHA_JUST_FAILED = 1 << 29,    /* ... but only for a moment */
};

struct ovnha_contender {
    unsigned impediments;
    uint32_t failed_turn; /* the order of the failed promotions, from 1; or 0 */
    struct ovnha_trial trial;
    bool has_failed_every_port; /* that clients use, in that trial; only of this node */
    bool serves_writes; /* it is active, and its databases are writable; likewise */
};

struct ovnha_takeover_facts {
    int score;       /* that the protocol gives this node */
    bool keeps_role; /* the service table does not let it give way */
    struct ovnha_contender self;
    size_t n_peers;
    struct ovnha_contender peer[OVNHA_NODES_MAX];
};

#define OVNHA_NO_PEER (-1)

struct ovnha_takeover {
    int score;
    enum ovnha_impediment cause; /* of a lowered score, or 0 */
    /* The most serious impediment for which this node would give way, or 0; and the index
     * of the peer to which it would.  Neither depends on `keeps_role`. */
    enum ovnha_impediment motive;
    int successor;
};

struct ovnha_takeover ovnha_takeover_decide(const struct ovnha_takeover_facts *facts);

struct ovnha_vacancy_facts {
    uint64_t attempt; /* the counter of the last promotion attempt by any node */
    bool has_role;    /* this node serves, or is still handing over */
    bool peer_serves;
};

/* Initialize with zeros. */
struct ovnha_vacancy {
    uint64_t attempt;
    ovnha_msec since;      /* there is a successor, but no node serves; or 0 */
    ovnha_msec stay_until; /* this node does not give way before then */
};

/* Whether this node keeps its score, because giving way has left the role vacant. */
bool ovnha_vacancy_observe(struct ovnha_vacancy *vacancy,
                           const struct ovnha_vacancy_facts *facts,
                           const struct ovnha_takeover *found, ovnha_msec now);

/* The impediments of `peer` that keep it from taking over from a node with `motive`. */
unsigned ovnha_takeover_obstacles(enum ovnha_impediment motive,
                                  const struct ovnha_contender *self,
                                  const struct ovnha_contender *peer);

/* Removes the impediments that merely follow from another one. */
unsigned ovnha_impediments_reduce(unsigned impediments);

/* The first impediment of a set that is not empty, as a predicate: "is banned". */
const char *ovnha_impediments_describe(unsigned impediments);

static inline unsigned ovnha_impediment_if(bool is_so, enum ovnha_impediment impediment)
{
    return is_so ? (unsigned)impediment : 0;
}

#endif

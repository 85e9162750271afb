/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_TAKEOVER_H
#define OVNHA_PROTOCOL_TAKEOVER_H

#include "repl_state.h"

/* Predicts whether a node can take over the active role.  This permits no promotion: the
 * node decides that itself (promotion.h).  A caller leaves a fact false if it cannot
 * observe it. */

/* The promotion score of a replica that is not ready to serve clients. */
#define OVNHA_SCORE_LAST_CHOICE 10

struct ovnha_takeover_facts {
    const char *node;
    const struct ovnha_repl_state *record; /* NULL: the in-sync set does not apply */
    bool absent;     /* offline, joining, in standby, or its daemon is unreachable */
    bool unmanaged;  /* Pacemaker does not act on it */
    bool banned;     /* from the promoted role */
    bool stopped;    /* it runs no instance */
    bool behind;     /* its replication has stalled, or is seconds behind */
    bool unwritable; /* for example, its disk is full */
    bool no_carrier; /* on the interface of the virtual IP */
    bool not_ready;  /* it has failed the checks of a start */
    bool no_score;   /* its promotion score does not let Pacemaker choose it */
};

enum ovnha_obstacle {
    OVNHA_OBSTACLE_ABSENT = 1 << 0,
    OVNHA_OBSTACLE_UNMANAGED = 1 << 1,
    OVNHA_OBSTACLE_BANNED = 1 << 2,
    OVNHA_OBSTACLE_STOPPED = 1 << 3,
    OVNHA_OBSTACLE_NOT_IN_SYNC = 1 << 4,
    OVNHA_OBSTACLE_BEHIND = 1 << 5,
    OVNHA_OBSTACLE_UNWRITABLE = 1 << 6,
    OVNHA_OBSTACLE_NO_SCORE = 1 << 7,
    OVNHA_OBSTACLE_NO_CARRIER = 1 << 8,
    OVNHA_OBSTACLE_NOT_READY = 1 << 9,
};

/* The obstacles as a set of bits, or 0 if the node can take over.  An obstacle hides
 * those that merely follow from it. */
unsigned ovnha_takeover_obstacles(const struct ovnha_takeover_facts *facts);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
/* The state machine of a node's standing. */
#include "standing.h"

#include <assert.h>

#define UNPROVEN  OVNHA_STANDING_UNPROVEN
#define TORN      OVNHA_STANDING_TORN
#define INTACT    OVNHA_STANDING_INTACT
#define UNWATCHED OVNHA_STANDING_UNWATCHED
#define BEHIND    OVNHA_STANDING_BEHIND
#define CURRENT   OVNHA_STANDING_CURRENT

#define LOST_NOTHING (OVNHA_CLAIM_POWER | OVNHA_CLAIM_FILES)
#define ALL_CLAIMS   (LOST_NOTHING | OVNHA_CLAIM_LISTING)

/* clang-format off */

/* Each column is the state before the event, in the order of the first row. */
static const enum ovnha_standing transitions[OVNHA_N_STANDING_EVENTS][OVNHA_N_STANDINGS] = {
    /*                          UNPROVEN  TORN      INTACT    UNWATCHED  BEHIND    CURRENT */
    [OVNHA_ON_RESYNC]        = {UNPROVEN, UNPROVEN, UNPROVEN, UNPROVEN,  UNPROVEN, UNPROVEN},
    [OVNHA_ON_OTHER_HISTORY] = {UNPROVEN, UNPROVEN, UNPROVEN, UNPROVEN,  UNPROVEN, UNPROVEN},
    [OVNHA_ON_TOKEN_READ]    = {INTACT,   INTACT,   INTACT,   UNWATCHED, BEHIND,   CURRENT},
    [OVNHA_ON_LISTED]        = {CURRENT,  CURRENT,  CURRENT,  UNWATCHED, BEHIND,   CURRENT},
    [OVNHA_ON_SERVING]       = {CURRENT,  CURRENT,  CURRENT,  CURRENT,   CURRENT,  CURRENT},
    [OVNHA_ON_LAG_EXCEEDED]  = {UNPROVEN, TORN,     INTACT,   UNWATCHED, BEHIND,   BEHIND},
    [OVNHA_ON_LAG_ENDED]     = {UNPROVEN, TORN,     INTACT,   UNWATCHED, CURRENT,  CURRENT},
    [OVNHA_ON_REMOVAL_HEARD] = {UNPROVEN, TORN,     INTACT,   INTACT,    INTACT,   INTACT},
    [OVNHA_ON_QUORUM_LOST]   = {UNPROVEN, TORN,     INTACT,   INTACT,    INTACT,   INTACT},
    [OVNHA_ON_STOP]          = {UNPROVEN, TORN,     INTACT,   INTACT,    INTACT,   INTACT},
    [OVNHA_ON_LONE_STOP]     = {UNPROVEN, TORN,     INTACT,   UNWATCHED, UNWATCHED, UNWATCHED},
    [OVNHA_ON_GAP_HARMLESS]  = {UNPROVEN, TORN,     INTACT,   CURRENT,   BEHIND,   CURRENT},
    [OVNHA_ON_GAP_DOUBTFUL]  = {UNPROVEN, TORN,     INTACT,   INTACT,    BEHIND,   CURRENT},
};

static const struct {
    const char *name;
    unsigned claims;
} states[OVNHA_N_STANDINGS] = {
    [UNPROVEN]  = {"unproven",  0},
    [TORN]      = {"torn",      OVNHA_CLAIM_POWER},
    [INTACT]    = {"intact",    LOST_NOTHING},
    [UNWATCHED] = {"unwatched", ALL_CLAIMS},
    [BEHIND]    = {"behind",    ALL_CLAIMS},
    [CURRENT]   = {"current",   ALL_CLAIMS},
};

/* clang-format on */

enum ovnha_standing ovnha_standing_next(enum ovnha_standing standing,
                                        enum ovnha_standing_event event)
{
    assert(standing < OVNHA_N_STANDINGS && event < OVNHA_N_STANDING_EVENTS);
    return transitions[event][standing];
}

unsigned ovnha_standing_stored(enum ovnha_standing standing)
{
    assert(standing < OVNHA_N_STANDINGS);
    return states[standing].claims;
}

const char *ovnha_standing_name(enum ovnha_standing standing)
{
    assert(standing < OVNHA_N_STANDINGS);
    return states[standing].name;
}

/* The agent removes OVNHA_CLAIM_FILES when it finds a torn file.  Early versions stored
 * only that claim. */
enum ovnha_standing ovnha_standing_recall(unsigned claims)
{
    if (!(claims & OVNHA_CLAIM_FILES)) {
        return claims & OVNHA_CLAIM_POWER ? TORN : UNPROVEN;
    }
    return claims & OVNHA_CLAIM_LISTING ? UNWATCHED : INTACT;
}

/* A removal without this node's vote needs a majority, which it will hear of, or that
 * it is off (liveness.h).  That takes the end of all its servers, or its absence from
 * their membership.
 *
 * During a replacement, the membership may change as it would under a running daemon:
 * Pacemaker has run here throughout, so this node has not left the cluster.
 *
 * No node can learn that the servers of a node have ended while that node is alone. */
enum ovnha_standing_event ovnha_standing_judge_gap(const struct ovnha_standing_gap *gap)
{
    const bool has_stayed = gap->has_same_ring || gap->is_replacement;
    const bool has_run = gap->has_same_server && has_stayed;
    const bool was_unseen = gap->is_alone && gap->has_same_ring;

    return gap->is_quorate && (has_run || was_unseen) ? OVNHA_ON_GAP_HARMLESS
                                                      : OVNHA_ON_GAP_DOUBTFUL;
}

bool ovnha_standing_knows_newest(enum ovnha_standing standing)
{
    return standing == CURRENT || standing == BEHIND;
}

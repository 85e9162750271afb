/* SPDX-License-Identifier: Apache-2.0 */
/* Decides a node's promotion score and its successor from the impediments of all nodes.
 */
#include "takeover.h"

#include <ovnha/eligibility.h>

/* If no promotion has begun by then, something in Pacemaker prevents it.  This node then
 * serves what it can, and does not try again for a while. */
#define VACANT_MS 20000
#define STAY_MS   600000

enum effect {
    NONE,      /* it matters only in a successor */
    LOWERS,    /* the score of a replica */
    GIVES_WAY, /* lowers the score of any node, if another one can take over */
};

#define TRIALS (OVNHA_FAILED_CLIENTS | OVNHA_WAS_TRIED)

/* If no client can write here, a successor that may serve only some of them is better. */
#define SERVES_LESS (OVNHA_LACKS_RELAY | OVNHA_DOUBTS_TLS | TRIALS | OVNHA_FAILED_EARLIER)
#define PARTIAL     (SERVES_LESS | OVNHA_BLOCKS_REPLICAS | OVNHA_LACKS_FORECAST)

/* A node that has lost its path may only be kept from the ports by a firewall.  It is
 * worth a try only if no client is served at all: a move would otherwise end the reads
 * and the other database too. */
#define NO_PATH  OVNHA_LACKS_PATH
#define FALLBACK (PARTIAL | NO_PATH)

/* A node that keeps running would otherwise give way again as soon as the role is back,
 * so only the other motives need no pause after a failed promotion. */
#define AT_ONCE (PARTIAL | OVNHA_JUST_FAILED)

/* No node serves after a failed promotion or a loss, so any promotable node will do. */
#define WAITING                                                                          \
    (AT_ONCE | NO_PATH | OVNHA_LACKS_SCORE | OVNHA_IS_LAGGING | OVNHA_IS_SLOW |          \
     OVNHA_IS_NOT_READY)

#define NEVER       OVNHA_SCORE_NEVER
#define LAST_CHOICE OVNHA_SCORE_LAST_CHOICE
#define UPGRADED    OVNHA_SCORE_UPGRADED

/* Of two impediments with the same score, the first is reported. */
/* clang-format off */
static const struct row {
    enum ovnha_impediment code;
    enum effect effect;
    int score;
    unsigned tolerated; /* in the successor of a node that has it */
    const char *text;
} table[] = {
    {OVNHA_IS_ABSENT,        NONE,      0,                  WAITING,  "is absent"},
    {OVNHA_IS_UNMANAGED,     NONE,      0,                  0,        "is unmanaged"},
    {OVNHA_IS_BANNED,        NONE,      0,                  0,        "is banned"},
    {OVNHA_IS_STOPPED,       NONE,      0,                  AT_ONCE,  "is stopped"},
    {OVNHA_IS_OUT_OF_SYNC,   NONE,      0,                  0,        "is out of sync"},
    {OVNHA_IS_LAGGING,       NONE,      0,                  0,        "is resynchronizing"},
    {OVNHA_IS_SLOW,          NONE,      0,                  0,        "is behind"},
    {OVNHA_IS_INELIGIBLE,    NONE,      0,                  0,        "may lack writes"},
    {OVNHA_FAILED_PROMOTION, GIVES_WAY, NEVER,              WAITING,  "failed its promotion"},
    {OVNHA_LACKS_GATE,       LOWERS,    NEVER,              0,        "cannot start its gate"},
    {OVNHA_IS_UNFIT,         LOWERS,    NEVER,              0,        "cannot be promoted"},
    {OVNHA_IS_UNWRITABLE,    GIVES_WAY, NEVER,              PARTIAL,  "cannot write"},
    {OVNHA_FAILED_GATE,      GIVES_WAY, NEVER,              AT_ONCE,  "has a failing gate"},
    {OVNHA_LACKS_CARRIER,    GIVES_WAY, NEVER,              FALLBACK, "has no steady carrier"},
    {OVNHA_FAILED_CLIENTS,   GIVES_WAY, NEVER,              0,        "did not serve clients either"},
    {OVNHA_IS_NOT_READY,     LOWERS,    LAST_CHOICE,        AT_ONCE,  "is not ready to serve"},
    {OVNHA_LACKS_RELAY,      LOWERS,    LAST_CHOICE,        0,        "has no current relay"},
    {OVNHA_WAS_TRIED,        GIVES_WAY, OVNHA_SCORE_TRIED,  0,        "did not serve clients either"},
    {OVNHA_LACKS_PATH,       LOWERS,    OVNHA_SCORE_NO_PATH, 0,       "has lost its path to the clients"},
    {OVNHA_IS_OUTDATED,      LOWERS,    OVNHA_SCORE_BEHIND, 0,        "is behind"},
    {OVNHA_RELAY_LOADS,      LOWERS,    OVNHA_SCORE_BEHIND, 0,        "has no current relay"},
    {OVNHA_IS_UPGRADED,      LOWERS,    UPGRADED,           AT_ONCE,  "has a newer schema"},
    {OVNHA_FAILED_EARLIER,   NONE,      0,                  0,        "failed its last promotion"},
    {OVNHA_JUST_FAILED,      NONE,      0,                  0,        "failed its last promotion"},
    {OVNHA_DOUBTS_TLS,       NONE,      0,                  0,        "may hold an expired TLS certificate"},
    {OVNHA_BLOCKS_REPLICAS,  NONE,      0,                  0,        "cannot be reached on its replication ports"},
    {OVNHA_LACKS_SCORE,      NONE,      0,                  0,        "has no promotion score"},
    {OVNHA_LACKS_PROOF,      NONE,      0,                  0,        "has not proven that its disk works"},
    {OVNHA_LACKS_ADDRESS,    NONE,      0,                  0,        "would lack the virtual IP"},
    {OVNHA_LACKS_FORECAST,   NONE,      0,                  0,        "might lack the virtual IP"},
};
/* clang-format on */

#define N_ROWS (sizeof table / sizeof table[0])

static const struct row *find_row(unsigned impediments)
{
    size_t i = 0;

    while (i < N_ROWS - 1 && !(table[i].code & impediments)) {
        i++;
    }
    return &table[i];
}

/* Between two nodes with the same failure, the role moves in only one direction. */
static unsigned outranked(enum ovnha_impediment motive,
                          const struct ovnha_contender *self,
                          const struct ovnha_contender *peer)
{
    if (motive & TRIALS) {
        return ovnha_trial_is_better(&peer->trial, &self->trial) ? TRIALS : 0;
    }
    return ovnha_impediment_if(motive != OVNHA_FAILED_PROMOTION ||
                                   peer->failed_turn < self->failed_turn,
                               OVNHA_FAILED_PROMOTION);
}

static unsigned find_tolerated(enum ovnha_impediment motive,
                               const struct ovnha_contender *self)
{
    const unsigned tolerated = find_row(motive)->tolerated;

    if (motive & TRIALS) {
        return tolerated | ovnha_impediment_if(self->has_failed_every_port,
                                               NO_PATH | OVNHA_FAILED_EARLIER);
    }
    /* Only its replication state cannot be saved, which no client notices yet. */
    if (motive == OVNHA_IS_UNWRITABLE && self->serves_writes) {
        return tolerated & ~SERVES_LESS;
    }
    return tolerated;
}

unsigned ovnha_takeover_obstacles(enum ovnha_impediment motive,
                                  const struct ovnha_contender *self,
                                  const struct ovnha_contender *peer)
{
    return peer->impediments & ~find_tolerated(motive, self) &
           ~outranked(motive, self, peer);
}

static int find_successor(const struct ovnha_takeover_facts *facts,
                          enum ovnha_impediment motive)
{
    for (size_t p = 0; p < facts->n_peers; p++) {
        if (!ovnha_takeover_obstacles(motive, &facts->self, &facts->peer[p])) {
            return (int)p;
        }
    }
    return OVNHA_NO_PEER;
}

struct ovnha_takeover ovnha_takeover_decide(const struct ovnha_takeover_facts *facts)
{
    struct ovnha_takeover result = {.score = facts->score, .successor = OVNHA_NO_PEER};

    for (const struct row *row = table; row < table + N_ROWS; row++) {
        if (!(facts->self.impediments & row->code) || row->score >= result.score) {
            continue;
        }
        bool applies = row->effect == LOWERS && facts->score < OVNHA_SCORE_ACTIVE;

        if (row->effect == GIVES_WAY && result.successor == OVNHA_NO_PEER) {
            result.successor = find_successor(facts, row->code);
            applies = result.successor != OVNHA_NO_PEER && !facts->keeps_role;
            if (!result.motive || result.successor != OVNHA_NO_PEER) {
                result.motive = row->code;
            }
        }
        if (applies) {
            result.score = row->score;
            result.cause = row->code;
        }
    }
    return result;
}

/* The time counts from the end of the switchover, and from each promotion attempt.  A
 * node whose promotion fails has no service to keep, so it gives way again each time. */
bool ovnha_vacancy_observe(struct ovnha_vacancy *vacancy,
                           const struct ovnha_vacancy_facts *facts,
                           const struct ovnha_takeover *found, ovnha_msec now)
{
    const bool can_serve = found->motive != OVNHA_FAILED_PROMOTION;

    if (found->successor == OVNHA_NO_PEER || facts->attempt != vacancy->attempt ||
        facts->has_role || facts->peer_serves) {
        vacancy->since = 0;
    } else if (!vacancy->since) {
        vacancy->since = now;
    }
    vacancy->attempt = facts->attempt;
    const bool has_lasted = vacancy->since && now >= vacancy->since + VACANT_MS;

    if (has_lasted && can_serve) {
        vacancy->stay_until = now + STAY_MS;
    } else if (facts->peer_serves) {
        vacancy->stay_until = 0;
    }
    return has_lasted || (can_serve && now < vacancy->stay_until);
}

unsigned ovnha_impediments_reduce(unsigned impediments)
{
    if (impediments & OVNHA_IS_ABSENT) {
        return OVNHA_IS_ABSENT;
    }
    if (impediments & OVNHA_IS_UNMANAGED) {
        return OVNHA_IS_UNMANAGED;
    }
    return impediments & OVNHA_IS_STOPPED
               ? impediments & (OVNHA_IS_STOPPED | OVNHA_IS_BANNED)
               : impediments;
}

const char *ovnha_impediments_describe(unsigned impediments)
{
    return find_row(impediments)->text;
}

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_HISTORY_H
#define OVNHA_PROTOCOL_HISTORY_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/record.h>

/* A history is a line of generations, each of which continues the one before it.  A first
 * start begins a history, and so does `ovnha accept-loss`.  Generation numbers order
 * replication states only within one history.
 *
 * A state that was stored before 1.4.0 has no identity.  It is related to others by the
 * voters that they share, and so are the states that continue it. */

enum ovnha_history_origin {
    OVNHA_ORIGIN_UPGRADE,     /* it began under a version that stores no identity */
    OVNHA_ORIGIN_FIRST_START, /* no node had a replication state */
    OVNHA_ORIGIN_ACCEPT_LOSS,
    OVNHA_ORIGIN_FORK, /* it has left another, which went on (dispute.h) */
    OVNHA_N_ORIGINS,
};

/* A history that no longer fits is in conflict with the new one, or foreign to it. */
#define OVNHA_SUPERSEDED_MAX 16

/* An earlier generation, as the node that opened the next one had it.  The first eight
 * digits of each UUID are enough to tell a clone's from the site's. */
#define OVNHA_ANCESTORS_MAX   32
#define OVNHA_SHORT_UUID_SIZE 9

struct ovnha_ancestor {
    uint64_t counter;
    char generation[OVNHA_SHORT_UUID_SIZE];
    char barrier[OVNHA_SHORT_UUID_SIZE]; /* the last one in the databases, or "" */
};

struct ovnha_history {
    char id[OVNHA_UUID_SIZE]; /* the UUID of its first known generation, or "" */
    enum ovnha_history_origin origin;

    /* After accept-loss: its time, and the histories that it discarded, newest first. */
    int64_t chosen_at_ms;
    size_t n_superseded;
    char superseded[OVNHA_SUPERSEDED_MAX][OVNHA_UUID_SIZE];

    /* Newest first.  Generations that ended before 1.4.0 are missing. */
    size_t n_ancestors;
    struct ovnha_ancestor ancestor[OVNHA_ANCESTORS_MAX];
};

/* How one state relates to another. */
enum ovnha_relation {
    OVNHA_RELATION_SAME,       /* also if either has no generation yet */
    OVNHA_RELATION_SUPERSEDES, /* an administrator chose it instead of the other */
    OVNHA_RELATION_SUPERSEDED, /* the reverse */
    OVNHA_RELATION_CONFLICT,   /* both continue the same past, in different ways */
    OVNHA_RELATION_FOREIGN,    /* they have nothing in common */
};

/* Whether only an administrator can say which of two such states continues. */
static inline bool ovnha_relation_needs_choice(enum ovnha_relation relation)
{
    return relation == OVNHA_RELATION_CONFLICT || relation == OVNHA_RELATION_FOREIGN;
}

struct ovnha_repl_state;

enum ovnha_relation ovnha_history_relate(const struct ovnha_repl_state *a,
                                         const struct ovnha_repl_state *b);

/* A state without an identity has the one that its next generation will store.  Returns
 * "" if the state has no generation. */
const char *ovnha_history_id(const struct ovnha_repl_state *state);

/* Call both before the attempt of `state` becomes its generation. */
void ovnha_history_continue(struct ovnha_repl_state *state);
void ovnha_history_add_ancestor(struct ovnha_repl_state *state, const char *barrier);

/* Whether `state` continues databases with these marks.  `barrier` may be "". */
bool ovnha_history_continues(const struct ovnha_repl_state *state, const char *generation,
                             const char *barrier);

/* Whether both name a different generation under the same number.  `later` has the higher
 * number.  That does not show which of them is the site's. */
bool ovnha_history_have_parted(const struct ovnha_repl_state *later,
                               const struct ovnha_repl_state *state);

/* Whether `later` continues the generation of `state` from before `barrier`, with which a
 * switchover has ended it. */
bool ovnha_history_lacks_barrier(const struct ovnha_repl_state *later,
                                 const struct ovnha_repl_state *state,
                                 const char *barrier);

/* Gives `state` an identity of its own, which conflicts with every other. */
void ovnha_history_fork(struct ovnha_repl_state *state);

/* Gives a `state` that was stored without an identity that of `known`, if both belong to
 * the same history. */
void ovnha_history_inherit(struct ovnha_repl_state *state,
                           const struct ovnha_repl_state *known);

/* Adds the history of `discarded`, and all that this superseded, to those of `chosen`. */
void ovnha_history_supersede(struct ovnha_history *chosen,
                             const struct ovnha_repl_state *discarded);

const char *ovnha_history_origin_name(enum ovnha_history_origin origin);
const char *ovnha_relation_name(enum ovnha_relation relation);

#endif

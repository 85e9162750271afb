/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_DISPUTE_H
#define OVNHA_PROTOCOL_DISPUTE_H

#include "repl_state.h"

/* What follows when the nodes and the CIB do not all have the same history (history.h).
 *
 * A node of a superseded history takes the state of the chosen one, and replicates.  Any
 * other difference ends only by an administrator's command.  Until then, each side treats
 * the nodes of the other as nodes without a state, and at most one side is promoted. */

enum ovnha_dispute_outcome {
    OVNHA_DISPUTE_NONE,        /* there is none, or this node's history continues */
    OVNHA_DISPUTE_LOST,        /* `node` serves another history, or supersedes this one */
    OVNHA_DISPUTE_UNDECIDED,   /* `node` has another history, which may be the site's */
    OVNHA_DISPUTE_IN_CIB,      /* the CIB has another history, which `node` may have */
    OVNHA_DISPUTE_UNCONFIRMED, /* the CIB has no state, and that of `node` is unknown */
};

struct ovnha_dispute {
    enum ovnha_dispute_outcome outcome;
    char node[OVNHA_NODE_SIZE];
    enum ovnha_relation relation; /* of the history of `node` to this node's */

    /* This node's state would replace the site's, but a report shows that it has left the
     * site's history.  That proof ends when the other host fails, so the node must store
     * ovnha_history_fork() at once. */
    bool has_forked;

    enum ovnha_relation shared; /* of the CIB's history to this node's */
    bool replaces_shared;       /* that is another one, and not the site's */
};

struct ovnha_promotion_facts;

/* Sets `dispute` and each report's `relation`.  Then removes the states of other
 * histories from the facts, so that the rules of promotion.h compare numbers only within
 * one. */
void ovnha_dispute_resolve(struct ovnha_promotion_facts *facts);

/* The state with which `ovnha accept-loss` begins a history on this node.  It supersedes
 * every history in `facts`, which must not have been resolved. */
void ovnha_dispute_choose(const struct ovnha_promotion_facts *facts, const char *uuid,
                          int64_t now_ms, struct ovnha_repl_state *chosen);

#endif

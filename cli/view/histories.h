/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_HISTORIES_H
#define OVNHA_CLI_VIEW_HISTORIES_H

#include <jansson.h>

#include "libovnha/protocol/history.h"

/* Which nodes have which history (libovnha/protocol/dispute.h).  The daemons relate the
 * histories, and this groups the nodes by their reports. */

struct ovnha_overview;
struct ovnha_overview_node;

struct ovnha_history_identity {
    char id[OVNHA_UUID_SIZE]; /* "": none was reported */
    char origin[32];
    int64_t chosen_at; /* by accept-loss, in s since 1970, or -1 */
};

enum ovnha_history_state {
    OVNHA_HISTORY_OF_SITE,   /* also if the node has no history, or it is unknown */
    OVNHA_HISTORY_HELD,      /* the site has another one */
    OVNHA_HISTORY_UNDECIDED, /* an administrator must choose */
};

struct ovnha_node_history {
    struct ovnha_history_identity identity;
    int64_t written_at;                            /* in s since 1970, or -1 */
    int64_t n_switches, n_routers;                 /* -1: not counted */
    bool is_in_sync;                               /* within that history */
    bool was_active;                               /* its last active node */
    enum ovnha_relation relation[OVNHA_NODES_MAX]; /* of each node's to this one */

    /* Set by ovnha_group_histories(). */
    size_t group; /* from 1; 0: the node has no history that counts */
    enum ovnha_history_state state;
    bool is_foreign; /* to the site's history or, while undecided, to all others */
};

/* The CIB's history, while a node with another one waits for `awaited`. */
struct ovnha_cib_history {
    struct ovnha_history_identity identity;
    enum ovnha_relation relation;
    char awaited[OVNHA_NODE_SIZE];
};

struct ovnha_histories {
    struct ovnha_cib_history cib;
    size_t n_groups;
    size_t site; /* the group that serves or is about to, or 0 */
    bool differ;
};

/* Takes the member "history" of the daemon's answer.  All nodes must have been added. */
void ovnha_take_history(struct ovnha_overview *o, struct ovnha_overview_node *node,
                        const json_t *history);

/* Returns one of `nodes` that cannot replicate until an administrator chooses a history,
 * or NULL.  `verdict` is the daemon's answer to ovnha/judge, or NULL. */
const char *ovnha_find_held_node(const json_t *verdict, const char *const *nodes,
                                 size_t n);

/* A node that is held or undecided is not in sync afterwards, even if the site's state
 * lists a node of its name. */
void ovnha_group_histories(struct ovnha_overview *o);

bool ovnha_histories_are_undecided(const struct ovnha_overview *o);

const char *ovnha_history_state_name(enum ovnha_history_state state);

#endif

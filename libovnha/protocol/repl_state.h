/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_REPL_STATE_H
#define OVNHA_PROTOCOL_REPL_STATE_H

#include <stdint.h>

#include <ovnha/err.h>
#include <ovnha/record.h> /* struct ovnha_generation, struct ovnha_members */

#include "history.h"
#include "voters.h"

/* The replication state, or "record": which generation of the data is current, which
 * nodes are in sync with it, and which nodes vote.
 *
 * OVSDB's active/backup replication has no log position that nodes could compare.
 * Instead, each promotion opens a generation, whose UUID is written to the record and to
 * every database (the marker).  The in-sync set holds the active node and each replica
 * that has read back a token written after it attached.  Only these can be promoted.
 *
 * Every node stores the record in a file, and the CIB has a copy.  Only the active node,
 * or a node that is being promoted, creates a revision.  It stores the revision in its
 * own file before it sends it to any other node. */

struct ovnha_repl_state {
    struct ovnha_history history;       /* to which the generation belongs */
    struct ovnha_generation generation; /* the last one that was opened */
    uint64_t revision;                  /* within the generation */
    char active[OVNHA_NODE_SIZE];       /* the node that opened the generation */
    struct ovnha_members in_sync;

    /* Nodes removed from `in_sync`, until enough voters store the removal.  Such a node
     * may hold an older record in which it is still in sync. */
    struct ovnha_members leaving;

    /* A promotion that has started but has not opened its generation.  A node that stores
     * an attempt promises to reject the generation of any earlier attempt. */
    struct ovnha_generation attempt;
    char attempt_node[OVNHA_NODE_SIZE];

    /* Empty in format 1, in which all configured nodes vote.  The active node changes the
     * voters one at a time.  Until the change is settled, `before` holds the previous
     * voters, and a majority of both sets is required. */
    struct ovnha_voters voters;
    struct ovnha_voters before;
};

/* False for the all-zero record of a node that has stored none. */
bool ovnha_repl_exists(const struct ovnha_repl_state *record);

/* The counter of the last promotion, whether or not it opened its generation. */
uint64_t ovnha_repl_counter(const struct ovnha_repl_state *record);

/* How a record lists a node. */
enum ovnha_listing {
    OVNHA_LISTING_ABSENT,
    OVNHA_LISTING_LEAVING, /* its removal from the in-sync set is pending */
    OVNHA_LISTING_LAGGING, /* in that set, but its attachment has ended (lag.h) */
    OVNHA_LISTING_CURRENT,
};

/* In lag.c, which alone knows how a lagging entry is written. */
enum ovnha_listing ovnha_repl_listing(const struct ovnha_repl_state *record,
                                      const char *node);

static inline bool ovnha_repl_is_current(const struct ovnha_repl_state *record,
                                         const char *node)
{
    return ovnha_repl_listing(record, node) == OVNHA_LISTING_CURRENT;
}

static inline bool ovnha_repl_is_lagging(const struct ovnha_repl_state *record,
                                         const char *node)
{
    return ovnha_repl_listing(record, node) == OVNHA_LISTING_LAGGING;
}

static inline bool ovnha_repl_is_leaving(const struct ovnha_repl_state *record,
                                         const char *node)
{
    return ovnha_repl_listing(record, node) == OVNHA_LISTING_LEAVING;
}

/* Whether the node is in the in-sync set, as current or as lagging. */
static inline bool ovnha_repl_is_listed(const struct ovnha_repl_state *record,
                                        const char *node)
{
    return ovnha_repl_listing(record, node) >= OVNHA_LISTING_LAGGING;
}

/* The ID under which the in-sync set has the node: "" for the active node, and NULL if
 * the node is not listed.  Compare two IDs with ovnha_lag_same_id(). */
const char *ovnha_repl_entry(const struct ovnha_repl_state *record, const char *node);

/* Whether the node is current under this attachment. */
bool ovnha_repl_lists_attachment(const struct ovnha_repl_state *record, const char *node,
                                 const char *attachment);

/* Whether only `node` is in sync, and no removal is pending. */
bool ovnha_repl_has_only(const struct ovnha_repl_state *record, const char *node);

/*
 * Ordering.
 */

/* Ignores the identity of the history, which the CIB stores separately. */
bool ovnha_repl_same(const struct ovnha_repl_state *a, const struct ovnha_repl_state *b);

/* For records of one history.  Negative if `a` is older, positive if it is newer.  Zero
 * if they are the same or conflict.  A difference in their attempts is no conflict. */
int ovnha_repl_compare(const struct ovnha_repl_state *a,
                       const struct ovnha_repl_state *b);

/* Resolves a conflict.  A node stays in sync only if both records have it with the same
 * attachment; the other nodes that they name become leaving.  The higher attempt wins.
 * Returns false, and changes nothing, if the generations or voters cannot be combined. */
bool ovnha_repl_merge(struct ovnha_repl_state *record,
                      const struct ovnha_repl_state *other);

/* Whether `offered` can replace `own`: its history supersedes that of `own`, or it is
 * newer in the same history and does not break the promise of an attempt in `own`.
 * `served` means that `offered` comes from the node that serves its generation.  A node
 * without a record may have lost a newer one, so it accepts only a served record or the
 * cluster's first attempt. */
bool ovnha_repl_supersedes(const struct ovnha_repl_state *offered,
                           const struct ovnha_repl_state *own, bool served);

/*
 * Transitions.
 */

/* Starts a promotion.  Voters reject an attempt unless its counter is above all that they
 * store, so raise it above ovnha_promotion_counter(). */
void ovnha_repl_attempt(struct ovnha_repl_state *record, const char *node,
                        const char *uuid);
void ovnha_repl_attempt_above(struct ovnha_repl_state *record, uint64_t counter);

/* Makes the attempt the current generation, with only its node in sync. */
void ovnha_repl_open(struct ovnha_repl_state *record);

void ovnha_repl_join(struct ovnha_repl_state *record, const char *node,
                     const char *attachment);

/* Does nothing if the node is not in sync. */
void ovnha_repl_leave(struct ovnha_repl_state *record, const char *node);

/* Removes the node from the voters and from the in-sync set. */
void ovnha_repl_dismiss(struct ovnha_repl_state *record, const char *node);

/* Completes the pending removals and change of voters, once enough voters store them. */
void ovnha_repl_settle(struct ovnha_repl_state *record);

/* Gives each voter the name that its ID has in `named`.  Keeps the revision. */
void ovnha_repl_rename(struct ovnha_repl_state *record, const struct ovnha_voters *named);

/*
 * Text: one line of JSON with sorted keys.
 */

/* Writes format 2 if the record has voters, otherwise format 1.  The caller frees the
 * result. */
char *ovnha_repl_format(const struct ovnha_repl_state *record);

/* The same without the identity of its history, for the CIB (history_text.h). */
char *ovnha_repl_format_shared(const struct ovnha_repl_state *record);

/* Reads both formats.  After an error, the record does not exist. */
[[nodiscard]] enum ovnha_result ovnha_repl_parse(const char *text,
                                                 struct ovnha_repl_state *record,
                                                 struct ovnha_err *err);

/* For logs and display only: these omit and ignore the voters and the history.  After an
 * error, the record is undefined. */
char *ovnha_repl_format_brief(const struct ovnha_repl_state *record);
[[nodiscard]] enum ovnha_result ovnha_repl_parse_brief(const char *text,
                                                       struct ovnha_repl_state *record,
                                                       struct ovnha_err *err);

#endif

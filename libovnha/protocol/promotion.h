/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_PROMOTION_H
#define OVNHA_PROTOCOL_PROMOTION_H

#include <ovnha/candidacy.h> /* struct ovnha_copy_marks, struct ovnha_candidacy_verdict */

#include "dispute.h"
#include "lag.h"
#include "reason.h"
#include "repl_state.h"
#include "standing.h"
#include "withdrawal.h"

/* Decides whether the data of this node allows its promotion.  role_decision.h describes
 * the conditions.
 *
 * Every revision is stored by its author, which was in sync in the previous revision.
 * "newest-state" therefore holds if all nodes named in the newest known record have
 * reported.  It also holds if a majority of the voters has reported, because a removal is
 * settled only after a majority stores it, or if this node has been in sync and quorate
 * without interruption.  A report without a readable record does not count, because that
 * node may have lost the newest one. */

#define OVNHA_REASON_SIZE sizeof(((struct ovnha_candidacy_verdict *)NULL)->reason)

/* What a reachable node reports about itself. */
struct ovnha_node_report {
    char node[OVNHA_NODE_SIZE];
    const char *id;                         /* its voter ID */
    const struct ovnha_repl_state *record;  /* from its file; never NULL */
    char unreadable[OVNHA_UNREADABLE_SIZE]; /* that file's path if it is invalid, or "" */
    bool populated;                         /* before the first record: it has data */
    char content[OVNHA_CONTENT_SIZE];       /* a digest of that data */
    char marker[OVNHA_UUID_SIZE];           /* the generation in that data, or "" */
    char last_barrier[OVNHA_UUID_SIZE];     /* in that data, or "" */
    bool unbroken;   /* its host has not lost power since it was last in sync */
    bool kept_power; /* likewise, but a file may be torn, as by a crash during a write */
    bool candidate;  /* it can be promoted, and is not banned */
    bool ineligible; /* it cannot be promoted, and no restart will change that */
    char final_barrier[OVNHA_UUID_SIZE]; /* that ended its record's generation, or "" */
    bool was_barrier_missed;             /* by a node that could still be promoted */
    bool serves;                         /* its record's generation */
    int64_t written_at_ms;        /* its databases' last write by its own clock, or 0 */
    bool has_same_clock;          /* within OVNHA_SAME_CLOCK_MS (outdated.h) */
    enum ovnha_relation relation; /* of its history to this node's (dispute.h) */
};

struct ovnha_promotion_facts {
    char self[OVNHA_NODE_SIZE];
    enum ovnha_tristate quorate;

    /* The nodes that vote if the record names no voters. */
    size_t n_configured;
    char configured[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];

    size_t n_reports; /* including this node's own */
    struct ovnha_node_report report[OVNHA_NODES_MAX];
    struct ovnha_repl_state shared;      /* from the CIB */
    bool is_cib_unread;                  /* so no attempt can be recorded yet */
    struct ovnha_voters off;             /* nodes that are known to be off */
    struct ovnha_voters online;          /* Corosync members, with or without a report */
    char former_active[OVNHA_NODE_SIZE]; /* from OVN_REPL_INFO, or "" */
    bool lagging_is_offered; /* Pacemaker may promote another node that is lagging */
    bool reports_overdue;    /* online nodes without a report are no longer awaited */

    struct ovnha_dispute dispute; /* call ovnha_dispute_resolve() before deciding */

    bool is_synchronous; /* so a lagging node has every write that a gate released */

    /* This node. */
    enum ovnha_standing standing;
    bool complete;                   /* it provably has every write of its generation */
    char withdrawn[OVNHA_UUID_SIZE]; /* an attachment that it has withdrawn, or "" */
    enum ovnha_withdrawal_cause withdrawal_cause;
    char divergence[OVNHA_REASON_SIZE]; /* "has diverged from ...", or "" */
    struct ovnha_attachments attachments;
    bool marks_known; /* its databases could be read */
    bool replaced;    /* a database file was replaced, for example from a backup */
    size_t n_dbs;
    struct ovnha_copy_marks marks[OVNHA_DB_MAX];
};

/* Returns NULL if the node has not reported. */
const struct ovnha_node_report *
ovnha_find_report(const struct ovnha_promotion_facts *facts, const char *node);

/* In the order in which they are checked. */
enum ovnha_promotion_condition {
    OVNHA_NEEDS_NOTHING,
    OVNHA_NEEDS_QUORUM,
    OVNHA_NEEDS_VALID_STATE,
    OVNHA_NEEDS_SITE_HISTORY,
    OVNHA_NEEDS_ONE_HISTORY,
    OVNHA_NEEDS_FIRST_START,
    OVNHA_NEEDS_NEWEST_STATE,
    OVNHA_NEEDS_NOT_DIVERGED,
    OVNHA_NEEDS_READABLE,
    OVNHA_NEEDS_IN_SYNC,
    OVNHA_NEEDS_OWN_FILES,
    OVNHA_NEEDS_NOT_WITHDRAWN,
    OVNHA_NEEDS_MARKS,
    OVNHA_NEEDS_FINAL_BARRIER,
    OVNHA_NEEDS_POWER,
    OVNHA_NEEDS_VOTERS,
    OVNHA_N_PROMOTION_CONDITIONS
};

/* "" for OVNHA_NEEDS_NOTHING. */
const char *ovnha_promotion_condition_name(enum ovnha_promotion_condition condition);

/* What a verdict rests on. */
struct ovnha_promotion_grounds {
    enum ovnha_reason code;                   /* of its reason */
    enum ovnha_promotion_condition condition; /* that does not hold */
    enum ovnha_withdrawal_cause withdrawal;   /* of its entry in the newest record */
    enum ovnha_standing standing;             /* never current after a withdrawal */
};

struct ovnha_promotion_grounds
ovnha_promotion_judge(const struct ovnha_promotion_facts *facts,
                      struct ovnha_candidacy_verdict *verdict);

/* The same, but returns only the code. */
enum ovnha_reason ovnha_promotion_decide(const struct ovnha_promotion_facts *facts,
                                         struct ovnha_candidacy_verdict *verdict);

/* Whether this node waits for `node` after a power loss.  In asynchronous mode, a lagging
 * node may lack more than a power loss takes, so only another lagging node waits for it.
 */
bool ovnha_promotion_is_rival(const struct ovnha_promotion_facts *facts,
                              const struct ovnha_repl_state *record, const char *node);

/* Whether `node` has reported a loss for which it waits for this node, even if this node
 * is lagging. */
bool ovnha_promotion_outranks(const struct ovnha_promotion_facts *facts,
                              const char *node);

/* Whether no report of another node can make this one promotable.  The verdict of such a
 * node may still be to wait, so that it names the nodes that the cluster needs. */
bool ovnha_promotion_is_ruled_out(const struct ovnha_promotion_facts *facts);

/* Whether the newest record lists this node as in sync, but the node does not have the
 * voter ID or the databases to which that refers, as after a boot without its volume. */
bool ovnha_promotion_is_unverified(const struct ovnha_promotion_facts *facts);

/* Whether `offered` is a revision that `self` must have created after `own`, the one in
 * its file.  An author stores each revision first, so its disk has been reverted. */
bool ovnha_promotion_shows_rollback(const struct ovnha_repl_state *offered,
                                    const struct ovnha_repl_state *own, const char *self);

/* The record on which an attempt is based: the newest of the reports and the CIB, with
 * conflicts merged and the voters' current names.  Returns false for a split brain. */
bool ovnha_promotion_newest(const struct ovnha_promotion_facts *facts,
                            struct ovnha_repl_state *newest);

/* The highest counter in the reports and the CIB. */
uint64_t ovnha_promotion_counter(const struct ovnha_promotion_facts *facts);

/* If `first` does not exist yet, makes the reporting nodes its voters. */
void ovnha_promotion_first_voters(const struct ovnha_promotion_facts *facts,
                                  struct ovnha_repl_state *first);

#endif

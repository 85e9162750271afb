/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_WITHDRAWAL_H
#define OVNHA_PROTOCOL_WITHDRAWAL_H

#include <ovnha/deadline.h>

#include "repl_state.h"

/* A replica that may lack writes although the record lists it must withdraw: it stops
 * offering itself for promotion under that entry. */

/*
 * Causes.
 */

enum ovnha_withdrawal_cause {
    OVNHA_NOT_WITHDRAWN,
    OVNHA_WITHDRAWN_UNKNOWN, /* another version has stored it */

    /* These last as long as the entry, and are stored on disk. */
    OVNHA_WITHDRAWN_DISCONNECTED,
    OVNHA_WITHDRAWN_LATE,
    OVNHA_WITHDRAWN_STOPPED,
    OVNHA_WITHDRAWN_CLUSTER_STOPPED,
    OVNHA_WITHDRAWN_VIOLATION,
    OVNHA_WITHDRAWN_LOG_GAP,
    OVNHA_WITHDRAWN_FEEDER_MISMATCH,
    OVNHA_WITHDRAWN_DIVERGED,
    OVNHA_WITHDRAWN_OUTDATED, /* outdated.h */

    OVNHA_WITHDRAWN_MAX_LAG, /* only while the standing is OVNHA_STANDING_BEHIND */
    OVNHA_N_WITHDRAWAL_CAUSES
};

/* "" for OVNHA_NOT_WITHDRAWN.  A name never changes its meaning. */
const char *ovnha_withdrawal_name(enum ovnha_withdrawal_cause cause);
/* A sentence without a full stop. */
const char *ovnha_withdrawal_explain(enum ovnha_withdrawal_cause cause);

/*
 * The file "withdrawn".
 *
 * Format 1 is the entry alone.  Format 2 adds the line "2 CAUSE".
 */

#define OVNHA_WITHDRAWAL_FORMAT    2
#define OVNHA_WITHDRAWAL_TEXT_SIZE 128

void ovnha_withdrawal_format(const char *entry, enum ovnha_withdrawal_cause cause,
                             char text[OVNHA_WITHDRAWAL_TEXT_SIZE]);
/* The entry counts whatever follows it. */
enum ovnha_withdrawal_cause ovnha_withdrawal_parse(const char *text,
                                                   char entry[OVNHA_UUID_SIZE]);

/*
 * OVNHA_WITHDRAWN_DISCONNECTED.
 *
 * When a replica's attachment ends, the active node updates the record immediately.  If
 * it does not, although it is still a cluster member and was serving, its daemon has
 * stalled while clients continue to write.
 *
 * Time is counted in the replica's own heartbeats that return through the Corosync group.
 * None returns while Corosync detects the loss of a node, so this period does not count.
 * If the active node's daemon had left the group before, only the quorum service reports
 * the loss.  One heartbeat can then overtake that report, and count.
 */

/* Starts as zeros. */
struct ovnha_withdrawal {
    char attachment[OVNHA_UUID_SIZE]; /* which has ended unrecorded; "" none */
    unsigned beats;
};

struct ovnha_own_beat_facts {
    ovnha_msec now;
    ovnha_msec beat_ms, max_lag_ms;
    const char *entry;      /* ovnha_repl_entry() of this replica */
    const char *attachment; /* the current one, or "" */

    /* The active node. */
    bool is_member;          /* of Corosync, and the group has not lost it */
    bool serves;             /* or measures the lag, by its last heartbeat */
    bool is_gated;           /* likewise */
    ovnha_msec lag_ms;       /* of this replica, likewise */
    ovnha_msec untracked_at; /* when a probe last found it serving without a daemon */
};

/* Call this for each such heartbeat.  Returns true if the replica must withdraw
 * withdrawal->attachment. */
bool ovnha_withdrawal_is_due(struct ovnha_withdrawal *withdrawal,
                             const struct ovnha_own_beat_facts *facts);

/* Its first step.  Counts the consecutive heartbeats for which `entry` has been an
 * attachment that has ended. */
void ovnha_withdrawal_count(struct ovnha_withdrawal *withdrawal, const char *entry,
                            const char *attachment, bool active_is_serving);

#endif

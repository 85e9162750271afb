/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_KINDS_H
#define OVNHA_CLI_TIMELINE_KINDS_H

#include "agent/state/event.h"

enum ovnha_event_rank {
    OVNHA_RANK_DETAIL, /* shown only with --all */
    OVNHA_RANK_STEP,
    OVNHA_RANK_RECOVERY, /* ends a condition */
    OVNHA_RANK_CHANGE,   /* begins an incident, unless it follows from another */
    OVNHA_RANK_FAULT,    /* can be the cause of an outage */
};

/* A fault or a change begins a condition, and a recovery with the same node and subject
 * ends it. */
enum ovnha_event_condition {
    OVNHA_NO_CONDITION,
    OVNHA_LACKS_NODE,
    OVNHA_LACKS_DAEMON,
    OVNHA_LACKS_QUORUM,
    OVNHA_LACKS_WITNESS,
    OVNHA_LACKS_LINK,
    OVNHA_LACKS_REPLICA,
};

struct ovnha_event_meaning {
    enum ovnha_event_rank rank;
    enum ovnha_event_condition condition;
    const char *category; /* "kind" in `ovnha timeline --json` */
    const char *sentence; /* $n is the node, $s the subject and $d the detail */
};

const struct ovnha_event_meaning *ovnha_event_meaning(const struct ovnha_event *event);

/* g_free() it. */
char *ovnha_event_sentence(const struct ovnha_event *event);

/* Whether they report the same, possibly as seen by two nodes. */
bool ovnha_events_are_alike(const struct ovnha_event *a, const struct ovnha_event *b);

#endif

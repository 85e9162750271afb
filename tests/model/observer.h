/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_MODEL_OBSERVER_H
#define OVNHA_TESTS_MODEL_OBSERVER_H

#include <stddef.h>

#include "libovnha/protocol/liveness.h"

/* The states and events of test_liveness.c: a peer, Pacemaker's records of it, and the
 * observer, whose daemon passes events to protocol/liveness as peers/evidence.c does.
 *
 * Fencing is enabled, and works.  The model assumes that Pacemaker records a start before
 * it runs it, that only Pacemaker starts a daemon, and that an administrator removes only
 * a node whose instance has ended. */

enum pair_option {
    PEER_IS_ACTIVE = 1U << 0U, /* otherwise, the observer is */
    PROMPT = 1U << 1U,         /* the observer catches up after each event */
    RESTARTS = 1U << 2U,       /* of the observer's daemon, Pacemaker and host */
    REMOVALS = 1U << 3U,
    THIRD_NODE = 1U << 4U, /* with which the peer can regain its standing unheard */
    DELETIONS = 1U << 5U,  /* of a history section, by hand */
};

enum pair_mutation {
    NO_MUTATION,
    NO_HISTORY_IS_OFF,
    EXPECTED_DOWN_IS_OFF,
    ONLY_THE_CIB_COUNTS,
    KNOWLEDGE_IS_NOT_SAVED,
    EARLIER_FENCING_COUNTS,
    NEW_ENTRY_IS_IGNORED,
};

struct pair_config {
    unsigned options;
    enum pair_mutation mutation;
};

enum peer_daemon { NO_DAEMON, DAEMON_RUNS, DAEMON_REPORTS_STOP };
enum departure { NO_DEPARTURE, DAEMON_EXITED, NODE_LOST };
enum placement { CONFIGURED, REMOVED, REPLACED /* under the same name */ };

/* The last result of the instance: one of these, or the ID of a stop. */
#define NO_RESULT 0
#define STARTED   0xff

/* States are compared bytewise, so this struct has only bytes. */
struct pair {
    /* The peer. */
    uint8_t has_corosync, has_joined; /* the latter: its Pacemaker and the observer's */
    uint8_t has_instance, daemon;
    uint8_t
        can_act; /* it serves as the holder, or its daemon has standing as a replica */
    uint8_t is_cut, placement;

    /* Pacemaker on the observer. */
    uint8_t entry, result, fencing;
    uint8_t is_new_controller; /* it has never seen the peer join */

    /* The observer's daemon, and what Corosync has told it or has yet to tell it. */
    uint8_t is_down, is_present, is_member, departure;
    uint8_t misses_entry; /* it has not stored the peer's newest entry in the record */

    /* Its struct ovnha_node_knowledge. */
    uint8_t evidence, spent_stop, spent_fencing;
    uint8_t read_entry, read_result, read_fencing, knows_fencing;

    /* For the properties. */
    uint8_t is_fenced;    /* and Pacemaker's entry and history still show that */
    uint8_t knew_fencing; /* the observer has found it fenced since it last ran */
};

struct pair pair_start(void);

size_t pair_n_events(void);
const char *pair_event_text(size_t event);

/* Applies an event, or returns false if it is impossible; `pair` is then undefined. */
bool pair_step(const struct pair_config *config, struct pair *pair, size_t event);

/* The observer's daemon runs, receives all news and reads all that it wants to. */
void pair_catch_up(const struct pair_config *config, struct pair *pair);

enum ovnha_evidence pair_judge(const struct pair_config *config, const struct pair *pair);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ADAPTER_H
#define OVNHA_FEEDER_ADAPTER_H

#include "input.h"
#include "updates.h"

/* Keeps one connection of a relay alive through any number of sessions.  It acts as a
 * server toward the relay, and as a replica toward each session; README.md has the rules.
 * This uses no socket or clock. */

/* Must not be copied. */
struct feeder_adapter {
    const char *database;
    bool client_resume;
    struct gate_buffer *to_relay, *to_session;

    struct feeder_input relay, session;
    struct feeder_store spool; /* the start of a long message of the session */
    struct feeder_ledger ledger;
    struct feeder_updates updates;
    json_t *transactions;       /* without a reply: true for a chassis's, by their IDs */
    struct gate_buffer writes;  /* those that wait for the resume */
    struct gate_buffer replies; /* to the relay, which must follow the ledger's changes */
    bool has_schema;            /* this session has reported the ledger's schema */
    bool is_current;            /* this session has brought the ledger up to date */
    bool gets_differences;      /* this session's second monitor has started */
    const char *problem;        /* if not NULL, the relay must be disconnected */
};

/* The arguments must remain valid. */
void feeder_adapter_init(struct feeder_adapter *adapter, const char *database,
                         bool client_resume, struct gate_buffer *to_relay,
                         struct gate_buffer *to_session);

void feeder_adapter_begin_session(struct feeder_adapter *adapter);

/* Cancels the open transactions.  Returns the number of those whose clients may see no
 * change. */
unsigned feeder_adapter_end_session(struct feeder_adapter *adapter);

/* Handles the complete messages in `relay.bytes` and `session.bytes`.  Those of the relay
 * stay there until the schema is known, and those of the session while
 * `updates.is_writing`.  Call this several times a second, and when `to_relay` has room
 * again. */
void feeder_adapter_work(struct feeder_adapter *adapter, ovnha_msec now);

void feeder_adapter_free(struct feeder_adapter *adapter);

#endif

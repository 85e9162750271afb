/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ADAPTER_H
#define OVNHA_FEEDER_ADAPTER_H

#include "input.h"
#include "ledger.h"

/* Keeps one connection of a relay alive through any number of sessions.  It acts as a
 * server toward the relay, and as a replica toward each session; README.md has the rules.
 * This uses no socket or clock. */

/* Initialize the first three members, and leave the rest zero.  Must not be copied. */
struct feeder_adapter {
    const char *database;
    struct gate_buffer *to_relay, *to_session;

    struct feeder_input relay, session;
    struct feeder_ledger ledger;
    json_t *monitor_request; /* the relay's */
    json_t *forwarded;       /* its requests without a reply: the keys are their IDs */
    bool has_loaded;         /* the relay has the reply to its monitor request */
    bool has_schema;         /* this session has reported the ledger's schema */
    bool is_current;         /* this session has brought the relay up to date */
    const char *problem;     /* if not NULL, the relay must be disconnected */
};

void feeder_adapter_begin_session(struct feeder_adapter *adapter);
void feeder_adapter_end_session(struct feeder_adapter *adapter);

/* Handles the complete messages in `relay.bytes` and `session.bytes`.  Those of the relay
 * stay there while no session can take them. */
void feeder_adapter_work(struct feeder_adapter *adapter);

void feeder_adapter_free(struct feeder_adapter *adapter);

#endif

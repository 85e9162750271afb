/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_UPDATES_H
#define OVNHA_FEEDER_UPDATES_H

#include <ovnha/deadline.h>

#include "ledger.h"

/* Sends the changes in a ledger to its relay.  If the ledger has a digest, each update
 * has a transaction ID; README.md has the rules. */

/* Output stops when this much of it is queued. */
#define FEEDER_UPDATES_QUEUE_LIMIT (256 * (size_t)1024)

/* The JSON-RPC ID of the echo request that follows each update with a transaction ID or
 * the marker. */
#define FEEDER_RECEIPT_ID "\"adapter-receipt\""

/* Initialize the first two members, and leave the rest zero. */
struct feeder_updates {
    struct feeder_ledger *ledger;
    struct gate_buffer *output;

    json_t *request; /* the relay's monitor request; needed before the first update */
    bool is_due;     /* set this after each update of the ledger */
    bool has_replied;
    bool is_writing; /* `output` ends within a message, and the ledger is sealed */
    size_t next;     /* the change to write */
    const struct feeder_table *table; /* of the last one written, or NULL */

    bool must_mark; /* the next update has the marker, even without a digest */
    bool is_marked;
    ovnha_msec sent_at;
    bool has_receipt;        /* the relay has read the first update */
    unsigned n_unread;       /* updates without a receipt */
    ovnha_msec unread_since; /* when that number was last 0 */
};

/* Writes what is due.  Unless `may_wait`, that is everything, and the marker's removal.
 * Returns whether the ledger may be changed; if not, call this again when the output has
 * room. */
bool feeder_updates_send(struct feeder_updates *updates, bool may_wait, ovnha_msec now);

/* Makes an update due that ovn-controller sees.  Returns false if the schema has no table
 * for that. */
bool feeder_updates_mark(struct feeder_updates *updates);

void feeder_updates_take_receipt(struct feeder_updates *updates);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_REPLY_H
#define OVNHA_FEEDER_REPLY_H

#include "gate/buffer.h"
#include "rows.h"

/* Writes the reply to the replica's monitor request, one row at a time. */

struct feeder_changes {
    size_t inserted, updated, deleted;
};

/* Counts the changes.  Returns a table whose rows a reply cannot express, or NULL. */
const struct feeder_table *feeder_reply_plan(const struct feeder_rows *rows,
                                             struct feeder_changes *changes);

/* Initialize the first five members, and leave the rest zero. */
struct feeder_reply {
    const struct feeder_rows *rows;
    struct gate_buffer *output;
    struct json_pull spool;
    bool sends_equal_rows;
    bool sends_dangling; /* a ledger needs those references, for later differences */

    size_t table, next; /* the position in `rows`, which are read once for each table */
    size_t n_tables, n_rows; /* written, and written in this table */
};

/* `id` is the request's, as JSON. */
void feeder_reply_begin(struct feeder_reply *reply, const char *id);

/* Returns false once the reply is complete, or `spool` has failed. */
bool feeder_reply_step(struct feeder_reply *reply);

#endif

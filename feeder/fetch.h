/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_FETCH_H
#define OVNHA_FEEDER_FETCH_H

#include "gate/buffer.h"
#include "row_hash.h"
#include "tables.h"

/* Requests rows from the active server, and notes where its messages have them.  Whatever
 * arrives later is newer, because a server sends its pending updates before a reply. */

/* The IDs of the requests, as JSON. */
#define FEEDER_MONITOR_ID "\"feeder-monitor\""
#define FEEDER_CANCEL_ID  "\"feeder-cancel\""
#define FEEDER_SELECT_ID  "\"feeder-select\""

/* Rows per transaction.  This many occupy the active server for about 0.1 s. */
#define FEEDER_BATCH 1000

enum feeder_source { FEEDER_UPDATE, FEEDER_MONITOR_REPLY, FEEDER_SELECT_REPLY };

/* Initialize the first four members and the schema of `hash`, and leave the rest zero. */
struct feeder_fetch {
    struct feeder_rows *rows;
    struct gate_buffer *to_active;
    const json_t *database, *monitor; /* the database's name, and the monitor's */
    struct feeder_row_hash hash;

    size_t n_received;
    size_t next; /* the first row that no batch has considered */
    size_t n_batch;
    uint32_t batch[FEEDER_BATCH];

    /* The message that is being read. */
    enum feeder_source source;
    struct json_pull reader;
    struct feeder_tables tables;
    size_t n_results;
};

/* Starts a monitor of the whole database.  If `initial`, the reply has every row. */
void feeder_fetch_monitor(struct feeder_fetch *fetch, bool initial);
void feeder_fetch_cancel(struct feeder_fetch *fetch);

/* Selects the next batch of wanted rows, which may be empty. */
void feeder_fetch_select(struct feeder_fetch *fetch);
bool feeder_fetch_wants_more(struct feeder_fetch *fetch);

/* Begins to read the message at `extent` of the file `spool`. */
void feeder_fetch_begin(struct feeder_fetch *fetch, enum feeder_source source, int spool,
                        struct json_extent extent);

/* Reads one row.  Returns false at the end; the reader has then failed if the message is
 * invalid or reports an error. */
bool feeder_fetch_step(struct feeder_fetch *fetch);

/* Once all rows have arrived, compares those with weak references again, without the
 * dangling ones.  Returns false if the first `size` bytes of `spool` cannot be read. */
bool feeder_fetch_finish(struct feeder_fetch *fetch, int spool, off_t size);

void feeder_fetch_free(struct feeder_fetch *fetch);

#endif

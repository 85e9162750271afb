/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PEERS_PERIODS_H
#define OVNHA_AGENT_RESIDENT_PEERS_PERIODS_H

#include <sys/stat.h>

#include "agent/loop/task.h"
#include "agent/resident/peers.h"
#include "libovnha/copies/undo_periods.h"

/* Records the periods of libovnha/copies/undo_periods.h.
 *
 * In its heartbeats, the active node reports when Northbound was written to, and how far
 * each replica must read its stream to have those writes.  A replica closes a period when
 * its server has committed that much.  Nothing here affects roles or replication. */

struct resident_period_sample {
    int64_t at; /* 0: there is none */
    ino_t inode;
    off_t size;
};

/* Initialize with zeros. */
struct resident_periods {
    /* On the active node. */
    struct resident_period_sample sample, reported;
    ovnha_msec sampled_at, silent_until;
    json_t *report; /* the last one, or NULL */

    /* On a replica: the report whose writes it may still lack. */
    struct resident_stream awaited;
    int64_t awaited_at;    /* 0: there is none */
    int64_t heard_at;      /* the time in the last report */
    ovnha_msec overdue_at; /* of the next report; 0: none is expected */

    struct ovnha_undo_tracker tracker;
    char unwritten[32 * OVNHA_UNDO_PERIOD_SIZE];
    struct ovnha_task task;
    bool has_failed;
};

/* Call before each check of the servers, and ovnha_periods_run() after it. */
void ovnha_periods_sample(struct resident *r, bool is_beat);
void ovnha_periods_run(struct resident *r);

/* Takes the member "writes" of the active node's heartbeat, which may be NULL. */
void ovnha_periods_hear(struct resident *r, json_t *report);

#endif

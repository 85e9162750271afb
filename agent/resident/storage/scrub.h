/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STORAGE_SCRUB_H
#define OVNHA_AGENT_RESIDENT_STORAGE_SCRUB_H

#include "agent/base/context.h"
#include "agent/loop/task.h"

/* Schedules the background verification of the database files and remembers which of
 * them are damaged.  The caller repairs those by a compaction. */

struct scrubbed_file {
    struct ovnha_task task;
    ovnha_msec ended_at;
    bool requested;
    bool outdated; /* the running pass started before the file was rewritten */
    bool repairing;
    char damage[OVNHA_ERR_SIZE];
    int64_t verified_at;
};

/* Initialize `context`, and the rest with zeros. */
struct ovnha_scrub {
    const struct ovnha_context *context;
    struct scrubbed_file file[OVNHA_DB_MAX];
};

void ovnha_scrub_stop(struct ovnha_scrub *scrub);

/* Collects the result of a pass over the file of database 'i', and starts the next one
 * if it is due and 'may_start'.  Does not block. */
void ovnha_scrub_run(struct ovnha_scrub *scrub, size_t i, bool may_start, ovnha_msec now);

/* Has the whole file verified soon, without the rate limit. */
void ovnha_scrub_request(struct ovnha_scrub *scrub, size_t i);

/* Tells that the server has rewritten the file. */
void ovnha_scrub_rewritten(struct ovnha_scrub *scrub, size_t i);

/* The damage that the file has now, or "". */
const char *ovnha_scrub_damage(const struct ovnha_scrub *scrub, size_t i);

/* Also true while a pass is still writing its report, when the text above is empty. */
bool ovnha_scrub_is_damaged(const struct ovnha_scrub *scrub, size_t i);

/* When a pass was last completed, in seconds since the epoch, or 0. */
int64_t ovnha_scrub_verified_at(const struct ovnha_scrub *scrub, size_t i);

#endif

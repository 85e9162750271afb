/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_SUMMARY_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_SUMMARY_H

#include <ovnha/candidacy.h>

#include "agent/loop/task.h"
#include "agent/resident/resident.h"
#include "agent/resident/instance/row_digest.h"

/* Reads rows of the local databases in a task, because that takes longer the larger they
 * are.  The task has no time limit, and ends if a server is hung. */

/* The rows that the active node wrote between its barrier and becoming read-only; or all
 * rows, if those cannot be determined. */
struct ovnha_tails {
    bool known;
    json_t *rows[OVNHA_DB_MAX]; /* NULL: none */
    /* {TABLE: [COLUMN, ...]} of the digest, or NULL for all.  An upgraded replica has
     * more. */
    json_t *columns[OVNHA_DB_MAX];
    struct ovnha_row_digest digest[OVNHA_DB_MAX];
};

struct ovnha_summary {
    struct ovnha_row_digest digest[OVNHA_DB_MAX]; /* of the rows that tails list */
    bool populated;                               /* without tails */
    char content[OVNHA_CONTENT_SIZE];
};

/* Initialize with zeros, and kill `task` at the end. */
struct ovnha_summary_reader {
    struct ovnha_summary summary; /* the last one with this key, or zeros */
    struct ovnha_task_outcome outcome;
    bool is_current; /* no file has changed since the task started */

    struct ovnha_task task;
    uint64_t subject, stamp; /* of the key and the servers; of the files */
    ovnha_msec started_at, next_at;
};

/* Call repeatedly.  Returns OVNHA_YES if `summary` has just been read or is still
 * current, OVNHA_NO if reading has failed (see `outcome`), and otherwise OVNHA_UNKNOWN.
 * `key` identifies `tails`.  If `tails` is NULL, the summary is that of the content. */
enum ovnha_tristate ovnha_instance_summarize(struct resident *r,
                                             struct ovnha_summary_reader *reader,
                                             const char *key,
                                             const struct ovnha_tails *tails);

void ovnha_summary_reader_reset(struct ovnha_summary_reader *reader);

#endif

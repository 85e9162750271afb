/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_SYNC_H
#define OVNHA_AGENT_HOST_FILE_SYNC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <ovnha/database.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>

#include "libovnha/base/flush_state.h"

/* Database files on disk within about a second.
 *
 * ovsdb-server acknowledges a transaction once it has written it to the file; it syncs
 * the file only when the client asks for it ("durable"), and OVN's do not.  A child
 * looks at the files once a second and syncs those that have grown or are new.  Each
 * time they are opened by their name, since a compaction puts another file there.
 *
 * Then it notes which record is the last on disk (file_notes.h), of every file that goes
 * on from what was noted before (continuity.h).  Of one that does not, the note stays as
 * it is until somebody forgets it and starts anew: whatever is written to it later, it is
 * not the file that this node held.
 *
 * A disk to which nothing has been flushed for some seconds is probed (disk_probe.h). */

struct ovnha_file_sync;

/* The texts stay the caller's, and are to stay as long as the child. */
struct ovnha_files {
    size_t n;
    const char *name[OVNHA_DB_MAX]; /* of the databases */
    const char *path[OVNHA_DB_MAX];
    const char *pidfile[OVNHA_DB_MAX]; /* of their servers; NULL: not known */
    struct ovnha_flush_state *shared[OVNHA_DB_MAX]; /* NULL unless it is durable */
    const char *notes; /* the path of the file that has them */
};

struct ovnha_file_synced {
    uint64_t length; /* that much of the file is on disk, and was noted if it could be */
    unsigned times;  /* it was synced */
    int64_t written; /* when its last transaction was, in ms since 1970; 0: not known */
    int errnum;      /* why the file cannot be opened or is not on disk, or 0 */
    bool unnoted;    /* the notes cannot be written */
    bool replaced;   /* it is not the file that was noted */
    int unwritable;  /* errno of what keeps its server from writing, or 0 */
    int state_errnum;    /* the same for the disk of the notes */
    ovnha_msec proven_at; /* when a flush to the file's disk last succeeded, or 0 */
    ovnha_msec state_proven_at; /* the same for the disk of the notes */
    unsigned suspicions; /* how often it changed in a way that suggests damage */
    bool detached;       /* it was deleted, or replaced by a duplicate of itself */
    ovnha_msec flushed_at; /* everything written before then is on disk */
    uint64_t flushed_size; /* of the file then; unlike `length`, it awaits no notes */
    ovnha_msec flush_ms;   /* lately, in the slower of the database and state directories */
    ovnha_msec started_at; /* of the flushing */
    bool is_pending;       /* a flush has begun, and has not succeeded yet */
    bool needs_rewrite;    /* a sync has failed, which only a new file can remedy */
};

/* `sync` is fdatasync(2), but for tests; it runs in the child. */
enum ovnha_result ovnha_file_sync_start(const struct ovnha_files *files,
                                        int (*sync)(int fd),
                                        struct ovnha_file_sync **started,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* All zeros if `files` is NULL. */
struct ovnha_file_synced ovnha_file_sync_look(const struct ovnha_file_sync *files,
                                              size_t i);

/* Start the child again if it has ended. */
enum ovnha_result ovnha_file_sync_revive(struct ovnha_file_sync *files,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* What is new is synced and noted once more, which is not waited for.  NULL is fine. */
void ovnha_file_sync_stop(struct ovnha_file_sync *files);

#endif

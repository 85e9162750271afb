/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STORAGE_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_STORAGE_PRIVATE_H

#include "agent/host/repair/compactor.h"
#include "agent/host/database/open_file.h"
#include "agent/host/preserve/held_file.h"
#include "agent/resident/storage.h"
#include "agent/resident/storage/scrub.h"
#include "agent/state/bounded_io.h"

/* How long the loop waits for a write that makes no progress.  A monitor waits longer for
 * the daemon before it kills it. */
#define RESIDENT_WRITE_MS 4000

struct resident_repair {
    pid_t pid;         /* of the server */
    ovnha_msec since;  /* its file has had no problem since then; or 0 */
    bool is_trusted;   /* it was not started on a bad file */
    bool is_requested; /* regardless of the scrubber's result */
    bool is_running;
    char error[OVNHA_ERR_SIZE]; /* of the last repair of this server's file, or "" */
    ovnha_msec again_at;
};

struct resident_files {
    struct ovnha_file_sync *sync;
    struct ovnha_flush_state *shared[OVNHA_DB_MAX]; /* NULL unless it is durable */
    struct ovnha_file_synced synced[OVNHA_DB_MAX];  /* as last logged */
    struct ovnha_err write_trouble[OVNHA_DB_MAX], state_failure; /* see storage.h */
    bool is_hung[OVNHA_DB_MAX]; /* that is its write trouble */
    /* That trouble is a hung state directory, and the database itself is writable. */
    bool is_only_state_hung[OVNHA_DB_MAX];
    ovnha_msec compaction_fails_until[OVNHA_DB_MAX]; /* after an I/O error; or 0 */
    bool is_flush_overdue;
    struct ovnha_open_file open[OVNHA_DB_MAX];
    struct ovnha_held_file held[OVNHA_DB_MAX];
    bool has_returned; /* a change of mounts was undone; the child must start again */
    struct ovnha_compactor compactor;
    uint64_t size[OVNHA_DB_MAX];    /* of the file, before any reload in progress */
    bool is_reloaded[OVNHA_DB_MAX]; /* since the last compaction */
    bool must_compact[OVNHA_DB_MAX];
    ovnha_msec wanted_at[OVNHA_DB_MAX]; /* a compaction is needed since then; or 0 */
    unsigned n_compacted[OVNHA_DB_MAX];
    ovnha_msec compact_again_at; /* after a failure; or 0 */
    struct ovnha_scrub scrub;
    struct resident_repair repair[OVNHA_DB_MAX];
    bool accept_when_repaired;
    size_t compacted_offline;
    char ban[OVNHA_ERR_SIZE];
};

struct resident_aside {
    pid_t settling; /* the child; 0: none */
    ovnha_msec settle_at;
};

struct resident_inheritance {
    struct ovnha_task hashing;
    bool has_served;
    bool is_tight;     /* this daemon has seen no leak since it opened the generation */
    bool is_confirmed; /* as in the list */
    size_t company;    /* at the last check; see count_company() */
    unsigned n_due;    /* updates of the list */
    ovnha_msec due_at;
};

/* Written in state_disk.c. */
struct resident_state_disk {
    struct ovnha_io_job job;
    ovnha_msec probed_at;    /* the start of the last probe */
    ovnha_msec responded_at; /* to any flush */
    bool is_asked;           /* for a proof */
    bool is_for_request;     /* the last probe began after that */
    bool has_proof;
    bool has_requested, lacks_request; /* for fencing; unknown if neither is set */
    struct ovnha_err hang;
};

struct resident_storage {
    bool replaced;
    struct resident_state_disk state_disk;
    struct resident_files files;
    struct resident_aside aside;
    struct resident_inheritance inheritance;
    struct ovnha_final_state final_state;
};

/* Maps the flush state of each durable database, unless that is done. */
[[nodiscard]] enum ovnha_result ovnha_storage_open_flush_states(struct resident *r,
                                                                struct ovnha_err *err);

/* Adds the flusher's figures to the report on the file of database `i`. */
void ovnha_storage_report_flusher(const struct resident *r, size_t i, json_t *file);

/* Returns whether the trouble of any disk has changed. */
bool ovnha_storage_assess_disks(struct resident *r);

/* Whether the file of database `i` was deleted or replaced under its server. */
bool ovnha_storage_is_detached(const struct resident *r, size_t i);

/* Whether a server may rewrite a bad file of database `i` from its memory. */
bool ovnha_storage_may_repair(const struct resident *r, size_t i);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNC_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_SYNC_PRIVATE_H

#include "agent/resident/peers/client_stamp.h"
#include "agent/resident/sync.h"
#include "agent/state/bounded_io.h"

/* Written in failed_promotion.c. */
struct resident_failure {
    bool is_noted; /* a promotion began here, and no node has served since */
    uint32_t turn; /* see ovnha_sync_failed_turn() */
    bool was_promoting;
    /* For each database, the stamp when the first of these promotions opened its
     * generation, or 0; and how far the file has been examined since. */
    uint64_t opened_stamp[OVNHA_DB_MAX];
    struct ovnha_client_stamp stamp[OVNHA_DB_MAX];
    bool has_acknowledged; /* a client has written since then, without a gate */
    bool had_acknowledged; /* another node has reported that of an earlier daemon */
};

/* Written in record_store.c. */
struct resident_store {
    struct ovnha_io_job job;
    struct ovnha_repl_state writing;  /* by `job` */
    struct ovnha_repl_state received; /* the newest from another node */
    bool writes_received;             /* `writing` is not this node's own revision */
    bool has_received;                /* `received` is not on disk yet */
    ovnha_msec slow_until;            /* a write has timed out lately */
};

struct resident_sync {
    struct resident_store store;
    struct ovnha_repl_state record; /* as in the file */
    char unreadable[OVNHA_UNREADABLE_SIZE];
    bool unkept;         /* the last write of the file failed */
    bool had_moved;      /* a mount hid the state directory in the last turn */
    bool unshared;       /* the CIB may lack a record that this node made */
    ovnha_msec share_at; /* the earliest time to write it there */

    /* upkeep.c: since when each condition has held, or 0. */
    ovnha_msec unrecorded; /* a replica cannot be removed from the in-sync set */
    ovnha_msec abandoned;  /* too few voters store `awaited` */
    struct ovnha_repl_state awaited;

    /* In sync and quorate without interruption, so a promotion need not wait for the
     * peers' reports. */
    bool lived_through;

    struct ovnha_promotion_facts judgement;

    /* unbroken.c */
    bool unbroken;
    bool kept_power;

    bool had_final_barrier;            /* as the other nodes were last told */
    char complete_in[OVNHA_UUID_SIZE]; /* the generation whose writes are all here */

    struct resident_failure failure;
};

/* Makes `record` this node's state, and waits for the disk while that makes progress. */
enum ovnha_result ovnha_sync_store(struct resident *r,
                                   const struct ovnha_repl_state *record,
                                   struct ovnha_err *err) OVNHA_MUST_USE;
/* Call on every turn.  Waits up to `wait_ms` for each write in the background. */
void ovnha_sync_continue_storing(struct resident *r, int wait_ms);

/* Creates an empty file or removes one, and logs a failure. */
void ovnha_sync_set_flag(const struct resident *r, enum ovnha_state_file file,
                         bool exists);

void ovnha_sync_load_failure(struct resident *r);
/* Call on every turn.  Notes the start of a promotion, and that a node serves. */
void ovnha_sync_watch_promotion(struct resident *r);

/* Whether the next update of the CIB is not due yet. */
bool ovnha_sync_postpones_sharing(const struct resident *r);
/* Like ovnha_resident_change_record(), but may share a pending update of the CIB. */
enum ovnha_result ovnha_resident_add_to_record(struct resident *r,
                                               const struct ovnha_repl_state *fresh,
                                               struct ovnha_err *err) OVNHA_MUST_USE;

#endif

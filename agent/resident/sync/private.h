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

struct resident_withdrawal_file {
    struct ovnha_io_job job;
    char written[OVNHA_WITHDRAWAL_TEXT_SIZE]; /* by the last job, which may still run */
    bool has_failed;
};

/* Written in standing.c and by the files that store it.  The members are grouped by what
 * they survive. */
struct resident_standing {
    /* On disk: the entry of the record under which this node must not be promoted. */
    char withdrawn[OVNHA_UUID_SIZE];
    enum ovnha_withdrawal_cause cause;

    /* In the runtime directory, until the host loses power. */
    enum ovnha_standing state;
    bool may_lag;      /* the active node may acknowledge writes that this node lacks */
    ovnha_msec lag_ms; /* the age that the oldest of them may have */
    uint64_t ring;     /* when the previous daemon ended */
    pid_t server[OVNHA_DB_MAX]; /* likewise */

    /* Until the daemon ends. */
    unsigned stored; /* the claims whose files may exist */
    json_t *listing; /* as last written, or NULL */
    struct resident_withdrawal_file file;
};

/* Of a condition, as of its last observation.  All zeros if it did not hold. */
struct resident_duration {
    ovnha_msec since;
    int ms;
};

struct resident_sync {
    struct resident_store store;
    struct ovnha_repl_state record; /* as in the file */
    char unreadable[OVNHA_UNREADABLE_SIZE];
    bool unkept;         /* the last write of the file failed */
    bool had_moved;      /* a mount hid the state directory in the last turn */
    bool unshared;       /* the CIB may lack a record that this node made */
    ovnha_msec share_at; /* the earliest time to write it there */

    /* upkeep.c */
    struct resident_duration unrecorded; /* a replica cannot leave the in-sync set */
    struct resident_duration abandoned;  /* too few voters store `awaited` */
    char shortfall[OVNHA_ERR_SIZE];      /* their numbers */
    struct ovnha_repl_state awaited;

    struct resident_standing standing;
    struct ovnha_promotion_facts judgement;
    int64_t noted_write_ms; /* the last write that an earlier daemon has noted */

    bool had_final_barrier;            /* as the other nodes were last told */
    char complete_in[OVNHA_UUID_SIZE]; /* the generation whose writes are all here */

    struct resident_failure failure;
};

/* Makes `record` this node's state, and waits for the disk while that makes progress. */
[[nodiscard]] enum ovnha_result ovnha_sync_store(struct resident *r,
                                                 const struct ovnha_repl_state *record,
                                                 struct ovnha_err *err);
/* Accepts another node's record if it supersedes ours.  `served`: it comes from its
 * own active node.  On a slow disk, it is saved and takes effect after the return. */
void ovnha_resident_obey_record(struct resident *r, const struct ovnha_repl_state *record,
                                bool served);
/* Call on every turn.  Waits up to `wait_ms` for each write in the background. */
void ovnha_sync_continue_storing(struct resident *r, int wait_ms);

/* Creates an empty file or removes one, and logs a failure. */
void ovnha_sync_set_flag(const struct resident *r, enum ovnha_state_file file,
                         bool exists);

/* Call after each check of the servers. */
void ovnha_sync_update_standing(struct resident *r);
/* Whether this node's record lists it with the token that it has read. */
bool ovnha_sync_is_confirmed_in_record(const struct resident *r);
void ovnha_sync_load_withdrawal(struct resident *r);

void ovnha_sync_load_last_write(struct resident *r);
/* Whether the CIB has no record, or one of this node's history. */
bool ovnha_sync_shares_history(const struct resident *r);

void ovnha_sync_load_failure(struct resident *r);
/* Call on every turn.  Notes the start of a promotion, and that a node serves. */
void ovnha_sync_watch_promotion(struct resident *r);

/* Whether the next update of the CIB is not due yet. */
bool ovnha_sync_postpones_sharing(const struct resident *r);
/* Like ovnha_resident_change_record(), but the CIB is updated later. */
[[nodiscard]] enum ovnha_result
ovnha_resident_add_to_record(struct resident *r, const struct ovnha_repl_state *fresh,
                             struct ovnha_err *err);

#endif

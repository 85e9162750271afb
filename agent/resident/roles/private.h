/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_ROLES_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_ROLES_PRIVATE_H

#include <ovnha/recovery.h>

#include "agent/resident/roles.h"
#include "libovnha/protocol/drain.h"

/* From the request to hand over until its answer. */
struct resident_proofs {
    ovnha_msec ends_by;    /* whatever the progress */
    ovnha_msec began_at;   /* when all servers answered as read-only; or 0 */
    ovnha_msec checked_at; /* of the check before the last samples */
    struct ovnha_drain drain[OVNHA_NODES_MAX][OVNHA_DB_MAX]; /* by peer */
    json_t *drained;       /* {NODE: ATTACHMENT} for the replicas that have read it all */
    bool has_successor;    /* a replica is complete */
    bool has_final_digest; /* the reader has one, for final.json alone */
    enum { ROWS_SPARED, ROWS_READING_FEW, ROWS_READING_ALL, ROWS_DONE } rows;
};

struct resident_handover {
    char barrier[OVNHA_UUID_SIZE]; /* "": none */
    ovnha_msec barrier_ends_at;
    unsigned n_barriers;              /* in this switchover */
    bool barrier_is_out;              /* it is in every database */
    off_t barrier_from[OVNHA_DB_MAX]; /* each file's size before the barrier */
    struct ovnha_request *at_barrier; /* answered when all in-sync replicas have it */
    struct ovnha_tails tails;
    struct ovnha_request *handing_over; /* answered when the result is recorded */
    struct resident_proofs proofs;
    struct ovnha_summary_reader reader;
    json_t *drained;            /* ovnha_roles_drained() */
    ovnha_msec hand_over_at;    /* incomplete replicas are left out after this */
    ovnha_msec record_again_at; /* after a failure */
    char completed[OVNHA_UUID_SIZE];
    char completed_in[OVNHA_UUID_SIZE];
};

struct resident_restart {
    bool served; /* the node was serving, and no crash has been handled since */
    ovnha_msec near_until;
    ovnha_msec asked_at; /* the recovery waits for a forecast; or 0 */
    bool put_off; /* handling of the last crash is postponed, and that was logged */
    ovnha_msec delayed_since; /* a silent server delays the recovery; or 0 */
    struct ovnha_restarts past;
};

struct resident_resume {
    bool awaits_quorum;
    bool under_way;           /* the node is being promoted again */
    ovnha_msec quorate_since; /* 0: no quorum yet */
};

struct resident_address {
    bool is_contested;        /* it is here, but this node must not answer for it */
    bool is_muted;            /* false if that has failed */
    int filter;               /* while it is muted */
    unsigned n_announcements; /* since it was last contested, */
    uint64_t ring;            /* in this membership */
    ovnha_msec announce_at;
};

struct resident_hold_off {
    ovnha_msec until; /* 0 unless the peer must stay away */
    bool has_filter;
    int filter;
};

struct resident_roles {
    struct ovnha_repl_state promotion;
    struct ovnha_request *promoting;  /* answered when enough voters store `promotion` */
    ovnha_msec attempt_since;         /* an attempt has been stale since then; or 0 */
    char outbidding[OVNHA_UUID_SIZE]; /* this node's attempt that replaces a stale one */
    ovnha_msec follow_at;             /* the next attempt of manual.c */
    struct resident_handover handover;
    struct resident_restart restart;
    struct resident_hold_off hold_off;
    struct resident_resume resume;
    struct resident_address address;
    bool needs_sentry;
};

/* Lists the rows after the barrier from the local files, which must be read-only.
 * Where that fails, the tails stand for all rows.  Returns whether the rows are few. */
bool ovnha_resident_list_tails(struct resident *r);

/* proofs.c, on the node that hands over.  Call ovnha_proofs_gather() after each check of
 * the servers, until it returns true: no further replica will be covered.  The wait
 * leaves `record_ms` of the step's time, but at most half, to record the result. */
void ovnha_proofs_begin(struct resident *r, int record_ms);
bool ovnha_proofs_gather(struct resident *r);
bool ovnha_proofs_cover(const struct resident *r, const char *node);
void ovnha_proofs_end(struct resident *r);
void ovnha_proofs_reset(struct resident_handover *handover);
/* On a replica: finds out whether it has all writes of another node's switchover. */
void ovnha_proofs_answer(struct resident *r);

/* address.c */

void ovnha_roles_unmute_address(struct resident *r);
/* For a read-only node whose daemon ends because Corosync is gone. */
void ovnha_roles_abandon_address(struct resident *r);

/* hold_off.c */

void ovnha_roles_admit_peer(struct resident *r);

/* busy_servers.c */

/* If silent servers delay the recovery from a crash, holds back monitors for a short
 * time, and then kills those servers. */
void ovnha_roles_kill_busy_servers(struct resident *r);
/* Whether a server that had not crashed was silent during this restart in place. */
bool ovnha_roles_restart_was_delayed(const struct resident *r,
                                     const struct ovnha_operation *restart);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_ROLES_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_ROLES_PRIVATE_H

#include <ovnha/recovery.h>

#include "agent/resident/roles.h"

/* Only the files in this directory, and tests, include this header. */

struct resident_handover {
    char barrier[OVNHA_UUID_SIZE]; /* "": none */
    ovnha_msec barrier_ends_at;
    unsigned n_barriers;              /* in this switchover */
    bool barrier_is_out;              /* it is in every database */
    off_t barrier_from[OVNHA_DB_MAX]; /* each file's size before the barrier */
    struct ovnha_request *at_barrier; /* answered when all in-sync replicas have it */
    struct ovnha_tails tails;
    struct ovnha_request *handing_over; /* answered when the result is recorded */
    bool tails_unread;          /* a server is still busy after becoming read-only */
    ovnha_msec hand_over_at;    /* incomplete replicas are left out after this */
    ovnha_msec compare_at;      /* the earliest time to compare all rows */
    ovnha_msec record_again_at; /* after a failure */
    char completed[OVNHA_UUID_SIZE];
    char completed_in[OVNHA_UUID_SIZE];
};

struct resident_restart {
    bool served; /* the node was serving, and no crash has been handled since */
    ovnha_msec near_until;
    bool put_off; /* handling of the last crash is postponed, and that was logged */
    struct ovnha_restarts past;
};

struct resident_resume {
    bool awaits_quorum;
    bool under_way;           /* the node is being promoted again */
    ovnha_msec quorate_since; /* 0: no quorum yet */
};

struct resident_roles {
    struct ovnha_repl_state promotion;
    struct ovnha_request *promoting;  /* answered when enough voters store `promotion` */
    ovnha_msec attempt_since;         /* an attempt has been stale since then; or 0 */
    char outbidding[OVNHA_UUID_SIZE]; /* this node's attempt that replaces a stale one */
    struct resident_handover handover;
    struct resident_restart restart;
    struct resident_resume resume;
};

/* Reads them from the local files, which must be read-only. */
void ovnha_resident_read_tails(struct resident *r);

#endif

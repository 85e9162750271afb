/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_PACEMAKER_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_PACEMAKER_PRIVATE_H

#include <ovnha/announcement.h>

#include "agent/loop/task.h"
#include "agent/host/operation/worker.h"
#include "agent/resident/pacemaker.h"

struct resident_job {
    enum resident_job_kind kind;
    ovnha_msec began_at;
    struct ovnha_operation *operation; /* in memory shared with the workers */
    json_t *environment;               /* of the resource agent; NULL: the daemon's own */
    resident_job_over *over;           /* may be NULL */
    bool is_cancelled;                 /* its completed steps are being undone */
    bool knows_hung_disk;              /* it began, or was interrupted, with one */
    struct ovnha_worker worker;
    bool has_turn;                   /* the worker is waiting for the daemon */
    struct ovnha_request *recording; /* the step that changes the record */
    ovnha_msec recorded_by;          /* the deadline for that step */
    ovnha_msec short_since;          /* that step has lacked votes since then; or 0 */
    bool awaits_server;              /* that step is repeated when a busy one responds */
    pid_t aborted;                   /* an aborted worker that has not exited yet; or 0 */
};

#define RESIDENT_CALLS_MAX 8 /* one from Pacemaker, the others from administrators */

struct resident_call {
    struct ovnha_request *request;
    json_t *environment; /* of the resource agent */
    struct ovnha_operation operation;
    ovnha_msec called_at;
    ovnha_msec patience;  /* it waits for the current job until then */
    ovnha_msec ports_due; /* the end of its wait in port_change.c, or 0 */
    bool is_order;        /* from Pacemaker, and neither a probe nor a notification */
    bool is_probe;
    bool expects_promoted;
    bool has_stalled; /* as in struct ovnha_order_facts */
    uint64_t claims;  /* the number of the generation whose end it waits for, or 0 */
};

struct resident_calls {
    size_t n;
    struct resident_call *call[RESIDENT_CALLS_MAX]; /* the first is running or next */
    bool is_stopping;
    ovnha_msec since; /* the start of the daemon */

    /* forgotten_role.c */
    bool was_demoted; /* a demote has ended since the last promote, even in failure */
    bool has_yielded; /* ... or has begun because of a claim */
    bool is_unnotified;
    struct ovnha_task reminder;
    ovnha_msec remind_at;
    unsigned n_reminders; /* in a row */
    /* port_change.c */
    bool is_held_for_ports;
    bool follows_port_change; /* until it has a source again */
    ovnha_msec port_job_due;
};

struct resident_score {
    struct ovnha_published_score published;
    struct ovnha_task task;
    int pending;          /* the score that is being published */
    ovnha_msec stored_by; /* a later view must have the score */
    int n_restores;       /* since a view last had it */
};

enum resident_attribute {
    RESIDENT_NOT_SERVED, /* first, because it is urgent */
    RESIDENT_IN_SYNC,
    RESIDENT_AWAITS,
    RESIDENT_SET_ASIDE,
    RESIDENT_CERTIFICATE,
    RESIDENT_SYNCHRONOUS,
    RESIDENT_DISK,
    RESIDENT_HELD_SINCE, /* last, because each write delays the next, and so an alert */
    RESIDENT_N_ATTRIBUTES,
};

struct resident_attributes {
    struct ovnha_announcement value[RESIDENT_N_ATTRIBUTES];
    struct ovnha_task task;
    enum resident_attribute writing; /* by the child */
    size_t set_aside;                /* preserved databases that have not been reviewed */
    ovnha_msec count_at;             /* when they are counted again */
    int64_t held_since;              /* in s since 1970; 0 unless clients are blocked */
};

struct resident_pacemaker {
    struct resident_job job;
    struct resident_calls calls;
    struct resident_score score;
    struct resident_attributes attributes;
};

/* forgotten_role.c.  Has the response to a call that has not begun decided.  The call
 * may become a demote. */
enum ovnha_response ovnha_pacemaker_review(struct resident *r,
                                           struct resident_call *call);
void ovnha_pacemaker_remind_of_role(struct resident *r);

/* port_change.c: whether `call` must not begin yet; and the work of each turn. */
bool ovnha_pacemaker_waits_for_ports(struct resident *r, struct resident_call *call);
void ovnha_pacemaker_follow_port_change(struct resident *r);
/* Refuses the attempt if the job has found a hindrance, and another node can take over.
 */
void ovnha_pacemaker_attempt_if_ready(struct resident *r, struct ovnha_request *request);

bool ovnha_resident_is_idle(struct resident *r);
/* Borrows `environment` until the job ends.  Returns false if another job is running. */
bool ovnha_resident_begin_job(struct resident *r, enum resident_job_kind kind,
                              const struct ovnha_operation *operation,
                              json_t *environment, resident_job_over *over);
/* Enforces the deadline for a change of the record. */
void ovnha_resident_keep_job(struct resident *r);

/* Whether the current job makes this replica replicate from the active node. */
bool ovnha_pacemaker_connects_replica(const struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_BASE_H
#define OVNHA_AGENT_RESIDENT_BASE_H

#include "agent/host/operation/operation.h"
#include "agent/loop/loop_timer.h"
#include "agent/resident/resident.h"
#include "libovnha/protocol/role_decision.h"
#include "libovnha/protocol/standing.h"
#include "libovnha/protocol/withdrawal.h"

/* The bottom floor: the state that every module reads, and the loop's timer. */

enum resident_phase {
    RESIDENT_HELD,      /* not replicating: just started, or not running */
    RESIDENT_FOLLOWING, /* a replica */
    RESIDENT_PROMOTING,
    RESIDENT_SERVING,      /* active */
    RESIDENT_HANDING_OVER, /* active, from the barrier of a switchover on */
    RESIDENT_RESTARTING,   /* crashed servers are being restarted in place */
    RESIDENT_LEAVING,      /* the agent is stopping the resource */
};

enum resident_job_kind {
    RESIDENT_IDLE,
    RESIDENT_OPERATION,       /* requested by the resource agent */
    RESIDENT_RESTART,         /* restart in place */
    RESIDENT_NORTHD,          /* recovery of ovn-northd */
    RESIDENT_FOLLOW,          /* connecting to the active node, or over another link */
    RESIDENT_RESTART_REPLICA, /* restart of a replica's dead servers */
};

struct resident_exit {
    bool keeps_feeders; /* the agent that asks for it supports them */
    bool may_vote;      /* it does not wait for a daemon that stays to vote */
    struct ovnha_request
        *request;           /* answered when the record no longer needs this node */
    ovnha_msec at;          /* the deadline for that */
    ovnha_msec limit;       /* up to which that deadline can be extended */
    bool leaving;           /* the servers had stopped when the request arrived */
    bool stopped;           /* they had stopped when it was answered */
    ovnha_msec votes_until; /* set if the daemon outlives that answer */
};

/* Each pointer leads into the state of the module that owns it. */
struct resident_base {
    const struct ovnha_facts *facts; /* instance */
    const char *attachment;
    const bool *has_served;
    const struct ovnha_repl_state *record; /* sync */
    const size_t *n_gates;                 /* synchronous */
    const struct ovnha_role_decision *decision;
    const struct ovnha_role_memory *memory;
    const char *barrier; /* roles */
    struct ovnha_request *const *promoting;
    const ovnha_msec *crash_expected_until;
    const enum resident_job_kind *job; /* pacemaker */
    struct ovnha_operation *const *operation;
    const bool *is_stopping;
    const struct ovnha_published_score *published;
    const struct resident_exit *exit; /* core */
    ovnha_msec *deadline;

    struct ovnha_loop_timer *timer; /* for the next turn */
    ovnha_msec turn_at;             /* when it fires, or 0 */
    bool woken;                     /* a turn is due immediately */
    ovnha_msec stirred_at;          /* of the last event or wait */
};

/* State, under the name of its owner. */

/* The results of the last check of the servers. */
static inline const struct ovnha_facts *ovnha_instance_facts(const struct resident *r)
{
    return r->base->facts;
}

static inline const char *ovnha_instance_node(const struct resident *r)
{
    return r->base->facts->self;
}

static inline const struct ovnha_settings *
ovnha_instance_settings(const struct resident *r)
{
    return &r->base->facts->settings;
}

static inline enum ovnha_condition ovnha_instance_condition(const struct resident *r)
{
    return ovnha_condition(r->base->facts);
}

/* The ID of the current attachment (replication session), or "". */
static inline const char *ovnha_instance_attachment(const struct resident *r)
{
    return r->base->attachment;
}

/* The newest accepted record, as in the file. */
static inline const struct ovnha_repl_state *ovnha_sync_record(const struct resident *r)
{
    return r->base->record;
}

/* This node's entry in the in-sync set, or NULL. */
static inline const char *ovnha_sync_own_entry(const struct resident *r)
{
    return ovnha_repl_entry(r->base->record, ovnha_instance_node(r));
}

static inline bool ovnha_synchronous_is_on(const struct resident *r)
{
    return *r->base->n_gates > 0;
}

/* The last decision, and what it has left for the next. */
static inline const struct ovnha_role_decision *ovnha_decision(const struct resident *r)
{
    return r->base->decision;
}

static inline const struct ovnha_role_memory *
ovnha_decision_memory(const struct resident *r)
{
    return r->base->memory;
}

/* This node's barrier, or "". */
static inline const char *ovnha_roles_barrier(const struct resident *r)
{
    return r->base->barrier;
}

/* Whether a promotion waits for enough voters to store its record. */
static inline bool ovnha_roles_promotion_pending(const struct resident *r)
{
    return *r->base->promoting != NULL;
}

/* The current job.  The operation is meaningful unless the job is RESIDENT_IDLE. */
static inline enum resident_job_kind ovnha_pacemaker_job(const struct resident *r)
{
    return *r->base->job;
}

static inline const struct ovnha_operation *
ovnha_pacemaker_operation(const struct resident *r)
{
    return *r->base->operation;
}

/* Whether the agent is stopping the resource, so that no job may start. */
static inline bool ovnha_pacemaker_is_stopping(const struct resident *r)
{
    return *r->base->is_stopping;
}

static inline const struct ovnha_published_score *
ovnha_pacemaker_published(const struct resident *r)
{
    return r->base->published;
}

/* Whether the daemon was asked to exit. */
static inline bool ovnha_core_is_exiting(const struct resident *r)
{
    return r->base->exit->request || r->base->exit->votes_until;
}

/* Sets r->context->deadline, before the loop itself calls the servers. */
static inline void ovnha_core_blocking_call_begins(struct resident *r,
                                                   ovnha_msec deadline)
{
    *r->base->deadline = deadline;
}

/* The phase and the role (ovnha_node_role()), as they are now. */

enum resident_phase ovnha_resident_phase(const struct resident *r);
/* Whether no role is being changed on this node. */
bool ovnha_resident_is_steady(const struct resident *r);
struct ovnha_node_facts ovnha_resident_node_facts(const struct resident *r);
/* Whether the record names this node as active, even if it does not serve. */
bool ovnha_resident_is_recorded(const struct resident *r);
bool ovnha_resident_is_serving(const struct resident *r);
/* The same, but one server that responds as active is enough if the others are busy. */
bool ovnha_resident_is_seen_serving(const struct resident *r);
/* Whether a promote operation is running. */
bool ovnha_resident_is_promoting(const struct resident *r);
/* Whether this node was serving and a server has stopped responding, outside a
 * switchover. */
bool ovnha_resident_is_silent(const struct resident *r);
/* Serving or silent: the servers may be acknowledging writes. */
bool ovnha_resident_may_acknowledge(const struct resident *r);
/* Whether clients may be able to write here, which includes a promotion in progress. */
bool ovnha_resident_may_write(const struct resident *r);
/* Whether a restart in place is running. */
bool ovnha_resident_is_restarting(const struct resident *r);
/* Whether active servers are exiting and the recovery is not yet decided. */
bool ovnha_resident_is_dying(const struct resident *r);

/* Scheduling, and requests that wait. */

/* Whether there was an event recently. */
bool ovnha_resident_is_stirred(const struct resident *r);
/* Schedules a turn of the loop, unless an earlier one is due. */
void ovnha_resident_turn_by(struct resident *r, ovnha_msec deadline);
/* Schedules one turn of the loop as soon as possible. */
void ovnha_resident_hasten(struct resident *r);
/* The same after an event, which also makes the following turns more frequent. */
void ovnha_resident_wake(struct resident *r);
/* Call on every turn.  Returns whether `is_so` has held for `ms`; *since is when it
 * began to, or 0. */
bool ovnha_resident_lasts(ovnha_msec *since, bool is_so, int ms);
/* Both clear *waiting before they answer.  To refuse NULL does nothing. */
void ovnha_resident_reply(struct ovnha_request **waiting, const char *text);
void ovnha_resident_refuse(struct ovnha_request **waiting, const char *why);

/* Any module can report what affects this node's standing; the sync module owns it. */

void ovnha_sync_standing_event(struct resident *r, enum ovnha_standing_event event);
/* Declares the record's entry for `attachment` invalid, also across a reboot. */
void ovnha_sync_withdraw(struct resident *r, const char *attachment,
                         enum ovnha_withdrawal_cause cause);
/* The same for the present entry. */
void ovnha_resident_withdraw(struct resident *r, enum ovnha_withdrawal_cause cause);

/* Any module can have a message sent; the messages module composes it. */

/* A state message has the node's whole state, so only the last one matters. */
void ovnha_resident_tell(struct resident *r);
/* Sends a heartbeat now, even if none is due. */
void ovnha_resident_tell_beat(struct resident *r);
/* Sends one with an extra key.  Takes `value`. */
void ovnha_resident_beat_with(struct resident *r, const char *key, json_t *value);

#endif

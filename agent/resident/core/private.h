/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_CORE_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_CORE_PRIVATE_H

#include "agent/loop/loop_timer.h"
#include "agent/resident/core.h"

/* Only the files in this directory, and tests, include this header. */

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

struct resident_core {
    struct ovnha_context context;
    struct ovnha_provider cluster;
    int lock; /* helper_lock.h; -1: not held */
    struct ovnha_control_server *server;
    struct ovnha_loop_timer *timer; /* for the next turn */
    enum resident_phase phase;      /* as last logged */
    ovnha_msec turn_at;             /* when it fires, or 0 */
    bool woken;                     /* a turn is due immediately */
    ovnha_msec stirred_at;          /* of the last event or wait */
    struct resident_exit exit;
};

/* Allocates the state of all modules and starts nothing.  Returns NULL if out of memory.
 * The caller keeps ownership of `loop`. */
struct resident *ovnha_resident_allocate(qb_loop_t *loop);
void ovnha_resident_deallocate(struct resident *r);

/* Ends the children that have a database file open.  It can be repeated. */
void ovnha_core_release_databases(struct resident *r);

const char *ovnha_resident_phase_to_str(enum resident_phase phase);
/* `patience_ms` is 0 if the caller has no time limit. */
void ovnha_resident_begin_exit(struct resident *r, struct ovnha_request *request,
                               long patience_ms);
/* Stops the loop when the time has come. */
void ovnha_resident_check_exit(struct resident *r);
void ovnha_resident_turn(struct resident *r);
/* `aux` is the struct resident. */
void ovnha_resident_command(struct ovnha_request *request, const char *method,
                            const char *argument, void *aux);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_CORE_H
#define OVNHA_AGENT_RESIDENT_CORE_H

#include "agent/resident/resident.h"
#include "libovnha/protocol/role_decision.h"

/* The daemon's lifetime, main loop and control socket, and the phase of the instance. */

enum resident_phase {
    RESIDENT_HELD,      /* not replicating: just started, or not running */
    RESIDENT_FOLLOWING, /* a replica */
    RESIDENT_PROMOTING,
    RESIDENT_SERVING,      /* active */
    RESIDENT_HANDING_OVER, /* active, from the barrier of a switchover on */
    RESIDENT_RESTARTING,   /* crashed servers are being restarted in place */
    RESIDENT_LEAVING,      /* the agent is stopping the resource */
};

/* Called once, when the daemon accepts commands or has failed to start. */
typedef void ovnha_resident_ready(enum ovnha_result result, const struct ovnha_err *err);

/* Returns NULL if out of memory. */
struct resident_core *ovnha_core_create(void);
void ovnha_core_destroy(struct resident_core *core);

/* State. */

/* Whether a turn of the loop is already due. */
bool ovnha_core_is_woken(const struct resident *r);
/* Whether the daemon was asked to exit. */
bool ovnha_core_is_exiting(const struct resident *r);
/* Whether the servers had stopped by then, so that the node leaves the voter set. */
bool ovnha_core_is_leaving(const struct resident *r);
/* Whether they had stopped when the daemon exited. */
bool ovnha_core_has_stopped(const struct resident *r);

/* Events. */

/* Sets r->context->deadline, before the loop itself calls the servers. */
void ovnha_core_blocking_call_begins(struct resident *r, ovnha_msec deadline);

/* The phase, and other conditions that are derived from the modules' state. */

enum resident_phase ovnha_resident_phase(const struct resident *r);
/* Whether no role is being changed on this node. */
bool ovnha_resident_is_steady(const struct resident *r);
struct ovnha_node_facts ovnha_resident_node_facts(const struct resident *r);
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
/* Quorum, taking no-quorum-policy=ignore into account. */
enum ovnha_tristate ovnha_resident_quorum(const struct resident *r);
/* Why a database or the record cannot be written, or "". */
const char *ovnha_resident_write_trouble(const struct resident *r);
/* Whether this node can store the record. */
bool ovnha_resident_can_vote(const struct resident *r);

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

/* The daemon's lifetime. */

/* Starts the daemon without running its loop. */
enum ovnha_result ovnha_resident_new(const struct ovnha_invocation *invocation,
                                     const struct ovnha_provider_class *provider,
                                     struct resident **opened,
                                     struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_resident_free(struct resident *r);
/* Runs until the daemon exits, and returns an exit code for main(). */
int ovnha_resident_run(const struct ovnha_invocation *invocation,
                       const struct ovnha_provider_class *provider,
                       ovnha_resident_ready *ready);

#endif

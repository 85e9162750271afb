/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_HELPER_CLIENT_H
#define OVNHA_AGENT_BASE_HELPER_CLIENT_H

#include <ovnha/spawn.h>

#include "context.h"
#include "ocf.h"

/* The agent's side of the resident helper (resident.h). */

/* Whether one is there for `context->invocation`.  One of another version, or that was
 * started with other parameters, or whose executable was replaced, or that hangs, is
 * ended: then OVNHA_ERR_MISSING.  There was none: OVNHA_ERR_UNAVAILABLE. */
enum ovnha_result ovnha_helper_find(const struct ovnha_context *context,
                                    ovnha_msec deadline,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* Start it, after ovnha_helper_find().  One that is there is told to look and to publish
 * its score again, which the agent may have overwritten.  OVNHA_ERR_UNAVAILABLE when this
 * node has no corosync to keep a record with. */
enum ovnha_result ovnha_helper_start(const struct ovnha_context *context,
                                     ovnha_msec deadline,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* End it, by force when it does not answer; one that does not run is a success.
 * OVNHA_ERR_TIMEOUT when one is left. */
enum ovnha_result ovnha_helper_stop(const struct ovnha_context *context,
                                    ovnha_msec deadline,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* Have it do what `context->invocation` calls for, and wait. */
enum ovnha_result ovnha_helper_operate(const struct ovnha_context *context,
                                       struct ovnha_answer *answer,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Before a stop, which works without it: it ends what it has in hand, and begins nothing
 * any more. */
void ovnha_helper_let_go(const struct ovnha_context *context);

/* Run the helper's program.  OVNHA_ERR_UNAVAILABLE when it exits with the code that says:
 * no corosync here. */
#define OVNHA_HELPER_NO_COROSYNC 3
enum ovnha_result ovnha_helper_run(const struct ovnha_spawn *spawn, ovnha_msec deadline,
                                   struct ovnha_err *err) OVNHA_MUST_USE;

/* A word in the argument of ovnha/exit.  Without it, a replica gives up its feeders. */
#define OVNHA_EXIT_KEEPS_FEEDERS "keep-feeders"

/* A word in that argument which lets the daemon outlive its instance to vote.  If it does,
 * this is its reply, also to ovnha/version. */
#define OVNHA_DAEMON_VOTES "votes"

#endif

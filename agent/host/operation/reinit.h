/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REINIT_H
#define OVNHA_AGENT_HOST_REINIT_H

#include "libovnha/protocol/repl_state.h"

#include "agent/base/context.h"

/* The agent's part of `ovnha reinit`: a start that begins with empty databases.
 *
 * The request is the permanent node attribute ovnha-RESOURCE-reinit, a UUID.  The start
 * moves the files into quarantine and deletes the attribute before any server runs, so a
 * request takes effect once, wherever the start is interrupted.  The outcome is the
 * transient attribute ovnha-RESOURCE-reinit-result: the UUID, a space, and either
 * OVNHA_REINIT_DONE with the preserved paths or OVNHA_REINIT_REFUSED with the reason. */

#define OVNHA_REINIT_REQUEST "reinit"
#define OVNHA_REINIT_RESULT  "reinit-result"
#define OVNHA_REINIT_DONE    "preserved:"
#define OVNHA_REINIT_REFUSED "refused: "

/* Why the files of `node` must stay, or NULL.  `promoted` is Pacemaker's promoted node or
 * "".  `record` is NULL if the resource is not guarded.  Pure. */
const char *ovnha_reinit_objection(const char *node, const char *promoted,
                                   const struct ovnha_repl_state *record);

/* Carries out a request, if there is one and no server runs.  *moved: the facts are out
 * of date.  After a failure the request remains, and no server must be started. */
enum ovnha_result ovnha_reinit_before_start(const struct ovnha_context *context,
                                            const struct ovnha_facts *facts, bool *moved,
                                            struct ovnha_err *err) OVNHA_MUST_USE;

#endif

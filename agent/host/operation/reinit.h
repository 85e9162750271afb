/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REINIT_H
#define OVNHA_AGENT_HOST_REINIT_H

#include "libovnha/protocol/repl_state.h"

#include "agent/base/context.h"
#include "libovnha/rules/job_facts.h"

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

/* Sets facts->reinit, if the action could carry out a request. */
void ovnha_reinit_gather(const struct ovnha_context *context,
                         struct ovnha_job_facts *facts);

#define OVNHA_REINIT_PATHS_SIZE (((size_t)OVNHA_DB_MAX + 2) * 2 * OVNHA_PATH_SIZE)

/* Moves the files for request `id`, and appends a space and each new path to `paths`. */
enum ovnha_result ovnha_reinit_move_files(const struct ovnha_context *context,
                                          const char *id,
                                          char paths[OVNHA_REINIT_PATHS_SIZE],
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* Publishes the result, and deletes the request.  After a failure the request remains. */
enum ovnha_result ovnha_reinit_finish(const struct ovnha_context *context, const char *id,
                                      const char *outcome, const char *details,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

#endif

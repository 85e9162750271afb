/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REINIT_H
#define OVNHA_AGENT_HOST_REINIT_H

#include "agent/base/context.h"
#include "libovnha/protocol/reinit_request.h"

/* The agent's part of `ovnha reinit`: a start that begins with empty databases. */

/* Sets facts->reinit, if the action could carry out a request. */
void ovnha_reinit_gather(const struct ovnha_context *context, struct ovnha_facts *facts);

#define OVNHA_REINIT_PATHS_SIZE (((size_t)OVNHA_DB_MAX + 2) * 2 * OVNHA_PATH_SIZE)

/* Moves the files for the request, and appends a space and each new path to `paths`. */
[[nodiscard]] enum ovnha_result
ovnha_reinit_move_files(const struct ovnha_context *context,
                        const struct ovnha_reinit_facts *reinit,
                        char paths[OVNHA_REINIT_PATHS_SIZE], struct ovnha_err *err);

/* Publishes the result, and deletes the request.  After a failure the request remains. */
[[nodiscard]] enum ovnha_result ovnha_reinit_finish(const struct ovnha_context *context,
                                                    const char *id, const char *outcome,
                                                    const char *details,
                                                    struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RETURN_PATH_H
#define OVNHA_AGENT_HOST_RETURN_PATH_H

#include "agent/base/context.h"

/* Whether a replication port of the replica `node` is unreachable on all of its links.
 * This node could then not replicate from it after a move.  Can take seconds. */
bool ovnha_return_path_is_blocked(const struct ovnha_context *context, const char *node);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_VERIFY_STEPS_H
#define OVNHA_AGENT_HOST_VERIFY_STEPS_H

#include "agent/base/context.h"

/* What one node does for `ovnha verify`, in a child of its daemon.
 *
 * A step is a JSON object with "session", "step" (a number that increases), "ms" (its
 * time limit) and "op".  Its answer has the same "step", and "error" or the following:
 *
 *   op       arguments                 answer
 *   files                              databases: {DB: {file, problem, schema}}
 *   load     db, columns
 *   barrier  writer, detailed          rows, tables (content_monitor.h)
 *   exclude  tables: {NODE: {DB: ...}} preserved: {DB: PATH}
 *
 * "file" is "ok", "damaged" or "unreadable", and "problem" explains the last two.
 * "schema" is absent if the server does not answer. */

/* Reads steps from `fd` and writes their answers until it is closed.  `node` is this
 * node's name.  The process is killed by SIGALRM if a step overruns its time limit. */
void ovnha_verify_steps_serve(int fd, const struct ovnha_context *context,
                              const char *node);

#endif

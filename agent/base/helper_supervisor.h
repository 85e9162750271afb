/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_HELPER_SUPERVISOR_H
#define OVNHA_AGENT_BASE_HELPER_SUPERVISOR_H

#include "context.h"

/* The supervisor is the daemon's parent, and starts a new daemon when that one dies.
 *
 * It may do so only while the lock file names it (helper_lock.h).  The first daemon
 * enters it there once it is ready, and the agent removes it before it stops the resource
 * or ends the daemon. */

#define OVNHA_SUPERVISOR_NAME "ovnha-supervise"

/* The daemon, which runs in a child.  Returns 0 if it exits on purpose.  `attempt` is 0
 * for the first daemon, and otherwise counts the restarts since a signal last killed one.
 */
typedef int ovnha_supervised_function(unsigned attempt);

/* Returns when the daemon has exited on purpose, or must not be restarted.  `started` is
 * called in the supervisor, once the first daemon has been forked. */
void ovnha_helper_supervise(const struct ovnha_context *context,
                            ovnha_supervised_function *daemon, void (*started)(void));

/* Whether the executable of a process was deleted or replaced, as by a package upgrade.
 */
bool ovnha_executable_is_replaced(pid_t pid);

#endif

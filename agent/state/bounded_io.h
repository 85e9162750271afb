/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_BOUNDED_IO_H
#define OVNHA_AGENT_STATE_BOUNDED_IO_H

/* Disk I/O that the caller can stop waiting for.  It runs in a child process, because a
 * process with a blocked thread could not exit. */

#define OVNHA_IO_PROCESS "ovnha-io"

/* Returns 0 or an errno value, and changes no memory that the caller needs. */
typedef int ovnha_io_function(const void *aux);

/* Returns the result of `function`, or ETIMEDOUT if it has made no progress for
 * `limit_ms`.  It may then still complete later.  Until it has, further calls return
 * ETIMEDOUT at once, so writes keep their order. */
int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms);

/* Reaps the child of a call that timed out, if it has ended. */
void ovnha_bounded_io_reap(void);

#endif

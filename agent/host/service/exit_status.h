/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_EXIT_STATUS_H
#define OVNHA_AGENT_HOST_EXIT_STATUS_H

#include <sys/types.h>

/* The wait status of a process that has ended and need not be a child, or -1.  Before
 * Linux 6.15, it is known only until the parent has reaped the process. */
int ovnha_exit_status(pid_t pid, int pidfd);

#endif

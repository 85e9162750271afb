/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_FILE_LIMIT_H
#define OVNHA_AGENT_BASE_FILE_LIMIT_H

#include <stdint.h>
#include <sys/types.h>

/* The limit on open files.  A server needs one file descriptor per client, and inherits
 * Pacemaker's limit, which is 1,024 under systemd. */

/* Debian's units for OVN grant 65,535. */
#define OVNHA_FILE_LIMIT 65536

/* Raises the limit of process `pid` (0: the caller) to OVNHA_FILE_LIMIT, or as far as is
 * permitted.  Never lowers it. */
void ovnha_file_limit_raise(pid_t pid);

/* How many files process `pid` has open, and may have.  False if that cannot be read. */
bool ovnha_file_limit_usage(pid_t pid, int64_t *used, int64_t *limit);

#endif

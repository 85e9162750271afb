/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_SCOPE_H
#define OVNHA_AGENT_BASE_SCOPE_H

#include <stddef.h>
#include <sys/types.h>

#include <ovnha/deadline.h>

/* Keeps long-running processes out of Pacemaker's systemd unit.
 *
 * systemd stops the whole unit when the OOM killer ends one of its processes
 * (OOMPolicy=stop), and needrestart restarts it when one of them runs from a replaced
 * file.  So they get a transient scope, "ovnha-RESOURCE-ID.scope".  Children inherit it:
 * a restart in place, which the daemon does, needs no request to systemd. */

#define OVNHA_SCOPE_PIDS_MAX  8
#define OVNHA_SCOPE_UNIT_SIZE 64

/* Moves those of `pids` that are in Pacemaker's unit to a new scope.  Does nothing on a
 * host without systemd.  A failure is logged, and leaves them where they are. */
void ovnha_scope_create(const char *resource, const pid_t *pids, size_t n,
                        ovnha_msec deadline);

/* Whether a line of /proc/PID/cgroup names Pacemaker's unit; if so, sets `unit`. */
bool ovnha_scope_parse_cgroup(const char *line, char unit[OVNHA_SCOPE_UNIT_SIZE]);

#endif

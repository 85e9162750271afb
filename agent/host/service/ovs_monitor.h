/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OVS_MONITOR_H
#define OVNHA_AGENT_HOST_OVS_MONITOR_H

#include <sys/types.h>

/* ovn-ctl always starts ovsdb-server with --monitor.  After a crash, the monitor process
 * restarts the server writable and open to replicas, with whatever it can read from its
 * file.  That bypasses the verification of the file, so the daemon, which restarts
 * servers itself, ends the monitor.
 *
 * Ends the monitor of process 'server', which keeps running.  Returns false if the
 * monitor is still starting the server and the caller has to try again later. */
bool ovnha_ovs_monitor_end(pid_t server);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_SERVER_H
#define OVNHA_AGENT_PROXY_SERVER_H

#include "agent/cluster/provider.h"

/* The cluster proxy, which offers a host's Corosync and Pacemaker to the daemon in a
 * bundle's container.
 *
 * Each connection has a process of its own, so a slow CIB does not delay a quorum report.
 * As with sshd, these sessions outlive the listener: Pacemaker can recover the proxy
 * without any effect on a running daemon.  A session ends when its client disconnects or
 * Corosync stops. */

/* Locks the pidfile, describes the host (bundle_host.h) and listens on *fd. */
[[nodiscard]] enum ovnha_result ovnha_proxy_listen(const struct ovnha_context *context,
                                                   int *fd, struct ovnha_err *err);

/* Accepts connections until the process is terminated. */
_Noreturn void ovnha_proxy_run(const struct ovnha_context *context,
                               const struct ovnha_provider_class *ops, int fd);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_GUEST_H
#define OVNHA_AGENT_PROXY_GUEST_H

#include "agent/base/context.h"
#include "agent/base/ocf.h"

/* Prepares an operation of ovndb-servers in a guarded bundle.
 *
 * Pacemaker replaces a failed container without a stop operation, and the runtime
 * directories are the host's, so the first operation in a new container removes what
 * describes the old one's processes.  A start also checks the bundle's configuration and
 * waits for the proxy, and only a start can fail. */
enum ovnha_ocf ovnha_guest_prepare(const struct ovnha_invocation *invocation,
                                   struct ovnha_err *err);

/* For a demote that the daemon did not perform: pauses and returns true while it is worth
 * asking again (outage.h).  Only the daemon can hand over the last writes. */
bool ovnha_guest_awaits_daemon(const struct ovnha_context *context);

/* After an operation that ran without the daemon.  Fails the monitor of an active
 * instance once the grace for the proxy has passed, and publishes what the daemon cannot.
 */
void ovnha_guest_conclude(const struct ovnha_invocation *invocation,
                          struct ovnha_answer *answer);

#endif

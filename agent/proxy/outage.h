/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_OUTAGE_H
#define OVNHA_AGENT_PROXY_OUTAGE_H

#include "agent/base/context.h"

/* A time in which a guarded bundle's instance has no working daemon, because the proxy is
 * unavailable.  The daemon and the agent share one grace period through a file, so it
 * also ends if the daemon is not running. */

/* Pacemaker restarts a failed proxy within one monitor interval, just as it restarts a
 * daemon that was killed. */
#define OVNHA_OUTAGE_GRACE_MS 15000

/* Notes that an outage has begun, unless one is noted.  Returns the end of its grace. */
ovnha_msec ovnha_outage_begin(const struct ovnha_context *context);
void ovnha_outage_end(const struct ovnha_context *context);

/* Tells the cluster what the daemon cannot, through Pacemaker Remote.  Does nothing
 * outside an outage, or while the servers may accept writes.
 *
 * Withdraws the promotion score.  On the node that was active, it first sets
 * OVNHA_ATTRIBUTE_ENDED, without which the replicas would withdraw as well. */
void ovnha_outage_publish(const struct ovnha_context *context);

#endif

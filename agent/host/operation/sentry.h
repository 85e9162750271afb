/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPERATION_SENTRY_H
#define OVNHA_AGENT_HOST_OPERATION_SENTRY_H

#include "agent/base/context.h"
#include "libovnha/protocol/repl_state.h"

/* An active node whose cluster is stopped in maintenance serves on, without a daemon and
 * without sbd.  If Pacemaker then declares it fenced, only its databases can tell it.
 * The replicas write the key ovnha-RESOURCE-fenced to their root rows, as a client would.
 * The sentry, which the daemon leaves behind, ends the service when that key changes. */

/* Starts the sentry, which ends when a daemon runs or the servers accept no writes.
 * `has_address` if it must also remove master_ip from this host. */
void ovnha_sentry_start(const struct ovnha_invocation *invocation, bool has_address);

/* Tells the active node of `record` of the fencing with this ID.  Blocks. */
void ovnha_sentry_notify(const struct ovnha_context *context,
                         const struct ovnha_repl_state *record, uint32_t fencing);

#endif

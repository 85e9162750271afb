/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_OMITTED_DEMOTE_H
#define OVNHA_AGENT_OCF_OMITTED_DEMOTE_H

#include "agent/base/context.h"

/* Pacemaker omits the demote of an active instance that it considers unpromoted, as after
 * a reload.  Without the handover, the replicas could lack the last writes. */

/* Whether an active instance is told that another node is about to be promoted.  An
 * unguarded node does not claim the role itself. */
bool ovnha_notification_needs_demote(const struct ovnha_invocation *invocation);

/* Whether an active instance that is being stopped can still hand over. */
bool ovnha_stop_needs_demote(const struct ovnha_context *context);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_NOTIFY_H
#define OVNHA_AGENT_OCF_NOTIFY_H

#include "agent/host/operation/operation.h"

typedef void ovnha_notify_function(const struct ovnha_context *context,
                                   struct ovnha_operation *operation);

/* Calls `function`, which sets `operation->answer`, but returns early if this node is
 * blocked on a disk.  Pacemaker starts a virtual IP that is ordered after the promotion
 * only when every node has returned from the notification. */
void ovnha_notify_unless_blocked(const struct ovnha_context *context,
                                 struct ovnha_operation *operation,
                                 ovnha_notify_function *function);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FORCED_PROMOTE_H
#define OVNHA_AGENT_HOST_FORCED_PROMOTE_H

#include "operation.h"

/* Pacemaker demotes or fences the active before it promotes a replica.  An administrator
 * who runs the promote action does neither, and whatever the active acknowledges after
 * the replica has disconnected is lost. */

/* Amends the plan of a promote.  If Pacemaker did not order it and another node may
 * accept writes, the plan becomes a refusal without steps, so the replica keeps its
 * sessions and its score.  May block for about a second per node. */
void ovnha_forced_promote_check(const struct ovnha_context *context,
                                struct ovnha_operation *operation);

#endif

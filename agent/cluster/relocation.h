/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_RELOCATION_H
#define OVNHA_AGENT_CLUSTER_RELOCATION_H

#include "libovnha/protocol/repl_state.h"
#include "placement.h"

/* With clone-max below the number of nodes, Pacemaker can start the instances on nodes
 * that cannot be promoted and leave out the nodes that have the data.  An instance that
 * fails with a hard error is moved, whatever its stickiness.
 *
 * Returns the spare node that needs an instance more than 'self' does according to
 * 'record', or NULL.  Given the same arguments, the nodes agree: the least useful
 * instances give way, and at most one for each spare node. */
const char *ovnha_relocation_target(const struct ovnha_placement *live,
                                    const struct ovnha_repl_state *record,
                                    const char *self);

#endif

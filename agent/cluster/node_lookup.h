/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_NODE_LOOKUP_H
#define OVNHA_AGENT_CLUSTER_NODE_LOOKUP_H

#include "agent/base/context.h"

/* Ask corosync and Pacemaker for the nodes of the cluster, and write down
 * what they say (nodes.h).  Each of them may take as long as it likes: this is the work
 * of a process of its own, which may be killed at any time.
 *
 * OVNHA_ERR_UNAVAILABLE when there is no corosync. */
[[nodiscard]] enum ovnha_result ovnha_node_lookup(const struct ovnha_context *context,
                                                  struct ovnha_err *err);

#endif

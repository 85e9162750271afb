/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_COROSYNC_ADDRESSES_H
#define OVNHA_AGENT_CLUSTER_COROSYNC_ADDRESSES_H

#include "nodes.h"

/* Gives each link that corosync.conf names by a host the address that Corosync uses for
 * it, whatever the resolver would answer now.  Changes nothing on failure.  Blocks like
 * ovnha_corosync_nodes(). */
[[nodiscard]] enum ovnha_result ovnha_corosync_addresses(struct ovnha_cluster_node *node,
                                                         struct ovnha_err *err);

#endif

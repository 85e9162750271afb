/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_QUORUM_PROMOTION_H
#define OVNHA_CLI_VIEW_QUORUM_PROMOTION_H

#include "cluster.h"
#include "libovnha/protocol/quorum_site.h"

/* Sites on which Pacemaker promotes before the lost node is fenced.  Pure. */

bool ovnha_cli_requires_quorum(const struct ovnha_cli_resource *resource);
/* Those that the CIB lists, without remote nodes. */
size_t ovnha_cli_count_cluster_nodes(const struct ovnha_cli_cluster *cluster);

/* Pacemaker's settings.  Those of Corosync are assumed to be suitable. */
struct ovnha_quorum_site ovnha_cli_quorum_site(const struct ovnha_cli_cluster *cluster);

/* Pacemaker lists a lost node with its resources until it is fenced.  Takes them from a
 * former active node that has a successor.  The parameters have been read. */
void ovnha_cli_forget_replaced_node(struct ovnha_cli_cluster *cluster);

#endif

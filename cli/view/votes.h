/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_VOTES_H
#define OVNHA_CLI_VIEW_VOTES_H

#include "cluster.h"

/* Corosync's votes after the loss of one node.  Both are 0 if they are unknown, or if the
 * quorum does not depend on their number alone. */
struct ovnha_cli_votes {
    unsigned remaining, needed;
};

/* Asks the local Corosync, which admits only root.  Blocks for about a second at most. */
struct ovnha_cli_votes ovnha_cli_votes_without(const struct ovnha_cli_node *node);

#endif

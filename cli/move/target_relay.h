/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_TARGET_RELAY_H
#define OVNHA_CLI_MOVE_TARGET_RELAY_H

#include "cli/view/cluster.h"
#include "cli/view/finding.h"

/* Refuses `node` if chassis that use a relay at the virtual IP would find none there. */
void ovnha_cli_check_target_relay(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node,
                                  struct ovnha_findings *findings);

#endif

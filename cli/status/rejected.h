/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_REJECTED_H
#define OVNHA_CLI_STATUS_REJECTED_H

#include "cli/view/cluster.h"
#include "cli/view/finding.h"

/* Adds one finding for all running instances that have rejected the same values. */
void ovnha_find_rejected_parameters(struct ovnha_findings *findings,
                                    const struct ovnha_cli_cluster *cluster);

#endif

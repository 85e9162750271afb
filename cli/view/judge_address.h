/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_ADDRESS_H
#define OVNHA_CLI_VIEW_JUDGE_ADDRESS_H

#include "cluster.h"
#include "finding.h"

/* The findings about what holds the virtual IP (hold_search.h, address_probe.h). */

/* Reports the hold of `node`, which has one. */
void ovnha_find_hold(struct ovnha_findings *findings, enum ovnha_severity severity,
                     const struct ovnha_cli_node *node);

/* Reports the holds of all replicas.  They are warnings if no replica is free. */
void ovnha_find_holds(struct ovnha_findings *findings,
                      const struct ovnha_cli_cluster *cluster);

/* Replaces the next step of the last finding if the hold of `node` has a known holder
 * that is not a failed action, which has its own finding. */
void ovnha_by_lifting_hold(struct ovnha_findings *findings,
                           const struct ovnha_cli_node *node);

void ovnha_find_address_conflict(struct ovnha_findings *findings,
                                 enum ovnha_severity severity,
                                 const struct ovnha_cli_cluster *cluster);

#endif

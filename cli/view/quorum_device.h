/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_QUORUM_DEVICE_H
#define OVNHA_CLI_VIEW_QUORUM_DEVICE_H

#include "cluster.h"
#include "finding.h"
#include "overview.h"

/* Corosync's quorum device, by the `votes` of the nodes.  Pure. */

/* False also if the votes are unknown, as they are without root. */
bool ovnha_has_quorum_device(const struct ovnha_cli_cluster *cluster);

bool ovnha_device_votes_for_all(const struct ovnha_cli_cluster *cluster);

/* The votes without `lost`, including those of the device if another node has them. */
unsigned ovnha_votes_without(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_node *lost);

bool ovnha_loss_ends_quorum(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_node *lost);

/* Reports the nodes of a partition with quorum that lack the device's vote. */
void ovnha_find_missing_device_vote(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster);

/* Reports the nodes that have that vote, but whose daemon could not continue on it. */
void ovnha_find_unusable_device_vote(struct ovnha_findings *f,
                                     const struct ovnha_overview *o);

#endif

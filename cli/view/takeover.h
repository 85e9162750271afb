/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_TAKEOVER_H
#define OVNHA_CLI_VIEW_TAKEOVER_H

#include "cluster.h"
#include "libovnha/rules/takeover.h"

/* The impediments of a node that Pacemaker's status and the CIB show. */
unsigned ovnha_cli_impediments(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_node *node);

/* A move restores the score of a node that has given way, so its checks count on that.
 * `judgement` is a daemon's, or NULL. */
void ovnha_cli_anticipate_scores(struct ovnha_cli_cluster *cluster,
                                 const json_t *judgement);

/* Notes each node's path to the clients.  Without a `judgement`, the scores tell. */
void ovnha_cli_take_paths(struct ovnha_cli_cluster *cluster, const json_t *judgement);

/* Whether `node` is a replica without impediments. */
bool ovnha_cli_could_take_over(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_node *node);

#endif

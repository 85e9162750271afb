/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RESTART_CHECK_H
#define OVNHA_CLI_MOVE_RESTART_CHECK_H

#include "cli/view/cluster.h"
#include "cli/view/finding.h"

/* The decisions of `ovnha restart`.  Pure. */

/* The instances that are still to be restarted, by their names in rules, because a
 * container can move to another host. */
struct ovnha_restart_queue {
    size_t n;
    char instance[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];
};

void ovnha_restart_add(struct ovnha_restart_queue *queue,
                       const struct ovnha_cli_cluster *cluster, const char *node);
void ovnha_restart_remove(struct ovnha_restart_queue *queue,
                          const struct ovnha_cli_cluster *cluster, const char *node);
bool ovnha_restart_has(const struct ovnha_restart_queue *queue,
                       const struct ovnha_cli_cluster *cluster, const char *node);

/* The node to restart next: a replica that is out of sync, else another replica, else the
 * active node.  NULL if no instance of the queue runs. */
const struct ovnha_cli_node *ovnha_restart_next(const struct ovnha_restart_queue *queue,
                                                const struct ovnha_cli_cluster *cluster);

size_t ovnha_restart_count_running(const struct ovnha_cli_cluster *cluster);

/* Adds what speaks against restarting the instances of the queue. */
void ovnha_restart_check(const struct ovnha_restart_queue *queue,
                         const struct ovnha_cli_cluster *cluster,
                         struct ovnha_findings *findings);

/* The nodes that must be in sync before the next restart, when `node` was stopped in
 * `before` and Pacemaker has reached `stopped`.  The names belong to `before`.  Returns
 * their number. */
size_t ovnha_restart_awaited(const struct ovnha_restart_queue *queue,
                             const struct ovnha_cli_cluster *before,
                             const struct ovnha_cli_cluster *stopped, const char *node,
                             const char *awaited[OVNHA_NODES_MAX]);

/* Reports the `ban` of another command. */
void ovnha_restart_find_other(struct ovnha_findings *findings,
                              const struct ovnha_cli_location *ban);

#endif

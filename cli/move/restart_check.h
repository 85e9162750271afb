/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RESTART_CHECK_H
#define OVNHA_CLI_MOVE_RESTART_CHECK_H

#include "cli/view/rollout.h"

/* The decisions of `ovnha restart`.  Pure.
 *
 * `cluster` is read for the resource that restarts: the databases or a service (relay.h).
 * `databases` is read for the databases, and is empty if the cluster has none. */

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

/* The node to restart next: one that is out of sync or lacks its database, else another
 * one, else the active node.  NULL if no instance of the queue runs. */
const struct ovnha_cli_node *
ovnha_restart_next(const struct ovnha_restart_queue *queue,
                   const struct ovnha_cli_cluster *cluster,
                   const struct ovnha_cli_cluster *databases);

/* Whether a stop of the resource `id` on `node` would make the role move. */
bool ovnha_restart_needs_switchover(const struct ovnha_cli_cluster *databases,
                                    const char *id, const char *node);

bool ovnha_restart_lacks_database(const struct ovnha_cli_cluster *cluster,
                                  const char *node);

/* Whether the service works on `node`, and has other instances, of which none does. */
bool ovnha_restart_is_last_working(const struct ovnha_cli_cluster *cluster,
                                   const char *node);

/* Reports another restart and unmanaged instances.  After false, the other checks would
 * only report their consequences. */
bool ovnha_restart_can_stop(const struct ovnha_restart_queue *queue,
                            const struct ovnha_cli_cluster *cluster,
                            struct ovnha_findings *findings);

/* The other checks, for a service and for the databases.  `next` can be NULL. */
void ovnha_restart_check_service(const struct ovnha_restart_queue *queue,
                                 const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_rollout *rollout,
                                 bool sets_values, const char *next,
                                 struct ovnha_findings *findings);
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

#endif

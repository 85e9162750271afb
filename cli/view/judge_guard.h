/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_JUDGE_GUARD_H
#define OVNHA_CLI_JUDGE_GUARD_H

#include "cluster.h"
#include "finding.h"

/* Instances that the agent refuses to start (agent/host/checks/guard_check.h).  One that
 * runs was started by ovnha 1.4.0, or before the configuration changed. */

/* A bundle that cannot be guarded, although guard=no is not set. */
void ovnha_find_unguarded_bundle(struct ovnha_findings *findings,
                                 const struct ovnha_cli_cluster *cluster);

/* Pacemaker Remote nodes without guard=no, and a `guard` that differs between nodes.  A
 * remote node without an instance is only a warning if cluster nodes can run one. */
void ovnha_find_unguarded_nodes(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster);

/* The critical findings of both. */
void ovnha_find_unguarded(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster);

#endif

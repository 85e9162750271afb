/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_CLEANUP_H
#define OVNHA_CLI_MOVE_CLEANUP_H

#include "work.h"

/* Makes Pacemaker forget the failures of the databases on 'node', or on all nodes if it
 * is NULL, without restarting anything.  Returns an exit code. */
int ovnha_cli_clean_up(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster, const char *node);

/* A demoted node with the older schema reports that it cannot replicate, and Pacemaker
 * keeps that result after the node's upgrade.  Clears it while the instance on `node` is
 * stopped, unless the instance has other failures.  Returns an exit code. */
int ovnha_cli_clean_up_schema_conflict(struct ovnha_cli_work *work,
                                       const struct ovnha_cli_cluster *cluster,
                                       const char *node);

#endif

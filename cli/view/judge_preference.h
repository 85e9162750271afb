/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_PREFERENCE_H
#define OVNHA_CLI_VIEW_JUDGE_PREFERENCE_H

#include "cluster.h"
#include "finding.h"

/* Warns of each location preference that outweighs the stickiness of the running
 * instances.  When the preferred node joins, Pacemaker gives it one of those, and
 * restarts the others.  `node` limits this to one preferred node, unless it is NULL. */
void ovnha_find_instance_preferences(struct ovnha_findings *findings,
                                     const struct ovnha_cli_cluster *cluster,
                                     const char *node);

#endif

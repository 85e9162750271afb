/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FENCING_DOUBTS_H
#define OVNHA_CLI_VIEW_FENCING_DOUBTS_H

#include "fencing_times.h"
#include "finding.h"

/* Warns of each device that is not shown to work, and in time, from a node that would use
 * it.  The evidence is Pacemaker's monitor of the device on that node.  Nodes that cannot
 * be fenced at all are left to survival.h.  Pure. */
void ovnha_find_fencing_doubts(struct ovnha_findings *f,
                               const struct ovnha_cli_cluster *cluster);

/* Warns of each device that has such evidence only because of where it happens to run. */
void ovnha_find_movable_devices(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster);

/* Warns of a node that is online again, although its fencing is still under way. */
void ovnha_find_pending_fencing(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster);

/* The next step for a device whose requests are slow.  Returns false if it has none. */
bool ovnha_by_speeding_up(struct ovnha_findings *f,
                          const struct ovnha_cli_resource *device,
                          const struct ovnha_fencing_times *times);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FENCING_H
#define OVNHA_CLI_VIEW_FENCING_H

#include "cluster.h"

/* How the fencer would fence a node, by the configuration and the devices' state. */

#define OVNHA_FENCING_LEVELS   9 /* as in Pacemaker */
#define OVNHA_FENCING_DEVICES  8
#define OVNHA_FENCING_IDS_SIZE 256

/* All of its devices must succeed. */
struct ovnha_fencing_level {
    size_t n;
    const struct ovnha_cli_resource *device[OVNHA_FENCING_DEVICES];
    bool is_incomplete; /* it names a device that is missing, or not for this node */
    char ids[OVNHA_FENCING_IDS_SIZE]; /* of all that it names, separated by commas */
};

/* Alternatives.  Without a topology, each device for the node is a level by itself. */
struct ovnha_fencing_plan {
    size_t n;
    struct ovnha_fencing_level level[OVNHA_FENCING_LEVELS];
    bool has_topology;
    bool has_own_topology; /* by the node's name, and not by a pattern or an attribute */
    bool has_watchdog;     /* as a further alternative */
};

struct ovnha_fencing_plan ovnha_fencing_plan_for(const struct ovnha_cli_cluster *cluster,
                                                 const char *node);

/* The property that turns watchdog fencing on, and how long Pacemaker then waits before
 * it counts a node as reset.  0 if it is off; negative for twice sbd's timeout. */
const char *ovnha_watchdog_property(const struct ovnha_cli_cluster *cluster);
long long ovnha_watchdog_wait_ms(const struct ovnha_cli_cluster *cluster);

bool ovnha_device_covers(const struct ovnha_cli_resource *device, const char *node);

/* Such a device tests a condition, and powers nothing off. */
bool ovnha_is_heuristic(const struct ovnha_cli_resource *device);

/* Such a device waits for the node's turn in a race, and then fails. */
bool ovnha_is_delay(const struct ovnha_cli_resource *device);

bool ovnha_is_disabled(const struct ovnha_cli_resource *device);

/* Whether the fencer of `node` has no such device. */
bool ovnha_is_device_banned(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *device, const char *node);

/* Whether the fencer would try all its devices, and could succeed. */
bool ovnha_can_level_succeed(const struct ovnha_fencing_level *level);

/* The fencer completes an operation even if its target has rejoined meanwhile. */
bool ovnha_is_fencing_pending(const struct ovnha_cli_cluster *cluster, const char *node);

/* Only such a node fences others. */
bool ovnha_cli_is_corosync_node(const struct ovnha_cli_cluster *cluster,
                                const char *name);

/* Why the cluster node `target` could not be fenced, if fencing is enabled. */
struct ovnha_cli_fencing_gap
ovnha_find_fencing_gap(const struct ovnha_cli_cluster *cluster, const char *target);

/* Sets `fencing_gap` and `needs_sbd` in each node.  The status and the parameters have
 * been read. */
void ovnha_cli_read_fencing_gaps(struct ovnha_cli_cluster *cluster);

#endif

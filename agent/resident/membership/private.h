/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MEMBERSHIP_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_MEMBERSHIP_PRIVATE_H

#include "agent/loop/task.h"
#include "agent/loop/loop_timer.h"
#include "agent/resident/membership.h"

/* Only the files in this directory, and tests, include this header. */

struct resident_nodes {
    struct ovnha_loop_timer *timer;
    struct ovnha_task lookup;
};

struct resident_placement {
    struct ovnha_placement possible; /* by the configuration alone */
    bool barred;                     /* a rule prevents this node's promotion */
    struct ovnha_task task;
    bool asks_whether_barred; /* the child determines `barred`, not `possible` */
    ovnha_msec due;
    ovnha_msec stalled_at;       /* since when no node can be promoted, or 0 */
    struct ovnha_placement live; /* the last answer about the cluster in that time */
};

struct resident_policy {
    bool unmanaged, has_rival;
    bool unmanaged_in_file; /* according to the CIB file too, at the last read */
    ovnha_msec due;         /* of the next read */
    uint64_t saved_version; /* of the CIB file at the last read; 0: unknown */
    uint64_t tried_version; /* likewise, even if that read failed */
    char no_quorum[32];     /* no-quorum-policy; "" means the default, stop */
    char former_active[OVNHA_NODE_SIZE]; /* according to OVN's own agent */
};

struct resident_membership {
    enum ovnha_tristate quorate;
    bool without_corosync;
    size_t n_members; /* of the Corosync membership */
    uint32_t member[OVNHA_NODES_MAX];
    char id[OVNHA_UUID_SIZE];
    struct ovnha_cluster_nodes configured;
    struct resident_nodes nodes; /* updates `configured` */
    struct resident_placement placement;
    struct resident_policy policy;
};

#endif

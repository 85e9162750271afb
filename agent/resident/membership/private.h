/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MEMBERSHIP_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_MEMBERSHIP_PRIVATE_H

#include "agent/loop/task.h"
#include "agent/loop/loop_timer.h"
#include "agent/resident/membership.h"

/* Where this disk was when it had its ID: "MACHINE NAME". */
#define PLACE_SIZE (OVNHA_MACHINE_SIZE + OVNHA_NODE_SIZE)

struct resident_nodes {
    struct ovnha_loop_timer *timer;
    struct ovnha_task lookup;
    bool is_outdated; /* the list may have changed since the last lookup began */
};

struct resident_witness {
    struct ovnha_witness_state state;
    uint64_t session; /* the present one, once it has carried a vote */
    ovnha_msec search_at;
};

struct resident_membership {
    const struct resident_cluster_events *events;
    enum ovnha_tristate quorate;
    bool is_reported_quorate;
    bool is_interrupted;    /* so it has no quorum until it has acted on that */
    bool has_peer_reported; /* since the last interruption */
    bool has_settings;      /* the next two have been read from the CIB */
    bool requires_quorum;
    char no_quorum_policy[32];
    struct resident_witness witness;
    ovnha_msec changed_at;
    bool without_corosync;
    uint64_t ring;
    size_t n_members; /* of the Corosync membership */
    uint32_t member[OVNHA_NODES_MAX];
    char id[OVNHA_UUID_SIZE];
    bool has_failed_id_write;
    char unsaved_place[PLACE_SIZE]; /* of a cloned disk, or "" */
    struct ovnha_cluster_nodes configured;
    struct resident_nodes nodes; /* updates `configured` */
};

/* Takes Corosync's report on the members that are already stored.  Returns whether the
 * peer may have continued alone. */
bool ovnha_membership_take_report(struct resident *r, bool quorate);

#endif

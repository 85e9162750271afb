/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MEMBERSHIP_H
#define OVNHA_AGENT_RESIDENT_MEMBERSHIP_H

#include "agent/resident/base.h"
#include "libovnha/protocol/witness.h"

/* The cluster as Corosync describes it: nodes and quorum; and this node's voter ID. */

#define OVNHA_MACHINE_SIZE 64

/* State. */

/* All configured nodes, online or not. */
const struct ovnha_cluster_nodes *ovnha_membership_nodes(const struct resident *r);
/* Returns nullptr unless exactly two nodes are configured. */
const struct ovnha_cluster_node *ovnha_membership_other_node(const struct resident *r);
/* This node's ID in the voter set. */
const char *ovnha_membership_voter_id(const struct resident *r);
/* As Corosync reports it.  Decisions use ovnha_resident_quorum(). */
enum ovnha_tristate ovnha_membership_quorate(const struct resident *r);
bool ovnha_membership_lacks_corosync(const struct resident *r);
/* Corosync's number for the present membership, or 0. */
uint64_t ovnha_membership_ring(const struct resident *r);
/* Whether Corosync has reported its members. */
bool ovnha_membership_is_known(const struct resident *r);
/* Whether this node is the only one. */
bool ovnha_membership_is_alone(const struct resident *r);
/* When that or the quorum last changed. */
ovnha_msec ovnha_membership_changed_at(const struct resident *r);

/* Events. */

/* The connection to Corosync is lost, and quorum is unknown from now on. */
void ovnha_membership_corosync_lost(struct resident *r);

/* Quorum and membership events, which wake the loop. */

struct resident_cluster_events {
    void (*quorum_changed)(struct resident *r);
    void (*members_changed)(struct resident *r);
    void (*lost)(struct resident *r); /* the connection to Corosync */
};

[[nodiscard]] enum ovnha_result
ovnha_resident_watch_quorum(struct resident *r,
                            const struct resident_cluster_events *events,
                            struct ovnha_err *err);
/* Call on every turn.  Detects a loss of quorum before Corosync reports it. */
void ovnha_resident_check_ring(struct resident *r);
/* For a daemon that lacks Corosync: whether only the way to Corosync has failed, so that
 * the servers may keep their role.  Stops the loop, to make room for a new daemon, once
 * that way works again. */
bool ovnha_membership_awaits_provider(struct resident *r);
/* Whether the node is a Corosync member, with or without a daemon. */
bool ovnha_resident_is_cluster_member(const struct resident *r, uint32_t nodeid);

/* The witness of a quorum device (protocol/witness.h). */

/* Call with each result of reading the CIB. */
void ovnha_membership_take_settings(struct resident *r, bool requires_quorum,
                                    const char *no_quorum_policy);
struct ovnha_quorum_site ovnha_membership_site(const struct resident *r);
/* What keeps the promotion from following the quorum. */
enum ovnha_quorum_obstacle ovnha_membership_quorum_obstacle(const struct resident *r);
const struct ovnha_witness_state *ovnha_membership_witness(const struct resident *r);
/* The session that a heartbeat announces, or 0. */
uint64_t ovnha_membership_witness_session(const struct resident *r);
/* Whether this node could continue if its peer were lost now. */
bool ovnha_membership_shares_witness(const struct resident *r);
/* Whether Corosync reports quorum, but the peer may have continued alone. */
bool ovnha_membership_withholds_quorum(const struct resident *r);
/* Whether Pacemaker may just have begun a transition that it could not repeat until the
 * peer is fenced.  A new node attribute would abort it. */
bool ovnha_membership_expects_failover(const struct resident *r);
/* Call on every turn. */
void ovnha_membership_watch_witness(struct resident *r);
void ovnha_membership_hear_witness(struct resident *r, const json_t *beat, bool is_own);
/* Call on every turn, after acting on the decision.  Restores the quorum that an
 * interruption has taken. */
void ovnha_membership_end_interruption(struct resident *r);
/* For the next daemon.  `ring` applies if the file has no `json`, as from 1.3.0. */
json_t *ovnha_membership_witness_to_json(const struct resident *r, bool is_unmanaged);
void ovnha_membership_recall_witness(struct resident *r, const json_t *json,
                                     uint64_t ring);

/* The list of nodes. */

/* Reads it for the first time.  OVNHA_ERR_UNAVAILABLE without Corosync. */
[[nodiscard]] enum ovnha_result ovnha_resident_know_nodes(struct resident *r,
                                                          struct ovnha_err *err);
/* A node has reported its name. */
void ovnha_resident_learn_name(struct resident *r, uint32_t nodeid, const char *name);
/* Schedules a lookup because the list may have changed. */
void ovnha_resident_look_up_nodes(struct resident *r);
void ovnha_resident_forget_nodes(struct resident *r);

/* The voter ID.  It survives a change of name or hardware; a cloned disk gets a new
 * one. */

/* Reads or creates the ID.  `machine` is from ovnha_machine(), and "" if unknown. */
void ovnha_resident_load_id(struct resident *r, const char *machine);
void ovnha_machine(char machine[OVNHA_MACHINE_SIZE]);
/* If another node has the same ID, one of the two changes it, but never the active
 * node. */
void ovnha_resident_hear_id(struct resident *r, const char *node, const char *id,
                            bool serves);
/* Makes this node a new voter. */
void ovnha_membership_renew_id(struct resident *r);
/* Saves a voter ID whose first write has failed.  Returns 0 or an errno value.  It has no
 * time limit and changes no memory, so that it can run in an I/O job. */
int ovnha_membership_save_id(const struct resident *r);
/* For a generation, an attachment or a barrier. */
void ovnha_resident_make_uuid(char text[OVNHA_UUID_SIZE]);
/* This node's name in the record if it was renamed since, otherwise "". */
const char *ovnha_resident_former_name(const struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNC_H
#define OVNHA_AGENT_RESIDENT_SYNC_H

#include "agent/resident/base.h"
#include "libovnha/protocol/duty.h"
#include "libovnha/protocol/promotion.h"

/* The replication state (the record): which nodes are in sync. */

struct resident_peer;

void ovnha_sync_destroy(struct resident_sync *sync);

/* State. */

/* The record in the CIB when it was last read. */
const struct ovnha_repl_state *ovnha_sync_shared(const struct resident *r);
/* Whether that record is missing, is no newer than `known`, or belongs to a history that
 * is not the site's (dispute.h). */
bool ovnha_sync_may_replace_shared(const struct resident *r,
                                   const struct ovnha_repl_state *known);
/* The path of the record file if it is invalid, otherwise "". */
const char *ovnha_sync_unreadable(const struct resident *r);
/* Whether the last write of the record file failed. */
bool ovnha_sync_is_unsaved(const struct resident *r);
/* Whether this node can store the record. */
bool ovnha_resident_can_vote(const struct resident *r);
/* What is known of that, and whether another node is waiting for it. */
struct ovnha_vote_facts ovnha_sync_vote_facts(const struct resident *r);
/* Why a database or the record cannot be written, or "". */
const char *ovnha_resident_write_trouble(const struct resident *r);
/* The facts on which the last verdict was based. */
const struct ovnha_promotion_facts *ovnha_sync_judgement(const struct resident *r);
/* The nodes' reports and the CIB, with every history that they have. */
void ovnha_sync_gather_reports(const struct resident *r,
                               struct ovnha_promotion_facts *facts);
/* When a database was last written, in ms since the epoch, or 0. */
int64_t ovnha_sync_last_write_ms(const struct resident *r);
/* ovnha_replica_is_outdated() for this node. */
bool ovnha_sync_is_outdated(const struct resident *r,
                            const struct ovnha_promotion_facts *facts);
/* Lists the nodes from which this one must not replicate. */
void ovnha_sync_bar_sources(const struct resident *r,
                            struct ovnha_barred_sources *barred);
/* Whether the host has kept its power since the instance was last in sync. */
bool ovnha_sync_has_kept_power(const struct resident *r);
/* The same, and no database file was found torn since then. */
bool ovnha_sync_is_unbroken(const struct resident *r);

/* Nonzero if this node's last promotion failed, and no node has served since.  Each
 * failure gets a higher number, and a node gives way to those with lower ones. */
uint32_t ovnha_sync_failed_turn(const struct resident *r);
/* What the other daemons remember for this one's successor: a new integer, or NULL if no
 * promotion has begun here since a node served. */
json_t *ovnha_sync_failure(const struct resident *r);

/* Events. */

/* Another daemon has reported that integer, or 0. */
void ovnha_sync_recall_failure(struct resident *r, int64_t failure);

/* This node is about to open a generation, after which clients may write. */
void ovnha_sync_note_opening(struct resident *r);

/* Updates ovnha_sync_judgement(). */
void ovnha_sync_update_judgement(struct resident *r);

/* The record on disk and in the CIB. */

void ovnha_resident_load_record(struct resident *r);
/* Stores the record of the cluster view if it is a newer one of the same history. */
void ovnha_sync_obey_shared(struct resident *r);
/* The same, but fails if that record is unknown. */
[[nodiscard]] enum ovnha_result ovnha_resident_read_shared(struct resident *r,
                                                           struct ovnha_err *err);
/* Stores and announces a revision of this node's record. */
[[nodiscard]] enum ovnha_result
ovnha_resident_change_record(struct resident *r, const struct ovnha_repl_state *fresh,
                             struct ovnha_err *err);
/* The same for a promotion attempt, which replaces exactly ovnha_sync_shared(). */
[[nodiscard]] enum ovnha_result
ovnha_resident_replace_record(struct resident *r, const struct ovnha_repl_state *fresh,
                              struct ovnha_err *err);
/* The same for the end of a promotion.  The CIB is updated later. */
[[nodiscard]] enum ovnha_result
ovnha_resident_open_record(struct resident *r, const struct ovnha_repl_state *fresh,
                           struct ovnha_err *err);
/* Accepts the record that `peer` has just reported, if it supersedes ours and its history
 * counts.  On a slow disk, it is saved and takes effect after the return. */
void ovnha_sync_hear_peer(struct resident *r, const struct resident_peer *peer);
/* Call on every turn.  The same for all peers. */
void ovnha_sync_review_peers(struct resident *r);
/* Likewise for the feeders (protocol/announcement.h), which get the receipts. */
void ovnha_sync_obey_announcements(struct resident *r);
/* Whether such a record is not on disk yet.  Nothing may then build on this node's. */
bool ovnha_sync_is_superseded(const struct resident *r);
/* Whether its write is running and making progress. */
bool ovnha_sync_is_storing(const struct resident *r);
/* Waits for it.  Call before making a revision from the newest state. */
void ovnha_sync_await_storing(struct resident *r);
/* Call on every turn.  Retries writes to the disk.  On the active node, replaces an older
 * record in the CIB. */
void ovnha_resident_share_record(struct resident *r);

/* Facts for the rules. */

void ovnha_resident_duty_facts(const struct resident *r, struct ovnha_duty_facts *facts);
/* After a check: updates the standing, and accepts files that have proven good. */
void ovnha_resident_live_through(struct resident *r);

/* The standing (protocol/standing.h).  base.h has the events that any module reports. */

enum ovnha_standing ovnha_sync_standing(const struct resident *r);
/* Whether this node has declared its present entry invalid. */
bool ovnha_sync_has_withdrawn(const struct resident *r);
/* [GENERATION, REVISION] of the newest record that this node has heard of, if that does
 * not list it and it has given up its claim.  Otherwise NULL. */
json_t *ovnha_sync_removal_to_json(const struct resident *r);
/* Call once, after the first check of the servers. */
void ovnha_sync_load_standing(struct resident *r);
/* Call before each report.  It writes only what has changed. */
void ovnha_sync_store_standing(struct resident *r);
/* Starts, continues or repeats the write, and waits up to `wait_ms` for it. */
void ovnha_sync_save_withdrawal(struct resident *r, int wait_ms);
/* Call after each report of Corosync. */
void ovnha_sync_quorum_changed(struct resident *r);
/* The servers have stopped, and the daemon is about to report that. */
void ovnha_sync_note_stop(struct resident *r);
/* Checks whether the host rebooted after a clean stop, and so lost no write.  The check
 * can be slow, so call it only if the node may be promoted or waits. */
void ovnha_sync_check_completeness(struct resident *r);

/* The active node's duties, as ovnha_next_duty() determines them. */

/* Performs at most one.  Returns true if the next turn should come soon. */
bool ovnha_resident_keep_up(struct resident *r);
/* Adds for how long the duties have failed. */
void ovnha_sync_add_service_facts(const struct resident *r,
                                  struct ovnha_serving_facts *facts);
/* The servers are being made read-only, so those times begin again. */
void ovnha_sync_service_ended(struct resident *r);
/* In synchronous mode, passes the record and its voters' reports on to the gates. */
void ovnha_resident_update_gates(struct resident *r);
/* Rewrites a generation marker that was removed manually. */
void ovnha_resident_restore_marker(struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_H

#include "agent/host/listeners/stream.h"
#include "agent/host/operation/gather.h"
#include "agent/resident/instance/divergence.h"
#include "agent/resident/instance/summary.h"
#include "agent/resident/base.h"
#include "libovnha/protocol/promotion.h"

/* The local servers and ovn-northd: their observed state, and this replica's
 * attachment to the active node. */

void ovnha_instance_destroy(struct resident_instance *instance);
/* Gathers the facts for the first time, without following the attachment. */
void ovnha_instance_start(struct resident *r);

/* State. */

ovnha_msec ovnha_instance_checked_at(const struct resident *r);
/* A file or directory on the hung disk that a server is blocked on, or "". */
const char *ovnha_instance_hung_disk(const struct resident *r);
/* Whether a server has been blocked on a disk without progress for a second or more. */
bool ovnha_instance_waits_for_disk(const struct resident *r);
/* ovnha's keys in the root rows, with one element per database. */
bool ovnha_instance_marks_known(const struct resident *r);
const struct ovnha_copy_marks *ovnha_instance_marks(const struct resident *r);
/* The last barrier that was found in all databases. */
const char *ovnha_instance_barrier_seen(const struct resident *r);
/* A summary of the contents, which is read only while there is no record. */
bool ovnha_instance_content_known(const struct resident *r);
const char *ovnha_instance_content(const struct resident *r);
/* The version of the schema of database `i`, or "" if it is not known yet. */
const char *ovnha_instance_schema(const struct resident *r, size_t i);
bool ovnha_instance_is_populated(const struct resident *r);
uint64_t ovnha_instance_database_bytes(const struct resident *r); /* of all files */
bool ovnha_instance_has_diverged(const struct resident *r);
/* ovn-northd: its PID or 0, its last reply, and whether a request is pending. */
pid_t ovnha_instance_northd_pid(const struct resident *r);
enum ovnha_northd_status ovnha_instance_northd_reply(const struct resident *r);
/* Whether its recent replies, also from before a restart, were "standby" for longer than
 * the lock takes to arrive after a promotion. */
bool ovnha_instance_northd_lacks_lock(const struct resident *r);
bool ovnha_instance_northd_unanswered(const struct resident *r);
const char *ovnha_instance_attached_to(const struct resident *r);
ovnha_msec ovnha_instance_attached_at(const struct resident *r);
const struct ovnha_attachments *ovnha_instance_attachments(const struct resident *r);
/* Whether the token of the current attachment was read back. */
bool ovnha_instance_is_confirmed(const struct resident *r);
/* False if its disk hangs, or if a server is dead and is not being restarted. */
bool ovnha_instance_can_replicate(const struct resident *r);

/* Events. */

/* An earlier daemon has had this attachment.  Call it for the oldest one first. */
void ovnha_instance_recall_attachment(struct resident *r, const char *uuid);
/* All servers replicate from `source`. */
void ovnha_instance_attachment_began(struct resident *r, const char *uuid,
                                     const char *source);
/* The attachment is over, and so is its confirmation.  The caller announces that. */
void ovnha_instance_attachment_ended(struct resident *r);
/* After a routine check.  False is ignored while a server does not respond. */
void ovnha_instance_service_observed(struct resident *r, bool serving);
/* The daemon is about to make the servers read-only. */
void ovnha_instance_service_ended(struct resident *r);
/* The servers are changed outside a job, so the last check is out of date. */
void ovnha_instance_check_outdated(struct resident *r);
/* Adds a verdict to the facts. */
void ovnha_instance_judged(struct resident *r,
                           const struct ovnha_candidacy_verdict *verdict);

/* Checks of the local servers, which also update the attachment. */

void ovnha_resident_look(struct resident *r);
/* For the loop: an idle daemon skips marks that cannot have changed. */
void ovnha_resident_look_routinely(struct resident *r);

/* ovnha's keys in the local databases. */

[[nodiscard]] enum ovnha_result ovnha_resident_write_marker(struct resident *r,
                                                            const char *uuid,
                                                            const char *parent,
                                                            struct ovnha_err *err);
/* Marks the databases as having all writes of the recorded generation. */
[[nodiscard]] enum ovnha_result ovnha_resident_write_complete(struct resident *r,
                                                              struct ovnha_err *err);
[[nodiscard]] enum ovnha_result ovnha_resident_write_token(struct resident *r,
                                                           const char *node,
                                                           const char *uuid,
                                                           struct ovnha_err *err);
[[nodiscard]] enum ovnha_result ovnha_resident_write_barrier(struct resident *r,
                                                             struct ovnha_err *err);

/* Wakes the loop when a process exits, or an IP address is added or removed. */

void ovnha_resident_watch_servers(struct resident *r);
[[nodiscard]] enum ovnha_result ovnha_resident_watch_addresses(struct resident *r,
                                                               struct ovnha_err *err);
void ovnha_resident_watch_end(struct resident *r);

/* Restarts ovn-northd between operations if it exits, hangs or has the wrong status. */

void ovnha_resident_keep_northd(struct resident *r);
/* A busy ovn-northd counts as having the expected status. */
enum ovnha_northd_status ovnha_resident_northd_status(const struct resident *r);
void ovnha_resident_release_northd(struct resident *r);
/* Whether ovn-northd has work left that it can do before a promotion. */
bool ovnha_instance_northd_is_cold(const struct resident *r);
/* Whether this replica is loading, or about to load, for longer than clients should wait.
 */
bool ovnha_instance_is_loading(const struct resident *r);
/* A switchover to this node is planned: starts a paused ovn-northd if there is none. */
void ovnha_instance_warm_northd(struct resident *r);

/* Lets the ovn-northd of a replica wait for its lock. */

bool ovnha_standby_controls_northd(const struct resident *r);
/* A promotion has stopped replication, and is about to make the servers writable. */
void ovnha_standby_check_promotion(struct resident *r);
/* For every group message.  `is_prepare`: it announces a switchover to this node. */
void ovnha_early_hear(struct resident *r, bool is_prepare);

/* This replica's feeders. */

/* Stores the connection of database `i`, and how far the server has read it.  Returns
 * false unless a feeder is replicating. */
bool ovnha_feeders_stream(const struct resident *r, size_t i,
                          char name[OVNHA_STREAM_SIZE], uint64_t *read);
/* Whether the current connection of database `i` began without a reload. */
bool ovnha_feeders_has_resumed(const struct resident *r, size_t i);
/* For the status, as a new reference. */
json_t *ovnha_feeders_to_json(const struct resident *r, size_t i);
/* The member "relay" of the feeder's status (feeder/README.md) for this node's relay with
 * client_resume=yes.  It is "cut-off" if no such feeder responds. */
const char *ovnha_feeders_relay_state(const struct resident *r);
/* Whether that relay replicates in a session that has caught up after `since`, or
 * OVNHA_UNKNOWN if there is no such relay. */
enum ovnha_tristate ovnha_feeders_relay_resumed(const struct resident *r,
                                                ovnha_msec since);
/* The member "relay-keys" of a heartbeat, as a new reference. */
json_t *ovnha_feeders_relay_keys(const struct resident *r);
/* Renews the kept hashes for the keys in a group message, if they are due. */
void ovnha_feeder_hashes_hear(struct resident *r, const json_t *message, uint32_t nodeid,
                              bool is_own);
/* Passes on the active node's answer, if a group message has one. */
void ovnha_feeders_hear(struct resident *r, const json_t *message);
/* The replication state that the active node has announced to the feeder of database `i`,
 * as text; or NULL if none awaits a receipt. */
const char *ovnha_feeders_announcement(const struct resident *r, size_t i);
void ovnha_feeders_send_receipt(struct resident *r, size_t i);
void ovnha_feeders_supervise(struct resident *r);
/* Makes the servers replicate without feeders and exclusions. */
void ovnha_feeders_release(struct resident *r);
/* The feeders keep running. */
void ovnha_feeders_close(struct resident *r);

/* On the active node: the answers to the feeders of the replicas. */

/* Starts to answer a question, if a group message has one. */
void ovnha_feeder_answers_hear(struct resident *r, const json_t *message, bool is_own);
void ovnha_feeder_answers_expire(struct resident *r);
void ovnha_feeder_answers_free(struct resident *r);

/* When a replica connects to the active node. */

/* After a promotion elsewhere.  Returns true if this replica must wait for its turn. */
bool ovnha_resident_load_later(struct resident *r);
bool ovnha_resident_waits_to_load(const struct resident *r);
void ovnha_resident_keep_load_order(struct resident *r);
/* Tries other Corosync links if replication from a present active node has stopped. */
void ovnha_resident_keep_link(struct resident *r);
/* Restarts a replica's dead servers, and connects them to the active node again. */
void ovnha_resident_restart_replica(struct resident *r);

/* The TLS certificates. */

/* Makes the servers load renewed TLS files, in a task. */
void ovnha_resident_watch_certificate(struct resident *r);
/* For the status: why the files are not loaded or unfit for replicas, or null. */
json_t *ovnha_instance_describe_tls(const struct resident *r);
/* Whether a certificate in the chain that a server has loaded has expired. */
bool ovnha_instance_may_hold_expired(const struct resident *r);
/* Why clients would reject this node's certificate, or "". */
const char *ovnha_instance_certificate_hindrance(const struct resident *r);
/* The value of the attribute "certificate-ends", or NULL if it is not known. */
const char *ovnha_instance_certificate_end(const struct resident *r);

#endif

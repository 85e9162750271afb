/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_H

#include "agent/resident/base.h"
#include "libovnha/protocol/duty.h"

/* Synchronous mode: supervises the gates of the active node, and tells them which
 * replicas to await (libovnha/protocol/awaited.h).  Plans start and stop the gates
 * (agent/host/service/gate_process.h).  With the mode off, only the replica gates are
 * supervised. */

[[nodiscard]] enum ovnha_result ovnha_synchronous_start(struct resident *r,
                                                        struct ovnha_err *err);
/* The gates keep running with their awaited sets, and the next daemon adopts them. */
void ovnha_synchronous_stop(struct resident *r);

/* State. */

/* What the gates report about the peer with index `p`. */
enum ovnha_gate_coverage ovnha_synchronous_coverage(const struct resident *r, size_t p);
/* Whether a gate has its receipt for the present record (protocol/announcement.h). */
bool ovnha_synchronous_has_receipt(const struct resident *r, size_t p);
/* Whether a gate is being started or stopped outside a plan, so that no job may begin. */
bool ovnha_synchronous_is_busy(const struct resident *r);
/* Adds the failures of a gate and of a flush. */
void ovnha_synchronous_add_service_facts(const struct resident *r,
                                         struct ovnha_serving_facts *facts);
/* Whether a gate has just failed and is not running again yet. */
bool ovnha_synchronous_is_recovering(const struct resident *r);
/* Whether this node gave up its role because of a gate, and no node has served since. */
bool ovnha_synchronous_has_failed(const struct resident *r);
/* On the active node: whether the gate of a synchronous database is not running. */
bool ovnha_synchronous_lacks_gate(const struct resident *r);
/* The "synchronous" member of the status answer, or NULL with the mode off. */
json_t *ovnha_synchronous_to_json(const struct resident *r);
/* A new object {NODE: NUMBER} of the listed replicas that have not returned to a gate.
 * The number changes when a gate is replaced. */
json_t *ovnha_synchronous_missing_to_json(const struct resident *r);
/* A new object {NODE: [ROUND...]} with the round of each database for which clients wait
 * for that replica (struct resident_computation). */
json_t *ovnha_synchronous_late_rounds_to_json(const struct resident *r);
/* The age of the oldest reply that a gate holds, or 0. */
int64_t ovnha_synchronous_held_ms(const struct resident *r);
/* Whether the gates hold the reply to a write until a replica has confirmed it. */
bool ovnha_synchronous_awaits_replica(const struct resident *r);
/* Whether a write would have to wait, because a replica that must confirm it has no
 * session, or does not answer. */
bool ovnha_synchronous_lacks_replica(const struct resident *r);
/* The same, or a gate has held a reply for a second. */
bool ovnha_synchronous_holds_clients(const struct resident *r);
/* Whether a reply can escape the gates: a listener bypasses a gate, or the server has
 * failed the ordering probe. */
bool ovnha_synchronous_may_leak(const struct resident *r);
/* The value of the node attribute; "" if the node does not serve; NULL if the attribute
 * must not be written. */
const char *ovnha_synchronous_attribute(const struct resident *r);

/* Why replicas cannot reach the replica gate of database `i`, or "". */
const char *ovnha_replica_gate_trouble(const struct resident *r, size_t i);

/* Events. */

/* Call after each change of the record, and when voters may have stored it. */
void ovnha_synchronous_record_changed(struct resident *r,
                                      const struct ovnha_duty_facts *facts);
/* Call on every turn; `is_due` if the last replica is to leave the in-sync set.  Returns
 * true until this node's files are on disk, so that the removal may be recorded. */
bool ovnha_synchronous_delays_removal(struct resident *r, bool is_due);
/* Call before a plan runs outside a job.  Waits until the module is not busy. */
void ovnha_synchronous_yield(struct resident *r);

/* Parts of a turn. */

/* Call before a check of the servers. */
void ovnha_synchronous_sample_stamps(struct resident *r);
/* Restarts gates that have exited or hang.  Call after a check of the servers. */
void ovnha_synchronous_supervise(struct resident *r);
/* The same for the gates of asynchronous databases. */
void ovnha_replica_gates_supervise(struct resident *r);
/* Keeps the default sockets in step with the servers. */
void ovnha_local_clients_supervise(struct resident *r);
/* Looks for listeners that bypass the gates. */
void ovnha_synchronous_audit(struct resident *r);

/* Probes the installed ovsdb-server after each start of a synchronous server. */
void ovnha_synchronous_probe(struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_ROLES_H
#define OVNHA_AGENT_RESIDENT_ROLES_H

#include "agent/resident/instance/summary.h"
#include "agent/resident/base.h"

/* Role changes: promotion, switchover, restart in place, and becoming read-only. */

void ovnha_roles_destroy(struct resident_roles *roles);
/* Refuses the requests that are still waiting, and ends the filter of the virtual IP. */
void ovnha_roles_stop(struct resident *r);

/* State. */

/* The record that the last promotion wrote; empty if there is none. */
const struct ovnha_repl_state *ovnha_roles_promotion(const struct resident *r);
/* The rows that were written after this node's barrier. */
const struct ovnha_tails *ovnha_roles_tails(const struct resident *r);
/* {"generation": UUID, "barrier": UUID, "attachments": {NODE: UUID}} for the replicas
 * whose sessions proved them complete in this node's last switchover; or NULL. */
json_t *ovnha_roles_drained(const struct resident *r);
/* Whether a server is busy, or the rows of a switchover are being compared. */
bool ovnha_roles_is_catching_up(const struct resident *r);
/* The barrier of the last switchover that left this replica with all writes. */
const char *ovnha_roles_completed(const struct resident *r);
/* The last generation of which this node has all writes, by a switchover. */
const char *ovnha_roles_completed_in(const struct resident *r);
/* The barrier of the handover that this daemon has made or completed in the present
 * generation, or "". */
const char *ovnha_roles_last_barrier(const struct resident *r);
bool ovnha_roles_recovery_postponed(const struct resident *r);
/* Whether the active node is read-only because it lost quorum. */
bool ovnha_roles_awaits_quorum(const struct resident *r);
bool ovnha_roles_is_resuming(const struct resident *r);
/* Whether the daemon ends with Corosync, and leaves the servers writable. */
bool ovnha_roles_needs_sentry(const struct resident *r);

/* The virtual IP. */

/* Call on every turn, after the decision. */
void ovnha_roles_keep_address(struct resident *r);

/* Call on every turn.  Keeps an outvoted peer away until it is fenced. */
void ovnha_roles_hold_off_peer(struct resident *r);

/* Promotion.  Each request is answered when enough voters have stored its record. */

void ovnha_resident_attempt(struct resident *r, struct ovnha_request *request);
void ovnha_resident_open(struct resident *r, struct ovnha_request *request);
void ovnha_resident_check_promotion(struct resident *r);

/* A new generation on the active node, without a role change. */

void ovnha_resident_renew(struct resident *r, struct ovnha_request *request);
void ovnha_resident_renew_open(struct resident *r, struct ovnha_request *request);
/* Supersedes a promotion attempt that another node abandoned. */
void ovnha_resident_replace_stale_attempt(struct resident *r);

/* Switchover: write a barrier; then, read-only, record which replicas have all writes. */

void ovnha_resident_raise_barrier(struct resident *r, struct ovnha_request *request);
void ovnha_resident_hand_over(struct resident *r, struct ovnha_request *request);
void ovnha_resident_check_handover(struct resident *r);
bool ovnha_resident_awaits_handover(const struct resident *r);

/* The rows that were written after a barrier. */

void ovnha_resident_tails_clear(struct ovnha_tails *tails);
/* [[ROWS, EXACT, COLUMNS, RESOLVED] for each database], or [] if they are unknown. */
json_t *ovnha_resident_tails_to_json(const struct ovnha_tails *tails);
/* Returns false for invalid input. */
bool ovnha_resident_tails_read(json_t *json, struct ovnha_tails *tails);
/* Whether they cover all rows, so that no barrier is needed. */
bool ovnha_resident_tails_are_all(const struct ovnha_tails *tails);
/* Whether the local databases have another node's tails; unknown while `reader` is at
 * work. */
enum ovnha_tristate ovnha_resident_holds_tails(struct resident *r,
                                               struct ovnha_summary_reader *reader,
                                               const char *barrier,
                                               const struct ovnha_tails *tails);

/* `ovnha accept-loss`. */

void ovnha_resident_accept_loss(struct resident *r, struct ovnha_request *request);
/* Replies with the reason for a refusal, or "". */
void ovnha_resident_object_to_loss(struct resident *r, struct ovnha_request *request);
/* The same objection for `ovnha status`.  NULL if there is none that lasts. */
json_t *ovnha_resident_describe_loss_objection(const struct resident *r);

/* Restart in place, after a crash or when quorum returns. */

void ovnha_resident_recover(struct resident *r);
void ovnha_resident_await_quorum(struct resident *r);
void ovnha_resident_resume(struct resident *r);

/* Making the servers read-only without Pacemaker. */

/* Call right after the decision of each turn.  Returns true if the service has ended or
 * may end within moments, so that the next turn should come soon. */
bool ovnha_resident_keep_service(struct resident *r);
void ovnha_resident_lose_corosync(struct resident *r);
/* Replaces the normal turn.  Stops the loop once the servers are read-only. */
void ovnha_resident_stop_without_corosync(struct resident *r);

/* Makes this replica replicate from the recorded active node, if no notification has. */
void ovnha_resident_follow_recorded_active(struct resident *r);

#endif

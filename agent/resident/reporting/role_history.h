/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_ROLE_HISTORY_H
#define OVNHA_AGENT_RESIDENT_REPORTING_ROLE_HISTORY_H

#include "agent/state/role_change.h"
#include "agent/resident/resident.h"

/* Makes an entry of each generation that this node learns of, and measures outages for
 * the journal.  It only observes.  All functions do nothing before
 * ovnha_role_history_create(). */

/* Call after the replication state is loaded. */
void ovnha_role_history_create(struct resident *r);

/* Call before the journal is closed. */
void ovnha_role_history_destroy(struct resident *r);

/* After each check of the servers, and after each message from another daemon. */
void ovnha_role_history_observe(struct resident *r);

/* This node is about to open the generation `uuid`.  The first cause that is given for a
 * generation counts; with OVNHA_CAUSE_UNKNOWN, the observations decide. */
void ovnha_role_history_expect(struct resident *r, const char *uuid,
                               enum ovnha_role_cause cause);

/* The cause that this generation will be recorded with. */
enum ovnha_role_cause ovnha_role_history_expected_cause(const struct resident *r);

/* The control command with which `ovnha restore` announces that it begins to replace the
 * data.  The duration of its entry counts from then. */
void ovnha_role_history_note_restore(struct resident *r, struct ovnha_request *request);

/* The entry of the current generation, if this node opened it; otherwise NULL.  The
 * member "awaits_northd" is true while ovn-northd is being timed. */
json_t *ovnha_role_history_to_json(const struct resident *r);

/* Completes this node's entry from that of the active node.  Returns false for any other
 * message. */
bool ovnha_role_history_hear(struct resident *r, json_t *message);

/* Call at the end of each turn.  Observes, and sends the active node's entry to the other
 * daemons. */
void ovnha_role_history_run(struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_ROLE_HISTORY_H
#define OVNHA_AGENT_RESIDENT_REPORTING_ROLE_HISTORY_H

#include "agent/state/role_change.h"
#include "agent/resident/resident.h"

/* Makes an entry for `ovnha history` of each generation that this node learns of.
 *
 * It only observes, and a child process writes the file, so nothing here can delay or
 * fail an operation.  All functions do nothing before ovnha_reporting_start_history(). */

struct ovnha_role_history *ovnha_role_history_create(void);

/* Starts writing what is still unwritten, without waiting for it. */
void ovnha_role_history_destroy(struct resident *r);

/* After each check of the servers, and after each message from another daemon. */
void ovnha_role_history_observe(struct resident *r);

/* This node is about to open the generation `uuid`.  The first cause that is given for a
 * generation counts; with OVNHA_CAUSE_UNKNOWN, the observations decide. */
void ovnha_role_history_expect(struct resident *r, const char *uuid,
                               enum ovnha_role_cause cause);

/* At the end of each turn: observes, and writes new entries when no role is changing. */
void ovnha_role_history_run(struct resident *r);

#endif

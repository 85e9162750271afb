/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_VERIFY_H
#define OVNHA_AGENT_RESIDENT_REPORTING_VERIFY_H

#include "agent/resident/resident.h"

/* Relays the steps of `ovnha verify` (host/verify_steps.h) to all daemons, and their
 * answers back.  The command makes the decisions; a child on each node does the work.
 *
 * Steps and answers travel beside a beat.  Beats can be lost, so a step is repeated until
 * it is answered.  One session runs at a time: corosync delivers messages in one order,
 * so all daemons pick the same. */

/* The control command "ovnha/verify".  `text` is a step, which goes to the nodes in its
 * array "nodes", or to all if there is none; the op "end" ends the session.  The reply is
 * {NODE: ANSWER}, or {} if another session is running.  A node that was not asked has
 * {"skipped": REASON}.  Daemons add "serving", "attachment" and "diverged" to the answer
 * to "files", and "excluded" to the answer to "exclude". */
void ovnha_verify_request(struct resident *r, struct ovnha_request *request,
                          const char *text);

/* Returns false for a message that is about something else. */
bool ovnha_verify_hear(struct resident *r, json_t *message);

/* At each turn of the loop: repetitions and time limits. */
void ovnha_verify_run(struct resident *r);

void ovnha_verify_free(struct resident *r);

#endif

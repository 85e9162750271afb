/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_DECISION_H
#define OVNHA_AGENT_RESIDENT_DECISION_H

#include "agent/resident/base.h"

/* Gathers the facts for libovnha/protocol/role_decision.h, and keeps its result. */

void ovnha_decision_destroy(struct resident_decision *decision);

/* Call on every turn.  Also starts the probes and forecasts that it asks for. */
void ovnha_decision_keep(struct resident *r);
/* Call before anything that needs a verdict on the latest facts.  * `order` is NULL
 * unless the caller acts on the response. */
void ovnha_decision_make(struct resident *r, const struct ovnha_order_facts *order);

#endif

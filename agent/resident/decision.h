/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_DECISION_H
#define OVNHA_AGENT_RESIDENT_DECISION_H

#include "agent/resident/base.h"

/* Gathers the facts for libovnha/protocol/role_decision.h, and keeps its result. */

/* The last response, which outlasts the decisions without an operation. */
struct resident_response {
    enum ovnha_action action;
    struct ovnha_deciding_row row; /* its name is NULL before the first operation */
};

void ovnha_decision_destroy(struct resident_decision *decision);

/* Call on every turn.  Also starts the probes and forecasts that it asks for. */
void ovnha_decision_keep(struct resident *r);
/* Call before anything that needs a verdict on the latest facts.  `order` is NULL
 * unless the caller acts on the response. */
void ovnha_decision_make(struct resident *r, const struct ovnha_order_facts *order);

const struct resident_response *ovnha_decision_last_response(const struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_TAKEOVER_H
#define OVNHA_AGENT_RESIDENT_TAKEOVER_H

#include "agent/resident/resident.h"
#include "libovnha/protocol/role_decision.h"

/* Gathers the impediments of all nodes (libovnha/rules/takeover.h), and asks
 * Pacemaker's scheduler whether the role would move. */

/* Returns NULL if out of memory. */
struct resident_takeover *ovnha_takeover_create(void);
void ovnha_takeover_destroy(struct resident_takeover *takeover);

enum resident_successor {
    SUCCESSOR_NONE,
    SUCCESSOR_REFUSED, /* Pacemaker would not give it the role and the virtual IP */
    SUCCESSOR_PENDING, /* the scheduler's answer will wake the loop */
    SUCCESSOR_FOUND,
};

/* Whether another node could take over from one with `motive`. */
enum resident_successor ovnha_takeover_find(struct resident *r,
                                            enum ovnha_impediment motive);
/* Call on every turn.  Asks the scheduler in advance, so that a crash need not wait. */
void ovnha_takeover_prepare(struct resident *r);
/* Has the scheduler simulate a move to peer `p`.  Its answer wakes the loop. */
void ovnha_takeover_request_forecast(struct resident *r, size_t p);
/* Why the last forecast speaks against a move to peer `p`, or "". */
const char *ovnha_takeover_objection(const struct resident *r, size_t p);
/* Adds the impediments of all nodes. */
void ovnha_takeover_add_facts(const struct resident *r, struct ovnha_role_facts *facts);

#endif

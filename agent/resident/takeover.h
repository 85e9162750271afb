/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_TAKEOVER_H
#define OVNHA_AGENT_RESIDENT_TAKEOVER_H

#include <ovnha/candidacy.h>
#include <ovnha/eligibility.h>

#include "agent/resident/resident.h"
#include "libovnha/protocol/role_decision.h"

/* Gathers the impediments of all nodes, and applies libovnha/rules/takeover.h. */

/* Returns NULL if out of memory. */
struct resident_takeover *ovnha_takeover_create(void);
void ovnha_takeover_destroy(struct resident_takeover *takeover);

/* State, as of the last score. */

/* Whether this node has given up its score in the current generation. */
bool ovnha_takeover_is_leaving(const struct resident *r);
/* Whether only its trial keeps this node from having a score. */
bool ovnha_takeover_is_withheld(const struct resident *r);
/* Whether this active node would give way, but cannot store the vote for its successor.
 */
bool ovnha_takeover_blocks_successor(const struct resident *r);
/* Why this active node keeps the role although it would give way, or "". */
const char *ovnha_takeover_obstacle(const struct resident *r);

/* Questions.  Those that read the CIB wait for Pacemaker. */

enum resident_successor {
    SUCCESSOR_NONE,
    SUCCESSOR_REFUSED, /* Pacemaker would not give it the role and the virtual IP */
    SUCCESSOR_PENDING, /* the scheduler's answer will wake the loop */
    SUCCESSOR_FOUND,
};

/* Whether another node could take over from one with `motive`.  Reads the CIB. */
enum resident_successor ovnha_takeover_find(struct resident *r,
                                            enum ovnha_impediment motive);
/* Call on every turn.  Asks the scheduler in advance, so that a crash need not wait. */
void ovnha_takeover_prepare(struct resident *r);
/* Whether peer `p` could not take over after a loss of this node.  Reads the CIB, at most
 * once a second. */
bool ovnha_takeover_is_impeded(const struct resident *r, size_t p);
/* Whether Pacemaker would not promote this node.  Reads the CIB. */
bool ovnha_takeover_is_barred(const struct resident *r);

/* Adds the impediments of all nodes. */
void ovnha_takeover_add_facts(const struct resident *r, struct ovnha_role_facts *facts);

/* Decisions. */

/* Makes this node wait for a successor after its promotion has failed.  Returns whether
 * it has replaced the verdict. */
bool ovnha_takeover_amend_verdict(struct resident *r,
                                  struct ovnha_candidacy_verdict *verdict);
void ovnha_takeover_lower_score(struct resident *r,
                                struct ovnha_eligibility *eligibility);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_TAKEOVER_H
#define OVNHA_AGENT_RESIDENT_TAKEOVER_H

#include "agent/resident/base.h"

/* Gathers the impediments of all nodes (libovnha/rules/takeover.h), and asks
 * Pacemaker's scheduler whether the role would move. */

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

/* Repeats the checks of a start in a task. */
void ovnha_takeover_watch_readiness(struct resident *r);
/* Why this node could not serve after a promotion or a restart in place, or "". */
const char *ovnha_takeover_hindrance(const struct resident *r);
/* The impediments that the checks have found.  An unfit node gets no score, because the
 * restart after its failed promotion could fail too, and Pacemaker would then ban it
 * beyond the end of the cause. */
unsigned ovnha_takeover_readiness(const struct resident *r);
/* Why the gates of this replica could not start, or "". */
const char *ovnha_takeover_gate_obstacle(const struct resident *r);
/* The stamp of the TLS files that were checked last. */
uint64_t ovnha_takeover_checked_tls(const struct resident *r);

/* The carrier of the virtual IP's interface (libovnha/rules/carrier.h). */
void ovnha_takeover_watch_carrier(struct resident *r);
bool ovnha_takeover_doubts_carrier(const struct resident *r);
/* Whether the node should leave the active role to one that has a carrier. */
bool ovnha_takeover_lacks_carrier(const struct resident *r);
/* The name of that interface, or "" while it has a carrier. */
const char *ovnha_takeover_down_interface(const struct resident *r);
/* Whether master_ip has been on an interface of this host since the daemon started. */
bool ovnha_takeover_had_address(const struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_FORCED_PROMOTION_H
#define OVNHA_RULES_FORCED_PROMOTION_H

#include <ovnha/plan.h>

/* Pacemaker demotes or fences the active node before it promotes a replica.  An
 * administrator who runs the promote action does neither, and whatever the active node
 * acknowledges after the replica has disconnected is lost. */

/* Whether promotion.cluster is needed, provided that the recorded active node's port is
 * open.  Asking Pacemaker is slow, and a real failover does not get that far. */
bool ovnha_forced_promotion_wants_cluster(const struct ovnha_facts *facts);

/* Returns the node whose port must be probed next, or NULL. */
const char *ovnha_forced_promotion_wants_probe(const struct ovnha_facts *facts);

/* Ends the empty `plan` with a refusal, and returns true, if Pacemaker did not order the
 * promotion and another node may accept writes. */
bool ovnha_forced_promotion_refuse(const struct ovnha_facts *facts,
                                   struct ovnha_plan *plan);

/* Pacemaker restarts an instance whose promotion has failed.  Nothing does that after a
 * forced one, for example the loser of two at once, so it has to end read-only. */
void ovnha_forced_promotion_add_failure_steps(const struct ovnha_facts *facts,
                                              struct ovnha_plan *plan);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_RELAY_RULE_H
#define OVNHA_RULES_RELAY_RULE_H

/* Compares the relays that would serve the chassis at the virtual IP. */

/* From worst to best. */
enum ovnha_relay_state {
    OVNHA_RELAY_STATE_NONE,    /* the node has no such relay, or has not reported one */
    OVNHA_RELAY_STATE_CUT_OFF, /* it has no session with the active server */
    OVNHA_RELAY_STATE_BEHIND,  /* it is loading, resuming, stale or busy */
    OVNHA_RELAY_STATE_READY,
};

/* `name` is from a feeder's status, or "" for no relay. */
enum ovnha_relay_state ovnha_relay_state_parse(const char *name);

/* Whether a switchover could give the chassis older rows than they already have. */
bool ovnha_relay_is_behind(enum ovnha_relay_state target, enum ovnha_relay_state active);

/* Whether a failover should prefer another replica.  `best` is the best relay of the
 * other in-sync replicas, and `was_worse` is the previous result. */
bool ovnha_relay_is_worse(enum ovnha_relay_state own, enum ovnha_relay_state best,
                          bool was_worse);

#endif

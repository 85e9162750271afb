/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_FENCING_TURN_H
#define OVNHA_RULES_FENCING_TURN_H

/* When a node may fence the other one, in steps from the start of the race.  Pure.
 *
 * A step is longer than a device takes to cut the power, so only one node survives if the
 * two have different turns.  They cannot communicate, so each turn belongs to a state
 * that only one of them can be in, or to the node with the lower or the higher name. */

#define OVNHA_DELAY_AGENT          "fence_ovnha_delay"
#define OVNHA_DELAY_DEFAULT_STEP_S 15

/* How long a node that does not serve waits for its network.  The fencing devices may be
 * behind the same switch, and an attempt that is under way when it returns would meet
 * that of the other node. */
#define OVNHA_DELAY_NETWORK_STEPS 19

/* Later than any turn. */
#define OVNHA_DELAY_MAX_STEPS 30

struct ovnha_contender {
    bool serves;
    bool is_promotable;
    bool has_idle_instance; /* of any resource, which does not serve */
    bool follows_target;    /* it has last heard that the other node is active */
    bool has_lower_name;
    bool is_late; /* it has stalled, so the other node may have started long before */
    unsigned steps_without_network; /* from the start of the race, rounded up */
};

/* Otherwise its turn depends only on whether it had the network at the start. */
bool ovnha_awaits_network(const struct ovnha_contender *node);

unsigned ovnha_fencing_turn(const struct ovnha_contender *node);

#endif

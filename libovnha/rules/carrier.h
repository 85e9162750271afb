/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_CARRIER_H
#define OVNHA_RULES_CARRIER_H

#include <ovnha/deadline.h>
#include <ovnha/facts.h>

/* What the carrier of the virtual IP's interface means for the active role.  The delays
 * keep a flapping link, or a switch that restarts, from moving the role. */

/* Initialize with zeros. */
struct ovnha_carrier {
    ovnha_msec down_since; /* 0 while there is a carrier */
    ovnha_msec up_since;   /* 0 unless it has returned after a loss */
    unsigned n_losses;     /* as the active node, without a quiet period between them */
    bool is_counted;       /* the present loss is one of them */
};

void ovnha_carrier_observe(struct ovnha_carrier *carrier, bool is_down, bool is_active,
                           ovnha_msec now);

/* A bridge keeps its carrier while a local container is attached.  It counts as down if
 * a port has lost its carrier, and the nodes have then ceased to reach each other. */
struct ovnha_bridge {
    unsigned n_harmless;     /* the ports that were down while that still worked */
    ovnha_msec worked_since; /* with more of them down; or 0 */
    ovnha_msec failed_since; /* likewise */
    bool is_counted, is_down;
};

void ovnha_bridge_observe(struct ovnha_bridge *bridge, unsigned n_down_ports,
                          enum ovnha_tristate is_reached, ovnha_msec now);

/* Whether other nodes must not count on this one to take over. */
bool ovnha_carrier_is_doubtful(const struct ovnha_carrier *carrier, ovnha_msec now);

/* Whether this node should leave the active role to one that has a carrier. */
bool ovnha_carrier_gives_way(const struct ovnha_carrier *carrier, bool is_active,
                             ovnha_msec now);

#endif

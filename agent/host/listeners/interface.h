/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_INTERFACE_H
#define OVNHA_AGENT_HOST_INTERFACE_H

#include <net/if.h>

/* The network interface on which this node has, or would have, the virtual IP. */
struct ovnha_interface {
    char name[IF_NAMESIZE]; /* "" if it is not known */
    bool had_address;       /* the virtual IP was seen on it */
};

/* Prefers the interface that has `address` or last had it.  Otherwise it takes the one
 * with the smallest subnet that contains the address, as IPaddr2 does. */
void ovnha_interface_find(const char *address, struct ovnha_interface *interface);

/* Whether it is down or has no carrier.  False if that cannot be determined. */
bool ovnha_interface_is_down(const struct ovnha_interface *interface);

/* How many of the interfaces below it have none, such as the ports of a bridge. */
unsigned ovnha_interface_count_down_ports(const struct ovnha_interface *interface);

#endif

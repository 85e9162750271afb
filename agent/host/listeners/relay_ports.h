/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_PORTS_H
#define OVNHA_AGENT_HOST_RELAY_PORTS_H

#include <stddef.h>

#include <ovnha/endpoint.h>

/* The ports of this node's relays.  Each relay announces its port to the daemon with a
 * symbolic link. */

/* A relay with client_resume=yes on all addresses, which the active node needs. */
#define OVNHA_RELAY_PORT_SUFFIX "port"

/* Any other relay.  Clients can use it at the virtual IP too, and must then be woken. */
#define OVNHA_RELAY_OTHER_PORT_SUFFIX "other-port"

/* The daemon ignores further ones. */
#define OVNHA_RELAY_PORTS_MAX 16

struct ovnha_relay_port {
    enum ovnha_protocol protocol;
    uint16_t number;
};

struct ovnha_relay_ports {
    size_t n;
    struct ovnha_relay_port port[OVNHA_RELAY_PORTS_MAX];
};

/* `path` must not exist. */
[[nodiscard]] enum ovnha_result ovnha_relay_port_announce(const char *path,
                                                          struct ovnha_relay_port port,
                                                          struct ovnha_err *err);

/* The ports of the first kind, and those of both kinds. */
struct ovnha_relay_ports ovnha_relay_ports_find(const char *ovn_rundir);
struct ovnha_relay_ports ovnha_relay_ports_find_all(const char *ovn_rundir);

bool ovnha_relay_ports_have(const struct ovnha_relay_ports *ports, uint16_t number);

#endif

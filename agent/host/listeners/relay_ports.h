/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_PORTS_H
#define OVNHA_AGENT_HOST_RELAY_PORTS_H

#include <stdbool.h>
#include <stddef.h>

#include <ovnha/endpoint.h>

/* The ports on which this node's relays with client_resume=yes serve chassis at the
 * virtual IP.  Each relay announces its port to the daemon with a symbolic link. */

#define OVNHA_RELAY_PORT_SUFFIX "port"

/* The daemon ignores further ones. */
#define OVNHA_RELAY_PORTS_MAX 4

struct ovnha_relay_port {
    enum ovnha_protocol protocol;
    uint16_t number;
};

struct ovnha_relay_ports {
    size_t n;
    struct ovnha_relay_port port[OVNHA_RELAY_PORTS_MAX];
};

/* `path` must not exist. */
enum ovnha_result ovnha_relay_port_announce(const char *path,
                                            struct ovnha_relay_port port,
                                            struct ovnha_err *err) OVNHA_MUST_USE;

struct ovnha_relay_ports ovnha_relay_ports_find(const char *ovn_rundir);
bool ovnha_relay_ports_have(const struct ovnha_relay_ports *ports, uint16_t number);

#endif

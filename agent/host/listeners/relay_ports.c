/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the daemon on which ports chassis reach this node's relays. */
#include "relay_ports.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/param_types.h"
#include "libovnha/base/glob_prefix.h"

#define TEXT_SIZE (sizeof "tcp:65535")

enum ovnha_result ovnha_relay_port_announce(const char *path,
                                            struct ovnha_relay_port port,
                                            struct ovnha_err *err)
{
    char text[TEXT_SIZE];

    snprintf(text, sizeof text, "%s:%hu", ovnha_protocol_to_str(port.protocol),
             port.number);
    return symlink(text, path) == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot create %s", path);
}

static bool read_port(const char *path, struct ovnha_relay_port *port)
{
    char text[TEXT_SIZE] = "";
    char *colon = readlink(path, text, sizeof text - 1) > 0 ? strchr(text, ':') : NULL;

    if (!colon) {
        return false;
    }
    *colon = '\0';
    return ovnha_protocol_parse(text, &port->protocol, NULL) == OVNHA_OK &&
           !ovnha_param_parse_value(OVNHA_PARAM_PORT, colon + 1, &port->number);
}

static struct ovnha_relay_ports find(const char *ovn_rundir, const char *pattern)
{
    struct ovnha_relay_ports ports = {.n = 0};
    glob_t found = {0};

    if (ovn_rundir) {
        ovnha_glob_prefix(ovn_rundir, pattern, 0, &found);
    }
    for (size_t i = 0; i < found.gl_pathc && ports.n < OVNHA_RELAY_PORTS_MAX; i++) {
        ports.n += read_port(found.gl_pathv[i], &ports.port[ports.n]);
    }
    globfree(&found);
    return ports;
}

struct ovnha_relay_ports ovnha_relay_ports_find(const char *ovn_rundir)
{
    return find(ovn_rundir, "/relay-*." OVNHA_RELAY_PORT_SUFFIX);
}

/* One suffix ends with the other. */
struct ovnha_relay_ports ovnha_relay_ports_find_all(const char *ovn_rundir)
{
    return find(ovn_rundir, "/relay-*" OVNHA_RELAY_PORT_SUFFIX);
}

bool ovnha_relay_ports_have(const struct ovnha_relay_ports *ports, uint16_t number)
{
    for (size_t i = 0; i < ports->n; i++) {
        if (ports->port[i].number == number) {
            return true;
        }
    }
    return false;
}

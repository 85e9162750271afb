/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DEFAULT_SOCKET_H
#define OVNHA_RULES_DEFAULT_SOCKET_H

#include <ovnha/facts.h>

/* Whether a server itself serves the clients of its database's default socket. */

struct ovnha_default_socket_facts {
    bool synchronous;
    bool has_gate;
    bool is_served; /* a process listens for those clients */
    const struct ovnha_server_facts *server;
};

enum ovnha_default_socket_action {
    OVNHA_DEFAULT_SOCKET_LEAVE,
    OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER,
    OVNHA_DEFAULT_SOCKET_TAKE_FROM_SERVER,
};

enum ovnha_default_socket_action
ovnha_default_socket_decide(const struct ovnha_default_socket_facts *facts);

#endif

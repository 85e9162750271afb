/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DEFAULT_SOCKET_H
#define OVNHA_RULES_DEFAULT_SOCKET_H

#include <ovnha/facts.h>

/* The facts about a database on whose default Unix socket no process listens. */
struct ovnha_default_socket_facts {
    bool synchronous;
    bool has_gate;
    const struct ovnha_server_facts *server; /* NULL until the rule asks for it */
};

enum ovnha_default_socket_action {
    OVNHA_DEFAULT_SOCKET_LEAVE,
    OVNHA_DEFAULT_SOCKET_CHECK_SERVER, /* and decide again */
    OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER,
};

enum ovnha_default_socket_action
ovnha_default_socket_decide(const struct ovnha_default_socket_facts *facts);

#endif

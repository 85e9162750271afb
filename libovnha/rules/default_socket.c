/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a server may listen on its database's default socket. */
#include "default_socket.h"

/* A writable synchronous server would acknowledge writes there that no replica has. */
enum ovnha_default_socket_action
ovnha_default_socket_decide(const struct ovnha_default_socket_facts *facts)
{
    if (facts->has_gate) {
        return OVNHA_DEFAULT_SOCKET_LEAVE;
    }
    if (!facts->synchronous) {
        return OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER;
    }
    if (!facts->server) {
        return OVNHA_DEFAULT_SOCKET_CHECK_SERVER;
    }
    return facts->server->answered && facts->server->sync.state == OVNHA_SYNC_BACKUP
               ? OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER
               : OVNHA_DEFAULT_SOCKET_LEAVE;
}

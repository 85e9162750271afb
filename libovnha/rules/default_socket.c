/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a server may serve the clients of its database's default socket. */
#include "default_socket.h"

/* A writable server would acknowledge writes that no replica has.  A read-only one may
 * still have such writes, until it has the contents of the present active node. */
static bool follows_active(const struct ovnha_sync_status *sync)
{
    return sync->state == OVNHA_SYNC_BACKUP && sync->link == OVNHA_LINK_REPLICATING;
}

enum ovnha_default_socket_action
ovnha_default_socket_decide(const struct ovnha_default_socket_facts *facts)
{
    if (facts->has_gate) {
        return OVNHA_DEFAULT_SOCKET_LEAVE;
    }
    if (!facts->server->answered) {
        return OVNHA_DEFAULT_SOCKET_LEAVE;
    }
    const bool may_serve = !facts->synchronous || follows_active(&facts->server->sync);

    if (may_serve == facts->is_served) {
        return OVNHA_DEFAULT_SOCKET_LEAVE;
    }
    return may_serve ? OVNHA_DEFAULT_SOCKET_GIVE_TO_SERVER
                     : OVNHA_DEFAULT_SOCKET_TAKE_FROM_SERVER;
}

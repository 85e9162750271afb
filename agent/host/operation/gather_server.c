/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts about one server and its listeners. */
#include "gather.h"

#include <stdlib.h>
#include <string.h>

#include "agent/host/checks/server_check.h"
#include "agent/host/listeners/client_listeners.h"
#include "agent/host/listeners/gate_config.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/gate_process.h"

static bool names_backends(const char *remotes)
{
    return strstr(remotes, OVNHA_GATE_REMOTE) ||
           strstr(remotes, OVNHA_FORMER_GATE_REMOTE);
}

/* A bare TCP remote accepts writes.  No plan asks for one, so a monitor replaces it.
 * Beside a gate, it is removed on its own (gate_audit.h), which ends no session. */
static void read_remotes(const struct ovnha_context *context, size_t i, char *list,
                         struct ovnha_server_facts *server)
{
    char clients[OVNHA_METHOD_SIZE], *rest = list;
    const bool has_gate = names_backends(list);

    ovnha_client_listeners_remote(context->params.settings.db[i].database, clients);
    for (char *remote = strsep(&rest, "\n"); remote; remote = strsep(&rest, "\n")) {
        if (strcmp(remote, clients) == 0 || names_backends(remote)) {
            server->clients_open = true;
        } else if (!has_gate && (strncmp(remote, "ptcp:", 5) == 0 ||
                                 strncmp(remote, "pssl:", 5) == 0)) {
            server->replica_port = OVNHA_REPLICA_PORT_WRITABLE;
            server->replica_address[0] = '\0';
        } else if (ovnha_replica_listeners_use(context, i, remote) &&
                   server->replica_port == OVNHA_REPLICA_PORT_CLOSED) {
            ovnha_replica_listeners_first(context, i, server->replica_address);
            server->replica_port = server->replica_address[0]
                                       ? OVNHA_REPLICA_PORT_OPEN
                                       : OVNHA_REPLICA_PORT_UNKNOWN;
        }
    }
}

/* A gate for clients outlives its server, and a replica gate does so briefly.  A stop
 * does not rely on the state directory. */
static bool may_have_gate(const struct ovnha_context *context, size_t i)
{
    if (strcmp(context->invocation->action, "stop") != 0) {
        return ovnha_client_gate_is_wanted(context, i);
    }
    return ovnha_any_gate_is_wanted(context, i) ||
           ovnha_forwarder_was_started(context, i) ||
           ovnha_params_is_synchronous(&context->params, i);
}

void ovnha_gather_server(const struct ovnha_context *context, size_t i,
                         ovnha_msec deadline, struct ovnha_server_facts *server)
{
    char *remotes = NULL;

    ovnha_server_check(context, i, deadline, server, &remotes);
    if (remotes) {
        read_remotes(context, i, remotes, server);
        free(remotes);
    }
    if (server->presence == OVNHA_PRESENCE_ABSENT ||
        server->presence == OVNHA_PRESENCE_FOREIGN) {
        server->clients_open = may_have_gate(context, i);
    }
}

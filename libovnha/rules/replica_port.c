/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the state of a replication port in the released facts, and plans its change. */
#include "replica_port.h"

#include <string.h>

#include <ovnha/text.h>

void ovnha_replica_port_set(struct ovnha_server_facts *server,
                            enum ovnha_replica_port port, const char *address)
{
    const char *const texts[] = {[OVNHA_REPLICA_PORT_OPEN] = address,
                                 [OVNHA_REPLICA_PORT_UNKNOWN] = "unknown",
                                 [OVNHA_REPLICA_PORT_WRITABLE] = "writable"};

    ovnha_text_copy(server->replicas_open, sizeof server->replicas_open, texts[port]);
}

const char *ovnha_replica_port_address(const struct ovnha_server_facts *server)
{
    return strchr(server->replicas_open, ':') ? server->replicas_open : "";
}

struct ovnha_port_change_plan
ovnha_port_change_decide(const struct ovnha_port_change_facts *facts)
{
    if (facts->is_announced) {
        return (struct ovnha_port_change_plan){.is_held = !facts->has_source,
                                               .is_following = true,
                                               .disconnects = facts->has_source};
    }
    return (struct ovnha_port_change_plan){
        .is_following = facts->was_following && (!facts->has_source || facts->has_job),
        .reconnects = facts->was_following && !facts->has_source && facts->peer_serves};
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the state of a replication port in the released facts. */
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

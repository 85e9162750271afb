/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a replication port, and the plan for its change. */
#include "replica_port.h"

#include <string.h>

#include "libovnha/base/earlier.h"

/* A replica whose daemon is absent or blocked does not confirm. */
#define CONFIRM_MS 8000

bool ovnha_replica_port_matches(const struct ovnha_server_facts *server,
                                const char *address)
{
    if (!address[0]) {
        return server->replica_port == OVNHA_REPLICA_PORT_CLOSED;
    }
    return strcmp(server->replica_address, address) == 0;
}

const char *ovnha_replica_port_describe(const struct ovnha_server_facts *server)
{
    switch (server->replica_port) {
    case OVNHA_REPLICA_PORT_UNKNOWN:
        return "unknown";
    case OVNHA_REPLICA_PORT_WRITABLE:
        return "writable";
    case OVNHA_REPLICA_PORT_CLOSED:
    case OVNHA_REPLICA_PORT_OPEN:
        break;
    }
    return server->replica_address;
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

/* New parameters replace the daemons, so an absent one's servers may be connected. */
bool ovnha_port_change_waits(const struct ovnha_port_wait_facts *facts, ovnha_msec now,
                             ovnha_msec *due)
{
    *due = facts->may_announce ? ovnha_deadline_earlier(facts->patience, now + CONFIRM_MS)
                               : facts->due;
    return facts->port && !ovnha_deadline_passed(*due, now) &&
           (facts->n_held < facts->n_present ||
            (facts->n_present + 1 < facts->n_voters && facts->has_connection));
}

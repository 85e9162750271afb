/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the state of a replication port in the released facts, and plans its change. */
#include "replica_port.h"

#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/earlier.h"

/* Replicas of earlier versions do not confirm. */
#define CONFIRM_MS 8000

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

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_REPLICA_PORT_H
#define OVNHA_RULES_REPLICA_PORT_H

#include <ovnha/deadline.h>
#include <ovnha/facts.h>

/* Whether the server's replication port is open at `address`, or closed if that is "". */
bool ovnha_replica_port_matches(const struct ovnha_server_facts *server,
                                const char *address);

/* For messages and the status: the address, "unknown", "writable", or "" if closed. */
const char *ovnha_replica_port_describe(const struct ovnha_server_facts *server);

/* A replica, while the active node passes a replication port to another database. */
struct ovnha_port_change_facts {
    bool is_announced;
    bool was_following; /* `is_following` of the last plan */
    bool has_source, has_job, peer_serves;
};

struct ovnha_port_change_plan {
    bool is_held;
    bool is_following; /* until it has a source again */
    bool disconnects, reconnects;
};

struct ovnha_port_change_plan
ovnha_port_change_decide(const struct ovnha_port_change_facts *facts);

/* The active node, before an operation. */
struct ovnha_port_wait_facts {
    uint16_t port; /* that passes to another database, or 0 */
    bool has_connection, may_announce;
    size_t n_voters, n_present, n_held; /* only the voters include this node */
    ovnha_msec due, patience; /* the ends of the wait (or 0), and of the operation */
};

/* Whether the operation waits for the replicas.  Stores the next `due`. */
bool ovnha_port_change_waits(const struct ovnha_port_wait_facts *facts, ovnha_msec now,
                             ovnha_msec *due);

#endif

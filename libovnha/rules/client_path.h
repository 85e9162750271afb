/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_CLIENT_PATH_H
#define OVNHA_RULES_CLIENT_PATH_H

#include <stddef.h>

#include "reachability.h"

/* What a node knows about its own path to the clients' network.
 *
 * A node that has never reached the virtual IP knows nothing, because it needs no address
 * on that network.  One that used to reach it, and now fails on every port, would
 * probably serve no client.  Only traffic across the network refutes that: not time, a
 * restart, or the node's own attempts while it has the virtual IP. */

enum ovnha_client_path {
    OVNHA_PATH_PRESUMED, /* nothing speaks against it */
    OVNHA_PATH_DOUBTFUL, /* the fault may also be the active node's */
    OVNHA_PATH_LOST,
};

struct ovnha_path_port {
    struct ovnha_witness own;
    bool is_newly_lost; /* its reach has just fallen from OVNHA_REACH_REMOTE */
};

struct ovnha_path_facts {
    bool is_active;
    bool was_reached; /* this active node, by a replica or a client on another host */
    /* The active node serves its connected clients, but no new one has come to show
     * whether it or the replicas are at fault. */
    bool active_is_doubtful;
    size_t n_ports;
    const struct ovnha_path_port *port;
};

enum ovnha_client_path ovnha_client_path_after(enum ovnha_client_path before,
                                               const struct ovnha_path_facts *facts);

/* The names in messages.  NULL or an unknown name gives OVNHA_PATH_PRESUMED. */
const char *ovnha_client_path_name(enum ovnha_client_path path);
enum ovnha_client_path ovnha_client_path_parse(const char *name);

#endif

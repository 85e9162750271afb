/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_OUTAGE_RULE_H
#define OVNHA_RULES_OUTAGE_RULE_H

#include <stddef.h>

/* Whether the failing client ports of the active node are a reason to move the role.
 * takeover.h then decides whether there is a node to move it to. */

enum ovnha_fault {
    OVNHA_FAULT_NONE,
    OVNHA_FAULT_PATH,      /* unexplained: a firewall, the network, or the observers */
    OVNHA_FAULT_DIAGNOSED, /* on this node, and every replica checks itself for it */
    OVNHA_FAULT_TLS,       /* this node's files do not explain it */
    OVNHA_FAULT_LOAD,      /* the clients would take it along */
    OVNHA_FAULT_ADDRESS,   /* the virtual IP is not on this node */
    OVNHA_FAULT_ROWS,      /* in the Connection or SSL table, which all nodes share */
};

struct ovnha_port_use {
    enum ovnha_fault fault;
    bool is_confirmed; /* the fault has lasted */
    bool was_used;     /* by a client, on any node and at any time */
    bool has_clients;  /* since the outage began */
    bool has_live;     /* one is connected, and has answered since the failure began */
    bool is_unproven;  /* it has never worked, perhaps only for the nodes */
};

struct ovnha_outage_facts {
    size_t n_ports;
    const struct ovnha_port_use *port;
    bool is_new;      /* the network and the clients may not have followed a promotion */
    bool was_reached; /* from another host, on any port, since the promotion */
    bool is_cut_off;  /* it had lost its path to the clients, and none has come in time */
};

enum ovnha_outage_verdict {
    OVNHA_NO_OUTAGE,
    OVNHA_STAY_LOAD,
    OVNHA_STAY_TLS,
    OVNHA_STAY_ROWS,
    OVNHA_STAY_NEW,
    OVNHA_STAY_CLIENTS,
    OVNHA_STAY_ADDRESS,
    OVNHA_MAY_MOVE,
};

/* Whether port `i` has never had a client, while another one has some. */
bool ovnha_port_is_spare(const struct ovnha_outage_facts *facts, size_t i);

/* Whether the network may still have to follow the promotion. */
bool ovnha_outage_awaits_network(const struct ovnha_outage_facts *facts);

enum ovnha_outage_verdict ovnha_outage_judge(const struct ovnha_outage_facts *facts);

/* Why the role stays, or "".  `has_lost_path` is about the active node. */
const char *ovnha_outage_explain(enum ovnha_outage_verdict verdict, bool has_lost_path);

#endif

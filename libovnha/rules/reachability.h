/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_REACHABILITY_H
#define OVNHA_RULES_REACHABILITY_H

#include <stddef.h>

#include <ovnha/facts.h>

/* Whether a client port of the active node is served, judged from the attempts of all
 * nodes to use it as a client. */

/* The outcome of a node's latest attempt. */
enum ovnha_attempt {
    OVNHA_ATTEMPT_NONE, /* no result yet, or the node is unable to try */
    OVNHA_ATTEMPT_SERVED,
    OVNHA_ATTEMPT_FAILED,
    OVNHA_ATTEMPT_TLS_FAILED, /* so the network path works */
};

/* What a node's earlier attempts have shown about its own access to the port. */
enum ovnha_reach {
    OVNHA_REACH_NEVER,
    OVNHA_REACH_LOCAL,  /* served only as the active node, which bypasses the network */
    OVNHA_REACH_REMOTE, /* served as a replica */
    OVNHA_REACH_LOST, /* served once, but it has since failed while others were served */
};

struct ovnha_witness {
    enum ovnha_attempt attempt;
    enum ovnha_reach reach;
    bool gave_way; /* it was active, and was not served */
};

struct ovnha_service_facts {
    struct ovnha_witness own; /* the active node */
    size_t n_replicas;
    struct ovnha_witness replica[OVNHA_NODES_MAX];
    bool is_busy;        /* the server is making progress, or a gate holds replies */
    bool is_starved;     /* ... but no new client has been served for too long */
    bool is_exhausted;   /* the server has no file descriptor left */
    bool lacks_listener; /* neither the server nor its gate listens on the port */
    bool is_stale;       /* the port's relay answers, but receives no changes */
    bool has_new_client; /* a client has connected and been served since the failure */
    bool had_clients;    /* the former active node had some on this port */
    bool was_served;     /* a replica was, in this generation */
    bool is_unused;      /* no client has ever been served, on any port */
    bool doubts_path;    /* of the active node to the clients (client_path.h) */
    bool lacks_carrier;  /* the active node, whose own attempts succeed without one */
};

/* A database has the last of the states of its ports. */
enum ovnha_port_state {
    OVNHA_PORT_UNKNOWN,
    OVNHA_PORT_SERVED,
    OVNHA_PORT_BUSY,
    OVNHA_PORT_NOT_SERVED,
};

static inline bool ovnha_attempt_has_failed(enum ovnha_attempt attempt)
{
    return attempt == OVNHA_ATTEMPT_FAILED || attempt == OVNHA_ATTEMPT_TLS_FAILED;
}

/* The state at this moment.  The caller acts on OVNHA_PORT_NOT_SERVED only if it lasts.
 */
enum ovnha_port_state ovnha_port_judge(const struct ovnha_service_facts *facts);

/* A node's reach after its latest attempt.  `is_refuted`: the active node has reported
 * the port as served for some time, during which this node's attempts failed. */
enum ovnha_reach ovnha_reach_after(const struct ovnha_witness *witness, bool is_active,
                                   bool is_refuted);

#endif

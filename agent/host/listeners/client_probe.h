/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_PROBE_H
#define OVNHA_AGENT_HOST_CLIENT_PROBE_H

#include <jansson.h>

#include "agent/base/params.h"
#include "libovnha/rules/reachability.h"

/* Uses a client port as a client would: a new connection, and one request that only the
 * database of the current generation can answer. */

struct ovnha_client_probe {
    const struct ovnha_params *params;
    size_t db; /* an index of params->settings.db */
    const char *method;
    uint16_t port;
    bool is_relay, tries_large_packets;
    const char *local[OVNHA_DB_MAX]; /* this node's servers, for their rows; or NULL */
    const char *generation;
    json_t *operations; /* an array with one to send instead of the query, or NULL */
    int stop_fd;        /* ends an attempt over TLS when it becomes readable; 0: none */
};

/* What the replicated Connection and SSL tables say about a port. */
struct ovnha_port_rows {
    bool is_known;
    enum ovnha_protocol protocol; /* if it is not the method's, no attempt is made */
    bool is_faulty;               /* no row opens the port, or several compete for it */
    bool uses_ssl_row;            /* for its files or settings */
    bool lacks_files;             /* that the SSL row has to supply */
};

struct ovnha_probe_result {
    struct ovnha_port_rows rows;
    enum ovnha_attempt attempt; /* OVNHA_ATTEMPT_NONE if this host could not try */
    bool distrusts_itself; /* after a TLS failure: its CA rejects its own certificate */
    bool is_own_fault;     /* its TLS files are unusable, or unfit for a client */
    bool loses_large_packets;
    uint64_t tls_stamp; /* for the caller */
    struct ovnha_err err;
};

/* Blocks until the deadline at most. */
void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *result);

#endif

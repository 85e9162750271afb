/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_PROBE_H
#define OVNHA_AGENT_HOST_CLIENT_PROBE_H

#include "agent/base/params.h"
#include "libovnha/rules/reachability.h"

/* Uses a client port as a client would: a new connection, and one request that only the
 * database of the current generation can answer. */

struct ovnha_client_probe {
    const struct ovnha_params *params;
    size_t db; /* an index of params->settings.db */
    const char *method;
    const char *generation;
    int stop_fd; /* ends an attempt over TLS when it becomes readable; 0: none */
};

struct ovnha_probe_result {
    enum ovnha_attempt attempt; /* OVNHA_ATTEMPT_NONE if this host could not try */
    bool distrusts_itself; /* after a TLS failure: its CA rejects its own certificate */
    bool is_own_fault;     /* its TLS files are unusable, or unfit for a client */
    uint64_t tls_stamp;    /* for the caller */
    struct ovnha_err err;
};

/* Blocks until the deadline at most. */
void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *result);

#endif

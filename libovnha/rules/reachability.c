/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a client port is served, and whose failure counts. */
#include "reachability.h"

/* A former active node may have been served only locally.  If the present one has reached
 * it over the network, the ports are probably open between them.  That is enough during
 * an outage, or if there are clients, which would refute it by returning.  Until the
 * first client, nothing shows that a firewall rejects only the nodes. */
static bool can_tell(const struct ovnha_service_facts *facts,
                     const struct ovnha_witness *replica)
{
    return (facts->is_unused && !facts->was_served &&
            replica->reach != OVNHA_REACH_LOST) ||
           replica->reach == OVNHA_REACH_REMOTE ||
           (replica->reach == OVNHA_REACH_LOCAL &&
            (replica->attempt == OVNHA_ATTEMPT_TLS_FAILED ||
             (facts->own.reach == OVNHA_REACH_REMOTE &&
              (replica->gave_way || facts->had_clients))));
}

struct tally {
    size_t served, pending, failed, tls_failed; /* `failed` includes `tls_failed` */
    bool has_worked;                            /* for any node, at any time */
};

static struct tally count_replicas(const struct ovnha_service_facts *facts)
{
    struct tally tally = {.has_worked = facts->own.reach != OVNHA_REACH_NEVER};

    for (size_t i = 0; i < facts->n_replicas; i++) {
        const struct ovnha_witness *replica = &facts->replica[i];

        tally.has_worked = tally.has_worked || replica->reach != OVNHA_REACH_NEVER;
        tally.served += replica->attempt == OVNHA_ATTEMPT_SERVED;
        if (can_tell(facts, replica)) {
            tally.pending += replica->attempt == OVNHA_ATTEMPT_NONE;
            tally.failed += ovnha_attempt_has_failed(replica->attempt);
            tally.tls_failed += replica->attempt == OVNHA_ATTEMPT_TLS_FAILED;
        }
    }
    return tally;
}

/* A firewall may treat local connections differently, so the active node's own failure
 * counts only if it has another explanation. */
static bool fails_locally(const struct ovnha_service_facts *facts)
{
    return facts->own.attempt == OVNHA_ATTEMPT_TLS_FAILED ||
           (facts->own.attempt == OVNHA_ATTEMPT_FAILED && facts->lacks_listener);
}

enum ovnha_port_state ovnha_port_judge(const struct ovnha_service_facts *facts)
{
    const struct tally tally = count_replicas(facts);

    if (facts->is_exhausted) {
        return OVNHA_PORT_NOT_SERVED;
    }
    if (facts->is_busy) {
        return facts->is_starved ? OVNHA_PORT_NOT_SERVED : OVNHA_PORT_BUSY;
    }
    if (facts->is_stale) {
        return OVNHA_PORT_NOT_SERVED;
    }
    /* Two nodes that accepted each other's certificates no longer do.  Either may be
     * wrong, and a move to the wrong one could not be undone. */
    const bool is_tls_dispute = tally.tls_failed && tally.failed == 1 &&
                                facts->was_served &&
                                facts->own.attempt == OVNHA_ATTEMPT_SERVED;

    if (tally.served || (facts->has_new_client && !facts->lacks_listener) ||
        is_tls_dispute) {
        return OVNHA_PORT_SERVED;
    }
    /* The active node's own attempts bypass the network that it could not cross. */
    if (facts->doubts_path) {
        return OVNHA_PORT_NOT_SERVED;
    }
    /* A replica without a result has time to object before the verdict is confirmed. */
    if (tally.failed || (tally.has_worked && fails_locally(facts))) {
        return OVNHA_PORT_NOT_SERVED;
    }
    if (facts->lacks_carrier) {
        return OVNHA_PORT_UNKNOWN;
    }
    return facts->own.attempt == OVNHA_ATTEMPT_SERVED && !tally.pending
               ? OVNHA_PORT_SERVED
               : OVNHA_PORT_UNKNOWN;
}

enum ovnha_reach ovnha_reach_after(const struct ovnha_witness *witness, bool is_active,
                                   bool is_refuted)
{
    const bool is_served = witness->attempt == OVNHA_ATTEMPT_SERVED;

    if (witness->reach == OVNHA_REACH_NEVER && !is_served) {
        return OVNHA_REACH_NEVER;
    }
    if (is_active) {
        return witness->reach == OVNHA_REACH_NEVER ? OVNHA_REACH_LOCAL : witness->reach;
    }
    if (is_served) {
        return OVNHA_REACH_REMOTE;
    }
    return is_refuted ? OVNHA_REACH_LOST : witness->reach;
}

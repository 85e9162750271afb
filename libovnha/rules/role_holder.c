/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what becomes of an operation that Pacemaker orders with the wrong roles in
 * mind. */
#include "role_holder.h"

/* A managed node makes itself read-only when it loses Corosync or the quorum. */
static bool may_serve(const struct ovnha_holder_facts *facts)
{
    return !facts->has_retired && (facts->is_member || facts->is_unmanaged);
}

bool ovnha_holder_needs_probe(const struct ovnha_holder_facts *facts)
{
    return may_serve(facts) && !facts->is_heard;
}

bool ovnha_holder_serves(const struct ovnha_holder_facts *facts)
{
    return may_serve(facts) && (facts->is_heard || facts->answers == OVNHA_YES);
}

/* The virtual IP cannot leave a node in maintenance, so the role must not. */
enum ovnha_holder ovnha_holder_judge(const struct ovnha_holder_facts *facts)
{
    if (!may_serve(facts) || (!facts->is_heard && facts->answers == OVNHA_NO)) {
        return OVNHA_HOLDER_GONE;
    }
    return facts->must_stay || !facts->is_member ? OVNHA_HOLDER_STAYS
                                                 : OVNHA_HOLDER_YIELDS;
}

/* A failure would restart a healthy replica, and need a cleanup. */
static enum ovnha_response respond_to_promote(const struct ovnha_order_facts *facts)
{
    const enum ovnha_holder holder = ovnha_holder_judge(&facts->holder);

    if (facts->role == OVNHA_ROLE_BACKUP && !facts->is_candidate) {
        return OVNHA_RESPONSE_SKIP; /* Pacemaker has acted on an outdated score */
    }
    if (holder == OVNHA_HOLDER_GONE) {
        return OVNHA_RESPONSE_RUN;
    }
    if (facts->is_overdue) {
        return OVNHA_RESPONSE_SKIP;
    }
    if (!ovnha_holder_serves(&facts->holder)) {
        return OVNHA_RESPONSE_WAIT;
    }
    /* An instance with a fault must not make the holder give up the role. */
    return holder == OVNHA_HOLDER_YIELDS && facts->is_candidate ? OVNHA_RESPONSE_CLAIM
                                                                : OVNHA_RESPONSE_SKIP;
}

/* Pacemaker monitors the role that it wants a managed instance to have. */
static enum ovnha_response respond_to_monitor(const struct ovnha_order_facts *facts)
{
    if (facts->role == OVNHA_ROLE_ACTIVE && !facts->expects_promoted) {
        return facts->is_managed ? OVNHA_RESPONSE_DEMOTE : OVNHA_RESPONSE_SKIP;
    }
    return facts->role == OVNHA_ROLE_BACKUP && facts->expects_promoted &&
                   (facts->is_succeeded || facts->is_mistaken)
               ? OVNHA_RESPONSE_SKIP
               : OVNHA_RESPONSE_RUN;
}

enum ovnha_response ovnha_order_respond(const struct ovnha_order_facts *facts)
{
    if (facts->action == OVNHA_PROMOTE) {
        return respond_to_promote(facts);
    }
    if (facts->action == OVNHA_MONITOR) {
        return respond_to_monitor(facts);
    }
    /* A demote would interrupt the replication. */
    return facts->action == OVNHA_DEMOTE && facts->is_mistaken &&
                   facts->role == OVNHA_ROLE_BACKUP
               ? OVNHA_RESPONSE_SKIP
               : OVNHA_RESPONSE_RUN;
}

bool ovnha_order_leaves_mistaken(const struct ovnha_order_facts *facts)
{
    return ovnha_order_respond(facts) == OVNHA_RESPONSE_SKIP &&
           (facts->action == OVNHA_PROMOTE || facts->expects_promoted);
}

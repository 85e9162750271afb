/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what becomes of an operation that Pacemaker orders with the wrong roles in
 * mind. */
#include "role_holder.h"

/* A managed node makes itself read-only when it loses Corosync or the quorum. */
static bool may_serve(const struct old_ovnha_holder_facts *facts)
{
    return !facts->has_retired && (facts->is_member || facts->is_unmanaged);
}

bool ovnha_holder_needs_probe(const struct old_ovnha_holder_facts *facts)
{
    return may_serve(facts) && !facts->is_heard;
}

bool ovnha_holder_serves(const struct old_ovnha_holder_facts *facts)
{
    return may_serve(facts) && (facts->is_heard || facts->answers == OVNHA_YES);
}

/* The virtual IP cannot leave a node in maintenance, so the role must not. */
enum old_holder ovnha_holder_judge(const struct old_ovnha_holder_facts *facts)
{
    if (!may_serve(facts) || (!facts->is_heard && facts->answers == OVNHA_NO)) {
        return OLD_HOLDER_GONE;
    }
    return facts->must_stay || !facts->is_member ? OLD_HOLDER_STAYS : OLD_HOLDER_YIELDS;
}

/* A failure would restart a healthy replica, and need a cleanup. */
static enum old_response respond_to_promote(const struct old_ovnha_order_facts *facts)
{
    const enum old_holder holder = ovnha_holder_judge(&facts->holder);

    if (facts->role == OVNHA_ROLE_BACKUP && !facts->is_candidate) {
        return OLD_RESPONSE_SKIP; /* Pacemaker has acted on an outdated score */
    }
    if (holder == OLD_HOLDER_GONE) {
        return OLD_RESPONSE_RUN;
    }
    if (facts->is_overdue) {
        return OLD_RESPONSE_SKIP;
    }
    if (!ovnha_holder_serves(&facts->holder)) {
        return OLD_RESPONSE_WAIT;
    }
    /* An instance with a fault must not make the holder give up the role. */
    return holder == OLD_HOLDER_YIELDS && facts->is_candidate ? OLD_RESPONSE_CLAIM
                                                              : OLD_RESPONSE_SKIP;
}

/* Pacemaker monitors the role that it wants a managed instance to have. */
static enum old_response respond_to_monitor(const struct old_ovnha_order_facts *facts)
{
    if (facts->role == OVNHA_ROLE_ACTIVE && !facts->expects_promoted) {
        return facts->is_managed ? OLD_RESPONSE_DEMOTE : OLD_RESPONSE_SKIP;
    }
    return facts->role == OVNHA_ROLE_BACKUP && facts->expects_promoted &&
                   (facts->is_succeeded || facts->is_mistaken)
               ? OLD_RESPONSE_SKIP
               : OLD_RESPONSE_RUN;
}

enum old_response ovnha_order_respond(const struct old_ovnha_order_facts *facts)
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
               ? OLD_RESPONSE_SKIP
               : OLD_RESPONSE_RUN;
}

bool ovnha_order_leaves_mistaken(const struct old_ovnha_order_facts *facts)
{
    return ovnha_order_respond(facts) == OLD_RESPONSE_SKIP &&
           (facts->action == OVNHA_PROMOTE || facts->expects_promoted);
}

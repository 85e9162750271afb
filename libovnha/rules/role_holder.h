/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_ROLE_HOLDER_H
#define OVNHA_RULES_ROLE_HOLDER_H

#include <ovnha/facts.h>

/* No promotion begins while the recorded active node is known to serve.
 *
 * Pacemaker derives roles from its operation history, and forgets them when that is
 * rewritten or erased.  It then omits the demote.  These rules need no knowledge of how
 * it forgot; see "The holder of the role" in doc/development/protocol.md. */

/* What another node knows of the recorded active node. */
struct old_ovnha_holder_facts {
    bool has_retired; /* according to its last heartbeat */
    bool is_heard;    /* that heartbeat is recent */
    bool is_member;   /* of Corosync */
    /* Whether all or none of its servers answered the last probe since that heartbeat. */
    enum ovnha_tristate answers;
    bool is_unmanaged; /* so it may stay writable without Corosync */
    /* It is unmanaged although the resource as a whole is not, or it ignores claims. */
    bool must_stay;
};

enum old_holder {
    OLD_HOLDER_GONE,   /* it was demoted, stopped or lost, or it hangs */
    OLD_HOLDER_YIELDS, /* it hands over to a node that claims the role */
    OLD_HOLDER_STAYS,  /* so no other node may have a promotion score */
};

enum old_holder ovnha_holder_judge(const struct old_ovnha_holder_facts *facts);
/* Whether the judgement depends on `answers`. */
bool ovnha_holder_needs_probe(const struct old_ovnha_holder_facts *facts);
/* Whether there is evidence that it serves, and not just none against that. */
bool ovnha_holder_serves(const struct old_ovnha_holder_facts *facts);

/* An operation that Pacemaker has ordered on this node, except a probe. */
struct old_ovnha_order_facts {
    enum ovnha_action action;
    bool expects_promoted; /* a monitor of that role */
    bool is_overdue;       /* it has waited for as long as it can */
    enum ovnha_role role;  /* OVNHA_ROLE_UNKNOWN if the instance has a fault */
    bool is_managed;       /* needed only for a monitor of the active instance */
    bool is_candidate;     /* it meets the conditions for promotion */
    bool is_succeeded;     /* another node has the role, or claims it */
    bool is_mistaken;      /* ovnha_order_leaves_mistaken() of the previous order */
    struct old_ovnha_holder_facts holder;
};

enum old_response {
    OLD_RESPONSE_RUN,
    OLD_RESPONSE_WAIT,
    OLD_RESPONSE_CLAIM,  /* wait, and ask the holder to hand over */
    OLD_RESPONSE_DEMOTE, /* run a demote in its place */
    OLD_RESPONSE_SKIP,   /* change nothing, and return the expected exit code */
};

enum old_response ovnha_order_respond(const struct old_ovnha_order_facts *facts);

/* Whether Pacemaker then takes this replica for promoted.  Its score must be -INFINITY
 * until the next order, so that Pacemaker demotes it. */
bool ovnha_order_leaves_mistaken(const struct old_ovnha_order_facts *facts);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a replica may start with empty databases. */
#include "reinit_rule.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>

/* Without Pacemaker, as in a start by hand, there is no request. */
bool ovnha_reinit_is_possible(const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_START &&
           (facts->cluster.promoted_known == OVNHA_YES || facts->promoting[0]) &&
           ovnha_condition(facts) == OVNHA_COPY_STOPPED;
}

const char *ovnha_reinit_state_objection(const char *node, const char *promoted,
                                         const struct ovnha_reinit_state *state)
{
    if (!promoted[0] || strcmp(promoted, node) == 0) {
        return "no other node is promoted";
    }
    if (!state->is_known) {
        return NULL;
    }
    if (!state->promotion_is_complete) {
        return "the promotion of the active node is not complete yet";
    }
    return state->self_is_in_sync ? "ovnha still lists the node as in sync" : NULL;
}

const char *ovnha_reinit_start_objection(const struct ovnha_facts *facts)
{
    struct ovnha_reinit_state state = facts->reinit.state;

    if (!facts->settings.guard) {
        state.is_known = false;
    } else if (!state.is_known && facts->reinit.has_local_state) {
        return "ovnha's list of in-sync nodes cannot be read from the CIB";
    }
    return ovnha_reinit_state_objection(facts->self, ovnha_source_node(facts), &state);
}

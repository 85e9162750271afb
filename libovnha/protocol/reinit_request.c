/* SPDX-License-Identifier: Apache-2.0 */
/* Checks a request of `ovnha reinit` against the replication state. */
#include "reinit_request.h"

#include <string.h>

#include "libovnha/rules/reinit_rule.h"

struct ovnha_reinit_state ovnha_reinit_summarize(const char *node, const char *promoted,
                                                 const struct ovnha_repl_state *record)
{
    if (!record) {
        return (struct ovnha_reinit_state){.is_known = false};
    }
    return (struct ovnha_reinit_state){
        .is_known = true,
        .promotion_is_complete = strcmp(record->active, promoted) == 0 &&
                                 !record->attempt_node[0] &&
                                 ovnha_repl_is_listed(record, promoted),
        .self_is_in_sync = ovnha_repl_is_listed(record, node)};
}

const char *ovnha_reinit_objection(const char *node, const char *promoted,
                                   const struct ovnha_repl_state *record)
{
    const struct ovnha_reinit_state state =
        ovnha_reinit_summarize(node, promoted, record);

    return ovnha_reinit_state_objection(node, promoted, &state);
}

bool ovnha_reinit_discards_state(const struct ovnha_repl_state *own,
                                 const struct ovnha_repl_state *active)
{
    if (ovnha_history_relate(own, active) != OVNHA_RELATION_SAME) {
        return true;
    }
    if (strcmp(own->generation.uuid, active->generation.uuid) == 0) {
        return false;
    }
    return own->generation.counter >= active->generation.counter;
}

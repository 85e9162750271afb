/* SPDX-License-Identifier: Apache-2.0 */
/* Bars an unguarded instance from promotion while the resource has guarded ones. */
#include "mixed_guard_rule.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>

/* Guarded instances become dangerous with their first promotion, so a change of the
 * promoted node ends the last result.  A barred instance does not wait for it to expire
 * while no node is promoted. */
bool ovnha_mixed_guard_is_due(const struct ovnha_facts *facts, ovnha_msec now)
{
    const char *promoted = ovnha_source_node(facts);

    if (facts->action == OVNHA_START || facts->action == OVNHA_PROMOTE) {
        return true;
    }
    return facts->action == OVNHA_MONITOR &&
           ovnha_condition(facts) == OVNHA_COPY_BACKUP &&
           (ovnha_deadline_passed(facts->guard.expires, now) ||
            strcmp(promoted, facts->guard.promoted) != 0 ||
            (facts->guard.guarded[0] && !promoted[0]));
}

static const char *explain_unguarded(const struct ovnha_facts *facts)
{
    if (!facts->settings.guard) {
        return "guard=no";
    }
    return facts->guard.in_container ? "no cluster-proxy" : "no corosync";
}

void ovnha_mixed_guard_judge(const struct ovnha_facts *facts,
                             struct ovnha_lineage_facts *lineage)
{
    if (ovnha_facts_guarded(facts)) {
        return;
    }
    if (facts->guard.guarded[0]) {
        *lineage =
            (struct ovnha_lineage_facts){.known = true, .candidacy = OVNHA_MAY_NOT};
        snprintf(lineage->reason, sizeof lineage->reason,
                 "has no protection against promoting outdated data (%s) and cannot be "
                 "promoted while other instances, such as %.64s, have guard=yes: see "
                 "'ovnha doctor'",
                 explain_unguarded(facts), facts->guard.guarded);
    } else if (facts->guard.timed_out && facts->action == OVNHA_PROMOTE) {
        *lineage = (struct ovnha_lineage_facts){
            .known = true,
            .candidacy = OVNHA_MAY_NOT,
            .reason =
                "cannot check whether other instances run with guard=yes, because the "
                "CIB did not respond: check Pacemaker on this node"};
    }
}

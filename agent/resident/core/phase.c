/* SPDX-License-Identifier: Apache-2.0 */
/* What this copy is in the midst of, and what may happen meanwhile. */
#include "private.h"

#include <string.h>

#include <ovnha/condition.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"

bool ovnha_resident_is_promoting(const struct resident *r)
{
    return ovnha_pacemaker_job(r) == RESIDENT_OPERATION &&
           ovnha_pacemaker_operation(r)->action == OVNHA_PROMOTE;
}

/* A former active node that is promoted again may still be remembered and recorded as the
 * active one.  It does not serve before its new generation counts. */
static bool awaits_generation(const struct resident *r)
{
    return ovnha_resident_is_promoting(r) &&
           (ovnha_roles_promotion_pending(r) ||
            strcmp(ovnha_sync_record(r)->attempt_node, ovnha_instance_node(r)) == 0);
}

struct ovnha_node_facts ovnha_resident_node_facts(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    return (struct ovnha_node_facts){
        .condition = ovnha_condition(facts),
        .assigned = facts->memory.role,
        .may_write = ovnha_condition_may_write(facts),
        .has_served = ovnha_instance_served(r),
        .is_recorded = strcmp(record->active, facts->self) == 0,
        .has_attempt = strcmp(record->attempt_node, facts->self) == 0,
        .is_opening = awaits_generation(r),
        .hands_over = ovnha_roles_barrier(r)[0] != '\0'};
}

static enum ovnha_node_role role(const struct resident *r)
{
    const struct ovnha_node_facts facts = ovnha_resident_node_facts(r);

    return ovnha_node_role(&facts);
}

bool ovnha_resident_is_serving(const struct resident *r)
{
    return role(r) == OVNHA_NODE_SERVING;
}

bool ovnha_resident_is_seen_serving(const struct resident *r)
{
    struct ovnha_node_facts facts = ovnha_resident_node_facts(r);

    if (ovnha_busy_beside_active(ovnha_instance_facts(r))) {
        facts.condition = OVNHA_COPY_ACTIVE;
    }
    return ovnha_node_role(&facts) == OVNHA_NODE_SERVING;
}

bool ovnha_resident_is_silent(const struct resident *r)
{
    return role(r) == OVNHA_NODE_SILENT;
}

bool ovnha_resident_may_acknowledge(const struct resident *r)
{
    return role(r) >= OVNHA_NODE_SILENT;
}

bool ovnha_resident_may_write(const struct resident *r)
{
    return role(r) >= OVNHA_NODE_WRITABLE;
}

bool ovnha_resident_is_restarting(const struct resident *r)
{
    return ovnha_pacemaker_job(r) == RESIDENT_RESTART;
}

bool ovnha_resident_is_dying(const struct resident *r)
{
    return ovnha_roles_crash_expected_until(r) &&
           !ovnha_deadline_passed(ovnha_roles_crash_expected_until(r), ovnha_now());
}

/* Two things can be true at once: the first one counts. */
enum resident_phase ovnha_resident_phase(const struct resident *r)
{
    if (ovnha_resident_is_restarting(r)) {
        return RESIDENT_RESTARTING;
    }
    if (ovnha_pacemaker_is_stopping(r) || r->core->exit.request) {
        return RESIDENT_LEAVING;
    }
    if (ovnha_roles_barrier(r)[0]) {
        return RESIDENT_HANDING_OVER;
    }
    if (ovnha_roles_promotion_pending(r) || ovnha_resident_is_promoting(r)) {
        return RESIDENT_PROMOTING;
    }
    if (ovnha_resident_may_acknowledge(r)) {
        return RESIDENT_SERVING;
    }
    return ovnha_instance_attachment(r)[0] ? RESIDENT_FOLLOWING : RESIDENT_HELD;
}

const char *ovnha_resident_phase_to_str(enum resident_phase phase)
{
    static const char *const names[] = {
        [RESIDENT_HELD] = "replication paused", [RESIDENT_FOLLOWING] = "replicating",
        [RESIDENT_PROMOTING] = "promoting",     [RESIDENT_SERVING] = "active",
        [RESIDENT_HANDING_OVER] = "switchover", [RESIDENT_RESTARTING] = "restarting",
        [RESIDENT_LEAVING] = "stopping"};

    return names[phase];
}

bool ovnha_resident_is_steady(const struct resident *r)
{
    const enum resident_phase phase = ovnha_resident_phase(r);

    return phase == RESIDENT_HELD || phase == RESIDENT_FOLLOWING ||
           phase == RESIDENT_SERVING;
}

enum ovnha_tristate ovnha_resident_quorum(const struct resident *r)
{
    return ovnha_membership_quorate(r) == OVNHA_NO &&
                   strcmp(ovnha_view(r)->no_quorum_policy, "ignore") == 0
               ? OVNHA_YES
               : ovnha_membership_quorate(r);
}

const char *ovnha_resident_write_trouble(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (*ovnha_storage_write_trouble(r, i)) {
            return ovnha_storage_write_trouble(r, i);
        }
    }
    return ovnha_resident_can_vote(r) ? "" : "the replication state cannot be saved";
}

bool ovnha_resident_can_vote(const struct resident *r)
{
    return !ovnha_sync_is_unsaved(r) && !*ovnha_storage_state_failure(r);
}

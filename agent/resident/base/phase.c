/* SPDX-License-Identifier: Apache-2.0 */
/* The phase and the role of this node. */
#include "agent/resident/base.h"

#include <string.h>

#include <ovnha/condition.h>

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

bool ovnha_resident_is_recorded(const struct resident *r)
{
    return strcmp(ovnha_sync_record(r)->active, ovnha_instance_node(r)) == 0;
}

struct ovnha_node_facts ovnha_resident_node_facts(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    return (struct ovnha_node_facts){.condition = ovnha_condition(facts),
                                     .assigned = facts->memory.role,
                                     .may_write = ovnha_condition_may_write(facts),
                                     .has_served = *r->base->has_served,
                                     .is_recorded = ovnha_resident_is_recorded(r),
                                     .has_attempt =
                                         strcmp(record->attempt_node, facts->self) == 0,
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
    return !ovnha_deadline_passed(*r->base->crash_expected_until, ovnha_now());
}

/* Two things can be true at once: the first one counts. */
enum resident_phase ovnha_resident_phase(const struct resident *r)
{
    if (ovnha_resident_is_restarting(r)) {
        return RESIDENT_RESTARTING;
    }
    if (ovnha_pacemaker_is_stopping(r) || r->base->exit->request) {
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

bool ovnha_resident_is_steady(const struct resident *r)
{
    const enum resident_phase phase = ovnha_resident_phase(r);

    return phase == RESIDENT_HELD || phase == RESIDENT_FOLLOWING ||
           phase == RESIDENT_SERVING;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* What several decisions have. */
#include "decisions.h"

#include <ovnha/text.h>

void plan_try(struct ovnha_plan *plan, enum ovnha_step_kind kind)
{
    ovnha_plan_add(plan, kind, 0)->tolerated = true;
}

void plan_publish(struct ovnha_plan *plan, int score)
{
    struct ovnha_step *step = ovnha_plan_add(plan, OVNHA_STEP_PUBLISH_SCORE, 0);

    step->number = score;
    step->tolerated = true;
}

void plan_remember(struct ovnha_plan *plan, enum ovnha_role role, const char *promoted)
{
    struct ovnha_step *step = ovnha_plan_add(plan, OVNHA_STEP_REMEMBER, 0);

    step->role = role;
    ovnha_text_copy(step->text, sizeof step->text, promoted);
    step->tolerated = true;
}

void plan_tell_helper(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_facts_guarded(facts)) {
        plan_try(plan, OVNHA_STEP_TELL_HELPER);
    }
}

bool lacks_listener(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].replica_port == OVNHA_REPLICA_PORT_CLOSED) {
            return true;
        }
    }
    return false;
}

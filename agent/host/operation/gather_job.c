/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the private facts of a job, as far as the rules want them. */
#include "gather_job.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/database/open_file.h"
#include "agent/host/listeners/gate_check.h"
#include "forced_promote.h"
#include "libovnha/rules/job_plan.h"
#include "mixed_guard.h"
#include "reinit.h"

static void gather_mounts(const struct ovnha_context *context,
                          struct ovnha_job_facts *facts)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        struct ovnha_open_file file = {0};

        ovnha_open_file_check(context, i, &file);
        if (file.relation == OVNHA_FILE_MOVED) {
            facts->db[i].is_detached = file.detached[0] != '\0';
            ovnha_text_copy(facts->moved_directory, sizeof facts->moved_directory,
                            context->database_dir);
        }
    }
}

/* One obstacle is enough for a refusal. */
static void gather_gates(const struct ovnha_context *context,
                         struct ovnha_job_facts *facts)
{
    const unsigned wanted = ovnha_job_wants_gate_checks(facts);

    for (size_t i = 0; i < facts->base.settings.n_dbs; i++) {
        struct ovnha_err err;
        bool is_complete;

        if (wanted & 1U << i && ovnha_gate_check(context, &facts->base, i, &is_complete,
                                                 context->deadline, &err) != OVNHA_OK) {
            facts->db[i].gate_obstacle = err;
            return;
        }
    }
}

void ovnha_gather_job(const struct ovnha_context *context, enum ovnha_action action,
                      const struct ovnha_helper_facts *daemon, bool is_manual,
                      struct ovnha_job_facts *facts)
{
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT);

    memset(facts, 0, sizeof *facts);
    facts->synchronous = context->params.synchronous && !context->misconfigured;
    facts->has_recovered = daemon->has_recovered;
    facts->promotion.is_manual = is_manual;
    facts->promotion.active_state = daemon->active_state;
    if (action == OVNHA_KEEP_NORTHD) {
        ovnha_gather_local(context, action, &facts->base);
        ovnha_gather_northd(context, context->deadline, &facts->base);
        return;
    }
    if (ovnha_job_wants_mounts(action, context->invocation->is_probe)) {
        gather_mounts(context, facts);
    }
    if (facts->moved_directory[0]) {
        /* Nothing else matters, and the files must be protected without delay. */
        facts->base.action = action;
        facts->base.probe = context->invocation->is_probe;
        facts->base.expected = context->invocation->expected;
        facts->base.settings = context->params.settings;
        return;
    }
    ovnha_gather(context, action, daemon, &facts->base);
    ovnha_mixed_guard_gather(context, deadline, facts);
    ovnha_gather_schemas(context, deadline, &facts->base);
    ovnha_forced_promote_gather(context, facts);
    ovnha_reinit_gather(context, facts);
    gather_gates(context, facts);
}

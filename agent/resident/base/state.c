/* SPDX-License-Identifier: Apache-2.0 */
/* Access to the state that every module reads. */
#include "agent/resident/base.h"

const struct ovnha_facts *ovnha_instance_facts(const struct resident *r)
{
    return r->base->facts;
}

const char *ovnha_instance_node(const struct resident *r)
{
    return r->base->facts->self;
}

const struct ovnha_settings *ovnha_instance_settings(const struct resident *r)
{
    return &r->base->facts->settings;
}

enum ovnha_condition ovnha_instance_condition(const struct resident *r)
{
    return ovnha_condition(r->base->facts);
}

const char *ovnha_instance_attachment(const struct resident *r)
{
    return r->base->attachment;
}

const struct ovnha_repl_state *ovnha_sync_record(const struct resident *r)
{
    return r->base->record;
}

bool ovnha_synchronous_is_on(const struct resident *r)
{
    return *r->base->n_gates > 0;
}

const struct ovnha_role_decision *ovnha_decision(const struct resident *r)
{
    return r->base->decision;
}

const struct ovnha_role_memory *ovnha_decision_memory(const struct resident *r)
{
    return r->base->memory;
}

const char *ovnha_roles_barrier(const struct resident *r)
{
    return r->base->barrier;
}

bool ovnha_roles_promotion_pending(const struct resident *r)
{
    return *r->base->promoting != NULL;
}

enum resident_job_kind ovnha_pacemaker_job(const struct resident *r)
{
    return *r->base->job;
}

const struct ovnha_operation *ovnha_pacemaker_operation(const struct resident *r)
{
    return *r->base->operation;
}

bool ovnha_pacemaker_is_stopping(const struct resident *r)
{
    return *r->base->is_stopping;
}

const struct ovnha_published_score *ovnha_pacemaker_published(const struct resident *r)
{
    return r->base->published;
}

bool ovnha_core_is_exiting(const struct resident *r)
{
    return r->base->exit->request || r->base->exit->votes_until;
}

void ovnha_core_blocking_call_begins(struct resident *r, ovnha_msec deadline)
{
    *r->base->deadline = deadline;
}

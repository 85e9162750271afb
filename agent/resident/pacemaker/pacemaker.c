/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the Pacemaker module, and access to it. */
#include "private.h"

#include <string.h>

ovnha_msec ovnha_pacemaker_recorded_by(const struct resident *r)
{
    return r->pacemaker->job.recorded_by;
}

/* The variable is missing without notifications, and an empty list is one space. */
bool ovnha_pacemaker_promotes_no_node(const struct resident *r)
{
    const char *nodes = json_string_value(json_object_get(
        r->pacemaker->job.environment, "OCF_RESKEY_CRM_meta_notify_promote_uname"));

    return nodes && !nodes[strspn(nodes, " ")];
}

bool ovnha_pacemaker_is_unnotified(const struct resident *r)
{
    return r->pacemaker->calls.is_unnotified;
}

size_t ovnha_pacemaker_n_calls(const struct resident *r)
{
    return r->pacemaker->calls.n;
}

void ovnha_pacemaker_stop_attributes(struct resident *r)
{
    ovnha_task_abandon(&r->pacemaker->score.task);
    ovnha_task_abandon(&r->pacemaker->attributes.task);
    ovnha_task_abandon(&r->pacemaker->calls.reminder);
}

bool ovnha_pacemaker_holds_role(const struct resident *r)
{
    return ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
           !r->pacemaker->calls.was_demoted &&
           (ovnha_instance_condition(r) != OVNHA_COPY_STOPPED ||
            r->pacemaker->job.kind != RESIDENT_IDLE);
}

uint64_t ovnha_pacemaker_claim(const struct resident *r)
{
    return r->pacemaker->calls.n > 0 ? r->pacemaker->calls.call[0]->claims : 0;
}

bool ovnha_pacemaker_changes_ports(const struct resident *r)
{
    const struct resident_calls *calls = &r->pacemaker->calls;

    return calls->is_held_for_ports || (calls->n > 0 && calls->call[0]->ports_due);
}

bool ovnha_pacemaker_connects_replica(const struct resident *r)
{
    const struct resident_job *job = &r->pacemaker->job;

    return job->kind != RESIDENT_IDLE &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_BACKUP &&
           (job->operation->action == OVNHA_POST_PROMOTE ||
            job->operation->action == OVNHA_FOLLOW);
}

bool ovnha_pacemaker_is_promote_called(const struct resident *r)
{
    return r->pacemaker->calls.n > 0 &&
           r->pacemaker->calls.call[0]->operation.action == OVNHA_PROMOTE;
}

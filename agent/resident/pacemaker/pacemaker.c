/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the Pacemaker module, and access to it. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

struct resident_pacemaker *ovnha_pacemaker_create(struct resident_base *base)
{
    struct resident_pacemaker *pacemaker = calloc(1, sizeof *pacemaker);

    if (!pacemaker) {
        return NULL;
    }
    pacemaker->score.published.score = OVNHA_SCORE_NEVER;
    pacemaker->calls.since = ovnha_now();
    base->job = &pacemaker->job.kind;
    base->operation = &pacemaker->job.operation;
    base->is_stopping = &pacemaker->calls.is_stopping;
    base->published = &pacemaker->score.published;
    return pacemaker;
}

void ovnha_pacemaker_destroy(struct resident_pacemaker *pacemaker)
{
    free(pacemaker);
}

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

size_t ovnha_pacemaker_n_calls(const struct resident *r)
{
    return r->pacemaker->calls.n;
}

void ovnha_pacemaker_stop_attributes(struct resident *r)
{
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

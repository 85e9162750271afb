/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the Pacemaker module, and access to it. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "agent/resident/instance.h"

struct resident_pacemaker *ovnha_pacemaker_create(void)
{
    struct resident_pacemaker *pacemaker = calloc(1, sizeof *pacemaker);

    if (!pacemaker) {
        return NULL;
    }
    pacemaker->score.published.score = OVNHA_SCORE_NEVER;
    pacemaker->calls.since = ovnha_now();
    return pacemaker;
}

void ovnha_pacemaker_destroy(struct resident_pacemaker *pacemaker)
{
    free(pacemaker);
}

enum resident_job_kind ovnha_pacemaker_job(const struct resident *r)
{
    return r->pacemaker->job.kind;
}

const struct ovnha_operation *ovnha_pacemaker_operation(const struct resident *r)
{
    return r->pacemaker->job.operation;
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

bool ovnha_pacemaker_is_stopping(const struct resident *r)
{
    return r->pacemaker->calls.is_stopping;
}

bool ovnha_pacemaker_doubts_carrier(const struct resident *r)
{
    return r->pacemaker->carrier.is_doubtful;
}

const char *ovnha_pacemaker_hindrance(const struct resident *r)
{
    return r->pacemaker->readiness.hindrance.text;
}

unsigned ovnha_pacemaker_readiness(const struct resident *r)
{
    const struct resident_readiness *readiness = &r->pacemaker->readiness;

    return readiness->impediment |
           ovnha_impediment_if(readiness->checked.host.is_fatal, OVNHA_IS_UNFIT) |
           ovnha_impediment_if(*ovnha_pacemaker_gate_obstacle(r), OVNHA_LACKS_GATE);
}

bool ovnha_pacemaker_may_hold_expired(const struct resident *r)
{
    const int64_t until = r->pacemaker->certificate.until;

    return until && until <= time(NULL);
}

const char *ovnha_pacemaker_gate_obstacle(const struct resident *r)
{
    return ovnha_instance_condition(r) == OVNHA_COPY_BACKUP
               ? r->pacemaker->readiness.checked.gate.text
               : "";
}

void ovnha_pacemaker_stop_attributes(struct resident *r)
{
    ovnha_task_abandon(&r->pacemaker->attributes.task);
    ovnha_task_abandon(&r->pacemaker->certificate.task);
    ovnha_task_abandon(&r->pacemaker->calls.reminder);
    ovnha_task_kill(&r->pacemaker->readiness.task);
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

const struct ovnha_published_score *ovnha_pacemaker_published(const struct resident *r)
{
    return &r->pacemaker->score.published;
}

bool ovnha_pacemaker_awaits_first_check(const struct resident *r)
{
    return !r->pacemaker->readiness.is_known;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the roles module, and access to it. */
#include "private.h"

#include <stdlib.h>

#include "agent/resident/core.h"

struct resident_roles *ovnha_roles_create(void)
{
    return calloc(1, sizeof(struct resident_roles));
}

void ovnha_roles_destroy(struct resident_roles *roles)
{
    if (roles) {
        ovnha_task_kill(&roles->handover.reader.task);
        json_decref(roles->handover.proofs.drained);
        json_decref(roles->handover.drained);
    }
    free(roles);
}

bool ovnha_roles_promotion_pending(const struct resident *r)
{
    return r->roles->promoting != NULL;
}

const struct ovnha_repl_state *ovnha_roles_promotion(const struct resident *r)
{
    return &r->roles->promotion;
}

const char *ovnha_roles_barrier(const struct resident *r)
{
    return r->roles->handover.barrier;
}

const struct ovnha_tails *ovnha_roles_tails(const struct resident *r)
{
    return &r->roles->handover.tails;
}

json_t *ovnha_roles_drained(const struct resident *r)
{
    return r->roles->handover.drained;
}

const char *ovnha_roles_completed(const struct resident *r)
{
    return r->roles->handover.completed;
}

const char *ovnha_roles_completed_in(const struct resident *r)
{
    return r->roles->handover.completed_in;
}

ovnha_msec ovnha_roles_crash_expected_until(const struct resident *r)
{
    return r->roles->restart.near_until;
}

bool ovnha_roles_recovery_postponed(const struct resident *r)
{
    return r->roles->restart.put_off;
}

bool ovnha_roles_awaits_quorum(const struct resident *r)
{
    return r->roles->resume.awaits_quorum;
}

bool ovnha_roles_is_resuming(const struct resident *r)
{
    return r->roles->resume.under_way;
}

void ovnha_roles_stop(struct resident *r)
{
    ovnha_resident_refuse(&r->roles->promoting, "the ovnha daemon is stopping");
    ovnha_resident_refuse(&r->roles->handover.at_barrier, "the ovnha daemon is stopping");
    ovnha_resident_refuse(&r->roles->handover.handing_over,
                          "the ovnha daemon is stopping");
}

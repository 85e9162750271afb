/* SPDX-License-Identifier: Apache-2.0 */
/* What this copy is in the midst of, and what may happen meanwhile. */
#include "resident.h"

#include <string.h>

#include <ovnha/condition.h>

bool ovnha_resident_is_promoting(const struct resident *r)
{
    return r->job.kind == RESIDENT_OPERATION && r->job.operation->action == OVNHA_PROMOTE;
}

/* A former active node that is promoted again may still be remembered and recorded as the
 * active one.  It does not serve before its new generation counts. */
static bool awaits_generation(const struct resident *r)
{
    return ovnha_resident_is_promoting(r) &&
           (r->promoting || strcmp(r->record.attempt_node, r->facts.self) == 0);
}

bool ovnha_resident_is_serving(const struct resident *r)
{
    return ovnha_condition(&r->facts) == OVNHA_COPY_ACTIVE && !awaits_generation(r) &&
           r->facts.memory.role == OVNHA_ROLE_ACTIVE &&
           strcmp(r->record.active, r->facts.self) == 0;
}

bool ovnha_resident_is_silent(const struct resident *r)
{
    return ovnha_condition(&r->facts) == OVNHA_COPY_SILENT && r->served &&
           r->facts.memory.role == OVNHA_ROLE_ACTIVE && !r->handover.barrier[0] &&
           strcmp(r->record.active, r->facts.self) == 0;
}

bool ovnha_resident_may_acknowledge(const struct resident *r)
{
    return ovnha_resident_is_serving(r) || ovnha_resident_is_silent(r);
}

bool ovnha_resident_may_write(const struct resident *r)
{
    const enum ovnha_condition condition = ovnha_condition(&r->facts);
    const bool is_named = strcmp(r->record.active, r->facts.self) == 0 ||
                          strcmp(r->record.attempt_node, r->facts.self) == 0;

    return ovnha_condition_active_may_write(&r->facts) ||
           (is_named &&
            (condition == OVNHA_COPY_SELF_PROMOTED || condition == OVNHA_COPY_MIXED));
}

bool ovnha_resident_is_restarting(const struct resident *r)
{
    return r->job.kind == RESIDENT_RESTART;
}

bool ovnha_resident_is_dying(const struct resident *r)
{
    return r->restart.near_until &&
           !ovnha_deadline_passed(r->restart.near_until, ovnha_now());
}

/* Two things can be true at once: the first one counts. */
enum resident_phase ovnha_resident_phase(const struct resident *r)
{
    if (ovnha_resident_is_restarting(r)) {
        return RESIDENT_RESTARTING;
    }
    if (r->calls.is_stopping || r->exit.request) {
        return RESIDENT_LEAVING;
    }
    if (r->handover.barrier[0]) {
        return RESIDENT_HANDING_OVER;
    }
    if (r->promoting || ovnha_resident_is_promoting(r)) {
        return RESIDENT_PROMOTING;
    }
    if (ovnha_resident_may_acknowledge(r)) {
        return RESIDENT_SERVING;
    }
    return r->attachment[0] ? RESIDENT_FOLLOWING : RESIDENT_HELD;
}

/* clang-format off */
static const struct {
    const char *name;
    bool may[RESIDENT_N_ACTIVITIES];
} phases[RESIDENT_N_PHASES] = {
    /*                                                 score  record attributes */
    [RESIDENT_HELD]         = {"replication paused", {true,  true,  true}},
    [RESIDENT_FOLLOWING]    = {"replicating",        {true,  true,  true}},
    [RESIDENT_PROMOTING]    = {"promoting",          {true,  true,  false}},
    [RESIDENT_SERVING]      = {"active",             {true,  true,  true}},
    [RESIDENT_HANDING_OVER] = {"switchover",         {true,  true,  false}},
    [RESIDENT_RESTARTING]   = {"restarting",         {false, false, false}},
    [RESIDENT_LEAVING]      = {"stopping",           {false, true,  false}},
};
/* clang-format on */

const char *ovnha_resident_phase_to_str(enum resident_phase phase)
{
    return phases[phase].name;
}

bool ovnha_resident_may(const struct resident *r, enum resident_activity activity)
{
    return phases[ovnha_resident_phase(r)].may[activity];
}

enum ovnha_tristate ovnha_resident_quorum(const struct resident *r)
{
    return r->quorate == OVNHA_NO && strcmp(r->policy.no_quorum, "ignore") == 0
               ? OVNHA_YES
               : r->quorate;
}

const char *ovnha_resident_write_trouble(const struct resident *r)
{
    for (size_t i = 0; i < r->facts.settings.n_dbs; i++) {
        if (r->files.synced[i].unwritable) {
            return strerror(r->files.synced[i].unwritable);
        }
    }
    return r->unkept ? "the replication state cannot be saved" : "";
}

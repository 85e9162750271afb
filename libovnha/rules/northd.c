/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of ovn-northd in a plan. */
#include <ovnha/northd.h>

#include <string.h>

#include <ovnha/condition.h>

#include "decisions.h"

static void begin_to_work(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const bool reads_what_was_replicated = facts->northd == OVNHA_NORTHD_SILENT &&
                                           facts->action == OVNHA_PROMOTE &&
                                           facts->memory.northd_paused;

    if (facts->northd == OVNHA_NORTHD_PAUSED || reads_what_was_replicated) {
        plan_try(plan, OVNHA_STEP_RESUME_NORTHD);
    } else if (facts->northd != OVNHA_NORTHD_ACTIVE) {
        if (facts->northd != OVNHA_NORTHD_ABSENT) { /* none becomes active by itself */
            plan_try(plan, OVNHA_STEP_STOP_NORTHD);
        }
        plan_try(plan, OVNHA_STEP_START_NORTHD);
    }
}

/* An ovn-northd that computes does not answer, and it always computes after it has lost
 * Northbound.  A new one would download Southbound, which blocks that server for seconds.
 * The daemon tells a busy one from a hung one. */
static bool is_left_to_daemon(const struct ovnha_facts *facts)
{
    if (facts->northd != OVNHA_NORTHD_SILENT || !ovnha_facts_guarded(facts) ||
        (facts->action != OVNHA_RESTART && facts->action != OVNHA_RELOAD) ||
        !facts->memory.northd || facts->memory.northd_paused) {
        return false;
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (strcmp(facts->settings.db[i].database->name, "sb") == 0) {
            return facts->server[i].sync.state == OVNHA_SYNC_ACTIVE;
        }
    }
    return false;
}

void ovnha_northd_activate(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (!facts->settings.manage_northd) {
        if (facts->memory.northd) { /* it was, until now */
            plan_try(plan, OVNHA_STEP_STOP_NORTHD);
        }
    } else if (is_left_to_daemon(facts)) {
        return;
    } else if (facts->northd != OVNHA_NORTHD_ACTIVE) {
        begin_to_work(facts, plan);
        plan_try(plan, OVNHA_STEP_AWAIT_NORTHD);
    } else if (facts->action == OVNHA_MONITOR && !facts->memory.northd) {
        /* Somebody else started it, before there was this resource.  It does as it is
         * to already, and is remembered for ours: the helper keeps it from now on. */
        plan_try(plan, OVNHA_STEP_RESUME_NORTHD);
    }
}

/* Beside others' servers it is theirs, unless this agent has started it. */
void ovnha_northd_stop(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (facts->memory.northd ||
        (facts->settings.manage_northd && facts->northd != OVNHA_NORTHD_ABSENT &&
         !ovnha_condition_is_of_others(facts))) {
        ovnha_plan_add(plan, OVNHA_STEP_STOP_NORTHD, 0);
    }
}

void ovnha_northd_retire(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    const bool stays =
        facts->action == OVNHA_DEMOTE && ovnha_facts_northd_waits_hot(facts);

    if (stays && condition == OVNHA_COPY_ACTIVE && facts->northd == OVNHA_NORTHD_ACTIVE) {
        plan_try(plan, OVNHA_STEP_PAUSE_NORTHD);
    } else if (!stays || facts->northd != OVNHA_NORTHD_PAUSED ||
               (condition != OVNHA_COPY_ACTIVE && condition != OVNHA_COPY_BACKUP)) {
        ovnha_northd_stop(facts, plan);
    }
}

/* One that this agent did not start, and that is not paused, is somebody's. */
bool ovnha_northd_stands_by(const struct ovnha_facts *facts)
{
    if (!ovnha_facts_northd_waits_hot(facts)) {
        return !facts->memory.northd;
    }
    return facts->northd == OVNHA_NORTHD_PAUSED ||
           (facts->northd != OVNHA_NORTHD_ABSENT && !facts->memory.northd);
}

void ovnha_northd_stand_by(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_northd_stands_by(facts)) {
        return;
    }
    if (!ovnha_facts_northd_waits_hot(facts) || facts->northd != OVNHA_NORTHD_ABSENT) {
        plan_try(plan, OVNHA_STEP_STOP_NORTHD);
    }
    if (ovnha_facts_northd_waits_hot(facts)) {
        plan_try(plan, OVNHA_STEP_START_NORTHD_PAUSED);
    }
}

/* An operation that is under way has noted what it has done with northd, and not yet what
 * this node is: then the two do not go together. */
void ovnha_northd_keep(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const struct ovnha_memory *memory = &facts->memory;
    const enum ovnha_condition condition = ovnha_condition(facts);

    if (!facts->settings.manage_northd || !memory->northd) {
        return;
    }
    if (condition == OVNHA_COPY_ACTIVE && memory->role == OVNHA_ROLE_ACTIVE &&
        !memory->northd_paused) {
        begin_to_work(facts, plan);
    } else if (condition == OVNHA_COPY_BACKUP && memory->role == OVNHA_ROLE_BACKUP &&
               memory->northd_paused) {
        ovnha_northd_stand_by(facts, plan);
    }
}

bool ovnha_northd_fails_to_stand_by(const struct ovnha_facts *facts)
{
    return ovnha_facts_northd_waits_hot(facts) && facts->memory.northd &&
           facts->memory.northd_paused && facts->northd != OVNHA_NORTHD_PAUSED;
}

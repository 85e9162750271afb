/* SPDX-License-Identifier: Apache-2.0 */
/* Plans the jobs of an instance whose disk is hung, without waiting for that disk.
 *
 * A blocked process cannot be stopped until the disk responds, and Pacemaker promotes no
 * other node after a failed stop unless it can fence.  The role therefore moves by the
 * score and a demote, and monitors report a degraded instance instead of a failed one. */
#include "hung_disk_plan.h"

#include <string.h>

#include <ovnha/eligibility.h>

#include "decisions.h"
#include "disk_rule.h"

static bool has_role(const struct ovnha_facts *facts)
{
    return facts->memory.role == OVNHA_ROLE_ACTIVE ||
           (facts->memory.role == OVNHA_ROLE_BACKUP &&
            facts->expected != OVNHA_ROLE_ACTIVE);
}

static enum ovnha_outcome report_role(const struct ovnha_facts *facts, bool is_degraded)
{
    if (facts->memory.role == OVNHA_ROLE_ACTIVE) {
        return is_degraded ? OVNHA_OUTCOME_DEGRADED_PROMOTED : OVNHA_OUTCOME_PROMOTED;
    }
    return is_degraded ? OVNHA_OUTCOME_DEGRADED : OVNHA_OUTCOME_SUCCESS;
}

static void plan_monitor(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    plan_try(plan, OVNHA_STEP_NOTE_STALL);
    if (facts->helper_runs != OVNHA_YES) {
        plan_publish(plan, OVNHA_SCORE_NEVER);
    }
    /* Without a known role, a server may be writable. */
    ovnha_plan_end(plan,
                   has_role(facts) ? report_role(facts, !facts->probe)
                                   : OVNHA_OUTCOME_FAILED_PROMOTED,
                   OVNHA_DISK_IS_HUNG, facts->disk.path);
}

static void fail_for_fencing(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED,
                   OVNHA_DISK_IS_HUNG
                   "; no other node can be promoted until this one is fenced",
                   facts->disk.path);
}

/* A killed server acknowledges nothing more, even if it cannot exit yet.  For the
 * replicas, this is a crash.  If they need this node's vote, only fencing helps. */
static void plan_demote(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_STOP_GATES);
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_KILL_SERVERS);
    plan_publish(plan, OVNHA_SCORE_NEVER);
    plan_remember(plan, OVNHA_ROLE_BACKUP, "");
    if (facts->disk.blocks_promotion) {
        fail_for_fencing(facts, plan);
    }
}

/* The steps run only if the servers have exited.  After a successful stop, Pacemaker
 * would start the instance again, and the next promotion would wait for its vote. */
static void plan_stop(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    struct ovnha_facts killed = *facts;

    for (size_t i = 0; i < killed.settings.n_dbs; i++) {
        killed.server[i] = (struct ovnha_server_facts){.presence = OVNHA_PRESENCE_ABSENT,
                                                       .stale_pidfile = true};
    }
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_STOP_GATES);
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_KILL_SERVERS);
    ovnha_plan_add_preparation(plan, OVNHA_PREPARE_AWAIT_EXIT);
    if (facts->disk.blocks_promotion) {
        fail_for_fencing(facts, plan);
    } else {
        ovnha_decide_steps(&killed, plan);
    }
}

static void plan_slow(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    plan_try(plan, OVNHA_STEP_NOTE_STALL);
    ovnha_plan_end(plan, report_role(facts, false), "a server is waiting for I/O on %s",
                   facts->disk.path);
}

/* The daemon runs without servers, because the other nodes may need its vote.  Once the
 * disk works again, a monitor finds the servers missing, and Pacemaker restarts them. */
static void plan_failed(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (!facts->disk.can_vote) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED, OVNHA_DISK_HAS_FAILED,
                       facts->disk.path, strerror(facts->disk.errnum));
    } else if (facts->action == OVNHA_START) {
        plan_publish(plan, OVNHA_SCORE_NEVER);
        plan_remember(plan, OVNHA_ROLE_BACKUP, "");
        ovnha_plan_add(plan, OVNHA_STEP_START_HELPER, 0);
    } else {
        ovnha_plan_end(plan,
                       facts->probe ? OVNHA_OUTCOME_SUCCESS : OVNHA_OUTCOME_DEGRADED,
                       OVNHA_DISK_HAS_FAILED "; this node only votes", facts->disk.path,
                       strerror(facts->disk.errnum));
    }
}

bool ovnha_hung_disk_decides(const struct ovnha_facts *facts)
{
    return facts->disk.state == OVNHA_DISK_HUNG ||
           facts->disk.state == OVNHA_DISK_FAILED ||
           (facts->disk.state == OVNHA_DISK_SLOW && facts->action == OVNHA_MONITOR &&
            has_role(facts));
}

void ovnha_hung_disk_plan(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_action action = facts->action;

    if (facts->disk.state == OVNHA_DISK_SLOW) {
        plan_slow(facts, plan);
    } else if (facts->disk.state == OVNHA_DISK_FAILED) {
        plan_failed(facts, plan);
    } else if (action == OVNHA_MONITOR) {
        plan_monitor(facts, plan);
    } else if (action == OVNHA_DEMOTE) {
        plan_demote(facts, plan);
    } else if (action == OVNHA_STOP) {
        plan_stop(facts, plan);
    } else {
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED, OVNHA_DISK_IS_HUNG, facts->disk.path);
    }
}

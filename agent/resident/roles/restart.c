/* SPDX-License-Identifier: Apache-2.0 */
/* Has the active serve again in place: a server has died, or quorum was lost.
 *
 * A dead server's file is here, with all that was acknowledged, also what no replica has
 * yet; ovnha_recovery() says whether to start it again.
 *
 * That records a new generation, as every promotion does.  What replicas said of their
 * sessions before counts for nothing afterwards: it is the marker that keeps one that has
 * not read everything anew from being promoted. */

#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/host/database/database_file.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"
#include "libovnha/rules/restart_limits.h"

/* Until replicas have found out that their sessions have ended, and said so. */
#define SESSIONS_SETTLE_MS 1000

/* For what is left of killed servers to be gone. */
#define DEATH_MS 1000

/* Without a forecast by then, the server is restarted in place. */
#define FORECAST_MS 5000

/* When quorum is back, for Pacemaker to start enough copies on hosts that were off:
 * nobody else could serve sooner.  Then a monitor reports this copy, and Pacemaker
 * promotes whichever it can. */
#define HEARD_MS 120000

/* A promotion takes a tenth of a second, and longer on a busy host. */
#define WITHIN_MS 10000

/*
 * A server has died.
 */

/* No replica of an asynchronous database is known to have the last writes. */
static bool replicas_have_every_write(const struct resident *r)
{
    return r->context->params.synchronous == r->context->params.databases;
}

static void decide(struct resident *r, struct ovnha_recovery_verdict *verdict)
{
    struct ovnha_recovery_facts facts = {
        .copy = ovnha_instance_facts(r),
        .served = true,
        .quorate = ovnha_resident_quorum(r),
        .managed = !ovnha_view_is_unmanaged(r),
        .is_recorded_active =
            ovnha_resident_is_recorded(r) && !ovnha_sync_record(r)->attempt_node[0],
        .turn_is_free = ovnha_resident_may_begin(r),
        .has_candidate = true,
        .restarts = r->roles->restart.past,
    };

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        facts.bytes[i] = ovnha_database_file_size(r->context->paths.file[i]);
    }
    ovnha_recovery(&facts, ovnha_now(), verdict);

    /* Clients are waiting, so Pacemaker is asked only if that can change the verdict. */
    struct ovnha_facts copy = *facts.copy;
    const bool prefers_move = copy.settings.on_crash == OVNHA_ON_CRASH_MOVE ||
                              !ovnha_restarts_allow(&facts.restarts, ovnha_now());
    struct ovnha_recovery_verdict alone;

    copy.settings.on_crash = OVNHA_ON_CRASH_AUTO;
    facts.copy = &copy;
    facts.has_candidate = false;
    facts.restarts.n = 0;
    ovnha_recovery(&facts, ovnha_now(), &alone);
    const bool moves_for_speed = verdict->recovery != alone.recovery && !prefers_move;

    if (moves_for_speed && !replicas_have_every_write(r)) {
        *verdict = alone;
        ovnha_text_copy(verdict->reason, sizeof verdict->reason,
                        "a failover could lose writes of an asynchronous database");
    }
    /* A node that is not ready gives way at the end of its restart. */
    const bool has_choice = verdict->recovery != alone.recovery ||
                            (alone.recovery == OVNHA_RECOVERY_RESTART &&
                             ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY);
    const enum ovnha_impediment motive = prefers_move ? OVNHA_IS_ABSENT : OVNHA_IS_STOPPED;
    const enum resident_successor successor =
        has_choice ? ovnha_takeover_find(r, motive) : SUCCESSOR_FOUND;
    const bool is_overdue = ovnha_resident_lasts(
        &r->roles->restart.asked_at, successor == SUCCESSOR_PENDING, FORECAST_MS);

    if (successor == SUCCESSOR_PENDING && !is_overdue) {
        *verdict = (struct ovnha_recovery_verdict){
            .recovery = OVNHA_RECOVERY_LATER,
            .reason = "asking Pacemaker whether the virtual IP would follow"};
        /* A monitor would report the crash, and so move the role. */
        r->roles->restart.near_until = ovnha_deadline_after(ovnha_now(), FORECAST_MS);
    } else if (successor == SUCCESSOR_NONE ? !prefers_move
                                           : successor != SUCCESSOR_FOUND) {
        *verdict = alone;
    }
}

static void log_end(struct resident *r, const struct ovnha_operation *operation)
{
    const bool worked = operation->answer.code == OVNHA_OCF_SUCCESS;

    qb_log(worked ? LOG_NOTICE : LOG_ERR, OVNHA_LINE_RESTART_OVER,
           worked ? "is done" : "has failed");
    ovnha_peers_expect_reports(r, SESSIONS_SETTLE_MS);
    if (!worked) {
        /* That gives the recovery another try, within the limits for restarts. */
        r->roles->restart.served |= ovnha_roles_restart_was_delayed(r, operation);
    }
}

static void start(struct resident *r, int within_ms)
{
    (void)ovnha_resident_begin_own_job(r, RESIDENT_RESTART, OVNHA_RESTART, within_ms,
                                       log_end);
}

/* Two that die at once are not gone at once.  What a look in between makes of the copy
 * would move the role, though the next one finds that it is started again in place. */
static void await_deaths(struct resident *r)
{
    if (!r->roles->restart.served || !ovnha_recovery_is_near(ovnha_instance_facts(r))) {
        r->roles->restart.near_until = 0;
    } else if (!r->roles->restart.near_until) {
        r->roles->restart.near_until = ovnha_deadline_after(ovnha_now(), DEATH_MS);
    }
}

void ovnha_resident_recover(struct resident *r)
{
    struct ovnha_recovery_verdict verdict;

    if (ovnha_resident_is_restarting(r)) {
        return;
    }
    r->roles->restart.served =
        ovnha_resident_is_seen_serving(r) ||
        (r->roles->restart.served &&
         ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE);
    await_deaths(r);
    ovnha_roles_kill_busy_servers(r);
    if (!r->roles->restart.served || !ovnha_recovery_is_due(ovnha_instance_facts(r))) {
        r->roles->restart.put_off = false;
        r->roles->restart.asked_at = 0;
        ovnha_takeover_prepare(r);
        return;
    }
    if (ovnha_pacemaker_job(r) == RESIDENT_NORTHD) {
        ovnha_resident_cancel_job(r); /* clients wait */
    }
    if (!r->roles->restart.asked_at && ovnha_view_await(r) == OVNHA_UNKNOWN) {
        r->roles->restart.near_until = ovnha_deadline_after(ovnha_now(), DEATH_MS);
        return;
    }
    decide(r, &verdict);
    if (verdict.recovery != OVNHA_RECOVERY_LATER || !r->roles->restart.put_off) {
        qb_log(LOG_NOTICE, OVNHA_LINE_RECOVERY, ovnha_recovery_to_str(verdict.recovery),
               verdict.reason);
    }
    /* Each death is dealt with once.  While a job is under way, that waits until it is
     * over: it may be a demote, which then finds the death, and begins anew after this.
     */
    r->roles->restart.put_off = verdict.recovery == OVNHA_RECOVERY_LATER;
    r->roles->restart.served = r->roles->restart.put_off;
    if (verdict.recovery == OVNHA_RECOVERY_RESTART) {
        ovnha_restarts_note(&r->roles->restart.past, ovnha_now());
        start(r, verdict.within_ms);
    }
}

/*
 * Quorum was lost.
 */

void ovnha_resident_await_quorum(struct resident *r)
{
    r->roles->resume = (struct resident_resume){.awaits_quorum = true};
}

/* Not demoted meanwhile, and nobody has taken over.  A server that says nothing is busy
 * with the sessions that it has ended. */
static bool is_still_the_active(const struct resident *r)
{
    const enum ovnha_condition condition = ovnha_instance_condition(r);

    return (condition == OVNHA_COPY_BACKUP || condition == OVNHA_COPY_SILENT) &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
           ovnha_resident_is_recorded(r) && !ovnha_sync_record(r)->attempt_node[0];
}

static bool may_resume(struct resident *r)
{
    ovnha_decision_make(r, NULL);
    return ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
           ovnha_instance_facts(r)->lineage.candidacy == OVNHA_MAY &&
           !*ovnha_resident_write_trouble(r) && ovnha_resident_may_begin(r) &&
           (!ovnha_view_is_unmanaged(r) || ovnha_view_has_rival(r)) &&
           ovnha_view_await(r) == OVNHA_YES;
}

void ovnha_resident_resume(struct resident *r)
{
    struct resident_resume *resume = &r->roles->resume;

    resume->under_way = resume->under_way && ovnha_resident_is_restarting(r);
    resume->awaits_quorum = resume->awaits_quorum && is_still_the_active(r);
    const bool is_in_vain = ovnha_resident_lasts(
        &resume->quorate_since,
        resume->awaits_quorum && ovnha_resident_quorum(r) == OVNHA_YES, HEARD_MS);

    if (!resume->quorate_since) {
        return;
    }
    if (may_resume(r)) {
        qb_log(LOG_NOTICE, "quorum regained: making the servers writable again");
        *resume = (struct resident_resume){.under_way = true};
        start(r, WITHIN_MS + ovnha_restart_timeout_ms(ovnha_instance_database_bytes(r)));
    } else if (is_in_vain) {
        qb_log(LOG_WARNING, "quorum regained, but the servers stay read-only: %s",
               ovnha_instance_facts(r)->lineage.reason);
        resume->awaits_quorum = false;
    }
}

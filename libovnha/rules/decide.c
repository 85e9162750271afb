/* SPDX-License-Identifier: Apache-2.0 */
/* What an action has to do: facts in, a plan out. */
#include "decisions.h"

#include <string.h>

#include <ovnha/aside.h>
#include <ovnha/condition.h>
#include <ovnha/convert.h>
#include <ovnha/eligibility.h>
#include <ovnha/northd.h>
#include <ovnha/recovery.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "busy_rule.h"

static void refuse(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    char text[OVNHA_ERR_SIZE];

    ovnha_condition_explain(facts, text);
    plan_publish(plan, OVNHA_SCORE_NEVER);
    ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED, "%s", text);
}

/* start ends Unpromoted whatever was found, and never guesses about a server
 * that does not answer: stop can end that one, start must not. */
static void decide_start(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    if (condition == OVNHA_COPY_UNKNOWN || condition == OVNHA_COPY_FOREIGN ||
        condition == OVNHA_COPY_SILENT) {
        refuse(facts, plan);
        return;
    }
    ovnha_convert_to_backup(facts, plan);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].presence == OVNHA_PRESENCE_ABSENT) {
            ovnha_plan_add(plan, OVNHA_STEP_START_SERVER, i);
        }
    }
    const bool follows = ovnha_convert_to_follower(facts, plan);

    if (follows && ovnha_facts_northd_waits_hot(facts)) {
        plan_try(plan, OVNHA_STEP_START_NORTHD_PAUSED); /* none is left by now */
    }
    plan_publish(plan, facts->settings.guard ? OVNHA_SCORE_NEVER : OVNHA_SCORE_HELD);
    plan_remember(plan, OVNHA_ROLE_BACKUP, follows ? ovnha_source_node(facts) : "");
    if (facts->settings.guard) {
        ovnha_plan_add(plan, OVNHA_STEP_START_HELPER, 0);
    }
}

static void decide_stop(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    ovnha_convert_to_stopped(facts, plan);
    if (facts->settings.guard) {
        plan_try(plan, OVNHA_STEP_STOP_HELPER);
    }
    plan_publish(plan, OVNHA_SCORE_NEVER);
    if (facts->northd_costly) {
        plan_try(plan, OVNHA_STEP_FORGET_COST);
    }
    plan_remember(plan, OVNHA_ROLE_STOPPED, "");
}

/* The helper of a guarded copy publishes, and the promotion does not wait for that. */
static void promoted(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (!ovnha_facts_guarded(facts)) {
        plan_publish(plan, OVNHA_SCORE_ACTIVE);
    }
    plan_remember(plan, OVNHA_ROLE_ACTIVE, facts->self);
    plan_tell_helper(facts, plan);
}

static void decide_promote(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    const struct ovnha_eligibility eligibility = ovnha_eligibility(facts);

    if (condition != OVNHA_COPY_BACKUP && condition != OVNHA_COPY_ACTIVE) {
        refuse(facts, plan);
        return;
    }
    if (ovnha_facts_guarded(facts) && eligibility.score == OVNHA_SCORE_NEVER) {
        plan_publish(plan, OVNHA_SCORE_NEVER);
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED, "%s", eligibility.reason);
        return;
    }
    if (ovnha_source_listener_is_doubtful(facts)) {
        plan_publish(plan, OVNHA_SCORE_NEVER);
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED,
                       "%s; replication needs the node addresses: fix this, or set "
                       "node_addresses",
                       facts->nodes_trouble);
        return;
    }
    if (condition == OVNHA_COPY_BACKUP) {
        ovnha_convert_to_active(facts, plan);
    } else {
        const size_t before = plan->n_steps;

        ovnha_convert_complete_active(facts, plan);
        if (plan->n_steps > before) {
            ovnha_convert_close_on_failure(facts, plan);
        }
    }
    promoted(facts, plan);
}

/* A dead server accepts no writes: demoting it succeeds, and the next monitor
 * says what is wrong.  One that does not answer may accept them: its steps fail,
 * and Pacemaker goes on to stop it. */
static void decide_demote(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    const bool whole = condition != OVNHA_COPY_STOPPED && condition != OVNHA_COPY_PARTIAL;

    if (condition == OVNHA_COPY_FOREIGN) {
        refuse(facts, plan);
        return;
    }
    ovnha_convert_to_backup(facts, plan);
    if (!whole || !ovnha_facts_guarded(facts)) {
        const bool is_promotable = whole && !facts->has_guarded_peers;

        plan_publish(plan, is_promotable ? OVNHA_SCORE_HELD : OVNHA_SCORE_NEVER);
    }
    plan_remember(plan, OVNHA_ROLE_BACKUP, "");
    plan_tell_helper(facts, plan);
}

static void decide_post_promote(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_condition(facts) == OVNHA_COPY_BACKUP &&
        ovnha_convert_to_follower(facts, plan)) {
        plan_remember(plan, OVNHA_ROLE_BACKUP, ovnha_source_node(facts));
        plan_tell_helper(facts, plan);
        ovnha_northd_stand_by(facts, plan);
    }
}

/* What is being loaded already goes on. */
static void decide_follow(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    char source[OVNHA_METHOD_SIZE];

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        ovnha_source_method(facts, i, ovnha_source_node(facts), source);
        if (source[0] && strcmp(source, facts->memory.remote[i]) != 0) {
            decide_post_promote(facts, plan);
            return;
        }
    }
}

/* Pacemaker also announces a promotion when it reloads the active node's parameters. */
static bool replicates_from_promoted(const struct ovnha_facts *facts, size_t i)
{
    const struct ovnha_sync_status *sync = &facts->server[i].sync;

    return strcmp(facts->memory.promoted, facts->promoting) == 0 &&
           sync->link == OVNHA_LINK_REPLICATING &&
           strcmp(sync->source, facts->memory.remote[i]) == 0;
}

/* The next monitor has this copy follow, whatever becomes of the helper. */
static void decide_load_later(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_condition(facts) != OVNHA_COPY_BACKUP) {
        return;
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (!replicates_from_promoted(facts, i)) {
            struct ovnha_step *hold = ovnha_plan_add(plan, OVNHA_STEP_FOLLOW, i);

            ovnha_text_copy(hold->text, sizeof hold->text, facts->settings.hold);
        }
    }
    plan_remember(plan, OVNHA_ROLE_BACKUP, facts->promoting);
}

/* New parameters of a running copy.  What does not fit any more is repaired by
 * the next monitor, too: Pacemaker does not always run reload-agent. */
static void decide_reload(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    if (condition == OVNHA_COPY_ACTIVE) {
        ovnha_convert_complete_active(facts, plan);
    } else if (condition == OVNHA_COPY_BACKUP) {
        if (ovnha_convert_to_follower(facts, plan)) {
            plan_remember(plan, OVNHA_ROLE_BACKUP, ovnha_source_node(facts));
        }
        ovnha_northd_stand_by(facts, plan);
    } else {
        /* A failure would make Pacemaker recover a server that is only busy. */
        if (!ovnha_condition_is_busy(facts)) {
            refuse(facts, plan);
        }
        return;
    }
    if (ovnha_facts_guarded(facts)) {
        plan_try(plan, OVNHA_STEP_START_HELPER); /* one with other parameters goes */
    }
}

/* Whoever serves goes on, whoever died comes back; anything else is for Pacemaker to put
 * right. */
static bool others_are(const struct ovnha_facts *facts, enum ovnha_sync_state state)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &facts->server[i];

        if (server->answered && server->sync.state != state) {
            return false;
        }
    }
    return true;
}

/* Only the daemon restarts a replica, and it names the recorded active node.  The restart
 * needs nothing from a silent server. */
static bool is_dead_replica(const struct ovnha_facts *facts)
{
    return ovnha_has_dead_server(facts) && facts->memory.role == OVNHA_ROLE_BACKUP &&
           facts->recorded_active[0] && others_are(facts, OVNHA_SYNC_BACKUP);
}

/* The servers get no source here, so they keep their databases. */
static void restart_replica(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].presence == OVNHA_PRESENCE_ABSENT) {
            ovnha_plan_add(plan, OVNHA_STEP_START_SERVER, i);
            ovnha_plan_add_failure(plan, OVNHA_STEP_STOP_SERVER, i);
        }
    }
    plan_remember(plan, OVNHA_ROLE_BACKUP, facts->memory.promoted);
}

static void decide_restart(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    const bool guarded = ovnha_facts_guarded(facts);

    /* It had turned read-only for want of quorum.  Until it serves it is no active: if
     * this breaks off, no replica is struck out over it. */
    if (condition == OVNHA_COPY_BACKUP && guarded &&
        facts->memory.role == OVNHA_ROLE_ACTIVE) {
        plan_remember(plan, OVNHA_ROLE_BACKUP, "");
        ovnha_convert_to_active(facts, plan);
        promoted(facts, plan);
        return;
    }
    const bool is_replica = is_dead_replica(facts);
    const bool is_active =
        ovnha_recovery_is_due(facts) && others_are(facts, OVNHA_SYNC_ACTIVE);

    if (!guarded || !(is_active || is_replica)) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED,
                       "cannot restart in place: not an active instance with a dead "
                       "server (state: %s)",
                       ovnha_condition_to_str(condition));
        return;
    }
    /* A file that somebody put there has the marker of a generation that lasts for
     * months. */
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].replaced) {
            ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED,
                           "%s: the database file was replaced",
                           facts->settings.db[i].database->name);
            return;
        }
    }
    if (is_replica) {
        restart_replica(facts, plan);
    } else {
        ovnha_convert_to_restarted(facts, plan);
    }
}

/* What has died is dealt with before anything else is decided. */
static bool leave_it_to_recovery(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    /* Pacemaker knows of the quorum, too: it keeps no failure over that. */
    if (facts->restart_under_way && ovnha_condition(facts) == OVNHA_COPY_BACKUP) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_PROMOTED,
                       "the active node is read-only until quorum is restored");
        return true;
    }
    if (facts->restart_under_way) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED_PROMOTED,
                       "a crashed server is being restarted in place");
        return true;
    }
    return false;
}

typedef void decision(const struct ovnha_facts *facts, struct ovnha_plan *plan);

static decision *const decisions[] = {
    [OVNHA_START] = decide_start,     [OVNHA_STOP] = decide_stop,
    [OVNHA_MONITOR] = decide_monitor, [OVNHA_PROMOTE] = decide_promote,
    [OVNHA_DEMOTE] = decide_demote,   [OVNHA_POST_PROMOTE] = decide_post_promote,
    [OVNHA_RELOAD] = decide_reload,   [OVNHA_KEEP_NORTHD] = ovnha_northd_keep,
    [OVNHA_RESTART] = decide_restart, [OVNHA_LOAD_LATER] = decide_load_later,
    [OVNHA_FOLLOW] = decide_follow,
};

void ovnha_decide_steps(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (leave_it_to_recovery(facts, plan)) {
        return;
    }
    /* First of all, and nothing waits for it: whatever else is done, what a copy holds
     * now may be overwritten later. */
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (ovnha_aside_is_doubtful(facts, i)) {
            ovnha_plan_add(plan, OVNHA_STEP_NOTE_DOUBT, i)->tolerated = true;
        }
    }
    if (facts->action < sizeof decisions / sizeof decisions[0]) {
        decisions[facts->action](facts, plan);
    }
}

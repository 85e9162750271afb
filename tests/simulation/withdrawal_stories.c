/* SPDX-License-Identifier: Apache-2.0 */
/* Each cause of a withdrawal reaches the status, also after a restart and a reboot. */
#include "stories.h"

#include "libovnha/base/json_member.h"

#define SB 1

/* The default max_lag, and the delay of its measurement. */
#define MAX_LOSS_MS 7000

static struct host *active, *others[2];

/* Its servers go on, and no daemon removes a replica from the in-sync set. */
static void start_without_active_daemon(void)
{
    active = start(others);
    put_off_monitors();
    active->managed.is_left_alone = true;
    kill_helper(active);
}

/* The status comes from the other replica, as it does for a command on another node. */
static void assert_reports(const char *cause, const char *condition, const char *reason)
{
    assert_non_null(others[1]->helper);
    json_t *status = ask_helper(others[1], "ovnha/status", "");
    json_t *node = json_object_get(json_object_get(status, "nodes"), others[0]->name);
    json_t *verdict = json_object_get(json_object_get(node, "decision"), "verdict");

    assert_string_equal(ovnha_json_string_or_empty(node, "standing-cause"), cause);
    assert_string_not_equal(ovnha_json_string_or_empty(node, "standing"), "current");
    assert_string_equal(ovnha_json_string_or_empty(verdict, "condition"), condition);
    assert_string_equal(ovnha_json_string_or_empty(verdict, "reason"),
                        ovnha_json_string_or_empty(node, "reason"));
    if (!strstr(ovnha_json_string_or_empty(node, "reason"), reason)) {
        fail_msg("'%s' lacks '%s'", ovnha_json_string_or_empty(node, "reason"), reason);
    }
    json_decref(status);
}

static void restart_daemon(struct host *host)
{
    kill_helper(host);
    begin_helper(host);
    pass(3000);
}

static void assert_lasts(const char *cause, const char *condition, const char *reason)
{
    if (active->is_on) {
        power_off(active);
    }
    for (size_t i = 0; i < 2; i++) {
        if (!others[i]->is_on) {
            power_on(others[i]);
        }
    }
    pass(SETTLE_MS);
    assert_reports(cause, condition, reason);
    restart_daemon(others[0]);
    assert_reports(cause, condition, reason);
    power_off(others[0]);
    pass(SETTLE_MS);
    power_on(others[0]);
    pass(SETTLE_MS);
    assert_reports(cause, condition, reason);
    assert_false(somebody_serves());
}

static void withdrawal_of_a_disconnected_replica(void **state)
{
    (void)state;
    start_without_active_daemon();
    others[0]->is_refused[SB] = others[1]->is_refused[SB] = true;
    replicate();
    pass(MAX_LOSS_MS + 2000);
    assert_reports("disconnected", "not-withdrawn", "was disconnected for max_lag");
    assert_lasts("disconnected", "not-withdrawn", "was disconnected for max_lag");
}

/* The active node is lost before it has stored their removal. */
static void withdrawal_of_a_late_replica(void **state)
{
    (void)state;
    active = start(others);
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(MAX_LOSS_MS - 3000);
    active->write_ms = 8000;
    for (int ms = 0; !others[0]->helper->sync->standing.withdrawn[0]; ms += 10) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(10);
    }
    pass(10);
    assert_lasts("late", "not-withdrawn", "lags too far behind the active node");
}

static void withdrawal_of_a_stopped_replica(void **state)
{
    (void)state;
    start_without_active_daemon();
    others[0]->managed.is_standby = others[1]->managed.is_standby = true;
    pass(20000);
    power_off(active);
    others[0]->managed.is_standby = others[1]->managed.is_standby = false;
    assert_lasts("stopped", "not-withdrawn", "was stopped while it was still listed");
}

static void withdrawal_of_a_replica_without_a_cluster(void **state)
{
    (void)state;
    active = start(others);
    is_in_maintenance = true;
    pass(5000);
    end_corosync(others[0]);
    end_corosync(others[1]);
    pass(2000);
    power_off_all();
    is_in_maintenance = false;
    assert_lasts("cluster-stopped", "not-withdrawn",
                 "the cluster stopped on this replica");
}

/* Until a replica has reloaded, its reason is the divergence and the remedy. */
static void withdrawal_after_a_logged_violation(void **state)
{
    (void)state;
    start_without_active_daemon();
    others[0]->logs_violation = others[1]->logs_violation = true;
    pass(20000);
    assert_lasts("violation", "not-diverged",
                 "(nb: ACL): if it does not reload by itself");
}

static void withdrawal_after_a_gap_in_the_log(void **state)
{
    (void)state;
    start_without_active_daemon();
    others[0]->has_silent_log = others[1]->has_silent_log = true;
    pass(20000);
    assert_lasts("log-gap", "not-diverged",
                 "(nb: unknown): if it does not reload by itself");
}

/* The simulator runs no feeder and no comparison, so these two begin with their result.
 */
static void withdraw_both(enum ovnha_withdrawal_cause cause, const json_t *tables)
{
    active = start(others);
    for (size_t i = 0; i < 2; i++) {
        here = others[i];
        ovnha_divergence_note(here->helper, tables);
        ovnha_resident_withdraw(here->helper, cause);
    }
    here = NULL;
}

static void withdrawal_after_a_feeder_mismatch(void **state)
{
    (void)state;
    withdraw_both(OVNHA_WITHDRAWN_FEEDER_MISMATCH, NULL);
    assert_lasts("feeder-mismatch", "not-withdrawn",
                 "did not write what its feeder sent");
}

static void withdrawal_of_a_diverged_replica(void **state)
{
    json_t *tables = json_pack("{s:[s]}", "nb", "ACL");

    (void)state;
    withdraw_both(OVNHA_WITHDRAWN_DIVERGED, tables);
    json_decref(tables);
    assert_lasts("diverged", "not-diverged",
                 "has diverged from the active server (nb: ACL): run 'ovnha reinit ");
}

/* Unlike the others, this cause ends when the active node reports a smaller lag. */
static void withdrawal_while_the_lag_is_unknown(void **state)
{
    (void)state;
    start_without_active_daemon();
    others[0]->managed.is_left_alone = true;
    kill_helper(others[0]);
    pass(MAX_LOSS_MS);
    begin_helper(others[0]);
    pass(3000);
    assert_reports("max-lag", "not-withdrawn", "lag has reached max_lag");
    restart_daemon(others[0]);
    assert_reports("max-lag", "not-withdrawn", "lag has reached max_lag");
    begin_helper(active);
    active->managed.is_left_alone = others[0]->managed.is_left_alone = false;
    assert_all_is_well();
    assert_int_equal(ovnha_decision(others[0]->helper)->grounds.withdrawal,
                     OVNHA_NOT_WITHDRAWN);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, withdrawal_of_a_disconnected_replica),
    STORY_IN(ASYNC, withdrawal_of_a_late_replica),
    STORY_IN(ASYNC, withdrawal_of_a_stopped_replica),
    STORY_IN(ASYNC, withdrawal_of_a_replica_without_a_cluster),
    STORY_IN(ASYNC, withdrawal_after_a_logged_violation),
    STORY_IN(ASYNC, withdrawal_after_a_gap_in_the_log),
    STORY_IN(ASYNC, withdrawal_after_a_feeder_mismatch),
    STORY_IN(ASYNC, withdrawal_of_a_diverged_replica),
    STORY_IN(ASYNC, withdrawal_while_the_lag_is_unknown),
};

const struct stories withdrawal_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* The lag rule: which replicas are promotable when the active is lost, and what is lost.
 */
#include "stories.h"

#include <stdlib.h>

#define SB 1

/* The default max_lag, and the delay of its measurement. */
#define MAX_LOSS_MS 7000

#define LARGE 10000000 /* bytes: replicas load in turn */

static void refuse(struct host *others[2], bool refused)
{
    for (size_t i = 0; i < 2 && others[i]; i++) {
        others[i]->is_refused[SB] = refused;
    }
    replicate();
}

/* The replicas do not reconnect to the restarted Southbound server. */
static void restart_unfollowed(struct host *active, struct host *others[2])
{
    kill_server(active, SB);
    refuse(others, true);
    while (!somebody_serves()) {
        pass(10);
    }
    assert_ptr_equal(the_active(), active);
}

/* Returns the age of the oldest write that the next active lacks. */
static ovnha_msec assert_fails_over(struct host *active, struct host *others[2])
{
    const ovnha_msec lost_at = ovnha_now();

    power_off(active);
    refuse(others, false);
    assert_all_is_well();
    return age_of_loss(the_active(), lost_at);
}

static void assert_waits_for(struct host *active, struct host *others[2])
{
    power_off(active);
    refuse(others, false);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(active);
    assert_all_is_well();
    assert_int_equal(age_of_loss(the_active(), ovnha_now()), 0);
}

static struct host *start_with(const char *max_lag, struct host *others[2])
{
    setenv("OCF_RESKEY_max_lag", max_lag, 1);
    return start(others);
}

static void lag_host_loss_after_a_restart_fails_over(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(2000);
    assert_in_range(assert_fails_over(active, others), 1, MAX_LOSS_MS);
}

static void lag_also_with_two_hosts(void **state)
{
    struct host *others[2], *active = start_two(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(2000);
    assert_in_range(assert_fails_over(active, others), 1, MAX_LOSS_MS);
}

static void lag_but_not_beyond_max_lag(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(MAX_LOSS_MS);
    assert_waits_for(active, others);
}

static void lag_limit_can_be_raised(void **state)
{
    struct host *others[2], *active = start_with("20s", others);

    (void)state;
    restart_unfollowed(active, others);
    pass(15000);
    assert_in_range(assert_fails_over(active, others), 10000, 20000);
}

static void lag_limit_applies_to_a_stall(void **state)
{
    struct host *others[2], *active = start_with("20s", others);

    (void)state;
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(15000);
    assert_true(is_in_sync(active, others[0]));
    pass(8000);
    assert_false(is_in_sync(active, others[0]));
}

/* The replicas have read all that the kernel has counted. */
static void hang_gate(struct host *active, struct host *others[2])
{
    active->has_hung_replica_gate = true;
    others[0]->has_stuck_southbound = others[1]->has_stuck_southbound = true;
}

static void lag_includes_what_a_gate_has_not_sent(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    hang_gate(active, others);
    pass(MAX_LOSS_MS);
    assert_false(is_in_sync(active, others[0]));
}

static void lag_in_a_gate_also_counts_while_the_server_is_busy(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    hang_gate(active, others);
    pass(500);
    silence_server(active, SB, true, 2 * MAX_LOSS_MS);
    pass(2 * MAX_LOSS_MS + 1500);
    assert_false(is_in_sync(active, others[0]));
}

static void lag_limit_zero_excludes_at_once(void **state)
{
    struct host *others[2], *active = start_with("0", others);

    (void)state;
    restart_unfollowed(active, others);
    pass(300);
    assert_waits_for(active, others);
}

/* The reload takes longer than max_lag, and ends after the active is lost. */
static void lag_replica_of_an_idle_database_lacks_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    clients_rest = true;
    pass(5000);
    restart_unfollowed(active, others);
    database_bytes = LARGE;
    silence_server(others[0], SB, true, 20000);
    silence_server(others[1], SB, true, 20000);
    pass(15000);
    assert_int_equal(assert_fails_over(active, others), 0);
}

/* Their inactivity probes end the connections before the server counts as hung. */
static void lag_replica_of_a_silent_server_lacks_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    clients_rest = true;
    pass(5000);
    silence_server(active, SB, true, 600000);
    pass(3000);
    refuse(others, true);
    pass(60000);
    assert_int_equal(assert_fails_over(active, others), 0);
}

/* Both have reloaded and have new tokens, and the active has recorded neither. */
static void lag_reload_counts_before_it_is_recorded(void **state)
{
    struct host *others[2], *active = start_two(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(1500);
    refuse(others, false);
    while (!ovnha_instance_attachment(others[0]->helper)[0] ||
           strcmp(active->helper->peers->peer[0].state.token,
                  ovnha_instance_attachment(others[0]->helper)) != 0) {
        pass(1);
    }
    replicate();
    assert_false(ovnha_repl_is_current(&active->helper->sync->record, others[0]->name));
    assert_int_equal(assert_fails_over(active, others), 0);
}

static void lag_half_reloaded_replica_is_not_promoted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    for (size_t i = 0; i < 2; i++) {
        struct copy *copy = &others[i]->copy[SB];

        json_object_clear(copy->keys);
        memset(copy->write, 0, sizeof copy->write);
        copy->version = 0;
    }
    assert_waits_for(active, others);
}

static void lag_replica_in_sync_displaces_a_lagging_one(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    others[1]->is_refused[SB] = false;
    pass(2500);
    assert_false(is_in_sync(active, others[0]));
    assert_int_equal(assert_fails_over(active, others), 0);
    assert_ptr_equal(the_active(), others[1]);
}

static void lag_lagging_replica_withdraws_without_the_active_daemon(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(3000);
    put_off_monitors();
    kill_helper(active);
    pass(MAX_LOSS_MS - 3000);
    assert_waits_for(active, others);
}

static void lag_withdrawal_is_saved_when_the_disk_recovers(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(3000);
    put_off_monitors();
    kill_helper(active);
    others[0]->write_ms = others[1]->write_ms = 60000;
    pass(MAX_LOSS_MS);
    others[0]->write_ms = others[1]->write_ms = 0;
    pass(2000);
    power_off(active);
    for (size_t i = 0; i < 2; i++) {
        kill_helper(others[i]);
        begin_helper(others[i]);
    }
    refuse(others, false);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

static void lag_replica_with_a_slow_disk_takes_over(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->write_ms = others[1]->write_ms = 1000;
    pass(10000);
    power_off(active);
    pass(SETTLE_MS);
    assert_true(somebody_serves());
}

static void lag_lost_session_is_treated_alike(void **state)
{
    struct host *others[2], *active = start_two(others);

    (void)state;
    refuse(others, true);
    pass(3000);
    assert_in_range(assert_fails_over(active, others), 1, MAX_LOSS_MS);
}

static void lag_switchover_waits_for_a_lagging_replica(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    active->managed.is_banned = true;
    pass(2000);
    assert_ptr_equal(the_active(), active);
    refuse(others, false);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
    assert_int_equal(age_of_loss(the_active(), ovnha_now()), 0);
}

/* A restart in place loses nothing, however long it takes. */
static void lag_crash_does_not_move_the_role_to_a_lagging_replica(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(1500);
    database_bytes = 1000000000;
    kill_server(active, 0);
    pass(1000);
    assert_ptr_equal(the_active(), active);
}

static struct host *switch_over(struct host *active)
{
    database_bytes = LARGE;
    active->managed.is_banned = true;
    while (!somebody_serves() || the_active() == active) {
        pass(10);
    }
    active->managed.is_banned = false;
    return the_active();
}

static void lag_host_loss_after_a_switchover_fails_over(void **state)
{
    struct host *others[2], *former = start_two(others);
    struct host *active = switch_over(former);

    (void)state;
    pass(500);
    assert_in_range(assert_fails_over(active, others), 1, 1000);
    assert_ptr_equal(the_active(), former);
}

static void lag_monitor_does_not_load_out_of_turn(void **state)
{
    struct host *others[2], *former = start(others);

    (void)state;
    (void)switch_over(former);
    pass(300);
    former->managed.monitor_at = ovnha_now();
    pass(400);
    assert_false(former->world.server[0].linked);
    assert_all_is_well();
}

/* Returns the replicas of a switchover in the order in which they load. */
static void switch_over_large(struct host *replicas[2])
{
    struct host *others[2];
    const struct host *active = switch_over(start(others));

    replicas[0] = &hosts[active == &hosts[0] ? 1 : 0];
    replicas[1] = &hosts[active == &hosts[2] ? 1 : 2];
}

static void lag_second_replica_waits_while_the_first_loads(void **state)
{
    struct host *replicas[2];

    (void)state;
    switch_over_large(replicas);
    replicas[0]->is_loading = true;
    pass(15000);
    assert_true(replicas[0]->world.server[SB].linked);
    assert_false(replicas[1]->world.server[SB].linked);
    replicas[0]->is_loading = false;
    pass(2500);
    assert_true(replicas[1]->world.server[SB].linked);
    assert_all_is_well();
}

static void lag_second_replica_does_not_wait_indefinitely(void **state)
{
    struct host *replicas[2];

    (void)state;
    switch_over_large(replicas);
    replicas[0]->is_loading = true;
    pass(24000);
    assert_true(replicas[1]->world.server[SB].linked);
}

static void lag_second_replica_passes_one_that_cannot_connect(void **state)
{
    struct host *replicas[2];

    (void)state;
    switch_over_large(replicas);
    replicas[0]->is_refused[SB] = true;
    pass(5500);
    assert_true(replicas[1]->world.server[SB].linked);
}

/*
 * A lagging replica is the last resort.
 */

static struct host *next_active(void)
{
    for (int ms = 0; ms < SETTLE_MS && !somebody_serves(); ms += 10) {
        pass(10);
    }
    return the_active();
}

static void assert_returns(struct host *active, struct host *others[2])
{
    assert_ptr_equal(next_active(), active);
    refuse(others, false);
    assert_all_is_well();
    assert_int_equal(age_of_loss(the_active(), ovnha_now()), 0);
}

static void lag_rebooted_active_outranks_a_lagging_replica(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(2000);
    power_off(active);
    power_on(active);
    assert_returns(active, others);
}

static void lag_replica_waits_for_the_active_to_start(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    restart_unfollowed(active, others);
    pass(2000);
    others[0]->side = 2;
    cut_off(active);
    pass(SETTLE_MS);
    assert_int_equal(active->managed.role, ROLE_STOPPED);
    active->managed.is_left_alone = true;
    heal();
    pass(10000);
    active->managed.is_left_alone = false;
    assert_returns(active, others);
}

/* The active's server dies and is not restarted in place, while the replicas lag. */
static struct host *crash_without_restart(struct host *others[2])
{
    setenv("OCF_RESKEY_on_crash", "move", 1);
    struct host *active = start(others);

    refuse(others, true);
    pass(2500);
    kill_server(active, SB);
    return active;
}

static void lag_replica_waits_for_the_recovery_of_the_active(void **state)
{
    struct host *others[2], *active = crash_without_restart(others);

    (void)state;
    assert_returns(active, others);
}

static void lag_replica_takes_over_from_a_bad_file(void **state)
{
    struct host *others[2], *active = crash_without_restart(others);
    const ovnha_msec crashed_at = ovnha_now();

    (void)state;
    active->has_other_files = true;
    assert_ptr_not_equal(next_active(), active);
    assert_in_range(ovnha_now() - crashed_at, 0, 15000);
}

static void lag_replica_takes_over_from_a_banned_node(void **state)
{
    struct host *others[2], *active = crash_without_restart(others);

    (void)state;
    active->managed.is_banned = true;
    assert_ptr_not_equal(next_active(), active);
}

static void lag_replica_takes_over_if_the_active_does_not_start(void **state)
{
    struct host *others[2], *active = crash_without_restart(others);

    (void)state;
    active->managed.is_standby = true;
    assert_ptr_not_equal(next_active(), active);
}

/* After 17 s the replica has read the writes of the first 3 s. */
static void lag_slow_replica_is_measured_by_its_oldest_missing_write(void **state)
{
    struct host *others[2], *active;
    unsigned read[DATABASES];

    (void)state;
    setenv("OCF_RESKEY_max_lag", "20s", 1);
    active = start_two(others);
    others[0]->is_stuck = true;
    pass(3000);
    for (size_t i = 0; i < DATABASES; i++) {
        read[i] = active->copy[i].version;
    }
    pass(14000);
    for (size_t i = 0; i < DATABASES; i++) {
        others[0]->copy[i].version = read[i];
    }
    pass(4000);
    assert_true(is_in_sync(active, others[0]));
    assert_in_range(active->helper->peers->peer[0].lag.db[SB].ms, 16000, 18000);
    pass(4000);
    assert_false(is_in_sync(active, others[0]));
}

static void lag_stalled_replica_leaves_early_if_another_keeps_up(void **state)
{
    struct host *others[2], *active = start_with("60s", others);

    (void)state;
    others[0]->is_stuck = true;
    pass(MAX_LOSS_MS);
    assert_false(is_in_sync(active, others[0]));
}

static void lag_stalled_replica_does_not_displace_a_lagging_one(void **state)
{
    struct host *others[2], *active = start_with("60s", others);

    (void)state;
    others[0]->is_stuck = true;
    pass(3500);
    others[1]->is_refused[SB] = true;
    pass(3000);
    assert_true(is_in_sync(active, others[1]));
}

static void lag_accept_loss_does_not_call_a_lagging_replica_complete(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->is_stuck = true;
    pass(10000);
    others[1]->is_refused[SB] = true;
    pass(2500);
    assert_true(is_in_sync(active, others[1]));
    is_in_maintenance = true;
    power_off(active);
    pass(500);
    is_in_maintenance = false;
    json_t *objection = ask_helper(others[0], "ovnha/object-to-loss", "");

    assert_null(strstr(json_string_value(objection), "can take over"));
    json_decref(objection);
}

static void lag_crash_does_not_move_the_role_to_a_stalled_replica(void **state)
{
    struct host *others[2], *active = start_with("60s", others);

    (void)state;
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(10000);
    database_bytes = 1000000000;
    kill_server(active, 0);
    pass(1000);
    assert_ptr_equal(the_active(), active);
}

static void lag_unusable_replica_does_not_hide_the_awaited_node(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[1]->is_refused[SB] = true;
    pass(MAX_LOSS_MS);
    restart_unfollowed(active, others);
    assert_true(is_in_sync(active, others[0]));
    json_object_clear(others[0]->copy[SB].keys);
    power_off(active);
    pass(SETTLE_MS);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(ovnha_decision(others[i]->helper)->verdict.n_awaited, 1);
        assert_string_equal(ovnha_decision(others[i]->helper)->verdict.awaited[0],
                            active->name);
    }
}

/* The active node cannot remove it, so it is still listed as in sync. */
static void lag_without_a_daemon_does_not_outrank_the_active_node(void **state)
{
    (void)state;
    for (int reboots = 0; reboots < 2; reboots++) {
        struct host *replicas[2], *former = start_two(replicas), *replica = replicas[0];

        kill_helper(replica);
        replica->managed.is_left_alone = replica->is_stuck = true;
        pass(SETTLE_MS);
        assert_true(is_in_sync(former, replica));
        power_off(former);
        replica->managed.is_left_alone = replica->is_stuck = false;
        if (reboots) {
            power_off(replica);
            power_on(replica);
        }
        pass(SETTLE_MS);
        assert_false(somebody_serves());
        power_on(former);
        assert_all_is_well();
        assert_int_equal(age_of_loss(the_active(), ovnha_now() + 1), 0);
    }
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, lag_without_a_daemon_does_not_outrank_the_active_node),
    STORY_IN(ASYNC, lag_host_loss_after_a_restart_fails_over),
    STORY_IN(ASYNC, lag_also_with_two_hosts),
    STORY_IN(ASYNC, lag_but_not_beyond_max_lag),
    STORY_IN(ASYNC, lag_limit_can_be_raised),
    STORY_IN(ASYNC, lag_limit_applies_to_a_stall),
    STORY_IN(ASYNC, lag_limit_zero_excludes_at_once),
    STORY_IN(ASYNC, lag_replica_of_an_idle_database_lacks_nothing),
    STORY_IN(ASYNC, lag_replica_of_a_silent_server_lacks_nothing),
    STORY_IN(ASYNC, lag_reload_counts_before_it_is_recorded),
    STORY_IN(ASYNC, lag_half_reloaded_replica_is_not_promoted),
    STORY_IN(ASYNC, lag_replica_in_sync_displaces_a_lagging_one),
    STORY_IN(ASYNC, lag_lagging_replica_withdraws_without_the_active_daemon),
    STORY_IN(ASYNC, lag_withdrawal_is_saved_when_the_disk_recovers),
    STORY_IN(ASYNC, lag_replica_with_a_slow_disk_takes_over),
    STORY_IN(ASYNC, lag_lost_session_is_treated_alike),
    STORY_IN(ASYNC, lag_includes_what_a_gate_has_not_sent),
    STORY_IN(ASYNC, lag_in_a_gate_also_counts_while_the_server_is_busy),
    STORY_IN(ASYNC, lag_switchover_waits_for_a_lagging_replica),
    STORY_IN(ASYNC, lag_crash_does_not_move_the_role_to_a_lagging_replica),
    STORY_IN(ASYNC, lag_host_loss_after_a_switchover_fails_over),
    STORY_IN(ASYNC, lag_monitor_does_not_load_out_of_turn),
    STORY_IN(ASYNC, lag_second_replica_waits_while_the_first_loads),
    STORY_IN(ASYNC, lag_second_replica_does_not_wait_indefinitely),
    STORY_IN(ASYNC, lag_second_replica_passes_one_that_cannot_connect),
    STORY_IN(ASYNC, lag_rebooted_active_outranks_a_lagging_replica),
    STORY_IN(ASYNC, lag_replica_waits_for_the_active_to_start),
    STORY_IN(ASYNC, lag_replica_waits_for_the_recovery_of_the_active),
    STORY_IN(ASYNC, lag_replica_takes_over_from_a_bad_file),
    STORY_IN(ASYNC, lag_replica_takes_over_from_a_banned_node),
    STORY_IN(ASYNC, lag_replica_takes_over_if_the_active_does_not_start),
    STORY_IN(ASYNC, lag_slow_replica_is_measured_by_its_oldest_missing_write),
    STORY_IN(ASYNC, lag_stalled_replica_leaves_early_if_another_keeps_up),
    STORY_IN(ASYNC, lag_stalled_replica_does_not_displace_a_lagging_one),
    STORY_IN(ASYNC, lag_crash_does_not_move_the_role_to_a_stalled_replica),
    STORY_IN(ASYNC, lag_accept_loss_does_not_call_a_lagging_replica_complete),
    STORY_IN(ASYNC, lag_unusable_replica_does_not_hide_the_awaited_node),
};

const struct stories lag_stories = {stories, sizeof stories / sizeof stories[0]};

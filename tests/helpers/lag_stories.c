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

static int unset_max_lag(void **state)
{
    unsetenv("OCF_RESKEY_max_lag");
    return tear_down(state);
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
    others[0]->is_stuck = true;
    pass(15000);
    assert_true(is_in_sync(active, others[0]));
    pass(8000);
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

/* Both have reloaded and have new tokens, and the active has recorded neither. */
static void lag_reload_counts_before_it_is_recorded(void **state)
{
    struct host *others[2], *active = start_two(others);

    (void)state;
    restart_unfollowed(active, others);
    pass(1500);
    refuse(others, false);
    while (!others[0]->helper->attachment[0] ||
           strcmp(active->helper->peer[0].state.token, others[0]->helper->attachment) !=
               0) {
        pass(1);
    }
    replicate();
    assert_false(ovnha_record_is_current(&active->helper->record, others[0]->name));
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

#define WITH_MAX_LAG(name) cmocka_unit_test_setup_teardown(name, set_up, unset_max_lag)

static const struct CMUnitTest stories[] = {
    STORY(lag_host_loss_after_a_restart_fails_over),
    STORY(lag_also_with_two_hosts),
    STORY(lag_but_not_beyond_max_lag),
    WITH_MAX_LAG(lag_limit_can_be_raised),
    WITH_MAX_LAG(lag_limit_applies_to_a_stall),
    WITH_MAX_LAG(lag_limit_zero_excludes_at_once),
    STORY(lag_replica_of_an_idle_database_lacks_nothing),
    STORY(lag_reload_counts_before_it_is_recorded),
    STORY(lag_half_reloaded_replica_is_not_promoted),
    STORY(lag_replica_in_sync_displaces_a_lagging_one),
    STORY(lag_lagging_replica_withdraws_without_the_active_daemon),
    STORY(lag_lost_session_is_treated_alike),
    STORY(lag_switchover_waits_for_a_lagging_replica),
    STORY(lag_crash_does_not_move_the_role_to_a_lagging_replica),
    STORY(lag_host_loss_after_a_switchover_fails_over),
    STORY(lag_monitor_does_not_load_out_of_turn),
};

const struct stories lag_stories = {stories, sizeof stories / sizeof stories[0]};

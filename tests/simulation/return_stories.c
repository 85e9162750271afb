/* SPDX-License-Identifier: Apache-2.0 */
/* Replicas, hosts and ovn-northd return after an absence that the daemons must judge. */
#include "stories.h"

#include <stdlib.h>

#include "agent/base/helper_client.h"
#include "commands.h"

#define SB 1

/* Longer than the default max_lag, and than the lowered one. */
#define LAG_MS 15000

static struct host *active, *others[2];

/* The stale host gets quorum, and is the only one that Pacemaker could promote. */
static void assert_only_fresh_host_serves(struct host *fresh)
{
    fresh->managed.is_banned = true;
    power_on(fresh);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    fresh->managed.is_banned = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), fresh);
}

static void the_stale_host_returns_first_after_an_old_cib_was_pushed(void **state)
{
    (void)state;
    active = start(others);
    struct host *stale = others[0], *fresh = others[1];

    assert_true(is_in_sync(active, stale));
    const struct ovnha_repl_state with_stale = active->shared;

    power_off(stale);
    pass(SETTLE_MS);
    assert_false(is_in_sync(active, stale));
    active->before = with_stale;
    set_back_cib(active);
    power_off(active);
    power_off(fresh);
    power_on(stale);
    pass(SETTLE_MS);
    assert_only_fresh_host_serves(fresh);
    replace_disk(active);
    power_on(active);
    assert_all_is_well();
    assert_ptr_equal(the_active(), fresh);
}

static void an_added_host_returns_with_an_older_copy(void **state)
{
    (void)state;
    active = start_two(others);
    struct host *added = add_node(true);

    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    power_off(added);
    pass(SETTLE_MS);
    assert_false(is_in_sync(active, added));
    power_off(active);
    power_off(others[0]);
    power_on(added);
    assert_only_fresh_host_serves(others[0]);
}

/* The next operation starts a daemon with the new value. */
static void change_max_lag(const char *max_lag)
{
    setenv("OCF_RESKEY_max_lag", max_lag, 1);
    for (size_t i = 0; i < n_hosts; i++) {
        json_decref(
            ask_helper(&hosts[i], "ovnha/exit", "1000 " OVNHA_EXIT_KEEPS_FEEDERS));
    }
    assert_all_is_well();
}

static void refuse_southbound(bool is_refused)
{
    others[0]->is_refused[SB] = others[1]->is_refused[SB] = is_refused;
}

/* Returns how many nodes the replication state lists LAG_MS after a crash. */
static size_t count_listed_after_a_crash(void)
{
    refuse_southbound(true);
    kill_server(active, SB);
    pass(LAG_MS);
    assert_ptr_equal(the_active(), active);
    const size_t n = active->shared.in_sync.n;

    refuse_southbound(false);
    assert_all_is_well();
    return n;
}

static void replicas_leave_after_a_lowered_max_lag_and_return(void **state)
{
    (void)state;
    setenv("OCF_RESKEY_max_lag", "2min", 1);
    active = start(others);
    assert_int_equal(count_listed_after_a_crash(), 3);
    change_max_lag("3s");
    assert_int_equal(count_listed_after_a_crash(), 1);
}

/* The daemon has not read the CIB since the maintenance began. */
static void northd_returns_only_after_a_maintenance_that_has_just_begun(void **state)
{
    (void)state;
    active = start(others);
    const pid_t server = active->pid[0];

    is_in_maintenance = true;
    end_northd(active);
    pass(SETTLE_MS);
    assert_int_equal(active->world.northd, OVNHA_NORTHD_ABSENT);
    is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_northd_is_right(active);
    assert_int_equal(active->pid[0], server);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, the_stale_host_returns_first_after_an_old_cib_was_pushed),
    STORY_IN(ASYNC, an_added_host_returns_with_an_older_copy),
    STORY_IN(ASYNC, replicas_leave_after_a_lowered_max_lag_and_return),
    STORY_IN(ASYNC, northd_returns_only_after_a_maintenance_that_has_just_begun),
};

const struct stories return_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which Pacemaker reports a fencing that has not happened.  The cluster of
 * the active node was stopped in maintenance, so that node serves without a daemon. */
#include "stories.h"

#include "agent/host/operation/sentry.h"
#include "agent/resident/peers.h"
#include "bookkeeping.h"
#include "commands.h"

#define NOTICE_MS 15000

static struct host *active, *replica;
static int n_notices;

MOCK(void, ovnha_sentry_notify, const struct ovnha_context *context,
     const struct ovnha_repl_state *record, uint32_t fencing)
{
    (void)context;
    (void)record;
    (void)fencing;
    n_notices++;
}

static void leave_in_maintenance(bool with_watchdogs)
{
    struct host *others[2];

    active = start(others);
    replica = others[0];
    has_watchdogs = with_watchdogs;
    fencing_fails = is_in_maintenance = true;
    pass(5000);
    leave_cluster(active);
    pass(5000);
    n_notices = 0;
}

static void declare_fenced(void (*record)(const struct host *target))
{
    is_in_maintenance = active->has_left_running = false;
    record(active);
    pass(NOTICE_MS);
}

static void assert_replicas_wait(void)
{
    pass(SETTLE_MS);
    assert_null(promoted_host());
    assert_string_equal(ovnha_peers_falsely_fenced(replica->helper), active->name);
}

static void assert_replica_takes_over(void)
{
    pass(NOTICE_MS);
    assert_non_null(promoted_host());
    assert_ptr_not_equal(promoted_host(), active);
    assert_true(accepts_writes(promoted_host()));
    assert_string_equal(ovnha_peers_falsely_fenced(replica->helper), "");
}

static void close_ports(void)
{
    for (size_t i = 0; i < DATABASES; i++) {
        kill_server(active, i);
    }
}

static void a_timer_does_not_end_a_node_that_answers(void **state)
{
    (void)state;
    leave_in_maintenance(true);
    assert_int_equal(n_notices, 0);
    declare_fenced(record_fencing);
    assert_int_not_equal(n_notices, 0);
    active->is_unplugged = true;
    assert_replicas_wait();
}

static void nor_does_a_device_that_has_switched_off_another_machine(void **state)
{
    (void)state;
    leave_in_maintenance(false);
    declare_fenced(record_fencing);
    active->is_unplugged = true;
    assert_replicas_wait();
    power_off(active);
    declare_fenced(record_fencing);
    assert_replica_takes_over();
}

static void nor_does_a_wrong_confirmation(void **state)
{
    (void)state;
    leave_in_maintenance(true);
    declare_fenced(record_confirmation);
    active->is_unplugged = true;
    assert_replicas_wait();
}

static void a_timer_does_not_end_a_silent_node_whose_watchdog_is_stopped(void **state)
{
    (void)state;
    leave_in_maintenance(true);
    active->is_unplugged = true;
    pass(5000);
    declare_fenced(record_fencing);
    assert_replicas_wait();
    declare_fenced(record_fencing);
    assert_replicas_wait();
    power_off(active);
    declare_fenced(record_confirmation);
    assert_replica_takes_over();
}

static void the_doubt_outlasts_the_daemon_and_the_history(void **state)
{
    (void)state;
    leave_in_maintenance(true);
    declare_fenced(record_fencing);
    active->is_unplugged = true;
    kill_helper(replica);
    assert_replicas_wait();
    clean_up_fencing_history();
    refresh_node(active);
    assert_replicas_wait();
}

static void a_node_that_has_closed_its_ports_is_replaced(void **state)
{
    (void)state;
    leave_in_maintenance(true);
    declare_fenced(record_fencing);
    close_ports();
    assert_replica_takes_over();
}

static void a_device_suffices_without_watchdogs(void **state)
{
    (void)state;
    leave_in_maintenance(false);
    power_off(active);
    declare_fenced(record_fencing);
    assert_replica_takes_over();
    assert_int_equal(n_notices, 0);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(NORTHBOUND_ONLY, a_timer_does_not_end_a_node_that_answers),
    STORY_IN(ASYNC, nor_does_a_device_that_has_switched_off_another_machine),
    STORY(nor_does_a_wrong_confirmation),
    STORY(a_timer_does_not_end_a_silent_node_whose_watchdog_is_stopped),
    STORY(the_doubt_outlasts_the_daemon_and_the_history),
    STORY(a_node_that_has_closed_its_ports_is_replaced),
    STORY(a_device_suffices_without_watchdogs),
};

const struct stories false_fencing_stories = {stories,
                                              sizeof stories / sizeof stories[0]};

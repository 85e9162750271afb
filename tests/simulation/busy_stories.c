/* SPDX-License-Identifier: Apache-2.0 */
/* A server or a gate crashes while the other server does not respond.  Two hosts. */
#include "stories.h"

#include <stdlib.h>

#define NB 0
#define SB 1

#define REQUEST_MS 100000
#define BACK_MS    5000

static struct host *active, *replica;
static unsigned role_changes;

static void start_in(enum synchronous_mode mode)
{
    struct host *others[2];

    end_hosts();
    begin(2, 1);
    set_synchronous_mode(mode);
    active = start(others);
    replica = others[0];
    role_changes = active->managed.role_changes;
}

static bool is_running(const struct host *host, size_t i)
{
    return host->world.server[i].process != GONE;
}

static bool is_in_sync_set(const struct host *host)
{
    return ovnha_members_find(&active->helper->sync->record.in_sync, host->name) != NULL;
}

static void await_monitor(const struct host *host)
{
    while (host->helper->pacemaker->job.kind != RESIDENT_OPERATION) {
        pass(10);
    }
}

static void assert_role_has_stayed(void)
{
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_int_equal(active->managed.role_changes, role_changes);
}

static void assert_is_back_in_place(void)
{
    for (int passed = 0; !somebody_serves(); passed++) {
        assert_in_range(passed, 0, BACK_MS);
        assert_true(is_in_sync_set(replica));
        pass(1);
    }
    pass(200);
    assert_true(is_in_sync_set(replica));
    assert_ptr_equal(the_active(), active);
    assert_role_has_stayed();
}

static void crash_beside(size_t silent, bool is_busy)
{
    for (enum synchronous_mode mode = 0; mode <= SYNCHRONOUS; mode++) {
        start_in(mode);
        put_off_monitors();
        silence_server(active, silent, is_busy, REQUEST_MS);
        pass(1500);
        kill_server(active, silent == SB ? NB : SB);
        assert_is_back_in_place();
    }
}

static void northbound_crashes_beside_a_busy_server(void **state)
{
    (void)state;
    crash_beside(SB, true);
}

static void southbound_crashes_beside_a_busy_server(void **state)
{
    (void)state;
    crash_beside(NB, true);
}

static void a_server_crashes_beside_a_stopped_one(void **state)
{
    (void)state;
    crash_beside(SB, false);
}

static void a_waiting_monitor_does_not_report_the_crash(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    silence_server(active, SB, true, REQUEST_MS);
    await_monitor(active);
    kill_server(active, NB);
    assert_is_back_in_place();
}

static void a_short_request_is_awaited(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    const pid_t busy = active->pid[SB];

    silence_server(active, SB, true, 2500);
    kill_server(active, NB);
    assert_is_back_in_place();
    assert_int_equal(active->pid[SB], busy);
}

static void a_request_that_begins_during_the_restart_costs_one_try(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    kill_server(active, NB);
    while (!ovnha_resident_is_restarting(active->helper)) {
        pass(1);
    }
    silence_server(active, SB, true, REQUEST_MS);
    pass(10000);
    assert_ptr_equal(the_active(), active);
    assert_role_has_stayed();
}

/* The attempt is recorded by then, so Pacemaker recovers the instance. */
static void a_request_that_blocks_the_marker_is_ended(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    kill_server(active, NB);
    while (!active->helper->sync->record.attempt_node[0]) {
        pass(1);
    }
    silence_server(active, SB, true, REQUEST_MS);
    active->failing_step =
        &(const struct ovnha_step){.kind = OVNHA_STEP_WRITE_MARKER, .db = SB};
    while (ovnha_resident_is_restarting(active->helper)) {
        pass(1);
    }
    active->failing_step = NULL;
    pass(10000);
    assert_true(somebody_serves());
    assert_all_is_well();
}

/* The crash alone would move the role. */
static void a_large_killed_server_is_restarted_in_place(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS);
    database_bytes = 20000000;
    silence_server(active, SB, true, REQUEST_MS);
    kill_server(active, NB);
    assert_is_back_in_place();
}

/* Pacemaker starts the recurring monitor of a demoted instance while it moves the virtual
 * IP, and the promotion has yet to begin. */
static void a_crash_is_not_reported_before_the_successor_can_be_promoted(void **)
{
    start_in(SYNCHRONOUS);
    database_bytes = 20'000'000;
    pass(10000);
    put_off_monitors();
    replica->managed.is_left_alone = true;
    kill_server(active, SB);
    while (active->managed.role == ROLE_PROMOTED) {
        pass(1);
    }
    active->managed.monitor_at = 0;
    pass(2500);
    assert_int_equal(n_failed_operations, 0);
    pass(1500);
    assert_int_equal(n_failed_operations, 1);
    replica->managed.is_left_alone = false;
    assert_all_is_well();
}

static void on_crash_move_does_not_wait_for_a_busy_server(void **state)
{
    (void)state;
    setenv("OCF_RESKEY_on_crash", "move", 1);
    start_in(SYNCHRONOUS);
    silence_server(active, SB, true, REQUEST_MS);
    kill_server(active, NB);
    pass(BACK_MS);
    unsetenv("OCF_RESKEY_on_crash");
    assert_true(somebody_serves());
    assert_int_not_equal(active->managed.role_changes, role_changes);
    assert_all_is_well();
}

static void no_server_is_killed_in_maintenance(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    is_in_maintenance = true;
    pass(SETTLE_MS);
    silence_server(active, SB, true, REQUEST_MS);
    kill_server(active, NB);
    pass(20000);
    assert_true(is_running(active, SB));
}

static void a_server_with_an_unreliable_file_is_not_killed(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    silence_server(active, NB, true, REQUEST_MS);
    active->has_failed_sync = true;
    pass(1500);
    put_off_monitors();
    kill_server(active, SB);
    pass(BACK_MS);
    assert_true(is_running(active, NB));
}

static void a_replica_restarts_only_its_dead_server(void **state)
{
    (void)state;
    for (size_t dead = 0; dead < DATABASES; dead++) {
        const size_t silent = dead == NB ? SB : NB;

        start_in(SYNCHRONOUS);
        const pid_t busy = replica->pid[silent];

        silence_server(replica, silent, true, 30000);
        await_monitor(replica);
        kill_server(replica, dead);
        pass(1000);
        assert_true(is_running(replica, dead));
        assert_role_has_stayed();
        assert_int_equal(replica->pid[silent], busy);
    }
}

static void a_gate_is_restarted_beside_a_busy_server(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    const pid_t busy = active->pid[SB];

    silence_server(active, SB, true, 30000);
    await_monitor(active);
    kill_gates(active);
    pass(2000);
    assert_int_not_equal(active->gate[0].pid, 0);
    assert_role_has_stayed();
    assert_int_equal(active->pid[SB], busy);
}

static void an_interrupted_monitor_still_awaits_a_recovery(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    silence_server(active, SB, true, REQUEST_MS);
    await_monitor(active);
    kill_gates(active);
    pass(2000);
    kill_server(active, SB);
    assert_role_has_stayed();
}

static const struct CMUnitTest stories[] = {
    STORY(northbound_crashes_beside_a_busy_server),
    STORY(southbound_crashes_beside_a_busy_server),
    STORY(a_server_crashes_beside_a_stopped_one),
    STORY(a_waiting_monitor_does_not_report_the_crash),
    STORY(a_short_request_is_awaited),
    STORY(a_request_that_begins_during_the_restart_costs_one_try),
    STORY(a_request_that_blocks_the_marker_is_ended),
    STORY(a_large_killed_server_is_restarted_in_place),
    STORY(a_crash_is_not_reported_before_the_successor_can_be_promoted),
    STORY(on_crash_move_does_not_wait_for_a_busy_server),
    STORY(no_server_is_killed_in_maintenance),
    STORY(a_server_with_an_unreliable_file_is_not_killed),
    STORY(a_replica_restarts_only_its_dead_server),
    STORY(a_gate_is_restarted_beside_a_busy_server),
    STORY(an_interrupted_monitor_still_awaits_a_recovery),
};

const struct stories busy_stories = {stories, sizeof stories / sizeof stories[0]};

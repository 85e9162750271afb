/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios of synchronous mode.  After every event, promises.c checks that a host that
 * serves has every write that a gate has acknowledged. */
#include "stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "person_stories.h"

#define STEP_MS 50

static struct host *active, *others[2];

void assert_gates_are_right(const struct host *host)
{
    for (size_t i = 0; i < n_hosts; i++) {
        for (size_t db = 0; db < DATABASES; db++) {
            const struct modelled_gate *gate = &hosts[i].gate[db];

            assert_int_equal(gate->pid != 0, is_synchronous(db) && &hosts[i] == host);
            assert_in_range(gate->n_held, 0, 1);
        }
    }
}

static void start_in(enum synchronous_mode mode, size_t n)
{
    end_hosts();
    begin(n, 1);
    set_synchronous_mode(mode);
    active = start(others);
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

/* The longest time without an acknowledgement.  Clients write every 100 ms. */
static int longest_pause(int ms)
{
    int longest = 0, pause = 0;

    for (int passed = 0; passed < ms; passed += STEP_MS) {
        pause = acknowledges_within(STEP_MS) ? 0 : pause + STEP_MS;
        longest = pause > longest ? pause : longest;
    }
    return longest;
}

static void assert_reports(const struct host *host, const char *key, const char *expected)
{
    json_t *status = ovnha_synchronous_to_json(host->helper);
    char *text = json_dumps(json_object_get(status, key), JSON_ENCODE_ANY | JSON_COMPACT);

    assert_string_equal(text ? text : "absent", expected);
    free(text);
    json_decref(status);
}

static void stall_replicas(bool stalled)
{
    for (size_t i = 0; i + 1 < n_hosts; i++) {
        others[i]->is_stuck = stalled;
    }
}

/*
 * Replicas.
 */

static void lose_host_during_stall(enum synchronous_mode mode, size_t n)
{
    start_in(mode, n);
    stall_replicas(true);
    pass(3000);
    power_off(active);
    stall_replicas(false);
    assert_all_is_well();
    assert_true(age_of_loss(the_active(), ovnha_now()) > 0);
}

/* The lost writes were committed, but no client was told so. */
static void a_stall_before_a_host_loss_loses_nothing_acknowledged(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        lose_host_during_stall(SYNCHRONOUS, n);
        assert_true(acknowledges_within(200));
    }
}

static void a_stalled_replica_is_excluded_and_returns(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    others[0]->is_stuck = true;
    assert_in_range(longest_pause(10000), 700, 1000);
    assert_false(is_in_sync(active, others[0]));
    assert_true(is_in_sync(active, others[1]));
    assert_reports(active, "exclusions", "1");
    assert_reports(active, "state", "\"synchronous\"");
    others[0]->is_stuck = false;
    assert_in_range(longest_pause(3000), 0, 100);
    assert_true(is_in_sync(active, others[0]));
    assert_all_is_well();
}

static void clients_wait_max_lag_for_the_last_replica(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    stall_replicas(true);
    assert_in_range(longest_pause(10000), 4800, 5400);
    assert_reports(active, "state", "\"degraded\"");
    assert_reports(active, "awaited", "[]");
    pass(WRITTEN_MS);
    assert_shows(active, "synchronous", "degraded");
    assert_shows(others[0], "synchronous", "none");
    power_off(active);
    stall_replicas(false);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(active);
    assert_all_is_well();
}

/* The record that it first receives has a voter with its name and another ID. */
static void a_node_with_a_new_disk_does_not_await_itself(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    struct host *renewed = others[0];

    power_off(renewed);
    pass(SETTLE_MS);
    replace_disk(renewed);
    power_on(renewed);
    assert_all_is_well();
    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), renewed);
    power_off(active);
    pass(SETTLE_MS);
    assert_true(acknowledges_within(200));
    assert_reports(renewed, "awaited", "[]");
    assert_false(ovnha_synchronous_awaits_replica(renewed->helper));
    assert_false(ovnha_synchronous_lacks_replica(renewed->helper));
}

static void a_crashed_replica_stalls_clients_for_at_most_max_lag(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    others[0]->is_loading = true;
    kill_server(others[0], 0);
    assert_in_range(longest_pause(30000), 0, 5400);
    others[0]->is_loading = false;
    assert_in_range(longest_pause(30000), 0, 100);
    assert_all_is_well();
}

static void a_busy_active_server_excludes_no_replica(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    const uint64_t revision = active->helper->sync->record.revision;

    silence_server(active, 0, true, 8000);
    assert_all_is_well();
    assert_int_equal(active->helper->sync->record.revision, revision);
}

/* The replica's daemon cannot store its own removal, and its host is not fenced. */
static void an_uncommitted_removal_holds_clients(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    others[0]->managed.is_left_alone = true;
    kill_helper(others[0]);
    assert_in_range(longest_pause(5000), 0, 100);
    kill_server(others[0], 0);
    assert_false(acknowledges_within(20000));
    assert_reports(active, "state", "\"blocked\"");
    assert_reports(active, "reason", "\"removal\"");
    assert_reports(active, "blocked-by", "[\"node2\"]");
    others[0]->managed.is_left_alone = false;
    assert_all_is_well();
}

/* The active node's daemon is away for longer than an ordinary stop waits. */
static void a_replica_stops_while_the_active_daemon_is_dead(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    active->managed.is_left_alone = true;
    kill_helper(active);
    others[0]->managed.is_standby = true;
    pass(9000);
    begin_helper(active);
    pass(3000);
    assert_true(acknowledges_within(200));
    assert_null(others[0]->helper);
    active->managed.is_left_alone = others[0]->managed.is_standby = false;
    assert_all_is_well();
}

static void a_power_loss_right_after_the_last_removal_loses_nothing(void **state)
{
    (void)state;
    start_in(STRICTLY_SYNCHRONOUS, 2);
    others[0]->is_loading = true;
    kill_server(others[0], 0);
    pass(300);
    assert_false(ovnha_repl_is_current(&active->helper->sync->record, others[0]->name));
    accept_all_losses(); /* those of the asynchronous database */
    lose_power(active);
    others[0]->is_loading = false;
    pass(SETTLE_MS);
    power_on(active);
    assert_all_is_well();
}

static void strict_mode_keeps_the_last_replica_if_the_flush_fails(void **state)
{
    (void)state;
    for (int hangs = 0; hangs < 2; hangs++) {
        start_in(STRICTLY_SYNCHRONOUS, 2);
        active->managed.is_left_alone = true;
        active->cannot_flush = true;
        active->task_ms = hangs ? 10000 : 0;
        others[0]->is_refused[0] = true;
        pass(13000);
        assert_true(is_in_sync(active, others[0]));
        assert_false(accepts_writes(active));
        active->managed.is_left_alone = active->cannot_flush = false;
        active->task_ms = 0;
        others[0]->is_refused[0] = false;
        assert_all_is_well();
    }
}

static void writes_continue_after_a_flush_that_hangs(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    active->task_ms = 10000;
    stall_replicas(true);
    pass(6000);
    assert_reports(active, "reason", "\"disk\"");
    assert_in_range(longest_pause(10000), 3900, 4400);
    active->task_ms = 0;
    stall_replicas(false);
    assert_all_is_well();
}

/* The new daemon cannot identify the last replica's session, which still confirms. */
static void an_adopted_gate_holds_clients_during_the_flush(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    others[1]->is_stuck = true;
    pass(3000);
    others[0]->managed.is_left_alone = true;
    active->task_ms = 1000;
    kill_helper(active);
    kill_helper(others[0]);
    begin_helper(active);
    for (int ms = 0; ms < 20000 && !active->flushed_at; ms++) {
        pass(1);
    }
    assert_true(active->flushed_at);
    assert_false(acknowledges_within(900));
    active->task_ms = 0;
    others[0]->managed.is_left_alone = others[1]->is_stuck = false;
    assert_all_is_well();
}

static void a_slow_replica_returns_when_it_is_the_last_one(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    others[0]->confirm_ms = 800;
    pass(10000);
    assert_false(is_in_sync(active, others[0]));
    others[1]->managed.is_standby = true;
    pass(10000);
    assert_true(is_in_sync(active, others[0]));
    others[0]->confirm_ms = 0;
    others[1]->managed.is_standby = false;
    assert_all_is_well();
}

static void a_replica_that_is_always_slow_is_excluded(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    others[0]->confirm_ms = 800;
    pass(10000);
    assert_false(is_in_sync(active, others[0]));
    assert_in_range(longest_pause(60000), 0, 100);
    others[0]->confirm_ms = 0;
    assert_all_is_well();
}

/* Returns whether Pacemaker has stopped the replica. */
static bool stall_an_unwritable_replica(size_t n)
{
    char path[128];

    start_in(SYNCHRONOUS, n);
    const pid_t pid = others[0]->pid[0];

    snprintf(path, sizeof path, "%s/lib/ovndb/record.json.new", others[0]->directory);
    assert_int_equal(mkdir(path, 0700), 0);
    others[0]->is_stuck = true;
    pass(30000);
    assert_in_range(longest_pause(30000), 0, 100);
    others[0]->is_stuck = false;
    pass(30000);
    assert_false(is_in_sync(active, others[0]));
    const bool was_stopped = others[0]->pid[0] != pid;

    assert_int_equal(rmdir(path), 0);
    assert_all_is_well();
    return was_stopped;
}

static void a_replica_that_cannot_store_its_removal_keeps_running(void **state)
{
    (void)state;
    assert_false(stall_an_unwritable_replica(2));
    assert_false(stall_an_unwritable_replica(3));
}

static void an_isolated_active_acknowledges_nothing(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    is_in_maintenance = true;
    has_fencing = false;
    pass(SETTLE_MS);
    cut_off(active);
    assert_false(acknowledges_within(30000));
    assert_true(accepts_writes(active));
    heal();
    is_in_maintenance = false;
    assert_all_is_well();
}

static void strict_mode_holds_clients_until_it_is_turned_off(void **state)
{
    (void)state;
    start_in(STRICTLY_SYNCHRONOUS, 2);
    others[0]->managed.is_standby = true;
    pass(5000);
    assert_false(acknowledges_within(20000));
    assert_reports(active, "state", "\"blocked\"");
    assert_reports(active, "reason", "\"strict\"");
    set_synchronous_mode(SYNCHRONOUS);
    kill_helper(active);
    begin_helper(active);
    assert_true(acknowledges_within(200));
    others[0]->managed.is_standby = false;
    assert_all_is_well();
}

/*
 * The gate and the daemon.
 */

static void a_new_daemon_adopts_the_gate_without_a_pause(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    const pid_t pid = active->gate[0].pid;

    kill_helper(active);
    assert_in_range(longest_pause(1000), 0, 100);
    if (!active->helper) {
        begin_helper(active);
    }
    for (int ms = 0; ms < 3000; ms++) {
        pass(1);
        assert_true(active->gate[0].is_open);
        assert_true(active->gate[0].awaited[0] && active->gate[0].awaited[1]);
    }
    assert_int_equal(active->gate[0].pid, pid);
    assert_all_is_well();
}

/* `event` ends the sessions of both replicas, and only the second one can return. */
static void assert_one_replica_releases_clients(void (*event)(struct host *active))
{
    static const enum synchronous_mode modes[] = {SYNCHRONOUS, STRICTLY_SYNCHRONOUS};

    for (size_t i = 0; i < sizeof modes / sizeof modes[0]; i++) {
        start_in(modes[i], 3);
        others[0]->managed.is_banned = true;
        event(active);
        others[0]->is_refused[0] = true;
        assert_in_range(longest_pause(8000), 0, 2000);
        others[0]->is_refused[0] = others[1]->is_refused[1] = false;
        for (size_t h = 0; h < n_hosts; h++) {
            hosts[h].managed.is_banned = false;
        }
        assert_all_is_well();
    }
}

static void crash_northbound(struct host *host)
{
    kill_server(host, 0);
}

/* The second replica confirms Northbound, but cannot get in sync. */
static void crash_without_southbound(struct host *host)
{
    kill_server(host, 0);
    others[1]->is_refused[1] = true;
}

static void begin_switchover(struct host *host)
{
    host->managed.is_banned = true;
    while (accepts_writes(host)) {
        pass(1);
    }
}

static void interrupt_sessions_without_daemon(struct host *host)
{
    kill_helper(host);
    others[0]->is_refused[0] = others[1]->is_refused[0] = true;
    pass(100);
    others[1]->is_refused[0] = false;
    begin_helper(host);
}

static void one_replica_releases_clients_after_a_crash(void **state)
{
    (void)state;
    assert_one_replica_releases_clients(crash_northbound);
}

static void one_replica_releases_clients_without_southbound(void **state)
{
    (void)state;
    assert_one_replica_releases_clients(crash_without_southbound);
}

static void one_replica_releases_clients_after_a_switchover(void **state)
{
    (void)state;
    assert_one_replica_releases_clients(begin_switchover);
}

static void one_replica_releases_the_clients_of_a_new_gate(void **state)
{
    (void)state;
    assert_one_replica_releases_clients(kill_gates);
}

static void one_replica_releases_the_clients_of_an_adopted_gate(void **state)
{
    (void)state;
    assert_one_replica_releases_clients(interrupt_sessions_without_daemon);
}

static void a_dead_or_hung_gate_is_restarted(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    kill_gates(active);
    assert_in_range(longest_pause(5000), 0, 300);
    assert_serves_again(active);
    active->gate[0].is_hung = true;
    assert_in_range(longest_pause(10000), 2800, 3600);
    assert_serves_again(active);
}

static void a_gate_that_cannot_start_moves_the_role(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    active->cannot_start_gate = true;
    kill_gates(active);
    pass(3000);
    assert_false(accepts_writes(active));
    assert_true(is_in_sync(active, others[0]) && is_in_sync(active, others[1]));
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* The host is lost before or after the periodic check has found the obstacle. */
static void assert_reports_obstacle(struct host *host)
{
    json_t *status = ask_helper(host, "ovnha/status", "");
    const char *obstacle = "";

    json_unpack(status, "{s:{s:{s:{s:s}}}}", "nodes", host->name, "synchronous",
                "obstacle", &obstacle);
    assert_string_equal(obstacle, "the port is in use");
    json_decref(status);
}

static void a_replica_whose_gate_cannot_start_is_passed_over(void **state)
{
    (void)state;
    for (int k = 0; k < 4; k++) {
        start_in(SYNCHRONOUS, 3);
        others[k % 2]->obstacle = "the port is in use";
        others[k % 2]->cannot_start_gate = true;
        pass(k < 2 ? 0 : 7000);
        power_off(active);
        pass(SETTLE_MS);
        assert_ptr_equal(the_active(), others[1 - k % 2]);
        assert_true(acknowledges_within(200));
        assert_reports_obstacle(others[k % 2]);
        others[k % 2]->obstacle = NULL;
        power_on(active);
        assert_all_is_well();
    }
}

static void an_incomplete_check_keeps_the_previous_result(void **state)
{
    (void)state;
    for (int k = 0; k < 2; k++) {
        start_in(SYNCHRONOUS, 3);
        others[k]->obstacle = "the port is in use";
        pass(7000);
        others[0]->cannot_check_gate = others[1]->cannot_check_gate = true;
        pass(7000);
        assert_reports_obstacle(others[k]);
        power_off(active);
        pass(SETTLE_MS);
        assert_ptr_equal(the_active(), others[1 - k]);
    }
}

static void a_server_is_not_restarted_if_its_gate_cannot_start(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    active->obstacle = "the key does not match";
    active->cannot_start_gate = true;
    kill_server(active, 0);
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), active);
    active->obstacle = NULL;
    assert_all_is_well();
}

static void role_changes_pause_clients_briefly(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    for (size_t i = 0; i < DATABASES; i++) {
        kill_server(active, i);
        assert_in_range(longest_pause(5000), 0, 400);
        assert_serves_again(active);
    }
    active->managed.is_banned = true;
    assert_in_range(longest_pause(5000), 0, 1000);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

static void a_restore_keeps_the_gate(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    const pid_t pid = active->gate[0].pid;
    const uint64_t counter = active->helper->sync->record.generation.counter;

    json_decref(ask_helper(active, "ovnha/renew", ""));
    json_decref(ask_helper(active, "ovnha/renew-open", ""));
    assert_int_equal(active->helper->sync->record.generation.counter, counter + 1);
    assert_in_range(longest_pause(5000), 0, 100);
    assert_all_is_well();
    assert_int_equal(active->gate[0].pid, pid);
}

static void a_gate_without_a_server_is_stopped(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    is_in_maintenance = true;
    pass(SETTLE_MS);
    kill_server(active, 0);
    pass(2000);
    assert_int_equal(active->gate[0].pid, 0);
    assert_true(is_in_sync(active, others[0]) && is_in_sync(active, others[1]));
    is_in_maintenance = false;
    assert_all_is_well();
}

static void a_bypass_is_reported(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    pass(WRITTEN_MS);
    assert_shows(active, "synchronous", "synchronous");
    active->bypass = "ptcp:6999";
    pass(WRITTEN_MS);
    assert_shows(active, "synchronous", "bypassed");
    assert_reports(active, "probe", "absent");
}

static void a_failed_probe_is_reported(void **state)
{
    (void)state;
    end_hosts();
    begin(3, 1);
    set_synchronous_mode(SYNCHRONOUS);
    hosts[1].probe_violation = "wrong order";
    hosts[2].probe_error = "timed out";
    active = start(others);
    pass(10000);
    assert_reports(&hosts[0], "probe", "absent");
    assert_reports(&hosts[1], "probe", "\"wrong order\"");
    assert_reports(&hosts[2], "probe", "absent");
    pass(130000);
    assert_reports(&hosts[2], "probe", "\"timed out\"");
    hosts[2].probe_error = NULL;
    pass(70000);
    assert_reports(&hosts[2], "probe", "absent");
}

/*
 * A replica that is not ready.
 */

/* As in a compaction.  The delays vary the phase of the daemons' timers. */
static void a_replica_that_does_other_work_leaves_and_returns(void **)
{
    start_in(SYNCHRONOUS, 2);
    for (int round = 0; round < 5; round++) {
        pass(1000 + 170 * round);
        silence_server(others[0], round % DATABASES, true, 8000);
        assert_in_range(longest_pause(7000), 250, 900);
        assert_false(is_in_sync(active, others[0]));
        assert_in_range(longest_pause(3000), 0, 100);
        assert_true(is_in_sync(active, others[0]));
    }
    assert_reports(active, "exclusions", "0");
    assert_all_is_well();
}

static void a_replica_that_has_left_for_other_work_is_not_promoted(void **)
{
    start_in(SYNCHRONOUS, 2);
    silence_server(others[0], 1, true, 3000);
    pass(2000);
    power_off(active);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(active);
    assert_all_is_well();
}

static void assert_stays_while_silent(bool is_busy)
{
    put_off_monitors();
    silence_server(others[0], 1, is_busy, 4000);
    for (int passed = 0; passed < 6000; passed += STEP_MS) {
        pass(STEP_MS);
        assert_true(is_in_sync(active, others[0]));
    }
    assert_all_is_well();
}

static void a_replica_that_applies_a_large_update_stays(void **)
{
    start_in(SYNCHRONOUS, 2);
    others[0]->update_bytes = 20'000'000;
    assert_stays_while_silent(true);
}

static void a_replica_that_is_only_stopped_stays(void **)
{
    start_in(SYNCHRONOUS, 2);
    assert_stays_while_silent(false);
}

static void a_busy_replica_stays_in_strict_mode(void **)
{
    start_in(STRICTLY_SYNCHRONOUS, 2);
    assert_stays_while_silent(true);
}

static void a_busy_replica_stays_while_no_client_writes(void **)
{
    start_in(SYNCHRONOUS, 2);
    clients_rest = true;
    pass(1000);
    silence_server(others[0], 1, true, 4000);
    pass(3000);
    assert_true(is_in_sync(active, others[0]));
    clients_rest = false;
    assert_all_is_well();
}

static int pause_of_switchover(uint64_t bytes)
{
    start_in(SYNCHRONOUS, 2);
    database_bytes = bytes;
    active->is_refused[1] = true;
    active->managed.is_banned = true;
    const int pause = longest_pause(4000);

    active->is_refused[1] = active->managed.is_banned = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[0]);
    return pause;
}

/* The former active node does not return to the gate of Southbound for a while. */
static void clients_do_not_wait_for_a_large_resume(void **)
{
    assert_in_range(pause_of_switchover(20'000'000), 2500, 4000);
    assert_in_range(pause_of_switchover(80'000'000), 0, 1500); /* one heartbeat */
}

static void a_returning_replica_joins_when_its_northd_has_loaded(void **)
{
    start_in(SYNCHRONOUS, 2);
    database_bytes = 20'000'000;
    power_off(others[0]);
    pass(SETTLE_MS);
    others[0]->download_ms = 4000;
    power_on(others[0]);
    assert_in_range(longest_pause(20000), 0, 100);
    assert_true(is_in_sync(active, others[0]));
    assert_all_is_well();
}

static const struct CMUnitTest stories[] = {
    STORY(a_stall_before_a_host_loss_loses_nothing_acknowledged),
    STORY(a_stalled_replica_is_excluded_and_returns),
    STORY(clients_wait_max_lag_for_the_last_replica),
    STORY(a_replica_that_does_other_work_leaves_and_returns),
    STORY(a_replica_that_has_left_for_other_work_is_not_promoted),
    STORY(a_replica_that_applies_a_large_update_stays),
    STORY(a_replica_that_is_only_stopped_stays),
    STORY(a_busy_replica_stays_in_strict_mode),
    STORY(a_busy_replica_stays_while_no_client_writes),
    STORY(clients_do_not_wait_for_a_large_resume),
    STORY(a_returning_replica_joins_when_its_northd_has_loaded),
    STORY(a_node_with_a_new_disk_does_not_await_itself),
    STORY(a_crashed_replica_stalls_clients_for_at_most_max_lag),
    STORY(a_busy_active_server_excludes_no_replica),
    STORY(an_uncommitted_removal_holds_clients),
    STORY(a_replica_stops_while_the_active_daemon_is_dead),
    STORY_IN(NONDURABLE, a_power_loss_right_after_the_last_removal_loses_nothing),
    STORY_IN(NONDURABLE, strict_mode_keeps_the_last_replica_if_the_flush_fails),
    STORY_IN(NONDURABLE, writes_continue_after_a_flush_that_hangs),
    STORY_IN(NONDURABLE, an_adopted_gate_holds_clients_during_the_flush),
    STORY(a_slow_replica_returns_when_it_is_the_last_one),
    STORY(a_replica_that_is_always_slow_is_excluded),
    STORY(a_replica_that_cannot_store_its_removal_keeps_running),
    STORY(an_isolated_active_acknowledges_nothing),
    STORY(strict_mode_holds_clients_until_it_is_turned_off),
    STORY(a_new_daemon_adopts_the_gate_without_a_pause),
    STORY(one_replica_releases_clients_after_a_crash),
    STORY_IN(NORTHBOUND_ONLY, one_replica_releases_clients_without_southbound),
    STORY(one_replica_releases_clients_after_a_switchover),
    STORY(one_replica_releases_the_clients_of_a_new_gate),
    STORY(one_replica_releases_the_clients_of_an_adopted_gate),
    STORY(a_dead_or_hung_gate_is_restarted),
    STORY(a_gate_that_cannot_start_moves_the_role),
    STORY_IN(NONDURABLE, a_replica_whose_gate_cannot_start_is_passed_over),
    STORY_IN(NONDURABLE, an_incomplete_check_keeps_the_previous_result),
    STORY_IN(NONDURABLE, a_server_is_not_restarted_if_its_gate_cannot_start),
    STORY_IN(NONDURABLE, role_changes_pause_clients_briefly),
    STORY_IN(NONDURABLE, a_restore_keeps_the_gate),
    STORY_IN(NONDURABLE, a_gate_without_a_server_is_stopped),
    STORY_IN(NONDURABLE, a_bypass_is_reported),
    STORY_IN(NONDURABLE, a_failed_probe_is_reported),
};

const struct stories synchronous_stories = {stories, sizeof stories / sizeof stories[0]};

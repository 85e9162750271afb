/* SPDX-License-Identifier: Apache-2.0 */
/* Servers that die, lag, or cannot write; and helpers that die. */
#include "stories.h"

#include <stdlib.h>

static void a_dead_server_is_started_again_in_place(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_server(active, 0);
    assert_serves_again(active);
    kill_server(active, 1);
    kill_server(active, 0);
    assert_serves_again(active);
}

/* Clients wait for it. */
static void at_once(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < DATABASES; i++) {
        kill_server(active, i);
        pass(200);
        assert_ptr_equal(the_active(), active);
        pass(5000);
    }
}

/* The role moves if a server crashes repeatedly. */
static void a_server_that_keeps_dying_moves_the_role(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (int i = 0; i < 20 && promoted_host() == active; i++) {
        kill_server(active, 0);
        pass(2000);
    }
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* The demote waits until it has been started again, and hands over. */
static void a_server_that_dies_in_a_move_costs_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.is_banned = true;
    while (!active->managed.calling) {
        pass(1);
    }
    kill_server(active, 0);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

static void a_killed_helper_is_replaced(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned role_changes = active->managed.role_changes;

    (void)state;
    kill_helper(active);
    kill_helper(others[0]);
    assert_all_is_well();
    assert_int_equal(active->managed.role_changes, role_changes);
}

static void a_full_disk_moves_the_role(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->has_full_disk = true;
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), active);
    active->has_full_disk = false;
    assert_all_is_well();
}

/* Its connection stands, and brings nothing any more. */
static void a_replica_that_lags_is_struck_out(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->is_stuck = true;
    pass(SETTLE_MS);
    assert_false(is_in_sync(active, others[0]));
    others[0]->is_stuck = false;
    assert_all_is_well();
}

/* With a large transaction, perhaps: no other one is quicker. */
static void a_busy_server_keeps_the_role(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned role_changes = active->managed.role_changes;

    (void)state;
    silence_server(active, 1, true, 30000);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_int_equal(active->managed.role_changes, role_changes);
}

static void one_that_hangs_is_replaced(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_server(active, 0, false, 600000);
    assert_all_is_well();
}

/* It is handed over when it answers again. */
static void a_busy_server_is_moved_whole(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_server(active, 0, true, 5000);
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

#define LARGE 1000000000 /* bytes: to load them takes longer than a move */

static void a_large_database_moves_the_role(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    database_bytes = LARGE;
    kill_server(active, 0);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* No daemon has noticed the stall yet, so both replicas are still in sync. */
static void a_large_crash_loses_nothing_during_a_stall(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    database_bytes = LARGE;
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(2000);
    kill_server(active, 0);
    pass(500);
    others[0]->is_stuck = others[1]->is_stuck = false;
    assert_all_is_well();
    assert_int_equal(age_of_loss(the_active(), ovnha_now()), 0);
}

static void a_crash_is_recovered_in_place_if_all_replicas_are_banned(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    database_bytes = LARGE;
    others[0]->managed.is_banned = others[1]->managed.is_banned = true;
    pass(SETTLE_MS);
    kill_server(active, 0);
    assert_serves_again(active);
}

static void unless_nobody_else_has_everything(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    database_bytes = LARGE;
    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(20000);
    kill_server(active, 0);
    others[0]->is_stuck = others[1]->is_stuck = false;
    assert_serves_again(active);
}

static void in_maintenance_the_dead_stay_dead(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    pass(SETTLE_MS);
    kill_server(active, 0);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    is_in_maintenance = false;
    assert_all_is_well();
}

/* What it was to do is tried again. */
static void a_worker_that_crashes_costs_no_active(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->loses_worker = others[1]->loses_worker = true;
    power_off(active);
    assert_all_is_well();
    the_active()->loses_worker = true;
    kill_server(the_active(), 0);
    assert_all_is_well();
}

/* It is attached, and has not read everything yet. */
static void nor_one_that_still_loads(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    database_bytes = LARGE;
    others[0]->managed.is_standby = others[1]->managed.is_standby = true;
    pass(SETTLE_MS);
    others[0]->is_stuck = others[1]->is_stuck = true;
    others[0]->managed.is_standby = others[1]->managed.is_standby = false;
    pass(2000);
    kill_server(active, 0);
    others[0]->is_stuck = others[1]->is_stuck = false;
    assert_serves_again(active);
}

/* Silence means nothing before the others had time to speak. */
static void a_new_helper_strikes_nobody_out(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_helper(active);
    active->managed.monitor_at = ovnha_now();
    for (int i = 0; i < 5000; i++) {
        pass(1);
        assert_true(!active->helper || active->helper->sync->record.in_sync.n == n_hosts);
    }
    assert_non_null(active->helper);
}

/* By what it hears at first, it would refuse. */
static void also_in_the_midst_of_a_promotion(void **state)
{
    struct host *others[2], *active = start(others), *next;

    (void)state;
    power_off(active);
    while (!others[0]->managed.calling && !others[1]->managed.calling) {
        pass(1);
    }
    next = others[0]->managed.calling ? others[0] : others[1];
    kill_helper(next);
    pass(2000);
    assert_ptr_equal(the_active(), next);
    assert_int_equal(next->managed.role_changes, 1);
}

/* It was stopped in maintenance, with its attributes. */
static void a_new_pacemaker_finds_all_as_it_was(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    restart_pacemaker();
    pass(1000);
    is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_int_equal(active->managed.role_changes, 0);
}

/* Operations would start another one, and two would write one record. */
static void a_helper_that_nobody_can_reach_ends(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned life = active->life;

    (void)state;
    active->has_lost_socket = true;
    pass(2000);
    assert_int_equal(active->life, life + 1);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* One of them may be seen to say nothing before it is gone. */
static void two_servers_that_die_at_once_are_started_again(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_server(active, 1, false, SETTLE_MS);
    kill_server(active, 0);
    pass(300);
    kill_server(active, 1);
    assert_serves_again(active);
}

static void a_replica_that_says_nothing_is_struck_out(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_server(others[0], 0, true, 20000);
    pass(15000);
    assert_false(is_in_sync(active, others[0]));
    assert_all_is_well();
}

/* What it has begun is undone, and it goes on when it is back. */
static void cut_off_in_the_midst_of_a_restart(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    kill_server(active, 0);
    while (!active->helper->sync->record.attempt_node[0]) {
        pass(1);
    }
    cut_off(active);
    pass(SETTLE_MS);
    heal();
    assert_all_is_well();
}

/* It is writable already when nobody is left who could keep its record. */
static void also_by_two_helpers_that_die(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_server(active, 0);
    put_off_monitors();
    while (!active->world.server[0].active) {
        pass(1);
    }
    kill_helper(others[0]);
    kill_helper(others[1]);
    pass(7000);
    assert_int_not_equal(active->managed.role, ROLE_PROMOTED);
    assert_all_is_well();
}

static void a_host_that_can_start_no_process_goes_on_later(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->lacks_processes = others[0]->lacks_processes = true;
    kill_server(active, 0);
    pass(20000);
    active->lacks_processes = others[0]->lacks_processes = false;
    assert_all_is_well();
}

/* Corosync has gone over to the second link by itself. */
static void replicas_go_over_to_another_link(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    put_off_monitors();
    has_lost_link = true;
    pass(8000);
    assert_true(is_in_sync(active, others[0]));
    assert_true(is_in_sync(active, others[1]));
    assert_all_is_well();
}

/* With what still fits in. */
static void unless_nobody_else_can_write_either(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->has_full_disk = active->has_full_disk = true;
    others[1]->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), active);
    others[1]->managed.is_banned = false;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
}

#define LOADED_LATER 10000000 /* bytes: clients would notice */

/* Replicas that are attached and not in sync yet; or all that are attached. */
static size_t count_loading(const struct host *active)
{
    size_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n +=
            hosts[i].world.server[0].linked && !(active && is_in_sync(active, &hosts[i]));
    }
    return n;
}

/* It has the marker of its generation, and looks as good as the others. */
static void a_restored_file_is_not_promoted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    restore_files(active);
    power_on(active);
    pass(5000);
    assert_false(somebody_serves());
    power_on_all();
    assert_all_is_well();
    assert_false(active->has_other_files);
}

/* An idle daemon keeps the marks for some turns, but only of an unchanged file. */
static void an_idle_active_reads_changed_marks_in_one_turn(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    pass(30000);
    for (int i = 0; i < 30; i++) {
        json_t *parent = json_sprintf("%d", i);

        /* Replicas would react to a change of the other marks, and wake the active. */
        json_object_set_new(active->copy[0].keys, "ovnha-ovndb-parent", parent);
        active->copy[0].version += 100000;
        pass(1000);
        assert_string_equal(active->helper->instance->marks[0].parent,
                            json_string_value(parent));
    }
}

/* Until another one serves, and the others have still to load. */
static void move_large(struct host *active)
{
    database_bytes = LOADED_LATER;
    active->managed.is_banned = true;
    while (!somebody_serves() || the_active() == active) {
        pass(10);
    }
}

/* After the clients, and one after the other. */
static void large_databases_are_loaded_in_turn(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    move_large(active);
    for (int i = 0; i < 900; i++) {
        pass(1);
        assert_int_equal(count_loading(NULL), 0);
    }
    for (int i = 0; i < 3000; i++) {
        pass(1);
        assert_in_range(count_loading(the_active()), 0, 1);
    }
    assert_all_is_well();
}

/* It has waited for its turn to load when it was promoted itself. */
static void one_that_is_promoted_loads_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    move_large(active);
    pass(200);
    active->managed.is_banned = false;
    the_active()->managed.is_banned = true;
    assert_all_is_well();
}

/* Nor is one waited for that does not get on. */
static void unless_one_hangs(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    move_large(active);
    active->is_stuck = others[0]->is_stuck = others[1]->is_stuck = true;
    pass(10000);
    assert_int_equal(count_loading(NULL), 2);
    active->is_stuck = others[0]->is_stuck = others[1]->is_stuck = false;
    assert_all_is_well();
}

/* Somebody has ended the program that was to stop the active. */
static void what_a_stop_has_left_is_put_right(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    json_decref(ask_helper(active, "ovnha/let-go", ""));
    active->world.server[0].clients = false;
    pass(15000);
    assert_ptr_equal(the_active(), active);
    assert_all_is_well();
}

/* A person wants to know how the replica is, and Pacemaker's monitor waits for a server
 * that is busy. */
static void a_monitor_waits_for_no_other(void **state)
{
    struct host *others[2];
    json_t *asked, *answer;

    (void)state;
    (void)start(others);
    silence_server(others[0], 0, true, SETTLE_MS);
    while (others[0]->helper->pacemaker->job.kind != RESIDENT_OPERATION) {
        pass(10);
    }
    asked =
        json_pack("{s:s,s:I,s:O}", "action", "monitor", "deadline",
                  (json_int_t)ovnha_now() + 3000, "environment", others[0]->environment);
    char *text = json_dumps(asked, 0);

    answer = ask_helper(others[0], "ovnha/operate", text);
    assert_int_equal(json_integer_value(json_object_get(answer, "code")),
                     OVNHA_OCF_SUCCESS);
    assert_int_equal(others[0]->helper->pacemaker->job.kind, RESIDENT_OPERATION);
    free(text);
    json_decref(answer);
    json_decref(asked);
    assert_all_is_well();
}

static const struct CMUnitTest stories[] = {
    STORY(a_dead_server_is_started_again_in_place),
    STORY(at_once),
    STORY(a_server_that_keeps_dying_moves_the_role),
    STORY(a_server_that_dies_in_a_move_costs_nothing),
    STORY(a_killed_helper_is_replaced),
    STORY(a_full_disk_moves_the_role),
    STORY(a_replica_that_lags_is_struck_out),
    STORY(a_busy_server_keeps_the_role),
    STORY(one_that_hangs_is_replaced),
    STORY(a_busy_server_is_moved_whole),
    STORY(a_large_database_moves_the_role),
    STORY_IN(ASYNC, a_large_crash_loses_nothing_during_a_stall),
    STORY(a_crash_is_recovered_in_place_if_all_replicas_are_banned),
    STORY(unless_nobody_else_has_everything),
    STORY(in_maintenance_the_dead_stay_dead),
    STORY(a_worker_that_crashes_costs_no_active),
    STORY(nor_one_that_still_loads),
    STORY(a_new_helper_strikes_nobody_out),
    STORY(also_in_the_midst_of_a_promotion),
    STORY(a_new_pacemaker_finds_all_as_it_was),
    STORY(a_helper_that_nobody_can_reach_ends),
    STORY(two_servers_that_die_at_once_are_started_again),
    STORY(a_replica_that_says_nothing_is_struck_out),
    STORY(cut_off_in_the_midst_of_a_restart),
    STORY(also_by_two_helpers_that_die),
    STORY(a_host_that_can_start_no_process_goes_on_later),
    STORY(replicas_go_over_to_another_link),
    STORY(unless_nobody_else_can_write_either),
    STORY(a_restored_file_is_not_promoted),
    STORY_IN(ASYNC, an_idle_active_reads_changed_marks_in_one_turn),
    STORY_IN(ASYNC, large_databases_are_loaded_in_turn),
    STORY_IN(ASYNC, one_that_is_promoted_loads_nothing),
    STORY(unless_one_hangs),
    STORY(what_a_stop_has_left_is_put_right),
    STORY(a_monitor_waits_for_no_other),
};

const struct stories server_stories = {stories, sizeof stories / sizeof stories[0]};

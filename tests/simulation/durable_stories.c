/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios of durable mode, and of faults in the state and runtime directories.
 * promises.c checks each write that a client sees against the disks. */
#include "stories.h"

#include <errno.h>

#include "disks.h"

#define SLOW_FLUSH_MS 300 /* too short for an exclusion */

static struct host *active, *others[2];

static void start_durable(size_t n)
{
    end_hosts();
    begin(n, 1);
    active = start(others);
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

static void await_successor(void)
{
    for (int ms = 0; ms < SETTLE_MS; ms++) {
        if (somebody_serves() && the_active() != active) {
            return;
        }
        pass(1);
    }
    fail_msg("no other node serves");
}

/*
 * Power.
 */

static void a_power_loss_of_all_takes_back_only_unseen_writes(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        start_durable(n);
        for (size_t i = 0; i < n_hosts; i++) {
            hosts[i].database_flush_ms = SLOW_FLUSH_MS;
        }
        assert_true(acknowledges_within(3000));
        const int unseen = active->gate[0].n_held;
        const int newest = count_acknowledged() + unseen - 1;

        assert_true(unseen > 0 && active->copy[0].write[newest]);
        power_off_all();
        for (size_t i = 0; i < n_hosts; i++) {
            assert_false(hosts[i].copy[0].write[newest]);
            forgive_dropped_writes(&hosts[i]);
            assert_keeps_all(&hosts[i]);
            hosts[i].database_flush_ms = 0;
        }
        power_on_all();
        assert_all_is_well();
    }
}

/* The switchover proves that a replica has the last writes, but only in its memory. */
static void a_successor_shows_no_write_that_a_replica_has_not_flushed(void **state)
{
    (void)state;
    start_durable(3);
    struct host *slow = others[1];

    active->database_flush_ms = slow->database_flush_ms = 5000;
    pass(200);
    clients_rest = true; /* they only read, which waits for no confirmation */
    active->managed.is_banned = slow->managed.is_banned = true;
    await_successor();
    pass(1500);
    assert_true(is_in_sync(others[0], slow) || is_in_sync(others[0], active));
    power_off_all();
    active->database_flush_ms = slow->database_flush_ms = 0;
    power_on_all();
    assert_all_is_well();
}

/* The rename of the newest revision has not been flushed. */
static void a_power_loss_takes_back_no_revision(void **state)
{
    (void)state;
    start_durable(3);
    for (int round = 0; round < 3; round++) {
        active->managed.is_banned = true;
        await_successor();
        power_off_all();
        power_on_all();
        assert_all_is_well();
        active = the_active();
    }
}

/* As after an upgrade, whose old daemon has connected the server directly. */
static void a_replica_without_a_feeder_gets_one(void **state)
{
    (void)state;
    start_durable(2);
    others[0]->feeder[0].is_wanted = false;
    assert_all_is_well();
    assert_true(has_feeder(others[0], 0));
    assert_true(acknowledges_within(300));
}

/*
 * The state directory and the runtime directory.
 */

static void assert_two_go_on_without(struct host *faulty)
{
    const struct ovnha_repl_state stored = faulty->helper->sync->record;

    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[0]);
    assert_true(acknowledges_within(300));
    assert_true(!faulty->helper ||
                ovnha_repl_same(&faulty->helper->sync->record, &stored));
    restore_directories(faulty);
    assert_all_is_well();
}

static void a_replica_whose_state_directory_fails_is_passed_over(void **state)
{
    (void)state;
    start_durable(3);
    others[1]->state_directory.errnum = EIO;
    assert_two_go_on_without(others[1]);
}

static void a_replica_whose_state_directory_stalls_is_passed_over(void **state)
{
    (void)state;
    start_durable(3);
    others[1]->state_directory.is_stalled = true;
    assert_two_go_on_without(others[1]);
}

/* With another ID after its restart, it would have lost the state that only it has. */
static void a_voter_id_that_could_not_be_saved_survives_a_restart(void **state)
{
    static const struct directory_fault faults[] = {
        {.errnum = ENOSPC}, {.errnum = EIO}, {.is_stalled = true}};

    (void)state;
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        start_durable(2);
        struct host *successor = others[0];

        power_off(successor);
        replace_disk(successor);
        allow_older_record(successor);
        successor->state_directory = faults[i];
        power_on(successor);
        pass(5000);
        restore_directories(successor);
        assert_all_is_well();
        power_off(active);
        await_successor();
        pass(5000);
        power_off(successor);
        power_on_all();
        assert_all_is_well();
    }
}

static void a_replica_with_a_full_runtime_directory_is_passed_over(void **state)
{
    (void)state;
    start_durable(3);
    others[0]->runtime_directory.errnum = ENOSPC;
    pass(SETTLE_MS);
    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
    restore_directories(others[0]);
    assert_all_is_well();
}

static void a_gate_serves_while_its_daemon_waits_for_the_runtime_directory(void **state)
{
    (void)state;
    start_durable(2);
    must_serve = active;
    active->runtime_directory.is_stalled = true;
    pass(15000);
    assert_true(is_blocked(active));
    assert_true(acknowledges_within(300));
    restore_directories(active);
    assert_all_is_well();
}

/*
 * Crashes.
 */

/* The replica's first retry precedes the restart, and fails. */
static void a_feeder_returns_as_soon_as_the_new_gate_waits_for_it(void **state)
{
    (void)state;
    start_durable(2);
    const pid_t gate = active->gate[0].pid;

    others[0]->feeder[0].backs_off = true;
    kill_server(active, 0);
    for (int ms = 0; active->gate[0].pid == gate || !active->gate[0].pid; ms++) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(1);
    }
    assert_true(acknowledges_within(write_every_ms + 50));
}

static const struct CMUnitTest stories[] = {
    STORY(a_power_loss_of_all_takes_back_only_unseen_writes),
    STORY_IN(NORTHBOUND_ONLY, a_successor_shows_no_write_that_a_replica_has_not_flushed),
    STORY_IN(NORTHBOUND_ONLY, a_power_loss_takes_back_no_revision),
    STORY(a_replica_without_a_feeder_gets_one),
    STORY(a_replica_whose_state_directory_fails_is_passed_over),
    STORY(a_replica_whose_state_directory_stalls_is_passed_over),
    STORY(a_voter_id_that_could_not_be_saved_survives_a_restart),
    STORY(a_replica_with_a_full_runtime_directory_is_passed_over),
    STORY(a_gate_serves_while_its_daemon_waits_for_the_runtime_directory),
    STORY(a_feeder_returns_as_soon_as_the_new_gate_waits_for_it),
};

const struct stories durable_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* On two nodes, the survivor serves if it has every acknowledged write. */
#include "stories.h"

#define NB 0
#define SB 1

#define STEP_MS    50
#define MAX_LAG_MS INT64_C(5000)

static struct host *active, *replica;

static void start_in(enum synchronous_mode mode)
{
    struct host *others[2];

    end_hosts();
    begin(2, 1);
    set_synchronous_mode(mode);
    active = start(others);
    replica = others[0];
    put_off_monitors();
}

static void let_clients_rest(void)
{
    clients_rest = true;
    pass(4000);
}

static void assert_survivor_serves(bool serves)
{
    power_off(active);
    replica->is_refused[NB] = replica->is_refused[SB] = replica->is_stuck = false;
    replica->managed.is_banned = replica->managed.is_left_alone = false;
    replica->write_ms = 0;
    pass(SETTLE_MS);
    assert_int_equal(somebody_serves(), serves);
}

/* The time until the gate acknowledges another write. */
static int measure_pause(void)
{
    const int before = count_acknowledged();
    int ms = 0;

    for (; count_acknowledged() == before; ms += STEP_MS) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(STEP_MS);
    }
    return ms;
}

/*
 * Routine events.
 */

static void switch_over(void)
{
    struct host *const former = active;

    former->managed.is_banned = true;
    for (int ms = 0; !accepts_writes(replica); ms++) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(1);
    }
    former->managed.is_banned = false;
    active = replica;
    replica = former;
}

/* As after a parameter change, when Pacemaker has forgotten the promotion. */
static void promote_again(void)
{
    active->managed.is_banned = replica->managed.is_banned = true;
    pass(2000);
    active->managed.is_banned = false;
    for (int ms = 0; !accepts_writes(active); ms++) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(1);
    }
}

static void crash_northbound(void)
{
    kill_server(active, NB);
}

static void crash_southbound(void)
{
    kill_server(active, SB);
}

static void crash_gate(void)
{
    kill_gates(active);
}

static void crash_replica_server(void)
{
    kill_server(replica, NB);
}

static void crash_replica_daemon(void)
{
    kill_helper(replica);
    begin_helper(replica);
}

static void crash_active_daemon(void)
{
    kill_helper(active);
    begin_helper(active);
}

/* A new daemon finds the replica lagging. */
static void crash_server_and_daemons(void)
{
    crash_southbound();
    replica->is_refused[SB] = true;
    pass(3000);
    crash_active_daemon();
    crash_replica_daemon();
}

static void (*const events[])(void) = {
    switch_over,          promote_again,       crash_northbound,
    crash_southbound,     crash_gate,          crash_replica_server,
    crash_replica_daemon, crash_active_daemon, crash_server_and_daemons};

#define N_EVENTS (sizeof events / sizeof events[0])

/* The replica cannot return for several times max_lag. */
static void an_idle_site_survives_a_host_loss_after_any_event(void **state)
{
    (void)state;
    for (int mode = ASYNCHRONOUS; mode <= SYNCHRONOUS; mode++) {
        for (size_t e = 0; e < N_EVENTS; e++) {
            start_in((enum synchronous_mode)mode);
            let_clients_rest();
            events[e]();
            replica->is_refused[NB] = replica->is_refused[SB] = true;
            pass(4 * MAX_LAG_MS);
            assert_survivor_serves(true);
        }
    }
}

static void a_busy_site_survives_a_host_loss_after_any_event(void **state)
{
    (void)state;
    for (size_t e = 0; e < N_EVENTS; e++) {
        for (int ms = 10; ms < 2000; ms *= 10) {
            start_in(SYNCHRONOUS);
            events[e]();
            pass(ms);
            assert_survivor_serves(true);
        }
    }
}

/*
 * The wait for the replica.
 */

static void clients_do_not_wait_for_southbound(void **state)
{
    (void)state;
    for (int mode = SYNCHRONOUS; mode <= STRICTLY_SYNCHRONOUS; mode++) {
        start_in((enum synchronous_mode)mode);
        active->is_refused[SB] = true;
        switch_over();
        assert_in_range(measure_pause(), 0, 500);
        pass(4 * MAX_LAG_MS);
        assert_in_range(measure_pause(), 0, 200);
        assert_string_equal(ovnha_synchronous_attribute(active->helper), "synchronous");
        assert_true(ovnha_repl_is_lagging(&active->helper->sync->record, replica->name));
        assert_survivor_serves(true);
    }
}

static void a_lagging_replica_outranks_a_rebooted_active(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    replica->is_refused[SB] = true;
    pass(3 * MAX_LAG_MS);
    replica->managed.is_left_alone = true;
    lose_power(active);
    power_on(active);
    pass(10000);
    assert_false(somebody_serves());
    replica->is_refused[SB] = replica->managed.is_left_alone = false;
    accept_all_losses(); /* those of Southbound */
    assert_all_is_well();
    assert_ptr_equal(the_active(), replica);
}

static void the_first_write_waits_for_at_most_max_lag(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    let_clients_rest();
    replica->is_refused[NB] = true;
    crash_gate();
    pass(2 * MAX_LAG_MS);
    clients_rest = false;
    assert_in_range(measure_pause(), MAX_LAG_MS, MAX_LAG_MS + 600);
    assert_survivor_serves(false);
}

/* Reads do not wait, because the gate releases every epoch that has no client's write. */
static void an_idle_gate_releases_without_its_replica(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    let_clients_rest();
    replica->is_refused[NB] = true;
    crash_northbound();
    pass(2000);
    assert_int_equal(active->gate[0].released, active->copy[NB].version);
    assert_string_equal(ovnha_synchronous_attribute(active->helper), "synchronous");
    clients_rest = false;
    pass(2000);
    assert_true(active->gate[0].released < active->copy[NB].version);
}

/* In maintenance, nothing restarts the server. */
static void clients_do_not_wait_for_a_replica_that_stays_away(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    replica->is_in_maintenance = true;
    pass(10000);
    crash_replica_server();
    assert_in_range(measure_pause(), 0, 500);
}

/*
 * Removals.
 */

static void a_replica_with_a_stalled_disk_counts_as_removed(void **state)
{
    (void)state;
    for (int crashes = 0; crashes < 2; crashes++) {
        start_in(SYNCHRONOUS);
        replica->managed.is_left_alone = replica->is_stuck = true;
        replica->write_ms = 1000000;
        pass(200);
        assert_in_range(measure_pause(), MAX_LAG_MS - 400, MAX_LAG_MS + 600);
        assert_non_null(ovnha_sync_own_entry(replica->helper));
        if (crashes) {
            crash_replica_daemon();
        }
        pass(1000);
        assert_survivor_serves(false);
    }
}

/* The active node may have counted it as off meanwhile. */
static void a_new_membership_without_a_daemon_ends_the_standing(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    replica->managed.is_left_alone = true;
    kill_helper(replica);
    power_off(active);
    begin_helper(replica);
    pass(1000);
    assert_int_equal(ovnha_sync_standing(replica->helper), OVNHA_STANDING_INTACT);
}

/* Pacemaker may have found its instance stopped. */
static void new_servers_without_a_daemon_end_the_standing(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS);
    replica->managed.is_left_alone = true;
    kill_helper(replica);
    kill_server(replica, NB);
    kill_server(replica, SB);
    begin_helper(replica);
    pass(10);
    assert_int_equal(ovnha_sync_standing(replica->helper), OVNHA_STANDING_INTACT);
}

static const struct CMUnitTest stories[] = {
    STORY(an_idle_site_survives_a_host_loss_after_any_event),
    STORY(a_busy_site_survives_a_host_loss_after_any_event),
    STORY_IN(NONDURABLE, clients_do_not_wait_for_southbound),
    STORY_IN(NONDURABLE, a_lagging_replica_outranks_a_rebooted_active),
    STORY(the_first_write_waits_for_at_most_max_lag),
    STORY(an_idle_gate_releases_without_its_replica),
    STORY(clients_do_not_wait_for_a_replica_that_stays_away),
    STORY(a_replica_with_a_stalled_disk_counts_as_removed),
    STORY(a_new_membership_without_a_daemon_ends_the_standing),
    STORY(new_servers_without_a_daemon_end_the_standing),
};

const struct stories survivor_stories = {stories, sizeof stories / sizeof stories[0]};

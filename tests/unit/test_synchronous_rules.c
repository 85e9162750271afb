/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/protocol/gate_coverage.h"
#include "libovnha/rules/default_socket.h"
#include "libovnha/rules/gate_tasks.h"

static struct ovnha_gate_coverage_facts facts;
static struct ovnha_replica_coverage replicas[2];
static bool is_cut_off;
static struct ovnha_session_facts *const first = &facts.gate[0].session[0];
static struct ovnha_session_facts *const second = &facts.gate[0].session[1];

/* Two replicas are in sync and keep up. */
static int set_up(void **state)
{
    (void)state;
    facts = (struct ovnha_gate_coverage_facts){
        .now = 100000,
        .max_lag_ms = 5000,
        .is_serving = true,
        .n_in_sync = 3,
        .n_replicas = 2,
        .in_sync = {true, true},
        .is_returning = {true, true},
        .n_gates = 1,
        .gate = {{.has_status = true, .is_holding = true}}};
    *first = *second = (struct ovnha_session_facts){.is_open = true,
                                                    .awaited = true,
                                                    .caught_up = true,
                                                    .has_confirmed = true,
                                                    .is_ordered = true};
    memset(replicas, 0, sizeof replicas);
    is_cut_off = false;
    return 0;
}

/* Returns the coverage of the first replica. */
static enum ovnha_gate_coverage after(int ms)
{
    facts.assessed_at = facts.now;
    facts.now += ms;
    facts.heard_at = is_cut_off ? facts.heard_at : facts.now;
    ovnha_gate_coverage_update(&facts, replicas, 0);
    ovnha_gate_coverage_update(&facts, replicas, 1);
    return replicas[0].coverage;
}

static bool joins(bool is_unwritable)
{
    static const struct ovnha_partner peer = {
        .present = true, .attachment = "token", .confirmed = "token"};

    return ovnha_gate_coverage_joins(&replicas[0], first, &peer, is_unwritable,
                                     facts.now);
}

static void covered_needs_the_status_and_the_orders(void **state)
{
    (void)state;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    first->is_ordered = false;
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
}

static void a_late_replica_is_excluded_if_another_keeps_up(void **state)
{
    (void)state;
    first->late_ms = 699;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    first->late_ms = 700;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
}

static void the_last_replica_has_max_lag_and_stays_in_strict_mode(void **state)
{
    (void)state;
    facts.in_sync[1] = false;
    first->late_ms = 4999;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    first->late_ms = 5000;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
    facts.strict = true;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
}

static void a_large_resume_is_awaited_only_for_a_reason(void **)
{
    facts.in_sync[1] = false;
    facts.gate[0].file_bytes = 25'000'000;
    *first = (struct ovnha_session_facts){};
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED); /* a cable may be out */
    facts.is_heard[0] = true;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
    first->owes_only_flush = true; /* clients have only read */
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
    first->owes_only_flush = false;
    facts.strict = true;
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
}

static void a_node_that_has_just_lost_its_cable_awaits_a_large_resume(void **)
{
    facts.in_sync[1] = false;
    facts.gate[0].file_bytes = 25'000'000;
    *first = (struct ovnha_session_facts){};
    facts.is_heard[0] = is_cut_off = true;
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
    is_cut_off = false;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
}

/* A gate of 1.4.0 does not report the size. */
static void other_work_needs_the_size_of_the_updates(void **)
{
    facts.in_sync[1] = false;
    facts.is_heard[0] = true;
    first->late_ms = first->computed_ms = 1000;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    first->owed_bytes = 1'000'000;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    first->computed_ms = 1150;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
}

static void the_time_of_the_last_replica_begins_when_corosync_delivers(void **)
{
    facts.in_sync[1] = false;
    first->late_ms = 60000;
    for (int is_present = 0; is_present < 2; is_present++) {
        facts.is_present[0] = facts.is_present[1] = is_present;
        facts.silent_at = facts.now;
        assert_int_equal(after(4999), OVNHA_GATE_COVERED);
        assert_int_equal(after(1), OVNHA_GATE_STALLED);
    }
}

/* It passes before a heartbeat is overdue. */
static void a_short_max_lag_also_needs_a_sign_of_corosync(void **)
{
    facts.in_sync[1] = false;
    facts.max_lag_ms = 1000;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
    is_cut_off = true;
    first->late_ms = 1000;
    assert_int_equal(after(1100), OVNHA_GATE_COVERED);
    is_cut_off = false;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
}

static void a_replica_that_has_left_the_others_gets_no_more_time(void **)
{
    facts.in_sync[1] = false;
    facts.is_present[1] = true;
    facts.silent_at = facts.now;
    first->late_ms = 5000;
    assert_int_equal(after(1), OVNHA_GATE_STALLED);
}

static void a_lost_session_counts_only_while_this_node_serves(void **state)
{
    (void)state;
    *first = (struct ovnha_session_facts){.is_open = false};
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
    facts.is_serving = false;
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
}

static void lose_last_session(void)
{
    facts.in_sync[1] = false;
    *first = (struct ovnha_session_facts){.is_open = false};
}

/* The first client gives up before max_lag. */
static void clients_wait_max_lag_in_all_for_the_last_session(void **state)
{
    (void)state;
    lose_last_session();
    facts.gate[0].is_holding = false;
    assert_int_equal(after(60000), OVNHA_GATE_UNCOVERED);
    facts.gate[0].is_holding = true;
    assert_int_equal(after(10), OVNHA_GATE_UNCOVERED);
    facts.gate[0].is_holding = false;
    assert_int_equal(after(3000), OVNHA_GATE_UNCOVERED);
    facts.gate[0].is_holding = true;
    assert_int_equal(after(1999), OVNHA_GATE_UNCOVERED);
    assert_int_equal(after(1), OVNHA_GATE_STALLED);
    facts.strict = true;
    assert_int_equal(after(1), OVNHA_GATE_UNCOVERED);
}

static void a_replica_that_lacks_nothing_stays_even_if_it_does_not_return(void **state)
{
    (void)state;
    lose_last_session();
    facts.is_returning[0] = false;
    first->lacks_nothing = true;
    assert_int_equal(after(60000), OVNHA_GATE_UNCOVERED);
    first->lacks_nothing = false;
    assert_int_equal(after(10), OVNHA_GATE_STALLED);
}

static bool releases(void)
{
    return ovnha_gate_coverage_releases(&facts, &facts.gate[0]);
}

static void a_release_needs_every_replica_that_may_be_promoted(void **state)
{
    (void)state;
    first->lacks_nothing = true;
    assert_false(releases());
    second->lacks_nothing = true;
    assert_true(releases());
    facts.is_removing = true;
    assert_false(releases());
    facts.is_removing = facts.in_sync[1] = false;
    assert_false(releases()); /* a listed node has no entry here */
    facts.n_in_sync = 2;
    assert_false(releases()); /* the second one is joining */
    second->has_epoch = true;
    assert_true(releases());
    first->has_epoch = true;
    assert_false(releases());
}

static void a_slow_replica_is_excluded_unless_none_would_remain(void **state)
{
    (void)state;
    first->late_ms = 300;
    for (int i = 0; i < 11; i++) {
        assert_int_equal(after(60000), OVNHA_GATE_COVERED); /* each counts as 250 ms */
    }
    assert_int_equal(after(250), OVNHA_GATE_STALLED);
    assert_false(joins(false));
    facts.n_in_sync = 1;
    assert_int_equal(after(10), OVNHA_GATE_COVERED);
}

static void the_pause_doubles_until_it_is_forgiven(void **state)
{
    static const int pauses[] = {500, 1000, 2000, 4000, 8000, 16000, 16000, 500};

    (void)state;
    for (size_t i = 0; i < 8; i++) {
        first->late_ms = 1000;
        after(i == 7 ? 60000 : 10);
        first->late_ms = 0;
        after(pauses[i] - 1);
        assert_false(joins(false));
        after(1);
        assert_true(joins(false));
    }
    assert_false(joins(true));
}

static void the_flush_starts_once_the_gates_hold(void **state)
{
    struct ovnha_flush_facts flush = {.now = 5999, .since = 1000};

    (void)state;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_WAIT);
    flush.all_gates_hold = true;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_START);
    flush.is_running = true;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_WAIT);
    flush.now++;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_REMOVE_UNFLUSHED);
    flush.is_done = true;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_REMOVE);
}

static void a_failed_flush_ends_the_service_only_if_strict_and_managed(void **state)
{
    struct ovnha_flush_facts flush = {.has_failed = true, .strict = true};

    (void)state;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_REMOVE_UNFLUSHED);
    flush.is_managed = true;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_KEEP_REPLICA);
    flush.strict = false;
    assert_int_equal(ovnha_flush_decide(&flush), OVNHA_FLUSH_REMOVE_UNFLUSHED);
}

#define EXPECT_SOCKET(ACTION, ...)                                                       \
    assert_int_equal(                                                                    \
        ovnha_default_socket_decide(&(struct ovnha_default_socket_facts){__VA_ARGS__}),  \
        OVNHA_DEFAULT_SOCKET_##ACTION)

static void the_default_socket_never_bypasses_a_gate(void **state)
{
    static const struct ovnha_server_facts replica = {
        .answered = true,
        .sync = {.state = OVNHA_SYNC_BACKUP, .link = OVNHA_LINK_REPLICATING}};
    static const struct ovnha_server_facts demoted = {
        .answered = true,
        .sync = {.state = OVNHA_SYNC_BACKUP, .link = OVNHA_LINK_CONNECTING}};
    static const struct ovnha_server_facts active = {.answered = true,
                                                     .sync.state = OVNHA_SYNC_ACTIVE};
    static const struct ovnha_server_facts silent = {
        .sync = {.state = OVNHA_SYNC_BACKUP, .link = OVNHA_LINK_REPLICATING}};

    (void)state;
    EXPECT_SOCKET(GIVE_TO_SERVER, .server = &active);
    EXPECT_SOCKET(GIVE_TO_SERVER, .server = &demoted);
    EXPECT_SOCKET(LEAVE, .has_gate = true, .server = &active);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .has_gate = true, .server = &replica);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .has_gate = true, .is_served = true,
                  .server = &active);
    EXPECT_SOCKET(GIVE_TO_SERVER, .synchronous = true, .server = &replica);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .is_served = true, .server = &replica);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .server = &demoted);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .server = &active);
    EXPECT_SOCKET(LEAVE, .synchronous = true, .server = &silent);
    EXPECT_SOCKET(TAKE_FROM_SERVER, .synchronous = true, .is_served = true,
                  .server = &demoted);
    EXPECT_SOCKET(TAKE_FROM_SERVER, .synchronous = true, .is_served = true,
                  .server = &active);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(covered_needs_the_status_and_the_orders, set_up),
        cmocka_unit_test_setup(a_late_replica_is_excluded_if_another_keeps_up, set_up),
        cmocka_unit_test_setup(the_last_replica_has_max_lag_and_stays_in_strict_mode,
                               set_up),
        cmocka_unit_test_setup(a_large_resume_is_awaited_only_for_a_reason, set_up),
        cmocka_unit_test_setup(a_node_that_has_just_lost_its_cable_awaits_a_large_resume,
                               set_up),
        cmocka_unit_test_setup(other_work_needs_the_size_of_the_updates, set_up),
        cmocka_unit_test_setup(the_time_of_the_last_replica_begins_when_corosync_delivers,
                               set_up),
        cmocka_unit_test_setup(a_replica_that_has_left_the_others_gets_no_more_time,
                               set_up),
        cmocka_unit_test_setup(a_short_max_lag_also_needs_a_sign_of_corosync, set_up),
        cmocka_unit_test_setup(a_lost_session_counts_only_while_this_node_serves, set_up),
        cmocka_unit_test_setup(clients_wait_max_lag_in_all_for_the_last_session, set_up),
        cmocka_unit_test_setup(
            a_replica_that_lacks_nothing_stays_even_if_it_does_not_return, set_up),
        cmocka_unit_test_setup(a_release_needs_every_replica_that_may_be_promoted,
                               set_up),
        cmocka_unit_test_setup(a_slow_replica_is_excluded_unless_none_would_remain,
                               set_up),
        cmocka_unit_test_setup(the_pause_doubles_until_it_is_forgiven, set_up),
        cmocka_unit_test(the_flush_starts_once_the_gates_hold),
        cmocka_unit_test(a_failed_flush_ends_the_service_only_if_strict_and_managed),
        cmocka_unit_test(the_default_socket_never_bypasses_a_gate),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios of a cable that flaps or loses packets, on three hosts and on two with a
 * witness.  Corosync survives each interruption, until the cable dies. */
#include "stories.h"

#include "agent/host/listeners/drop_table.h"
#include "tests/lib/mock.h"
#include "witness.h"

/* Corosync's token, with a margin for max_lag. */
#define LONGEST_MS 6500

static struct host *active, *others[2];

static const char *dropped; /* the source in the filter of any host, or NULL */

MOCK(enum ovnha_result, ovnha_drop_table_create, const struct ovnha_drop_table *table,
     const struct ovnha_drop_rule *rules, size_t n, int *fd, struct ovnha_err *err)
{
    (void)table;
    (void)err;
    assert_int_equal(n, 1);
    dropped = rules[0].source;
    *fd = -1;
    return OVNHA_OK;
}

MOCK(void, ovnha_drop_table_delete, const struct ovnha_drop_table *table, int fd)
{
    (void)table;
    (void)fd;
    dropped = nullptr;
}

static void start_site(bool with_witness)
{
    end_hosts();
    dropped = nullptr;
    begin(with_witness ? 2 : 3, 1);
    has_witness = requires_quorum = with_witness;
    set_synchronous_mode(SYNCHRONOUS);
    active = start(others);
    pass(3000);
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

static void interrupt_and_pass(const struct host *host, int out_ms, int back_ms)
{
    interrupt_cable(host, out_ms);
    pass(out_ms + back_ms);
}

static void assert_replica_takes_over(void)
{
    power_off(active);
    pass(SETTLE_MS);
    assert_true(acknowledges_within(1000));
}

static void the_active_node_is_lost_just_after_an_interruption(void **)
{
    static const int times[] = {10, 300, 3000};

    for (size_t i = 0; i < 2 * sizeof times / sizeof times[0]; i++) {
        start_site(i % 2);
        interrupt_and_pass(active, 6000, times[i / 2]);
        assert_replica_takes_over();
    }
}

/* Replication resumes only 3.2 s after the first interruption, and is hit by the next. */
static void the_cable_of_the_active_node_flaps_and_dies(void **)
{
    for (int with_witness = 0; with_witness < 2; with_witness++) {
        start_site(with_witness);
        interrupt_and_pass(active, 3100, 2500);
        interrupt_and_pass(active, 3100, 2500);
        assert_replica_takes_over();
    }
}

/* Packet loss is a series of short interruptions. */
static void any_interruptions_leave_a_successor(void **)
{
    for (int round = 0; round < 6; round++) {
        start_site(round % 2);
        for (int i = 0; i <= 3 * round; i++) {
            const int out_ms =
                1 + (any_of(LONGEST_MS) + 997 * round) % (LONGEST_MS - 500);

            interrupt_and_pass(active, out_ms, any_of(3000));
        }
        assert_replica_takes_over();
    }
}

static void an_interruption_that_corosync_survives_moves_nothing(void **)
{
    for (int i = 0; i < 4; i++) {
        start_site(i % 2);
        must_serve = active;
        interrupt_and_pass(i / 2 ? active : others[0], LONGEST_MS, SETTLE_MS);
        assert_true(acknowledges_within(1000));
        assert_all_is_well();
    }
}

/* A token of 5 s and the default consensus add up to 12.4 s. */
static void the_active_node_outlasts_a_slow_change_of_the_ring(void **)
{
    start_site(false);
    must_serve = active;
    interrupt_and_pass(others[0], 14000, SETTLE_MS);
    assert_true(acknowledges_within(1000));
    assert_all_is_well();
}

static void a_replica_that_stays_stuck_after_an_interruption_is_excluded(void **)
{
    start_site(true);
    interrupt_and_pass(others[0], 3000, 1);
    others[0]->is_stuck = true;
    assert_true(acknowledges_within(6000));
}

static void the_winner_keeps_its_peer_away_until_it_is_fenced(void **)
{
    for (int loses_active = 0; loses_active < 2; loses_active++) {
        start_site(true);
        struct host *loser = loses_active ? active : others[0];

        power_off(loser);
        pass(100);
        assert_non_null(dropped);
        assert_string_equal(dropped, loser->addr);
        pass(WATCHDOG_FENCING_MS - 1000);
        assert_non_null(dropped);
        pass(5000);
        assert_null(dropped);
    }
}

static void the_rings_do_not_merge_before_the_vote(void **)
{
    start_site(true);
    others[0]->has_unsettled_ring = true;
    pass(1000);
    assert_non_null(dropped);
    assert_string_equal(dropped, active->addr);

    /* Without the witness, only a merge restores the quorum. */
    set_witness_power(false);
    pass(1000);
    assert_null(dropped);
}

static void the_peer_is_admitted_if_the_fencing_fails_or_quorum_is_lost(void **)
{
    for (int loses_witness = 0; loses_witness < 2; loses_witness++) {
        start_site(true);
        fencing_fails = true;
        power_off(others[0]);
        pass(2000);
        assert_non_null(dropped);
        set_witness_power(!loses_witness);
        pass(loses_witness ? 100 : 60000);
        assert_null(dropped);
        set_witness_power(true);
        fencing_fails = false;
    }
}

static bool has_no_successor(struct host *host)
{
    const json_t *witness =
        json_object_get(host->helper->sync->standing.listing, "witness");

    return json_is_true(json_object_get(witness, "no-successor"));
}

static void the_heuristic_learns_whether_the_replica_could_take_over(void **)
{
    start_site(true);
    assert_false(has_no_successor(active));
    others[0]->is_stuck = true;
    pass(7000);
    assert_true(has_no_successor(active));
    assert_false(has_no_successor(others[0]));

    start_site(true);
    is_in_maintenance = true;
    pass(SETTLE_MS);
    assert_true(has_no_successor(active));
    assert_false(has_no_successor(others[0]));
    is_in_maintenance = false;

    end_hosts();
    begin(2, 1);
    has_witness = true;
    set_synchronous_mode(ASYNCHRONOUS);
    active = start(others);
    assert_true(has_no_successor(active));
}

static void assert_obeys(const char *method)
{
    json_auto_t *answer = ask_helper(active, method, "");

    assert_non_null(answer);
}

static void the_active_node_is_lost_when_a_restore_has_opened_its_generation(void **)
{
    for (int with_witness = 0; with_witness < 2; with_witness++) {
        start_site(with_witness);
        assert_obeys("ovnha/renew");
        assert_obeys("ovnha/renew-open");
        assert_replica_takes_over();
    }
}

static const struct CMUnitTest stories[] = {
    STORY(the_active_node_is_lost_just_after_an_interruption),
    STORY(the_cable_of_the_active_node_flaps_and_dies),
    STORY(any_interruptions_leave_a_successor),
    STORY(an_interruption_that_corosync_survives_moves_nothing),
    STORY(the_active_node_outlasts_a_slow_change_of_the_ring),
    STORY(a_replica_that_stays_stuck_after_an_interruption_is_excluded),
    STORY(the_winner_keeps_its_peer_away_until_it_is_fenced),
    STORY(the_rings_do_not_merge_before_the_vote),
    STORY(the_peer_is_admitted_if_the_fencing_fails_or_quorum_is_lost),
    STORY(the_heuristic_learns_whether_the_replica_could_take_over),
    STORY(the_active_node_is_lost_when_a_restore_has_opened_its_generation),
};

const struct stories cable_stories = {stories, sizeof stories / sizeof stories[0]};

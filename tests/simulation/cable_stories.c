/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios of a cable that flaps or loses packets, on three hosts and on two with a
 * witness.  Corosync survives each interruption, until the cable dies. */
#include "stories.h"

#include "witness.h"

/* Corosync's token, with a margin for max_lag. */
#define LONGEST_MS 6500

static struct host *active, *others[2];

static void start_site(bool with_witness)
{
    end_hosts();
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

static void a_replica_that_stays_stuck_after_an_interruption_is_excluded(void **)
{
    start_site(true);
    interrupt_and_pass(others[0], 3000, 1);
    others[0]->is_stuck = true;
    assert_true(acknowledges_within(6000));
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
    STORY(a_replica_that_stays_stuck_after_an_interruption_is_excluded),
    STORY(the_active_node_is_lost_when_a_restore_has_opened_its_generation),
};

const struct stories cable_stories = {stories, sizeof stories / sizeof stories[0]};

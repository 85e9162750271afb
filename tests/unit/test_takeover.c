/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <ovnha/eligibility.h>

#include "libovnha/rules/replica_port.h"
#include "libovnha/rules/takeover.h"

#define NEVER OVNHA_SCORE_NEVER

static struct ovnha_takeover_facts facts;

/* An active node, and one peer. */
static int set_up(void **state)
{
    (void)state;
    facts = (struct ovnha_takeover_facts){.score = OVNHA_SCORE_ACTIVE, .n_peers = 1};
    return 0;
}

static int score_with(unsigned own, unsigned of_peer)
{
    facts.self.impediments = own;
    facts.peer[0].impediments = of_peer;
    return ovnha_takeover_decide(&facts).score;
}

static void a_replica_gets_the_lowest_score_of_its_impediments(void **state)
{
    (void)state;
    facts.score = OVNHA_SCORE_PREFERRED;
    assert_int_equal(score_with(0, 0), OVNHA_SCORE_PREFERRED);
    assert_int_equal(score_with(OVNHA_IS_OUTDATED, OVNHA_IS_ABSENT), 40);
    assert_int_equal(score_with(OVNHA_RELAY_LOADS, 0), 40);
    assert_int_equal(score_with(OVNHA_LACKS_RELAY, 0), 10);
    assert_int_equal(score_with(OVNHA_IS_OUTDATED | OVNHA_IS_NOT_READY, 0), 10);
    assert_int_equal(score_with(OVNHA_IS_NOT_READY | OVNHA_IS_UNFIT, OVNHA_IS_ABSENT),
                     NEVER);
    assert_int_equal(score_with(OVNHA_LACKS_GATE, OVNHA_IS_ABSENT), NEVER);
    facts.score = NEVER;
    assert_int_equal(score_with(OVNHA_IS_NOT_READY, 0), NEVER);
}

static void the_checks_of_a_start_do_not_demote_the_active_node(void **state)
{
    (void)state;
    assert_int_equal(
        score_with(OVNHA_IS_NOT_READY | OVNHA_IS_UNFIT | OVNHA_LACKS_RELAY, 0),
        OVNHA_SCORE_ACTIVE);
}

static void a_partial_fault_does_not_move_the_role_to_a_node_without_a_path(void **state)
{
    static const unsigned motives[] = {OVNHA_IS_UNWRITABLE,  OVNHA_FAILED_GATE,
                                       OVNHA_FAILED_CLIENTS, OVNHA_WAS_TRIED,
                                       OVNHA_IS_NOT_READY,   OVNHA_IS_STOPPED};

    (void)state;
    for (size_t m = 0; m < sizeof motives / sizeof motives[0]; m++) {
        assert_int_equal(score_with(motives[m], OVNHA_LACKS_PATH), OVNHA_SCORE_ACTIVE);
        assert_true(ovnha_takeover_obstacles(motives[m], &facts.self, &facts.peer[0]));
    }
}

static void a_node_that_serves_nobody_tries_one_without_a_path(void **state)
{
    (void)state;
    assert_int_equal(score_with(OVNHA_FAILED_PROMOTION, OVNHA_LACKS_PATH), NEVER);
    assert_int_equal(score_with(OVNHA_LACKS_CARRIER, OVNHA_LACKS_PATH), NEVER);
    facts.self.has_failed_every_port = true;
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_LACKS_PATH), NEVER);
    facts.score = OVNHA_SCORE_FOLLOWING;
    /* Otherwise Pacemaker would promote the tried node again, which waits for it. */
    const int tried = score_with(OVNHA_WAS_TRIED, OVNHA_LACKS_PATH);

    assert_true(tried < score_with(OVNHA_LACKS_PATH, 0));
}

static void a_lost_path_does_not_outrank_the_data(void **state)
{
    (void)state;
    facts.score = OVNHA_SCORE_FOLLOWING;
    const int outdated = score_with(OVNHA_IS_OUTDATED, 0);

    assert_in_range(score_with(OVNHA_LACKS_PATH, 0), outdated + 1, facts.score - 1);
}

static void a_trial_needs_a_way_back(void **state)
{
    (void)state;
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_BLOCKS_REPLICAS),
                     OVNHA_SCORE_ACTIVE);
    assert_int_equal(score_with(OVNHA_IS_UNWRITABLE, OVNHA_BLOCKS_REPLICAS), NEVER);
}

static void a_node_gives_way_only_to_one_that_can_take_over(void **state)
{
    static const unsigned motives[] = {OVNHA_IS_UNWRITABLE, OVNHA_FAILED_GATE,
                                       OVNHA_LACKS_CARRIER, OVNHA_FAILED_CLIENTS};
    static const unsigned obstacles[] = {
        OVNHA_IS_ABSENT,   OVNHA_IS_UNMANAGED,  OVNHA_IS_BANNED,      OVNHA_IS_STOPPED,
        OVNHA_LACKS_SCORE, OVNHA_LACKS_ADDRESS, OVNHA_IS_OUT_OF_SYNC, OVNHA_IS_LAGGING,
        OVNHA_IS_SLOW,     OVNHA_IS_INELIGIBLE, OVNHA_IS_UNWRITABLE,  OVNHA_LACKS_CARRIER,
        OVNHA_IS_NOT_READY};

    (void)state;
    for (size_t m = 0; m < sizeof motives / sizeof motives[0]; m++) {
        assert_int_equal(score_with(motives[m], 0), NEVER);
        for (size_t o = 0; o < sizeof obstacles / sizeof obstacles[0]; o++) {
            assert_int_equal(score_with(motives[m], obstacles[o]), OVNHA_SCORE_ACTIVE);
            assert_int_equal(ovnha_takeover_decide(&facts).motive, motives[m]);
        }
    }
}

static void the_successor_is_the_first_peer_without_an_obstacle(void **state)
{
    (void)state;
    facts.n_peers = 2;
    assert_int_equal(score_with(OVNHA_IS_UNWRITABLE, OVNHA_IS_BANNED), NEVER);
    assert_int_equal(ovnha_takeover_decide(&facts).successor, 1);
    facts.keeps_role = true;
    assert_int_equal(score_with(OVNHA_IS_UNWRITABLE, 0), OVNHA_SCORE_ACTIVE);
    assert_int_equal(ovnha_takeover_decide(&facts).successor, 0);
}

static void only_a_node_that_serves_no_writes_accepts_a_partial_successor(void **state)
{
    (void)state;
    assert_int_equal(
        score_with(OVNHA_IS_UNWRITABLE, OVNHA_LACKS_RELAY | OVNHA_LACKS_FORECAST), NEVER);
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_LACKS_RELAY),
                     OVNHA_SCORE_ACTIVE);
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_LACKS_FORECAST),
                     OVNHA_SCORE_ACTIVE);
}

static void a_tried_node_gives_way_only_to_a_better_one(void **state)
{
    (void)state;
    facts.self.trial = (struct ovnha_trial){.turn = 2, .n_failed = 1};
    facts.peer[0].trial = (struct ovnha_trial){.turn = 1, .n_failed = 1};
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_WAS_TRIED), NEVER);
    facts.score = OVNHA_SCORE_FOLLOWING;
    assert_int_equal(score_with(OVNHA_WAS_TRIED, OVNHA_WAS_TRIED), OVNHA_SCORE_TRIED);
    facts.peer[0].trial.n_failed = 2;
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_WAS_TRIED), facts.score);
    facts.peer[0].trial = facts.self.trial;
    assert_int_equal(score_with(OVNHA_FAILED_CLIENTS, OVNHA_WAS_TRIED), facts.score);
}

static void a_failed_promotion_gives_way_to_any_that_failed_earlier(void **state)
{
    const unsigned waiting = OVNHA_LACKS_SCORE | OVNHA_IS_LAGGING | OVNHA_IS_NOT_READY |
                             OVNHA_FAILED_PROMOTION;

    (void)state;
    facts.score = OVNHA_SCORE_PREFERRED;
    facts.self.failed_turn = 2;
    facts.peer[0].failed_turn = 1;
    assert_int_equal(score_with(OVNHA_FAILED_PROMOTION, waiting), NEVER);
    assert_int_equal(score_with(OVNHA_FAILED_PROMOTION, OVNHA_IS_OUT_OF_SYNC),
                     facts.score);
    facts.peer[0].failed_turn = 3;
    assert_int_equal(score_with(OVNHA_FAILED_PROMOTION, waiting), facts.score);
}

static void an_impediment_hides_its_consequences(void **state)
{
    (void)state;
    assert_int_equal(
        ovnha_impediments_reduce(OVNHA_IS_ABSENT | OVNHA_IS_UNMANAGED | OVNHA_IS_STOPPED),
        OVNHA_IS_ABSENT);
    assert_int_equal(
        ovnha_impediments_reduce(OVNHA_IS_BANNED | OVNHA_IS_STOPPED | OVNHA_LACKS_SCORE),
        OVNHA_IS_BANNED | OVNHA_IS_STOPPED);
    assert_string_equal(ovnha_impediments_describe(OVNHA_LACKS_SCORE | OVNHA_IS_BANNED),
                        "is banned");
}

static void a_second_motive_does_not_discard_the_successor(void **state)
{
    (void)state;
    facts.keeps_role = true;
    score_with(OVNHA_IS_UNWRITABLE | OVNHA_FAILED_CLIENTS, OVNHA_LACKS_RELAY);
    assert_int_equal(ovnha_takeover_decide(&facts).successor, 0);
}

/* Otherwise both nodes would give way, and neither would be promoted. */
static void a_failed_promotion_does_not_give_way_to_a_simultaneous_one(void **state)
{
    (void)state;
    facts.score = OVNHA_SCORE_PREFERRED;
    facts.self.failed_turn = facts.peer[0].failed_turn = 1;
    assert_int_equal(score_with(OVNHA_FAILED_PROMOTION, OVNHA_FAILED_PROMOTION),
                     facts.score);
}

static void an_unwritable_node_gives_way_to_one_whose_promotion_has_failed(void **state)
{
    (void)state;
    facts.peer[0].failed_turn = 1;
    assert_int_equal(score_with(OVNHA_IS_UNWRITABLE, OVNHA_FAILED_PROMOTION), NEVER);
}

static void a_vacant_role_returns_until_a_peer_serves(void **state)
{
    const struct ovnha_takeover found = {.motive = OVNHA_IS_UNWRITABLE, .successor = 0};
    struct ovnha_vacancy_facts seen = {.attempt = 0};
    struct ovnha_vacancy vacancy = {.attempt = 0};

    (void)state;
    assert_false(ovnha_vacancy_observe(&vacancy, &seen, &found, 1000));
    seen.attempt++;
    assert_false(ovnha_vacancy_observe(&vacancy, &seen, &found, 21000));
    assert_false(ovnha_vacancy_observe(&vacancy, &seen, &found, 22000));
    assert_true(ovnha_vacancy_observe(&vacancy, &seen, &found, 42000));
    seen.has_role = true;
    assert_true(ovnha_vacancy_observe(&vacancy, &seen, &found, 600000));
    seen.peer_serves = true;
    assert_false(ovnha_vacancy_observe(&vacancy, &seen, &found, 601000));
}

static void a_port_change_waits_for_replicas_that_may_be_connected(void **state)
{
    struct ovnha_port_wait_facts seen = {
        .port = 6643, .n_voters = 3, .n_present = 1, .patience = 5000};

    (void)state;
    assert_false(ovnha_port_change_waits(&seen, 1000, &seen.due));
    seen.may_announce = true;
    assert_true(ovnha_port_change_waits(&seen, 1000, &seen.due));
    seen.may_announce = false;
    assert_false(ovnha_port_change_waits(&seen, 5001, &seen.due));
    seen.n_held = 1;
    assert_false(ovnha_port_change_waits(&seen, 2000, &seen.due));
    seen.has_connection = true;
    assert_true(ovnha_port_change_waits(&seen, 2000, &seen.due));
    seen.n_held = seen.n_present = 2;
    assert_false(ovnha_port_change_waits(&seen, 2000, &seen.due));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_replica_gets_the_lowest_score_of_its_impediments,
                               set_up),
        cmocka_unit_test_setup(the_checks_of_a_start_do_not_demote_the_active_node,
                               set_up),
        cmocka_unit_test(a_port_change_waits_for_replicas_that_may_be_connected),
        cmocka_unit_test(a_vacant_role_returns_until_a_peer_serves),
        cmocka_unit_test_setup(a_trial_needs_a_way_back, set_up),
        cmocka_unit_test_setup(a_node_gives_way_only_to_one_that_can_take_over, set_up),
        cmocka_unit_test_setup(the_successor_is_the_first_peer_without_an_obstacle,
                               set_up),
        cmocka_unit_test_setup(
            only_a_node_that_serves_no_writes_accepts_a_partial_successor, set_up),
        cmocka_unit_test_setup(a_tried_node_gives_way_only_to_a_better_one, set_up),
        cmocka_unit_test_setup(a_failed_promotion_gives_way_to_any_that_failed_earlier,
                               set_up),
        cmocka_unit_test_setup(an_impediment_hides_its_consequences, set_up),
        cmocka_unit_test_setup(a_second_motive_does_not_discard_the_successor, set_up),
        cmocka_unit_test_setup(a_failed_promotion_does_not_give_way_to_a_simultaneous_one,
                               set_up),
        cmocka_unit_test_setup(
            an_unwritable_node_gives_way_to_one_whose_promotion_has_failed, set_up),
        cmocka_unit_test_setup(
            a_partial_fault_does_not_move_the_role_to_a_node_without_a_path, set_up),
        cmocka_unit_test_setup(a_node_that_serves_nobody_tries_one_without_a_path,
                               set_up),
        cmocka_unit_test_setup(a_lost_path_does_not_outrank_the_data, set_up),
    };

    return cmocka_run_group_tests_name("takeover", tests, NULL, NULL);
}

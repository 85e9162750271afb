/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/service_search.h"

static struct ovnha_search search;
static ovnha_msec now;

static int set_up(void **state)
{
    (void)state;
    search = (struct ovnha_search){.n_outages = 0};
    now = 1000;
    return 0;
}

static void observe(struct ovnha_search_facts facts, int seconds)
{
    facts.has_active = true;
    for (int i = 0; i <= seconds; i++, now += 1000) {
        ovnha_search_observe(&search, &facts, now);
    }
}

static void fail_ports(uint32_t n, uint32_t last_turn)
{
    observe(
        (struct ovnha_search_facts){
            .is_active = true, .n_failing = n, .may_move = true, .last_turn = last_turn},
        5);
}

static void watch_another(uint32_t n_failing, int seconds)
{
    observe((struct ovnha_search_facts){.n_failing = n_failing}, seconds);
}

/* Otherwise two nodes could outrank each other in turn. */
static void the_number_of_failed_ports_only_rises(void **state)
{
    (void)state;
    fail_ports(2, 0);
    fail_ports(1, 0);
    assert_int_equal(search.trial.n_failed, 2);
}

static void fail_diagnosed(uint32_t n, uint32_t n_diagnosed)
{
    observe((struct ovnha_search_facts){.is_active = true,
                                        .n_failing = n,
                                        .n_diagnosed = n_diagnosed,
                                        .may_move = true},
            5);
}

static void watch_a_failed_node(bool is_ready)
{
    observe(
        (struct ovnha_search_facts){.n_failing = 1, .n_failed = 1, .is_ready = is_ready},
        15);
}

static void a_recovery_leaves_the_unexplained_failures(void **state)
{
    (void)state;
    fail_diagnosed(3, 2);
    watch_a_failed_node(false);
    assert_int_equal(search.trial.n_failed, 3);
    assert_true(ovnha_search_is_diagnosed(&search));
    watch_a_failed_node(true);
    assert_int_equal(search.trial.n_failed, 1);
    assert_false(ovnha_search_is_diagnosed(&search));
}

static void a_node_recovers_once_in_each_outage(void **state)
{
    (void)state;
    for (int outage = 0; outage < 2; outage++) {
        fail_diagnosed(2, 2);
        watch_a_failed_node(true);
        assert_int_equal(search.trial.n_failed, 0);
        fail_diagnosed(2, 2);
        watch_a_failed_node(true);
        assert_int_equal(search.trial.n_failed, 2);
        observe((struct ovnha_search_facts){.is_active = true}, 60);
    }
}

static void a_trial_withholds_the_score_while_the_active_node_may_be_better(void **state)
{
    (void)state;
    fail_ports(2, 0);
    watch_another(1, 200);
    assert_true(ovnha_search_withholds(&search, now));
    observe((struct ovnha_search_facts){.n_failing = 1, .n_failed = 1}, 60);
    assert_true(ovnha_search_withholds(&search, now));
    observe((struct ovnha_search_facts){.n_failing = 2, .n_failed = 2}, 0);
    assert_false(ovnha_search_withholds(&search, now));
    watch_another(0, 28);
    assert_true(ovnha_search_withholds(&search, now));
    watch_another(0, 2);
    assert_int_equal(search.trial.n_failed, 0);
}

static void a_trial_lasts_as_long_as_the_loss_of_the_path(void **state)
{
    (void)state;
    fail_ports(2, 0);
    observe((struct ovnha_search_facts){.has_lost_path = true}, 600);
    assert_true(ovnha_search_withholds(&search, now));
    watch_another(0, 0);
    assert_false(ovnha_search_withholds(&search, now));
}

static void a_second_failure_lasts_until_a_release(void **state)
{
    (void)state;
    for (int i = 0; i < 2; i++) {
        fail_ports(1, 0);
        watch_another(0, 60);
    }
    assert_true(ovnha_search_withholds(&search, now));
    ovnha_search_release(&search);
    assert_false(ovnha_search_withholds(&search, now));
}

static void a_node_that_is_chosen_again_keeps_the_role_against_its_equals(void **state)
{
    const struct ovnha_trial first = {.turn = 1, .n_failed = 1};

    (void)state;
    fail_ports(1, 1);
    assert_true(ovnha_trial_is_better(&first, &search.trial));
    watch_another(1, 60);
    fail_ports(1, 3);
    assert_false(ovnha_trial_is_better(&first, &search.trial));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(the_number_of_failed_ports_only_rises, set_up),
        cmocka_unit_test_setup(a_recovery_leaves_the_unexplained_failures, set_up),
        cmocka_unit_test_setup(a_node_recovers_once_in_each_outage, set_up),
        cmocka_unit_test_setup(
            a_trial_withholds_the_score_while_the_active_node_may_be_better, set_up),
        cmocka_unit_test_setup(a_trial_lasts_as_long_as_the_loss_of_the_path, set_up),
        cmocka_unit_test_setup(a_second_failure_lasts_until_a_release, set_up),
        cmocka_unit_test_setup(
            a_node_that_is_chosen_again_keeps_the_role_against_its_equals, set_up),
    };

    return cmocka_run_group_tests_name("service search", tests, NULL, NULL);
}

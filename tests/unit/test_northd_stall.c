/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/northd_stall.h"

static struct ovnha_northd_stall stall;
static struct ovnha_northd_sample now;
static bool is_failing;

static int set_up(void **state)
{
    (void)state;
    stall = (struct ovnha_northd_stall){.usual_ms = 0};
    now = (struct ovnha_northd_sample){
        .at = 1000, .has_cfg = true, .has_commits = true, .pid = 7};
    ovnha_northd_stall_observe(&stall, &now);
    return 0;
}

/* A sample every 5 s, with so many new commits in each. */
static ovnha_msec after(int seconds, unsigned failed, unsigned successful)
{
    for (int passed = 0; passed < seconds; passed += 5) {
        now.at += 5000;
        now.failed += failed;
        now.successful += successful;
        ovnha_northd_stall_observe(&stall, &now);
    }
    return ovnha_northd_stall_ms(&stall, &is_failing);
}

static void failing_commits_need_no_nb_cfg(void **state)
{
    (void)state;
    assert_int_equal(after(15, 1, 0), 0);
    assert_int_equal(after(5, 1, 1), 15000);
    assert_true(is_failing);
    assert_int_equal(after(5, 0, 1), 0);
}

static void occasional_failures_under_load_are_no_stall(void **state)
{
    (void)state;
    assert_int_equal(after(600, 1, 20), 0);
}

static void a_computation_neither_confirms_nor_ends_failures(void **state)
{
    (void)state;
    assert_int_equal(after(20, 1, 0), 15000);
    now.has_commits = false;
    assert_int_equal(after(60, 0, 0), 15000);
    now.pid++;
    assert_int_equal(after(5, 0, 0), 0);
}

static void sb_cfg_stays_behind(void **state)
{
    (void)state;
    now.has_commits = false;
    now.nb_cfg = 1;
    assert_int_equal(after(30, 0, 0), 0);
    assert_int_equal(after(5, 0, 0), 30000);
    assert_false(is_failing);
    now.sb_cfg = 1;
    assert_int_equal(after(5, 0, 0), 0);
}

static void sb_cfg_that_advances_is_no_stall(void **state)
{
    (void)state;
    now.nb_cfg = 1000;
    for (; now.sb_cfg < 100; now.sb_cfg++) {
        assert_int_equal(after(10, 0, 1), 0);
    }
}

static void a_slow_northd_gets_more_time_up_to_a_limit(void **state)
{
    (void)state;
    now.nb_cfg = 1;
    assert_int_equal(after(25, 0, 0), 0);
    now.sb_cfg = now.nb_cfg++;
    assert_int_equal(after(100, 0, 0), 0);
    assert_int_equal(after(5, 0, 0), 100000);
    assert_true(after(3600, 0, 0) > 0);
    now.sb_cfg = now.nb_cfg++;
    assert_int_equal(after(600, 0, 0), 0);
    assert_int_equal(after(5, 0, 0), 600000);
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(failing_commits_need_no_nb_cfg),
        TEST(occasional_failures_under_load_are_no_stall),
        TEST(a_computation_neither_confirms_nor_ends_failures),
        TEST(sb_cfg_stays_behind),
        TEST(sb_cfg_that_advances_is_no_stall),
        TEST(a_slow_northd_gets_more_time_up_to_a_limit),
    };

    return cmocka_run_group_tests_name("northd stall", tests, NULL, NULL);
}

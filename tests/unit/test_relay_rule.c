/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/relay_rule.h"

static bool is_behind(const char *target, const char *active)
{
    return ovnha_relay_is_behind(ovnha_relay_state_parse(target),
                                 ovnha_relay_state_parse(active));
}

static bool is_worse(const char *own, const char *best, bool was_worse)
{
    return ovnha_relay_is_worse(ovnha_relay_state_parse(own),
                                ovnha_relay_state_parse(best), was_worse);
}

static void a_switchover_waits_until_the_relay_is_ready(void **state)
{
    (void)state;
    assert_true(is_behind("loading", "ready"));
    assert_true(is_behind("busy", "busy"));
    assert_true(is_behind("cut-off", "loading"));
    assert_true(is_behind("a state of a later version", "ready"));
    assert_false(is_behind("ready", "ready"));
}

static void a_switchover_does_not_wait_if_chassis_can_only_gain(void **state)
{
    (void)state;
    assert_false(is_behind("loading", "cut-off"));
    assert_false(is_behind("loading", ""));
}

/* Versions before 0.5.0 report none. */
static void a_switchover_does_not_wait_for_an_unreported_relay(void **state)
{
    (void)state;
    assert_false(is_behind("", "ready"));
}

static void any_relay_is_better_than_none(void **state)
{
    (void)state;
    assert_true(is_worse("", "cut-off", false));
    assert_false(is_worse("", "", true));
}

static void a_relay_that_was_cut_off_first_stays_worse(void **state)
{
    (void)state;
    assert_false(is_worse("cut-off", "loading", false));
    assert_true(is_worse("cut-off", "ready", false));
    assert_true(is_worse("cut-off", "cut-off", true));
}

static void only_a_ready_relay_is_current(void **state)
{
    (void)state;
    assert_true(is_worse("busy", "ready", false));
    assert_true(is_worse("stale", "ready", false));
    assert_true(is_worse("loading", "loading", true));
    assert_false(is_worse("loading", "loading", false));
    assert_false(is_worse("ready", "ready", true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_switchover_waits_until_the_relay_is_ready),
        cmocka_unit_test(a_switchover_does_not_wait_if_chassis_can_only_gain),
        cmocka_unit_test(a_switchover_does_not_wait_for_an_unreported_relay),
        cmocka_unit_test(any_relay_is_better_than_none),
        cmocka_unit_test(a_relay_that_was_cut_off_first_stays_worse),
        cmocka_unit_test(only_a_ready_relay_is_current),
    };

    return cmocka_run_group_tests_name("relay rule", tests, NULL, NULL);
}

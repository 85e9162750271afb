/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/protocol/lag.h"
#include "libovnha/protocol/takeover.h"

#define OBSTACLES(...)                                                                   \
    ovnha_takeover_obstacles(&(struct ovnha_takeover_facts){__VA_ARGS__})

static void each_fact_is_an_obstacle(void **state)
{
    (void)state;
    assert_int_equal(OBSTACLES(.node = "b"), 0);
    assert_int_equal(OBSTACLES(.absent = true), OVNHA_OBSTACLE_ABSENT);
    assert_int_equal(OBSTACLES(.unmanaged = true), OVNHA_OBSTACLE_UNMANAGED);
    assert_int_equal(OBSTACLES(.banned = true), OVNHA_OBSTACLE_BANNED);
    assert_int_equal(OBSTACLES(.stopped = true), OVNHA_OBSTACLE_STOPPED);
    assert_int_equal(OBSTACLES(.behind = true), OVNHA_OBSTACLE_BEHIND);
    assert_int_equal(OBSTACLES(.unwritable = true), OVNHA_OBSTACLE_UNWRITABLE);
    assert_int_equal(OBSTACLES(.not_ready = true), OVNHA_OBSTACLE_NOT_READY);
    assert_int_equal(OBSTACLES(.no_carrier = true), OVNHA_OBSTACLE_NO_CARRIER);
    assert_int_equal(OBSTACLES(.no_score = true), OVNHA_OBSTACLE_NO_SCORE);
}

static void an_obstacle_hides_its_consequences(void **state)
{
    (void)state;
    assert_int_equal(OBSTACLES(.absent = true, .unmanaged = true, .stopped = true),
                     OVNHA_OBSTACLE_ABSENT);
    assert_int_equal(OBSTACLES(.banned = true, .stopped = true, .no_score = true),
                     OVNHA_OBSTACLE_BANNED | OVNHA_OBSTACLE_STOPPED);
}

static void only_a_current_entry_is_in_sync(void **state)
{
    static const char lagging[] = {OVNHA_LAG_TOKEN, 't', '\0'};
    struct ovnha_repl_state record = {0};

    (void)state;
    ovnha_repl_attempt(&record, "a", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "b", "t1");
    ovnha_repl_join(&record, "c", lagging);
    assert_int_equal(OBSTACLES(.node = "b", .record = &record), 0);
    assert_int_equal(OBSTACLES(.node = "c", .record = &record),
                     OVNHA_OBSTACLE_NOT_IN_SYNC);
    assert_int_equal(OBSTACLES(.node = "d", .record = &record),
                     OVNHA_OBSTACLE_NOT_IN_SYNC);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_fact_is_an_obstacle),
        cmocka_unit_test(an_obstacle_hides_its_consequences),
        cmocka_unit_test(only_a_current_entry_is_in_sync),
    };

    return cmocka_run_group_tests_name("takeover", tests, NULL, NULL);
}

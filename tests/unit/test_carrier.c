/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/carrier.h"

enum link { UP, DOWN };
enum role { REPLICA, ACTIVE };

static struct ovnha_carrier carrier;
static ovnha_msec now;

static int reset(void **state)
{
    (void)state;
    carrier = (struct ovnha_carrier){0};
    now = 1000;
    return 0;
}

/* Returns in how many of the seconds the node gives way. */
static int pass(int seconds, enum link link, enum role role)
{
    int n = 0;

    for (int i = 0; i < seconds; i++) {
        now += 1000;
        ovnha_carrier_observe(&carrier, link == DOWN, role == ACTIVE, now);
        n += ovnha_carrier_gives_way(&carrier, role == ACTIVE, now);
    }
    return n;
}

static bool bridge_is_down_after(struct ovnha_bridge *bridge, int seconds,
                                 unsigned n_down_ports, enum ovnha_tristate is_reached)
{
    for (; seconds > 0; seconds--) {
        now += 1000;
        ovnha_bridge_observe(bridge, n_down_ports, is_reached, now);
    }
    return bridge->is_down;
}

static void a_bridge_is_down_if_the_nodes_fail_after_a_port(void **state)
{
    struct ovnha_bridge bridge = {0};

    (void)state;
    assert_false(bridge_is_down_after(&bridge, 20, 1, OVNHA_NO)); /* an unused port */
    assert_false(bridge_is_down_after(&bridge, 3, 2, OVNHA_YES)); /* an old success */
    assert_false(bridge_is_down_after(&bridge, 4, 2, OVNHA_NO));  /* a bond fails over */
    assert_false(bridge_is_down_after(&bridge, 1, 2, OVNHA_YES));
    assert_true(bridge_is_down_after(&bridge, 6, 2, OVNHA_NO));
    assert_false(bridge_is_down_after(&bridge, 1, 2, OVNHA_YES));
    assert_true(bridge_is_down_after(&bridge, 6, 2, OVNHA_NO));
    assert_true(bridge_is_down_after(&bridge, 60, 2, OVNHA_UNKNOWN));
    assert_false(bridge_is_down_after(&bridge, 1, 1, OVNHA_UNKNOWN));
}

static void short_losses_move_nothing(void **state)
{
    (void)state;
    for (int i = 0; i < 10; i++) {
        assert_int_equal(pass(3, DOWN, ACTIVE) + pass(1, UP, ACTIVE), 0);
    }
}

static void doubt_comes_before_giving_way(void **state)
{
    (void)state;
    assert_int_equal(pass(2, DOWN, ACTIVE), 0);
    assert_true(ovnha_carrier_is_doubtful(&carrier, now));
    assert_int_equal(pass(2, DOWN, ACTIVE), 0);
    assert_int_equal(pass(5, DOWN, ACTIVE), 5);
    assert_int_equal(pass(5, UP, ACTIVE), 0);
}

static void a_flapping_replica_is_never_trusted(void **state)
{
    (void)state;
    (void)pass(2, DOWN, REPLICA);
    for (int i = 0; i < 10; i++) {
        assert_int_equal(pass(8, UP, REPLICA) + pass(2, DOWN, REPLICA), 10);
    }
    assert_int_equal(pass(60, UP, REPLICA), 10);
    assert_false(ovnha_carrier_is_doubtful(&carrier, now));
}

static void repeated_losses_delay_the_return(void **state)
{
    static const int delays[] = {10, 20, 40, 80, 160, 320, 640, 640};

    (void)state;
    for (size_t i = 0; i < sizeof delays / sizeof delays[0]; i++) {
        (void)pass(6, DOWN, ACTIVE);
        assert_int_equal(pass(700, UP, REPLICA), delays[i]);
    }
    (void)pass(3600, UP, REPLICA);
    (void)pass(6, DOWN, ACTIVE);
    assert_int_equal(pass(700, UP, REPLICA), 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(short_losses_move_nothing, reset),
        cmocka_unit_test_setup(a_bridge_is_down_if_the_nodes_fail_after_a_port, reset),
        cmocka_unit_test_setup(doubt_comes_before_giving_way, reset),
        cmocka_unit_test_setup(a_flapping_replica_is_never_trusted, reset),
        cmocka_unit_test_setup(repeated_losses_delay_the_return, reset),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

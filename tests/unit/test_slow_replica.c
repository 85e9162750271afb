/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/rules/slow_replica.h"

static struct ovnha_slow_replicas slow;
static struct ovnha_confirmations totals[OVNHA_NODES_MAX];
static ovnha_msec now;

/* One second of a replica's session. */
#define ROUNDS(N, MS, LOST)                                                              \
    ((struct ovnha_confirmations){0, (N), (int64_t)(N) * (MS), (LOST)})
#define FAST ROUNDS(50, 1, 0)
#define NONE ROUNDS(0, 0, 0)

static int set_up(void **state)
{
    (void)state;
    memset(&slow, 0, sizeof slow);
    totals[0] = (struct ovnha_confirmations){.session = 1};
    totals[1] = (struct ovnha_confirmations){.session = 2};
    now = 1000;
    ovnha_slow_replicas_update(&slow, totals, now);
    return 0;
}

/* Returns the replicas that were slow at any time, as bits. */
static int pass(int seconds, struct ovnha_confirmations first,
                struct ovnha_confirmations second)
{
    const struct ovnha_confirmations each[] = {first, second};
    int named = 0;

    for (int s = 0; s < seconds; s++) {
        for (size_t p = 0; p < 2; p++) {
            totals[p].rounds += each[p].rounds;
            totals[p].waited_ms += each[p].waited_ms;
            totals[p].lost_packets += each[p].lost_packets;
        }
        now += 1000;
        ovnha_slow_replicas_update(&slow, totals, now);
        named |= slow.replica[0].is_slow | slow.replica[1].is_slow << 1;
    }
    return named;
}

static void test_a_slower_replica_is_named_until_it_recovers(void **state)
{
    (void)state;
    assert_int_equal(pass(20, FAST, ROUNDS(30, 25, 0)), 2);
    assert_int_equal(slow.replica[1].mean_us, 25000);
    assert_false(slow.replica[1].loses_packets);
    (void)pass(3, FAST, FAST);
    assert_true(slow.replica[1].is_slow);
    (void)pass(10, FAST, FAST);
    assert_false(slow.replica[1].is_slow);
}

static void test_packet_loss_names_the_only_replica(void **state)
{
    (void)state;
    assert_int_equal(pass(20, ROUNDS(30, 25, 0), NONE), 0);
    assert_int_equal(pass(20, ROUNDS(30, 1, 3), NONE), 1);
    assert_true(slow.replica[0].loses_packets);
}

static void test_rare_writes_are_enough(void **state)
{
    (void)state;
    assert_int_equal(pass(45, ROUNDS(1, 25, 0), ROUNDS(1, 1, 0)), 1);
}

static void test_no_false_alarm(void **state)
{
    (void)state;
    assert_int_equal(pass(30, ROUNDS(10, 80, 0), ROUNDS(10, 80, 0)), 0);
    assert_int_equal(pass(30, ROUNDS(10, 30, 0), ROUNDS(10, 90, 0)), 0);
    assert_int_equal(pass(30, ROUNDS(100, 0, 0), ROUNDS(100, 5, 0)), 0);
    assert_int_equal(pass(30, ROUNDS(300, 3, 0), ROUNDS(300, 3, 1)), 0);
    assert_int_equal(pass(1, FAST, ROUNDS(1, 2000, 0)) | pass(30, FAST, FAST), 0);
}

static void test_old_evidence_expires(void **state)
{
    (void)state;
    assert_int_equal(pass(21, ROUNDS(30, 25, 3), ROUNDS(30, 25, 3)), 3);
    totals[0] = (struct ovnha_confirmations){.session = 3};
    assert_int_equal(pass(1, NONE, NONE), 2);
    (void)pass(60, NONE, NONE);
    assert_false(slow.replica[1].is_slow);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(test_a_slower_replica_is_named_until_it_recovers, set_up),
        cmocka_unit_test_setup(test_packet_loss_names_the_only_replica, set_up),
        cmocka_unit_test_setup(test_rare_writes_are_enough, set_up),
        cmocka_unit_test_setup(test_no_false_alarm, set_up),
        cmocka_unit_test_setup(test_old_evidence_expires, set_up),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

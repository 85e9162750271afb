/* SPDX-License-Identifier: Apache-2.0 */
/* Properties of the standing's table.  tests/model checks it as a part of the protocol.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/protocol/standing.h"

static void test_only_proof_adds_a_claim(void **state)
{
    (void)state;
    for (enum ovnha_standing s = 0; s < OVNHA_N_STANDINGS; s++) {
        for (enum ovnha_standing_event e = 0; e < OVNHA_N_STANDING_EVENTS; e++) {
            const unsigned added = ovnha_standing_stored(ovnha_standing_next(s, e)) &
                                   ~ovnha_standing_stored(s);

            if (e == OVNHA_ON_TOKEN_READ) {
                assert_false(added & OVNHA_CLAIM_LISTING);
            } else if (e != OVNHA_ON_LISTED && e != OVNHA_ON_SERVING) {
                assert_int_equal(added, 0);
            }
        }
    }
}

static void test_a_node_that_may_be_removed_stores_no_listing(void **state)
{
    static const enum ovnha_standing_event events[] = {
        OVNHA_ON_RESYNC, OVNHA_ON_REMOVAL_HEARD, OVNHA_ON_QUORUM_LOST, OVNHA_ON_STOP};

    (void)state;
    for (enum ovnha_standing s = 0; s < OVNHA_N_STANDINGS; s++) {
        for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
            const enum ovnha_standing next = ovnha_standing_next(s, events[i]);

            assert_false(ovnha_standing_stored(next) & OVNHA_CLAIM_LISTING);
            assert_false(ovnha_standing_knows_newest(next));
        }
    }
}

static void test_a_new_daemon_keeps_every_claim_but_acts_on_none_yet(void **state)
{
    (void)state;
    for (enum ovnha_standing s = 0; s < OVNHA_N_STANDINGS; s++) {
        const enum ovnha_standing next = ovnha_standing_recall(ovnha_standing_stored(s));

        assert_int_equal(ovnha_standing_stored(next), ovnha_standing_stored(s));
        assert_false(ovnha_standing_knows_newest(next));
    }
    assert_int_equal(ovnha_standing_recall(OVNHA_CLAIM_POWER | OVNHA_CLAIM_LISTING),
                     OVNHA_STANDING_TORN);
}

#define EXPECT_GAP(EVENT, ...)                                                           \
    assert_int_equal(                                                                    \
        ovnha_standing_judge_gap(&(struct ovnha_standing_gap){__VA_ARGS__}),             \
        OVNHA_ON_GAP_##EVENT)

static void test_a_gap_needs_quorum_a_server_and_the_membership(void **state)
{
    (void)state;
    EXPECT_GAP(HARMLESS, .is_quorate = true, .has_same_server = true,
               .has_same_ring = true);
    EXPECT_GAP(HARMLESS, .is_quorate = true, .has_same_server = true,
               .is_replacement = true);
    EXPECT_GAP(DOUBTFUL, .is_quorate = true, .has_same_server = true);
    EXPECT_GAP(DOUBTFUL, .is_quorate = true, .has_same_ring = true,
               .is_replacement = true);
    EXPECT_GAP(DOUBTFUL, .has_same_server = true, .has_same_ring = true);
    EXPECT_GAP(HARMLESS, .is_quorate = true, .is_alone = true, .has_same_ring = true);
    EXPECT_GAP(DOUBTFUL, .is_quorate = true, .is_alone = true, .is_replacement = true);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_only_proof_adds_a_claim),
        cmocka_unit_test(test_a_node_that_may_be_removed_stores_no_listing),
        cmocka_unit_test(test_a_new_daemon_keeps_every_claim_but_acts_on_none_yet),
        cmocka_unit_test(test_a_gap_needs_quorum_a_server_and_the_membership),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

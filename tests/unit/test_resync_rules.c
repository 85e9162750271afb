/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/resync_rules.h"

#define LARGE .resync.is_guarded = true, .resync.bytes = OVNHA_RESUME_MIN_BYTES

#define EXPECT(DUTY, STATE, ...)                                                         \
    assert_int_equal(ovnha_feeder_duty(&(struct ovnha_feeder_facts){                     \
                         .state = OVNHA_FEEDER_##STATE, __VA_ARGS__}),                   \
                     OVNHA_FEEDER_##DUTY)

static void test_a_working_connection_stays(void **state)
{
    (void)state;
    EXPECT(LEAVE, NONE, LARGE);
    EXPECT(LEAVE, REPLICATING, LARGE, .resync.mode = OVNHA_RESYNC_FULL);
    EXPECT(LEAVE, COMPARING, LARGE, .retries = OVNHA_FEEDER_RETRIES_MAX);
}

static void test_a_database_that_has_grown_gets_a_feeder(void **state)
{
    (void)state;
    EXPECT(DISCONNECT, NONE, LARGE, .lacks_connection = true);
    EXPECT(LEAVE, NONE, .resync.is_guarded = true, .lacks_connection = true);
    EXPECT(LEAVE, NONE, LARGE, .resync.probe_failed = true, .lacks_connection = true);
}

static void test_a_suspect_database_is_not_trusted_to_hashes(void **state)
{
    (void)state;
    EXPECT(APPLY, READY, LARGE);
    EXPECT(DISCONNECT, READY, LARGE, .resync.is_suspect = true);
    EXPECT(DISCONNECT, READY, LARGE, .resync.is_suspect = true, .resync.is_wider = true);
    EXPECT(DISCONNECT, READY, LARGE, .resync.mode = OVNHA_RESYNC_FULL);
}

static void test_only_failures_of_the_feeder_count(void **state)
{
    (void)state;
    EXPECT(LEAVE, IDLE, LARGE, .retries = OVNHA_FEEDER_RETRIES_MAX);
    EXPECT(RETRY, IDLE, LARGE, .active_serves = true,
           .retries = OVNHA_FEEDER_RETRIES_MAX - 1);
    EXPECT(GIVE_UP, IDLE, LARGE, .active_serves = true,
           .retries = OVNHA_FEEDER_RETRIES_MAX);
    EXPECT(GIVE_UP, REPLICATING, LARGE, .has_failed = true);
}

#define DURABLE .resync.is_durable = true

static void test_a_durable_database_always_has_a_feeder(void **state)
{
    (void)state;
    EXPECT(APPLY, READY, DURABLE);
    EXPECT(DISCONNECT, READY, DURABLE, .resync.mode = OVNHA_RESYNC_FULL);
    EXPECT(DISCONNECT, NONE, DURABLE, .resync.probe_failed = true,
           .lacks_connection = true);
    EXPECT(DISCONNECT, REPLICATING, DURABLE, .lacks_flusher = true,
           .active_serves = true);
    EXPECT(LEAVE, REPLICATING, DURABLE, .lacks_flusher = true);
}

#define IS_POSSIBLE(CONFLICTS, ...)                                                      \
    ovnha_resync_is_possible(&(struct ovnha_resync_facts){__VA_ARGS__}, CONFLICTS)

static void test_only_a_feeder_overcomes_a_wider_schema(void **state)
{
    (void)state;
    assert_true(IS_POSSIBLE(false, .mode = OVNHA_RESYNC_FULL));
    assert_false(IS_POSSIBLE(true, .is_guarded = true));
    assert_true(IS_POSSIBLE(true, .is_guarded = true, .is_wider = true));
    assert_true(
        IS_POSSIBLE(true, .is_guarded = true, .is_wider = true, .is_suspect = true));
    assert_false(IS_POSSIBLE(true, .is_wider = true));
    assert_false(
        IS_POSSIBLE(true, .is_guarded = true, .is_wider = true, .probe_failed = true));
    assert_false(IS_POSSIBLE(true, .is_guarded = true, .is_wider = true,
                             .mode = OVNHA_RESYNC_FULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_working_connection_stays),
        cmocka_unit_test(test_a_database_that_has_grown_gets_a_feeder),
        cmocka_unit_test(test_a_suspect_database_is_not_trusted_to_hashes),
        cmocka_unit_test(test_only_failures_of_the_feeder_count),
        cmocka_unit_test(test_a_durable_database_always_has_a_feeder),
        cmocka_unit_test(test_only_a_feeder_overcomes_a_wider_schema),
    };

    return cmocka_run_group_tests_name("resync_rules", tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "libovnha/protocol/withdrawal.h"

#define BEAT_MS       1000
#define MAX_LAG_BEATS 5

static struct ovnha_repl_state record;
static const char *self;
static struct ovnha_own_beat_facts facts;
static struct ovnha_withdrawal withdrawal;

/* b, in sync as tb with a, which serves; and its attachment has ended. */
static int set_up(void **state)
{
    (void)state;
    memset(&record, 0, sizeof record);
    memset(&withdrawal, 0, sizeof withdrawal);
    ovnha_repl_attempt(&record, "a", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "b", "tb");
    self = "b";
    facts = (struct ovnha_own_beat_facts){.beat_ms = BEAT_MS,
                                          .max_lag_ms = MAX_LAG_BEATS * BEAT_MS,
                                          .attachment = "",
                                          .is_member = true,
                                          .serves = true};
    return 0;
}

/* Whether it withdraws within `n` beats. */
static bool beats(unsigned n)
{
    bool withdraws = false;

    facts.entry = ovnha_repl_entry(&record, self);
    for (unsigned i = 0; i < n; i++) {
        withdraws = ovnha_withdrawal_is_due(&withdrawal, &facts) || withdraws;
    }
    return withdraws;
}

static void test_an_end_that_nobody_records(void **state)
{
    (void)state;
    assert_false(beats(MAX_LAG_BEATS - 1));
    assert_true(beats(1));
    assert_string_equal(withdrawal.attachment, "tb");
    /* Until the record says so: what keeps it on disk may fail. */
    assert_true(beats(1));
}

/* Attached anew, it has to be confirmed anew: the record still names the old one. */
static void test_a_new_attachment_does_not_help(void **state)
{
    (void)state;
    facts.attachment = "tb2";
    assert_true(beats(MAX_LAG_BEATS));
}

static void test_one_that_lasts_stays(void **state)
{
    (void)state;
    facts.attachment = "tb";
    assert_false(beats(100));
}

static void test_one_that_is_struck_out_need_not(void **state)
{
    (void)state;
    assert_false(beats(MAX_LAG_BEATS - 1));
    ovnha_repl_leave(&record, "b");
    assert_false(beats(100));
    assert_string_equal(withdrawal.attachment, "");
}

/* The ordinary failover. */
static void test_the_loss_of_the_active_is_no_reason(void **state)
{
    (void)state;
    assert_false(beats(MAX_LAG_BEATS - 1));
    facts.is_member = false;
    assert_false(beats(100));
    facts.is_member = true;
    assert_false(beats(MAX_LAG_BEATS - 1));
}

/* Nothing is acknowledged there that this copy could lack. */
static void test_an_active_that_serves_nobody_is_no_reason(void **state)
{
    (void)state;
    facts.serves = false;
    assert_false(beats(100));
}

static void test_the_active_itself_never_withdraws(void **state)
{
    (void)state;
    self = "a";
    assert_false(beats(100));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(test_an_end_that_nobody_records, set_up),
        cmocka_unit_test_setup(test_a_new_attachment_does_not_help, set_up),
        cmocka_unit_test_setup(test_one_that_lasts_stays, set_up),
        cmocka_unit_test_setup(test_one_that_is_struck_out_need_not, set_up),
        cmocka_unit_test_setup(test_the_loss_of_the_active_is_no_reason, set_up),
        cmocka_unit_test_setup(test_an_active_that_serves_nobody_is_no_reason, set_up),
        cmocka_unit_test_setup(test_the_active_itself_never_withdraws, set_up),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The periods that a daemon derives from the active node's reports. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/copies/undo_periods.h"

#define GENERATION "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11"
#define SHA1       "0123456789012345678901234567890123456789"

static bool hear(struct ovnha_undo_tracker *tracker, int64_t previous, int64_t first,
                 int64_t at)
{
    const struct ovnha_undo_writes writes = {
        .previous = previous, .first = first, .at = at};

    return ovnha_undo_tracker_hear(tracker, "a", &writes);
}

static void closes(struct ovnha_undo_tracker *tracker, const char *session,
                   int64_t complete, int64_t now, const char *expected)
{
    struct ovnha_undo_period periods[2];
    char text[2 * OVNHA_UNDO_PERIOD_SIZE] = "";
    const size_t n = ovnha_undo_tracker_close(
        tracker, session, strcmp(session, GENERATION) == 0, complete, now, periods);

    for (size_t i = 0; i < n; i++) {
        ovnha_undo_period_format(&periods[i], text + strlen(text));
    }
    assert_string_equal(text, expected);
}

static struct ovnha_undo_tracker attach(void)
{
    struct ovnha_undo_tracker tracker = {.ends = 0};

    assert_true(hear(&tracker, 5, 10, 10));
    closes(&tracker, "a", 10, 11, "1 11 11 0 10 -\n");
    return tracker;
}

static void a_period_is_as_old_as_its_first_write(void **state)
{
    struct ovnha_undo_tracker tracker = attach();

    (void)state;
    assert_false(hear(&tracker, 10, 20, 20));
    assert_true(hear(&tracker, 20, 25, 30));
    assert_true(hear(&tracker, 30, 40, 40));
    assert_true(hear(&tracker, 40, 45, 50));
    closes(&tracker, "a", 30, 51, "1 11 51 25 30 -\n");
    assert_true(hear(&tracker, 50, 60, 60));
    closes(&tracker, "a", 60, 61, "1 51 61 30 60 -\n");
}

static void a_lost_report_may_hide_a_write(void **state)
{
    struct ovnha_undo_tracker tracker = attach();

    (void)state;
    assert_true(hear(&tracker, 20, 25, 30));
    closes(&tracker, "a", 30, 31, "1 11 31 10 30 -\n");
}

static void another_session_leaves_a_gap(void **state)
{
    struct ovnha_undo_tracker tracker = attach();

    (void)state;
    assert_false(hear(&tracker, 10, 20, 20));
    closes(&tracker, GENERATION, 90, 91,
           "1 11 11 0 20 -\n1 91 91 20 90 " GENERATION "\n");
    assert_true(hear(&tracker, 90, 100, 100));
}

static void only_whole_lines_of_this_format_are_read(void **state)
{
    static const char *const invalid[] = {"",
                                          "1 1 2 3 4 -",
                                          "1 1 2 3 -\n",
                                          "2 1 2 3 4 -\n",
                                          "11 1 2 3 4 -\n",
                                          "1 1 2 3 4 6a0d1 1 2 3 4 -\n"};
    struct ovnha_undo_period period;

    (void)state;
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++) {
        assert_false(ovnha_undo_period_parse(invalid[i], &period));
    }
    assert_true(ovnha_undo_period_parse("1 1 2 3 4 " GENERATION "\n", &period));
    assert_int_equal(period.complete, 4);
    assert_string_equal(period.generation, GENERATION);
}

static int64_t first_date(const char *text)
{
    return ovnha_undo_first_date(text, strlen(text));
}

static void only_the_whole_date_of_the_first_record_counts(void **state)
{
    (void)state;
    assert_int_equal(first_date("OVSDB JSON 14 " SHA1 "\n{\"_date\":123}\n"), 123);
    assert_int_equal(first_date("OVSDB JSON 14 " SHA1 "\n{\"_date\":12"), 0);
    assert_int_equal(first_date("OVSDB JSON 3 " SHA1 "\n{}\n{\"_date\":123}\n"), 0);
    assert_int_equal(first_date("{\"_date\":123}\n"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_period_is_as_old_as_its_first_write),
        cmocka_unit_test(a_lost_report_may_hide_a_write),
        cmocka_unit_test(another_session_leaves_a_gap),
        cmocka_unit_test(only_whole_lines_of_this_format_are_read),
        cmocka_unit_test(only_the_whole_date_of_the_first_record_counts),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

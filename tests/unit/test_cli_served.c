/* SPDX-License-Identifier: Apache-2.0 */
/* What a command concludes from the daemons' status after a move from "a" to "b". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/move/served.h"

#define SERVICE(STATE, MORE)                                                             \
    "'databases':[{'service':{'state':'served'}},{'service':{'state':'" STATE            \
    "','address':'tcp:V:6642','error':'no response'" MORE "}}]"
#define SERVED        SERVICE("served", "")
#define UNKNOWN       SERVICE("unknown", "")
#define UNCONFIRMED   SERVICE("unknown", ",'failing':true")
#define NOT_SERVED    SERVICE("not-served", "")
#define NOT_REACHED   SERVICE("not-served", ",'awaits-network':true") ",'stays':'new'"
#define LOST_PATH     "'client-path':'lost'"
#define STATUS(A, B)  "{'nodes':{'a':{" A "},'b':{" B "}}}"
#define GAVE_WAY(END) "'gave-way':{'cause':'tcp:V:6641: refused','expired':" END "}"

#define assert_after(MS, TEXT, RESULT)                                                   \
    assert_int_equal(observe(MS, TEXT), OVNHA_SERVED_##RESULT)

static struct ovnha_served_watch watch;
static ovnha_msec now;

static int set_up(void **state)
{
    (void)state;
    watch = (struct ovnha_served_watch){.target = "b"};
    now = 1000;
    return 0;
}

static json_t *parse(const char *text)
{
    char quoted[1000] = "";

    for (size_t i = 0; text[i]; i++) {
        quoted[i] = (char)(text[i] == '\'' ? '"' : text[i]);
    }
    json_t *status = json_loads(quoted, 0, NULL);

    assert_true(status || !text[0]);
    return status;
}

static enum ovnha_served observe(int ms, const char *text)
{
    json_t *status = parse(text);

    now += ms;
    const enum ovnha_served served = ovnha_served_observe(&watch, status, now);

    json_decref(status);
    return served;
}

static bool is_expected(const char *text)
{
    json_t *status = parse(text);
    const bool is = ovnha_served_is_expected(status, "b");

    json_decref(status);
    return is;
}

static void a_move_is_not_blamed_for_an_earlier_outage(void **state)
{
    (void)state;
    assert_true(is_expected(STATUS(SERVED, "")));
    assert_true(is_expected(STATUS(UNKNOWN, "")));
    assert_false(is_expected(STATUS(NOT_SERVED, "")));
    assert_true(is_expected(STATUS(NOT_SERVED, LOST_PATH)));
    assert_false(is_expected(STATUS("", "")));
    assert_false(is_expected(""));
}

static void a_slow_network_is_awaited(void **state)
{
    (void)state;
    assert_after(0, STATUS("", UNCONFIRMED), FAILING);
    assert_after(60000, STATUS("", UNCONFIRMED), FAILING);
    assert_after(0, STATUS("", NOT_REACHED), FAILING);
    assert_after(60000, STATUS("", NOT_REACHED), FAILING);
    assert_after(0, STATUS("", SERVED), YES);
}

static void the_lack_of_a_verdict_ends_the_wait(void **state)
{
    (void)state;
    assert_after(0, STATUS("", UNKNOWN), PENDING);
    assert_after(9000, "", PENDING);
    assert_after(1000, STATUS("", UNKNOWN), UNKNOWN);
}

static void a_target_without_its_path_must_prove_itself(void **state)
{
    (void)state;
    assert_after(0, STATUS("", SERVICE("busy", "") "," LOST_PATH), FAILING);
    assert_after(60000, "", FAILING);
    assert_after(60000, STATUS("", "'error':'timed out'"), FAILING);
}

static void the_return_of_the_role_is_awaited(void **state)
{
    (void)state;
    assert_after(0, STATUS("", NOT_SERVED), FAILING);
    assert_after(20000, STATUS("", NOT_SERVED), FAILING);
    assert_after(20000, STATUS("", ""), FAILING);
    assert_after(20000, STATUS(UNKNOWN, ""), FAILING);
    assert_after(0, STATUS(SERVED, ""), RETURNED);
    assert_string_equal(watch.active, "a");
    assert_string_equal(watch.cause, "tcp:V:6642: no response");
}

static void a_return_before_the_first_look_is_a_failure(void **state)
{
    (void)state;
    assert_after(0, STATUS(SERVED, GAVE_WAY("true")), RETURNED);
    assert_string_equal(watch.cause, "");
    assert_after(0, STATUS(SERVED, GAVE_WAY("false")), RETURNED);
    assert_string_equal(watch.cause, "tcp:V:6641: refused");
}

static void a_return_after_a_crash_is_a_failure(void **state)
{
    (void)state;
    assert_after(0, STATUS(UNKNOWN, ""), FAILING);
    assert_after(10000, STATUS(UNKNOWN, ""), RETURNED);
    assert_after(0, "{'nodes':{'a':{" SERVED "}}}", RETURNED);
}

static void a_role_that_cannot_return_is_not_awaited(void **state)
{
    (void)state;
    assert_after(0, STATUS("", NOT_SERVED ",'stays':'a is absent'"), FAILING);
    assert_after(10000, STATUS("", NOT_SERVED ",'stays':'a is absent'"), NO);
    assert_string_equal(watch.stays, "a is absent");
}

static void a_failure_is_not_ended_by_doubt(void **state)
{
    (void)state;
    assert_after(0, STATUS("", NOT_SERVED), FAILING);
    assert_after(0, STATUS("", UNKNOWN), FAILING);
    assert_after(10000, STATUS("", UNKNOWN), NO);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_move_is_not_blamed_for_an_earlier_outage),
        cmocka_unit_test_setup(a_slow_network_is_awaited, set_up),
        cmocka_unit_test_setup(the_lack_of_a_verdict_ends_the_wait, set_up),
        cmocka_unit_test_setup(a_target_without_its_path_must_prove_itself, set_up),
        cmocka_unit_test_setup(the_return_of_the_role_is_awaited, set_up),
        cmocka_unit_test_setup(a_return_before_the_first_look_is_a_failure, set_up),
        cmocka_unit_test_setup(a_return_after_a_crash_is_a_failure, set_up),
        cmocka_unit_test_setup(a_role_that_cannot_return_is_not_awaited, set_up),
        cmocka_unit_test_setup(a_failure_is_not_ended_by_doubt, set_up),
    };

    return cmocka_run_group_tests_name("served", tests, NULL, NULL);
}

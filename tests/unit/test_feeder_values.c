/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "feeder/values.h"

#define SET(ELEMENTS) "[\"set\",[" ELEMENTS "]]"
#define MAP(PAIRS)    "[\"map\",[" PAIRS "]]"

static void expect(const char *a, const char *b, const char *result)
{
    const struct feeder_column column = {
        .type.value = strstr(a, "\"map\"") ? DATUM_INTEGER : DATUM_NONE};
    struct gate_buffer output = {0};

    assert_true(feeder_elements_toggle(&column, (struct json_text){a, strlen(a)},
                                       (struct json_text){b, strlen(b)}, &output) >= 0);
    gate_buffer_append(&output, "", 1);
    assert_string_equal(gate_buffer_data(&output), result);
    gate_buffer_consume(&output, output.length);
}

static void an_element_is_added_or_removed_at_any_position(void **state)
{
    (void)state;
    expect(SET("1,2,3,4"), "5", SET("1,2,3,4,5"));
    expect(SET("1,2,3,4"), "1", SET("2,3,4"));
    expect(SET("1,2,3,4"), "2", SET("1,3,4"));
    expect(SET("1,2,3,4"), "4", SET("1,2,3"));
    expect(SET("4,3,2,1,6"), SET("1,4,5"), SET("3,2,6,5"));
    expect(SET("1,2,3,4,5,6,7"), SET("1,2,3,4,7"), SET("5,6"));
    expect(SET(""), "1", SET("1"));
    expect("1", "1", SET(""));
}

static void a_key_inside_another_element_is_not_that_element(void **state)
{
    (void)state;
    expect(SET("12,3,4,2,5"), "2", SET("12,3,4,5"));
    expect(SET("12,3,4"), "2", SET("12,3,4,2"));
    expect(MAP("[1,2],[3,4],[2,5],[6,7]"), MAP("[2,5]"), MAP("[1,2],[3,4],[6,7]"));
}

static void a_pair_with_a_new_value_replaces_the_old_one(void **state)
{
    (void)state;
    expect(MAP("[1,2],[3,4],[5,6]"), MAP("[1,7]"), MAP("[3,4],[5,6],[1,7]"));
}

static void brackets_and_white_space_do_not_end_a_set(void **state)
{
    (void)state;
    expect("[\"uuid\",\"a\"]", "[\"uuid\",\"b\"]",
           SET("[\"uuid\",\"a\"],[\"uuid\",\"b\"]"));
    expect(SET("\"a\",\"]]\""), "\"b\"", SET("\"a\",\"]]\",\"b\""));
    expect("[\"set\", [1, 2] ]", "3", SET("1, 2,3"));
    expect(SET("1,2 "), "3", SET("1,2 ,3"));
    expect("[\"set\",[[\"uuid\",\"a\"]]", "1", SET("[\"uuid\",\"a\"],1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_element_is_added_or_removed_at_any_position),
        cmocka_unit_test(a_key_inside_another_element_is_not_that_element),
        cmocka_unit_test(a_pair_with_a_new_value_replaces_the_old_one),
        cmocka_unit_test(brackets_and_white_space_do_not_end_a_set),
    };

    return cmocka_run_group_tests_name("feeder values", tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Which Connection rows the gate serves, and with which settings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/gated_rows.h"

/* Checks two rows in both orders.  `expected` has a character for each: y or n. */
static void assert_served(const char *a, const char *b, const char *expected)
{
    for (size_t first = 0; first < 2; first++) {
        json_t *rows = json_pack("[o,o]", json_loads(first ? b : a, 0, NULL),
                                 json_loads(first ? a : b, 0, NULL));

        assert_non_null(rows);
        assert_int_equal(ovnha_gated_row_is_served(rows, first), expected[0] == 'y');
        assert_int_equal(ovnha_gated_row_is_served(rows, 1 - first), expected[1] == 'y');
        json_decref(rows);
    }
}

#define ROW(TARGET, MORE) "{\"target\":\"" TARGET "\"" MORE "}"

static void only_listeners_are_served(void **state)
{
    (void)state;
    assert_served(ROW("ptcp:6642:192.0.2.1", ""), ROW("ptcp:6642:[::1]", ""), "yy");
    assert_served(ROW("ptcp:6640", ""), ROW("ptcp:0", ""), "yn");
    assert_served(ROW("tcp:192.0.2.1:6642", ""), ROW("punix:/6642", ""), "ny");
    assert_served(ROW("punix:relative", ""), ROW("punix:/a=unix:b", ""), "nn");
    assert_served(ROW("unix:/outgoing", ""), ROW("pssl:16642", ""), "ny");
}

static void the_stricter_of_two_rows_is_served(void **state)
{
    (void)state;
    assert_served(ROW("pssl:6642:192.0.2.1", ""), ROW("ptcp:6642", ""), "yn");
    assert_served(ROW("pssl:6642:192.0.2.1", ",\"role\":\"r\""), ROW("pssl:6642", ""),
                  "yn");
    assert_served(ROW("ptcp:6642:192.0.2.1", ",\"read_only\":true"), ROW("ptcp:6642", ""),
                  "yn");
    assert_served(ROW("ptcp:6642:192.0.2.1", ""), ROW("ptcp:6642", ""), "ny");
    assert_served(ROW("ptcp:6642:[::]", ""), ROW("ptcp:6642", ""), "yn");
    assert_served(ROW("ptcp:06642", ""), ROW("ptcp:6642", ""), "yn");
}

static void settings_default_as_in_the_server(void **state)
{
    json_t *unset = json_pack("{s:[s,[]],s:[s,[[s,s]]]}", "inactivity_probe", "set",
                              "other_config", "map", "dscp", "64");
    json_t *set = json_pack("{s:i,s:[s,[[s,s]]]}", "inactivity_probe", 0, "other_config",
                            "map", "dscp", "0");

    (void)state;
    assert_int_equal(ovnha_gated_row_probe_ms(unset), 5000);
    assert_int_equal(ovnha_gated_row_dscp(unset), 48);
    assert_int_equal(ovnha_gated_row_probe_ms(set), 0);
    assert_int_equal(ovnha_gated_row_dscp(set), 0);
    json_decref(unset);
    json_decref(set);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_listeners_are_served),
        cmocka_unit_test(the_stricter_of_two_rows_is_served),
        cmocka_unit_test(settings_default_as_in_the_server),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

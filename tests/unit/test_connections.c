/* SPDX-License-Identifier: Apache-2.0 */
/* Parsing of Connection rows.  test_agent_listeners.sh tests the changes to them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/connections.h"

static bool overlap(const char *a, const char *b)
{
    json_t *rows = json_pack("[{s:s},{s:s}]", "target", a, "target", b);
    struct ovnha_connection first, second;

    ovnha_connection_parse(json_array_get(rows, 0), &first);
    ovnha_connection_parse(json_array_get(rows, 1), &second);
    const bool result = ovnha_connections_overlap(&first, &second);

    assert_int_equal(ovnha_connections_overlap(&second, &first), result);
    json_decref(rows);
    return result;
}

static void listeners_overlap_by_port_and_address(void **state)
{
    (void)state;
    assert_true(overlap("pssl:6642", "ptcp:6642:192.0.2.1"));
    assert_true(overlap("pssl:6642:", "ptcp:06642:192.0.2.1"));
    assert_true(overlap("pssl:6642:[::]", "ptcp:6642:192.0.2.1"));
    assert_true(overlap("pssl:6642:[2001:DB8:0::1]", "pssl:6642:[2001:db8::1]"));
    assert_true(overlap("pssl:6642:db.example.org", "pssl:6642:192.0.2.1"));
    assert_true(overlap("ptcp:", "ptcp:6640"));
    assert_false(overlap("pssl:6642", "pssl:6642:[2001:db8::1]"));
    assert_false(overlap("pssl:6642:192.0.2.2", "pssl:6642:192.0.2.1"));
    assert_false(overlap("pssl:6642", "pssl:16642"));
    assert_false(overlap("ssl:192.0.2.1:6642", "pssl:6642"));
    assert_false(overlap("ptcp:72178", "ptcp:6642"));
}

static void a_loopback_listener_does_not_restrict_the_port(void **state)
{
    const struct ovnha_connection ours = {
        .role = "", .is_listener = true, .port = 6642, .addr = "192.0.2.1"};
    struct ovnha_connection other = {.role = "",
                                     .is_listener = true,
                                     .protocol = OVNHA_SSL,
                                     .port = 6642,
                                     .addr = "127.0.0.1"};

    (void)state;
    assert_false(ovnha_connection_is_stricter(&other, &ours));
    other.addr[2] = '8';
    assert_true(ovnha_connection_is_stricter(&other, &ours));
}

static void missing_columns_mean_no_restriction(void **state)
{
    json_t *row = json_pack("{s:s}", "target", "pssl:6641:[::1]");
    struct ovnha_connection connection;

    (void)state;
    ovnha_connection_parse(row, &connection);
    assert_int_equal(connection.protocol, OVNHA_SSL);
    assert_int_equal(connection.port, 6641);
    assert_string_equal(connection.addr, "::1");
    assert_string_equal(connection.owner, "");
    assert_string_equal(connection.role, "");
    assert_false(connection.read_only);
    json_decref(row);
}

static void a_reply_without_rows_is_an_error(void **state)
{
    json_t *results = json_pack("[{}]");
    struct ovnha_connection_changes changes;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_connections_compare(&ovnha_databases[0], "ovndb", NULL, 0,
                                               results, &changes, &err),
                     OVNHA_ERR_PROTOCOL);
    assert_null(changes.operations);
    json_decref(results);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(listeners_overlap_by_port_and_address),
        cmocka_unit_test(a_loopback_listener_does_not_restrict_the_port),
        cmocka_unit_test(missing_columns_mean_no_restriction),
        cmocka_unit_test(a_reply_without_rows_is_an_error),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

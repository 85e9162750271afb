/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/schema.h>

#include "libovnha/ovsdb/schema_change.h"

#define SCHEMA(version, tables)                                                          \
    "{\"name\": \"X\", \"version\": \"" version "\", \"tables\": {" tables "}}"
#define A      "\"A\": {\"columns\": {\"n\": {\"type\": \"integer\"}}}"
#define A_TEXT "\"A\": {\"columns\": {\"n\": {\"type\": \"string\"}}}"
#define A_MORE                                                                           \
    "\"A\": {\"columns\": {\"n\": {\"type\": \"integer\"}, \"m\": {\"type\": "           \
    "\"string\"}}, \"isRoot\": true}"
#define B "\"B\": {\"columns\": {\"b\": {\"type\": \"integer\"}}}"

static void assert_replicates(const char *replica, const char *active,
                              enum ovnha_result wanted, const char *reason)
{
    json_t *ours = json_loads(replica, 0, NULL), *theirs = json_loads(active, 0, NULL);
    struct ovnha_err err = {""};

    assert_non_null(ours);
    assert_non_null(theirs);
    assert_int_equal(ovnha_schema_replicates(ours, theirs, &err), wanted);
    assert_string_equal(err.text, reason);
    json_decref(ours);
    json_decref(theirs);
}

static void test_the_same(void **state)
{
    (void)state;
    assert_replicates(SCHEMA("1.0.0", A), SCHEMA("1.0.0", A), OVNHA_OK, "");
    assert_replicates(SCHEMA("1.0.0", A), SCHEMA("2.0.0", A), OVNHA_OK, "");
}

static void test_a_replica_may_have_more(void **state)
{
    (void)state;
    assert_replicates(SCHEMA("1.1.0", A "," B), SCHEMA("1.0.0", A), OVNHA_OK, "");
    assert_replicates(SCHEMA("1.1.0", A_MORE), SCHEMA("1.0.0", A), OVNHA_OK, "");
}

static void test_a_replica_may_not_have_less(void **state)
{
    (void)state;
    assert_replicates(SCHEMA("1.0.0", A), SCHEMA("1.1.0", A "," B), OVNHA_ERR_REFUSED,
                      "B in the active node's schema (1.1.0) is missing from the local "
                      "schema (1.0.0)");
    assert_replicates(SCHEMA("1.0.0", A), SCHEMA("1.1.0", A_MORE), OVNHA_ERR_REFUSED,
                      "A.m in the active node's schema (1.1.0) is missing from the "
                      "local schema (1.0.0)");
}

static void test_a_column_that_changed(void **state)
{
    (void)state;
    assert_replicates(SCHEMA("1.0.0", A), SCHEMA("2.0.0", A_TEXT), OVNHA_ERR_REFUSED,
                      "A.n in the active node's schema (2.0.0) differs from the local "
                      "schema (1.0.0)");
    assert_replicates(SCHEMA("2.0.0", A_TEXT), SCHEMA("1.0.0", A), OVNHA_ERR_REFUSED,
                      "A.n in the active node's schema (1.0.0) differs from the local "
                      "schema (2.0.0)");
}

static void test_what_is_no_schema(void **state)
{
    (void)state;
    assert_replicates("{}", SCHEMA("1.0.0", A), OVNHA_ERR_PROTOCOL,
                      "cannot compare the local schema with that of the active node: "
                      "a schema has no tables");
    assert_replicates(SCHEMA("1.0.0", A), "{\"tables\": []}", OVNHA_ERR_PROTOCOL,
                      "cannot compare the local schema with that of the active node: "
                      "a schema has no tables");
    assert_replicates("{\"tables\": {}}", "{\"tables\": {\"A\": {}}}", OVNHA_ERR_REFUSED,
                      "A in the active node's schema (?) is missing from the local "
                      "schema (?)");
}

#define A_ROOT "\"A\": {\"columns\": {\"n\": {\"type\": \"integer\"}}, \"isRoot\": true}"

/* B is a root table only in a schema that marks no table as one. */
static void test_a_replica_may_not_collect_more_garbage(void **state)
{
    (void)state;
    assert_replicates(SCHEMA("1.0.0", A_ROOT "," B), SCHEMA("2.0.0", A "," B),
                      OVNHA_ERR_REFUSED,
                      "B in the active node's schema (2.0.0) is a root table, unlike in "
                      "the local schema (1.0.0)");
    assert_replicates(SCHEMA("2.0.0", A "," B), SCHEMA("1.0.0", A_ROOT "," B), OVNHA_OK, "");
}

static void assert_change(const char *from_text, const char *to_text,
                          enum ovnha_schema_change change, const char *removed)
{
    json_t *from = json_loads(from_text, 0, NULL), *to = json_loads(to_text, 0, NULL);
    char names[64];

    assert_int_equal(ovnha_schema_change(from, to), change);
    assert_int_equal(ovnha_schema_removed(from, to, names, sizeof names), *removed != 0);
    assert_string_equal(names, removed);
    json_decref(from);
    json_decref(to);
}

static void test_changes(void **state)
{
    (void)state;
    assert_change(SCHEMA("1.0.0", A), SCHEMA("1.0.0", A), OVNHA_SCHEMA_UNCHANGED, "");
    assert_change(SCHEMA("1.9.0", A), SCHEMA("1.10.0", A), OVNHA_SCHEMA_UPGRADED, "");
    assert_change(SCHEMA("10.0.0", A_MORE "," B), SCHEMA("9.5.1", A),
                  OVNHA_SCHEMA_DOWNGRADED, "A.m, B");
    assert_change(SCHEMA("1.0.0", A_MORE), SCHEMA("1.0.0", A), OVNHA_SCHEMA_MODIFIED, "A.m");
    assert_change(SCHEMA("1.0.0", A), SCHEMA("1.0.0", A_MORE), OVNHA_SCHEMA_MODIFIED, "");
    assert_change("{\"cksum\": \"1 2\"}", "{\"cksum\": \"3 4\"}", OVNHA_SCHEMA_MODIFIED, "");
    assert_change(SCHEMA("", A), SCHEMA("1.0.0", A), OVNHA_SCHEMA_MODIFIED, "");
    assert_change(SCHEMA("1.0.0", A), SCHEMA("2.-1.0", A), OVNHA_SCHEMA_MODIFIED, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_same),
        cmocka_unit_test(test_a_replica_may_have_more),
        cmocka_unit_test(test_a_replica_may_not_have_less),
        cmocka_unit_test(test_a_column_that_changed),
        cmocka_unit_test(test_what_is_no_schema),
        cmocka_unit_test(test_a_replica_may_not_collect_more_garbage),
        cmocka_unit_test(test_changes),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

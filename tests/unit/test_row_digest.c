/* SPDX-License-Identifier: Apache-2.0 */
/* The digests of a switchover, and weak references to rows that do not exist. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/saved_copy.h>

#include "libovnha/base/json_member.h"
#include "agent/resident/instance/row_digest.h"
#include "libovnha/ovsdb/row_stream.h"
#include "tests/lib/mock.h"

static const char schema_text[] =
    "{\"name\":\"db\",\"tables\":{\"Port\":{\"columns\":{}},\"Group\":{\"columns\":{"
    "\"name\":{\"type\":\"string\"},"
    "\"ports\":{\"type\":{\"key\":{\"type\":\"uuid\",\"refTable\":\"Port\","
    "\"refType\":\"weak\"}}},"
    "\"roles\":{\"type\":{\"key\":\"string\",\"value\":{\"type\":\"uuid\","
    "\"refTable\":\"Port\",\"refType\":\"weak\"}}}}}}}";

#define REF(NAME)  "[\"uuid\",\"" NAME "\"]"
#define SET(ATOMS) "[\"set\",[" ATOMS "]]"
#define MAP(PAIRS) "[\"map\",[" PAIRS "]]"
#define ROLE(NAME) "[\"role\"," REF(NAME) "]"

static json_t *database; /* {TABLE: [ROW...]} */

MOCK(enum ovnha_result, ovnha_saved_copy_schema, const char *path, json_t **schema,
     struct ovnha_err *err)
{
    (void)path;
    (void)err;
    *schema = json_loads(schema_text, 0, NULL);
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_row_stream_transact, const char *method, const char *name,
     json_t *operations, const struct ovnha_row_visitor *visitor, ovnha_msec deadline,
     struct ovnha_err *err)
{
    (void)method;
    (void)deadline;
    assert_string_equal(name, "db");
    for (size_t i = 0; i < json_array_size(operations); i++) {
        const json_t *select = json_array_get(operations, i);
        const char *table = ovnha_json_string(select, "table");
        const json_t *wanted =
            json_array_get(json_array_get(json_object_get(select, "where"), 0), 2);
        json_t *rows = json_deep_copy(json_object_get(database, table));

        for (size_t k = 0; k < json_array_size(rows); k++) {
            json_t *row = json_array_get(rows, k), *uuid = json_object_get(row, "_uuid");

            if (!wanted || json_equal(wanted, uuid)) {
                assert_int_equal(visitor->row(visitor->aux, table,
                                              json_string_value(json_array_get(uuid, 1)),
                                              row, err),
                                 OVNHA_OK);
            }
        }
        json_decref(rows);
        assert_true(!visitor->result ||
                    visitor->result(visitor->aux, i, NULL, err) == OVNHA_OK);
    }
    return OVNHA_OK;
}

/* The ports "a" and "b" exist. */
static struct ovnha_row_digest digest_of(const char *listed, const char *name,
                                         const char *ports, const char *roles)
{
    json_t *rows = json_loads(listed, 0, NULL);
    struct ovnha_row_digest digest;

    database = json_pack("{s:[{s:[s,s]},{s:[s,s]}],s:[{s:[s,s],s:s,s:o,s:o}]}", "Port",
                         "_uuid", "uuid", "a", "_uuid", "uuid", "b", "Group", "_uuid",
                         "uuid", "g", "name", name, "ports", json_loads(ports, 0, NULL),
                         "roles", json_loads(roles, 0, NULL));
    assert_non_null(database);
    assert_int_equal(ovnha_row_digest_read("", "", rows, NULL, &digest, 0, NULL),
                     OVNHA_OK);
    json_decref(database);
    json_decref(rows);
    return digest;
}

static const char *const lists[] = {"{\"Group\":[\"g\",\"deleted\"]}", "{\"*\":[]}"};

static void only_a_dangling_reference_is_no_difference(void **state)
{
    static const struct {
        const char *name, *ports, *roles;
        bool is_equal;
    } cases[] = {
        {"x", REF("a"), MAP(ROLE("b")), true},
        {"x", SET(REF("a") "," REF("gone")), MAP(ROLE("b")), true},
        {"x", REF("a"), MAP(ROLE("b") ",[\"other\"," REF("gone") "]"), true},
        {"y", REF("a"), MAP(ROLE("b")), false},
        {"x", SET(REF("a") "," REF("b")), MAP(ROLE("b")), false},
        {"x", REF("gone"), MAP(ROLE("b")), false},
        {"x", SET(""), MAP(ROLE("b")), false},
        {"x", REF("b"), MAP(ROLE("a")), false},
        {"x", REF("a"), MAP("[\"other\"," REF("b") "]"), false},
    };

    (void)state;
    for (size_t k = 0; k < 2; k++) {
        const struct ovnha_row_digest first =
            digest_of(lists[k], cases[0].name, cases[0].ports, cases[0].roles);

        for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
            const struct ovnha_row_digest other =
                digest_of(lists[k], cases[i].name, cases[i].ports, cases[i].roles);

            assert_int_equal(ovnha_row_digest_equal(&first, &other), cases[i].is_equal);
            assert_int_equal(strcmp(first.exact, other.exact) == 0, i == 0);
        }
    }
}

/* The texts are those of version 0.4.0, whose daemons send no resolved digest. */
static void the_exact_digest_is_as_released(void **state)
{
    const struct ovnha_row_digest released[] = {{"2-80ecb55a9f03a8b9", ""},
                                                {"all 3-aa66ca93cb86e094", ""}};

    (void)state;
    for (size_t k = 0; k < 2; k++) {
        const struct ovnha_row_digest own =
            digest_of(lists[k], "x", REF("a"), MAP(ROLE("b")));

        assert_string_equal(own.exact, released[k].exact);
        assert_true(ovnha_row_digest_equal(&own, &released[k]));
    }
    assert_false(ovnha_row_digest_equal(&released[0], &released[1]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_dangling_reference_is_no_difference),
        cmocka_unit_test(the_exact_digest_is_as_released),
    };

    return cmocka_run_group_tests_name("row_digest", tests, NULL, NULL);
}

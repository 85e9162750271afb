/* SPDX-License-Identifier: Apache-2.0 */
/* Which changes of a database file count as the write of a client. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/resident/peers/client_stamp.h"

#define KEY(key)      "\"external_ids\":[\"map\",[[\"" key "\",\"x\"]]]"
#define DIFF(members) "{\"_date\":1,\"_is_diff\":true," members "}"
#define ROW(columns)  "\"SB_Global\":{\"u\":{" columns "}}"
#define TOKEN         KEY("ovnha-db-token-a")

static const struct ovnha_database database = {.root_table = "SB_Global",
                                               .marker_column = "external_ids"};
static char path[64];
static struct ovnha_client_stamp stamp;

/* `missing` bytes of the record are not written. */
static void append(const char *json, int missing)
{
    FILE *file = fopen(path, "a");

    assert_non_null(file);
    fprintf(file, "OVSDB JSON %zu %040d\n%s\n", strlen(json) + 1 + (size_t)missing, 0,
            json);
    assert_int_equal(fclose(file), 0);
}

static bool has_changed(void)
{
    const uint64_t before = stamp.value;

    return ovnha_client_stamp(&stamp, path, &database, "db") != before;
}

static int set_up(void **state)
{
    (void)state;
    snprintf(path, sizeof path, "/tmp/ovnha-stamp-XXXXXX");
    close(mkstemp(path));
    append("{}", 0);
    stamp = (struct ovnha_client_stamp){0};
    return !has_changed();
}

static int tear_down(void **state)
{
    (void)state;
    unlink(path);
    return 0;
}

static void own_keys_are_no_write(void **state)
{
    (void)state;
    assert_false(has_changed());
    append(DIFF(ROW(TOKEN)), 0);
    append(DIFF(ROW(KEY("ovnha-db-generation"))), 0);
    assert_false(has_changed());
}

static void any_other_change_is_a_write(void **state)
{
    static const char *const records[] = {
        DIFF(ROW(KEY("other"))),
        DIFF(ROW(KEY("ovnha-other-generation"))),
        DIFF(ROW("\"nb_cfg\":2")),
        DIFF(ROW(TOKEN ",\"nb_cfg\":2")),
        DIFF(ROW(TOKEN) ",\"Chassis\":{\"v\":null}"),
        DIFF("\"Chassis\":{\"v\":{" TOKEN "}}"),
        DIFF("\"SB_Global\":{\"u\":null}"),
        "{" ROW(TOKEN) "}", /* the whole column, so other keys may be gone */
        "not JSON",
    };

    (void)state;
    for (size_t i = 0; i < sizeof records / sizeof records[0]; i++) {
        append(DIFF(ROW(TOKEN)), 0);
        append(records[i], 0);
        append(DIFF(ROW(TOKEN)), 0);
        assert_true(has_changed());
        assert_false(has_changed());
    }
}

static void an_unknown_change_is_a_write(void **state)
{
    (void)state;
    append(DIFF(ROW(TOKEN)), 1);
    assert_true(has_changed());
    assert_int_equal(truncate(path, 0), 0);
    append(DIFF(ROW(TOKEN)), 0);
    assert_true(has_changed());
    assert_int_equal(unlink(path), 0);
    assert_true(has_changed());
    assert_true(has_changed());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(own_keys_are_no_write, set_up, tear_down),
        cmocka_unit_test_setup_teardown(any_other_change_is_a_write, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_unknown_change_is_a_write, set_up, tear_down),
    };

    return cmocka_run_group_tests_name("client_stamp", tests, NULL, NULL);
}

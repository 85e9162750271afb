/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "agent/cib/bans.h"
#include "agent/cib/xml.h"

#define NOON 1798200000 /* 2026-12-25 12:00:00 UTC */

#define CIB_OF(RESOURCES, CONSTRAINTS)                                                   \
    "<cib><configuration><nodes><node id='1' uname='n1'/><node id='2' uname='n2'>"       \
    "<instance_attributes><nvpair name='site' value='b'/></instance_attributes></node>"  \
    "<node id='3' uname='n3'/></nodes><resources>" RESOURCES "<primitive id='vip'/>"     \
    "</resources><constraints>" CONSTRAINTS "</constraints></configuration></cib>"
#define CIB(CONSTRAINTS)                                                                 \
    CIB_OF("<clone id='ovndb-clone'><primitive id='ovndb'/></clone>", CONSTRAINTS)
#define BUNDLE(CONSTRAINTS)                                                              \
    CIB_OF("<bundle id='b'><podman replicas='2'/><primitive id='ovndb'/></bundle>",      \
           CONSTRAINTS)
#define RULE(RESOURCE, ROLE, TESTS)                                                      \
    "<rsc_location id='l' rsc='" RESOURCE "'><rule id='r' score='-INFINITY' " ROLE       \
    ">" TESTS "</rule></rsc_location>"
#define TEST(NAME, OPERATION, VALUE)                                                     \
    "<expression id='e' attribute='" NAME "' operation='" OPERATION "' value='" VALUE    \
    "'/>"
#define UNTIL_NOON "<date_expression id='d' operation='lt' end='2026-12-25 12:00:00Z'/>"

static void expect_at(time_t now, const char *cib, const char *expected)
{
    xmlDoc *doc = ovnha_xml_parse(cib);
    struct ovnha_config config;

    assert_non_null(doc);
    ovnha_config_open(&config, xmlDocGetRootElement(doc), now);
    json_t *bans = ovnha_bans_read(&config, "ovndb");
    char *text = json_dumps(bans, JSON_COMPACT | JSON_SORT_KEYS);

    assert_string_equal(text, expected);
    free(text);
    json_decref(bans);
    ovnha_config_close(&config);
    xmlFreeDoc(doc);
}

static void expect(const char *cib, const char *expected)
{
    expect_at(NOON, cib, expected);
}

static void test_none(void **state)
{
    (void)state;
    expect("<cib/>", "{}");
    expect(CIB(""), "{}");
}

static void test_as_commands_leave_them(void **state)
{
    (void)state;
    expect(CIB("<rsc_location id='cli-ban-1' rsc='ovndb-clone' role='Promoted' "
               "node='n1' score='-INFINITY'/>"
               "<rsc_location id='cli-ban-2' rsc='ovndb' role='Master' node='n2' "
               "score='-INFINITY'/>"
               "<rsc_location id='away' rsc='ovndb-clone' node='n3' score='-INFINITY'/>"),
           "{\"n1\":\"cli-ban-1\",\"n2\":\"cli-ban-2\",\"n3\":\"away\"}");
    expect(CIB("<rsc_location id='cli-ban-1' rsc='ovndb-clone' role='Started' "
               "node='n1' score='-INFINITY'/>"),
           "{\"n1\":\"cli-ban-1\"}");
}

static void test_rules(void **state)
{
    (void)state;
    expect(CIB(RULE("ovndb-clone", "role='Promoted'", TEST("#uname", "eq", "N1"))),
           "{\"n1\":\"l\"}");
    expect(CIB(RULE("ovndb-clone", "", TEST("site", "eq", "b"))), "{\"n2\":\"l\"}");
    expect(CIB(RULE("ovndb-clone", "role='Unpromoted'", TEST("#uname", "ne", "n1"))),
           "{\"n2\":\"l\",\"n3\":\"l\"}");
}

static void test_a_ban_expires(void **state)
{
    static const char *const cibs[] = {
        CIB(RULE("ovndb-clone", "", TEST("#uname", "eq", "n1") UNTIL_NOON)),
        CIB("<rsc_location id='l' rsc='ovndb-clone' node='n1' score='-2000000'>"
            "<lifetime><rule id='r'>" UNTIL_NOON "</rule></lifetime></rsc_location>"),
    };

    (void)state;
    for (size_t i = 0; i < sizeof cibs / sizeof cibs[0]; i++) {
        expect_at(NOON - 1, cibs[i], "{\"n1\":\"l\"}");
        expect_at(NOON, cibs[i], "{}");
    }
}

/* A rule for the hosts also matches the guests, and the reverse, but has no effect there.
 */
static void test_bundles(void **state)
{
    (void)state;
    expect(BUNDLE(RULE("b", "", TEST("site", "ne", "b"))),
           "{\"n1\":\"l\",\"n3\":\"l\"}");
    expect(BUNDLE(RULE("b", "role='Promoted'", TEST("#uname", "ne", "b-0"))),
           "{\"b-1\":\"l\"}");
}

static void test_what_bars_nobody(void **state)
{
    (void)state;
    expect(CIB("<rsc_location id='a' rsc='vip' node='n1' score='-INFINITY'/>"
               "<rsc_location id='b' rsc='ovndb-clone' node='n1' score='-100'/>"
               "<rsc_location id='c' rsc-pattern='(' node='n1' score='-INFINITY'/>"
               "<rsc_location id='d' rsc='ovndb'><rule id-ref='gone'/></rsc_location>"),
           "{}");
    expect(CIB(RULE("ovndb", "", "<rule id-ref='r'/><rule id-ref='r'/>")), "{}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_none),
        cmocka_unit_test(test_as_commands_leave_them),
        cmocka_unit_test(test_rules),
        cmocka_unit_test(test_a_ban_expires),
        cmocka_unit_test(test_bundles),
        cmocka_unit_test(test_what_bars_nobody),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Rules that compare versions.  Pacemaker's library never ends some comparisons. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/cib/rule.h"
#include "agent/cib/xml.h"

#define HANG_S 60

/* The node's attribute "version-db" is `own`.  The parameter and the meta-attribute
 * "wanted" are 2.1, and the resource has matched a pattern with the submatch "db". */
static enum ovnha_tristate test(const char *own, const char *expression)
{
    static const regmatch_t submatches[] = {{0, 5}, {3, 5}};
    struct ovnha_nvpair attributes[] = {{.name = "version-db", .text = own},
                                        {.name = "#uname", .text = "node1"}};
    struct ovnha_nvpair wanted = {.name = "wanted", .text = "2.1"};
    const struct ovnha_nvpairs node = {2, attributes}, values = {1, &wanted};
    const struct ovnha_rule_input input = {.node = &node,
                                           .params = &values,
                                           .meta = &values,
                                           .matched = "ovndb",
                                           .submatches = submatches,
                                           .n_submatches = 2};
    char text[256];

    snprintf(text, sizeof text, "<rule id='r'><expression id='e' %s/></rule>",
             expression);
    xmlDoc *doc = ovnha_xml_parse(text);

    assert_non_null(doc);
    const enum ovnha_tristate result = ovnha_rule_test(xmlDocGetRootElement(doc), &input);

    xmlFreeDoc(doc);
    return result;
}

#define AT_LEAST(VALUE)                                                                  \
    "attribute='version-db' type='version' operation='gte' value='" VALUE "'"

static void test_different_numbers_decide(void **state)
{
    (void)state;
    assert_int_equal(test("2.10", AT_LEAST("2.9")), OVNHA_YES);
    assert_int_equal(test("2.1.0", AT_LEAST("2.1")), OVNHA_YES);
    assert_int_equal(test("2.1.5-1", AT_LEAST("2.1")), OVNHA_YES);
    assert_int_equal(test("2.1-rc1", AT_LEAST("2.1.0.1")), OVNHA_NO);
    assert_int_equal(test("none", AT_LEAST("1")), OVNHA_NO);
    assert_int_equal(test("2.1", AT_LEAST("0")), OVNHA_YES);
}

static void test_other_tests_accept_any_text(void **state)
{
    (void)state;
    assert_int_equal(test("a", "attribute='version-db' operation='eq' value='a'"),
                     OVNHA_YES);
    assert_int_equal(
        test("a", "attribute='version-db' type='version' operation='defined'"),
        OVNHA_YES);
}

static void test_endless_comparison_is_unknown(void **state)
{
    (void)state;
    assert_int_equal(test("2.1-rc1", AT_LEAST("2.1")), OVNHA_UNKNOWN);
    assert_int_equal(test("2.1", AT_LEAST("2.1.0+deb1")), OVNHA_UNKNOWN);
    assert_int_equal(test("v2", AT_LEAST("v3")), OVNHA_UNKNOWN);
    assert_int_equal(test("2.1 ", AT_LEAST("2.1")), OVNHA_UNKNOWN);
    assert_int_equal(test("2.1a", AT_LEAST("wanted") " value-source='param'"),
                     OVNHA_UNKNOWN);
    assert_int_equal(test("2.1a", AT_LEAST("wanted") " value-source='meta'"),
                     OVNHA_UNKNOWN);
    assert_int_equal(
        test("2.1a", "attribute='version-%1' type='version' operation='eq' value='2.1'"),
        OVNHA_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_different_numbers_decide),
        cmocka_unit_test(test_other_tests_accept_any_text),
        cmocka_unit_test(test_endless_comparison_is_unknown),
    };

    alarm(HANG_S);
    return cmocka_run_group_tests_name("rule_versions", tests, NULL, NULL);
}

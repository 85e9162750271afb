/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what a comparison with Pacemaker's tools cannot (test_cib_reader.sh): chosen
 * times and time zones, unknown values, and invalid CIBs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "agent/base/scalar.h"
#include "agent/cib/managed.h"
#include "agent/cib/resources.h"
#include "agent/cib/xml.h"

#define NOON 1798200000 /* Friday, 2026-12-25 12:00:00 UTC */
#define HOUR 3600

#define PAIR(NAME, VALUE) "<nvpair id='p' name='" NAME "' value='" VALUE "'/>"
#define SET(CONTENT)      "<instance_attributes id='s'>" CONTENT "</instance_attributes>"
#define ON(NODE)                                                                         \
    "<rule id='r'><expression id='e' attribute='#uname' operation='eq' value='" NODE     \
    "'/></rule>"
#define DATE(ATTRIBUTES, CONTENT)                                                        \
    "<date_expression id='d' " ATTRIBUTES ">" CONTENT "</date_expression>"
#define PRIMITIVE(SETS) "<primitive id='db'>" SETS "</primitive>"
#define BUNDLE(SETS) "<bundle id='b'><podman replicas='2'/>" PRIMITIVE(SETS) "</bundle>"

static xmlDoc *doc;
static struct ovnha_config config;

static int unload(void **state)
{
    (void)state;
    ovnha_config_close(&config);
    xmlFreeDoc(doc);
    doc = NULL;
    return 0;
}

static void load(const char *maintenance_rule, const char *resources, time_t now)
{
    char text[4096];

    snprintf(text, sizeof text,
             "<cib><configuration><crm_config><cluster_property_set id='w'>"
             "<rule id='window'>%s</rule>%s</cluster_property_set></crm_config>"
             "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>"
             "<resources>%s</resources></configuration></cib>",
             maintenance_rule, PAIR("maintenance-mode", "true"), resources);
    unload(NULL);
    doc = ovnha_xml_parse(text);
    assert_non_null(doc);
    ovnha_config_open(&config, xmlDocGetRootElement(doc), now);
}

static bool is_managed(const char *rule, time_t now)
{
    load(rule, PRIMITIVE(""), now);
    return ovnha_managed_in_cib(&config, "db", "n1");
}

static void test_time_is_an_argument(void **state)
{
    static const char *const windows[] = {
        DATE("operation='in_range' start='2026-12-25 12:00:00Z' "
             "end='2026-12-25 13:00:00Z'",
             ""),
        DATE("operation='in_range' start='2026-12-25 07:00:00 -05:00'",
             "<duration id='u' hours='1'/>"),
    };

    (void)state;
    for (size_t i = 0; i < sizeof windows / sizeof windows[0]; i++) {
        assert_true(is_managed(windows[i], NOON - 1));
        assert_false(is_managed(windows[i], NOON));
        assert_false(is_managed(windows[i], NOON + HOUR));
        assert_true(is_managed(windows[i], NOON + HOUR + 1));
    }
}

static void test_a_date_spec_is_in_local_time(void **state)
{
    static const char morning[] =
        DATE("operation='date_spec'",
             "<date_spec id='s' weekdays='5' hours='8' minutes='30'/>");
    static const char until_noon[] =
        DATE("operation='lt' end='2026-12-25 12:00:00Z'", "");

    (void)state;
    setenv("TZ", "UTC0", 1);
    assert_true(is_managed(morning, NOON));
    setenv("TZ", "NST3:30", 1);
    assert_false(is_managed(morning, NOON));
    assert_false(is_managed(until_noon, NOON - 1));
    assert_true(is_managed(until_noon, NOON));
    unsetenv("TZ");
}

static void test_an_invalid_rule_leaves_the_resource_managed(void **state)
{
    (void)state;
    assert_true(is_managed("<rule id-ref='window'/>", NOON));
    assert_true(ovnha_nvpairs_get(&config.properties, "maintenance-mode").is_unknown);
    assert_true(is_managed("<rule id-ref='gone'/>", NOON));
    assert_true(is_managed(DATE("operation='lt' end='soon'", ""), NOON));
}

static const char *parameter(const char *resources, const char *node)
{
    load("", resources, NOON);
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_PARAMETERS,
                                      .resource =
                                          ovnha_resource_find(config.resources, "db"),
                                      .node = node};
    const struct ovnha_nvpair value = ovnha_config_value(&config, &query, "x");

    return value.is_unknown ? "unknown" : value.text ? value.text : "absent";
}

static void test_known_absent_and_unknown(void **state)
{
    static const char on_one[] = PRIMITIVE(SET(ON("n2") PAIR("x", "1")));
    static const char on_both[] =
        PRIMITIVE(SET(ON("n1") PAIR("x", "1")) SET(ON("n2") PAIR("x", "1")));
    static const char on_guest[] = BUNDLE(SET(ON("b-0") PAIR("x", "1")));

    (void)state;
    assert_string_equal(parameter(on_one, "n1"), "absent");
    assert_string_equal(parameter(on_one, "N2"), "1");
    assert_string_equal(parameter(on_one, NULL), "unknown");
    assert_string_equal(parameter(on_both, NULL), "1");
    assert_string_equal(parameter(on_guest, "b-0"), "1");
    assert_string_equal(parameter(on_guest, "b-1"), "absent");
    assert_string_equal(parameter(on_guest, "n1"), "unknown");
    assert_string_equal(parameter(BUNDLE(SET(ON("n1") PAIR("x", "1"))), "n1"), "absent");
    assert_string_equal(
        parameter(PRIMITIVE(SET("<nvpair id-ref='gone' name='x'/>")), "n1"), "absent");
    assert_string_equal(
        parameter(PRIMITIVE("<instance_attributes id-ref='gone'/>"), "n1"), "absent");
}

static void test_scores(void **state)
{
    (void)state;
    assert_int_equal(ovnha_parse_score("+INFINITY"), OVNHA_SCORE_INFINITY);
    assert_int_equal(ovnha_parse_score("99999999999999999999"), OVNHA_SCORE_INFINITY);
    assert_int_equal(ovnha_parse_score("-1000001"), -OVNHA_SCORE_INFINITY);
    assert_int_equal(ovnha_parse_score("+7"), 7);
    assert_int_equal(ovnha_parse_score("many"), 0);
    assert_int_equal(ovnha_parse_score(NULL), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_time_is_an_argument),
        cmocka_unit_test(test_a_date_spec_is_in_local_time),
        cmocka_unit_test(test_an_invalid_rule_leaves_the_resource_managed),
        cmocka_unit_test(test_known_absent_and_unknown),
        cmocka_unit_test(test_scores),
    };

    return cmocka_run_group_tests(tests, NULL, unload);
}

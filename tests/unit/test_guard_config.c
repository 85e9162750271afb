/* SPDX-License-Identifier: Apache-2.0 */
/* Tests which nodes the CIB makes guarded. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <crm_config.h>

#include "agent/cib/xml.h"
#include "agent/cib/guard_config.h"

#define NOW 1800000000 /* January 2027 */

#define SET(ATTRIBUTES, RULE, VALUE)                                                     \
    "<instance_attributes " ATTRIBUTES ">" RULE "<nvpair name='guard' value='" VALUE     \
    "'/></instance_attributes>"
#define TEST(NAME, OPERATION, VALUE)                                                     \
    "<expression id='e' attribute='" NAME "' operation='" OPERATION "' value='" VALUE    \
    "'/>"
#define RULE(TESTS) "<rule id='r'>" TESTS "</rule>"
#define ON(NODE)    TEST("#uname", "eq", NODE)
#define DATE        "<date_expression id='d' operation='gt' start='2030-01-01'/>"
#define CLONE(SETS) "<clone><primitive id='db'>" SETS "</primitive></clone>"

/* Node a has no attribute, b a permanent one and c a transient one. */
static const char cib[] =
    "<cib><configuration><nodes><node id='1' uname='a'/><node id='2' uname='b'>"
    "<instance_attributes><nvpair name='site' value='dr'/></instance_attributes></node>"
    "<node id='3' uname='c'/><node id='r' uname='r' type='remote'/></nodes>"
    "<resources>%s</resources></configuration><status><node_state id='3'>"
    "<transient_attributes id='3'><instance_attributes><nvpair name='site' value='x'/>"
    "</instance_attributes></transient_attributes></node_state></status></cib>";

static const struct {
    const char *resources;
    const char *expected; /* for each node: yes, no, unknown or remote */
} cases[] = {
    {CLONE(""), "yyy"},
    {CLONE(SET("", "", "off")), "nnn"},
    {CLONE(SET("", "", "")), "yyy"},
    {CLONE(SET("", RULE(ON("B")), "no")), "yny"},
    {CLONE(SET("", RULE(TEST("site", "ne", "dr")), "no")), "nyn"},
    {CLONE(SET("", RULE("<expression id='e' attribute='site' operation='defined'/>"),
               "no")),
     "ynn"},
    {CLONE(SET("", RULE(TEST("#kind", "eq", "remote")), "no")), "yyy"},
    {CLONE(
         SET("", "<rule id='o' boolean-op='or'>" ON("a") RULE(ON("c")) "</rule>", "no")),
     "nyn"},
    {CLONE(SET("", RULE(ON("a") DATE), "no")), "yyy"},
    {CLONE(SET("", RULE(TEST("site", "lt", "e")), "no")), "yny"},
    {CLONE(SET("", "<rule id='l'><rule id-ref='l'/></rule>", "no")), "uuu"},
    {CLONE(SET("", "", "no") SET("", RULE(ON("a")), "yes")), "ynn"},
    {CLONE(SET("", RULE(ON("a")), "yes") SET("", "", "no")), "nnn"},
    {CLONE(SET("", "", "no") SET("score='INFINITY'", RULE(ON("a")), "yes")), "ynn"},
    {"<clone>" SET("", "", "no") "<primitive id='db'>" SET("", RULE(ON("c")),
                                                           "yes") "</primitive></clone>",
     "nny"},
    {"<template id='t'>" SET("", "", "no") "</template><primitive id='db' template='t'/>",
     "nnn"},
    {CLONE("") "<primitive id='r' provider='pacemaker' type='remote'/><primitive id='vm'>"
               "<meta_attributes><nvpair name='remote-node' value='guest'/>"
               "</meta_attributes></primitive>",
     "yyyrr"},
    {"<bundle id='b'><primitive id='db'/></bundle>", ""},
    {"<primitive id='other'/>", ""},
};

static void expect(const char *resources, const char *expected)
{
    char text[4096], found[OVNHA_GUARD_NODES_MAX + 1] = "";
    struct ovnha_guard_config config;
    struct ovnha_config reader;

    snprintf(text, sizeof text, cib, resources);
    xmlDoc *doc = ovnha_xml_parse(text);

    assert_non_null(doc);
    ovnha_config_open(&reader, xmlDocGetRootElement(doc), NOW);
    ovnha_guard_config_read(&reader, "db", &config);
    for (size_t k = 0; k < config.n; k++) {
        found[k] = "unyr"[config.node[k].is_remote ? 3 : config.node[k].guarded];
    }
    ovnha_config_close(&reader);
    xmlFreeDoc(doc);
    if (strcmp(found, expected) != 0) {
        fail_msg("%s: '%s', not '%s'", resources, found, expected);
    }
}

static void test_cases(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect(cases[i].resources, cases[i].expected);
    }
}

/* Pacemaker 3.0.0 ignores such a reference, so the agent gets the default there. */
static void test_reference_out_of_a_clone(void **state)
{
    (void)state;
    expect("<primitive id='x'>" SET("id='s'", "", "no") "</primitive>" CLONE(
               "<instance_attributes id-ref='s'/>"),
           strncmp(PACEMAKER_VERSION, "3.0.0", 5) == 0 ? "yyy" : "nnn");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cases),
        cmocka_unit_test(test_reference_out_of_a_clone),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

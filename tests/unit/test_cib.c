/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <crm/cib.h>
#include <crm/common/results.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>

#include "agent/cluster/cib.h"
#include "agent/cluster/forecast.h"

/* A CIB without a cluster: libcib's part of it is here.  Of its nodes, a runs and b was
 * never seen; %s stands for the cluster's properties. */
static const char nodes[] =
    "<cib><configuration><crm_config><cluster_property_set id='p'>%s"
    "</cluster_property_set></crm_config></configuration>"
    "<status><node_state id='1' uname='a' in_ccm='true' crmd='online'/></status></cib>";

static char text[1024];
static struct ovnha_cib *cib;
static cib_t connection;
static cib_api_operations_t operations;
static int refusal; /* what each call fails with; pcmk_ok: none does */

/*
 * libcib.
 */

static int sign_on(cib_t *signed_on, const char *name, enum cib_conn_type type)
{
    (void)name;
    (void)type;
    signed_on->state = cib_connected_query;
    return pcmk_ok;
}

static int sign_off(cib_t *signed_off)
{
    signed_off->state = cib_disconnected;
    return pcmk_ok;
}

/* A document of its own, as libcib has it: one element, or what they are all in. */
static xmlNode *copy(const xmlNodeSet *set)
{
    xmlDoc *doc = xmlNewDoc((const xmlChar *)"1.0");
    xmlNode *root = set->nodeNr == 1
                        ? xmlDocCopyNode(set->nodeTab[0], doc, 1)
                        : xmlNewDocNode(doc, NULL, (const xmlChar *)"xpath-query", NULL);

    xmlDocSetRootElement(doc, root);
    return root;
}

static int query(cib_t *asked, const char *path, xmlNode **found, int options)
{
    if (refusal != pcmk_ok) {
        return refusal;
    }
    xmlDoc *doc = xmlReadMemory(text, (int)strlen(text), "cib", NULL, 0);
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *result = xmlXPathEvalExpression((const xmlChar *)path, context);

    assert_ptr_equal(asked, &connection);
    assert_true(options & cib_xpath);
    assert_non_null(result);
    const bool is_there = result->nodesetval && result->nodesetval->nodeNr > 0;

    *found = is_there ? copy(result->nodesetval) : NULL;
    xmlXPathFreeObject(result);
    xmlXPathFreeContext(context);
    xmlFreeDoc(doc);
    return is_there ? pcmk_ok : -ENXIO;
}

static int modify(cib_t *asked, const char *path, xmlNode *data, int options)
{
    (void)asked;
    (void)path;
    (void)data;
    (void)options;
    return refusal;
}

cib_t *cib_new(void)
{
    operations = (cib_api_operations_t){
        .signon = sign_on,
        .signoff = sign_off,
        .query = query,
        .modify = modify,
    };
    connection = (cib_t){.cmds = &operations};
    return &connection;
}

void cib_delete(cib_t *deleted)
{
    assert_ptr_equal(deleted, &connection);
}

static int set_up(void **state)
{
    (void)state;
    refusal = pcmk_ok;
    cib = ovnha_cib_new("ovndb");
    return cib ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_cib_free(cib);
    return 0;
}

/*
 * Tests.
 */

#define PROPERTY(NAME, VALUE) "<nvpair id='" NAME "' name='" NAME "' value='" VALUE "'/>"

static bool is_off(const char *node, const char *properties)
{
    struct ovnha_err err = {""};
    struct ovnha_node_state known;

    snprintf(text, sizeof text, nodes, properties);
    if (ovnha_cib_node_state(cib, node, &known, &err) != OVNHA_OK) {
        fail_msg("%s", err.text);
    }
    assert_false(known.went);
    return known.is_off;
}

static void test_without_fencing_who_is_not_seen_is_off(void **state)
{
    static const char *const properties[] = {
        PROPERTY("stonith-enabled", "false"),
        PROPERTY("fencing-enabled", "false"),
        PROPERTY("stonith-enabled", "true") PROPERTY("fencing-enabled", "off"),
        PROPERTY("dc-version", "3.0.2-1.el10") PROPERTY("fencing-enabled", "false"),
        PROPERTY("dc-version", "3.0.10-abc") PROPERTY("fencing-enabled", "false"),
        PROPERTY("dc-version", "3.0.1-abc") PROPERTY("stonith-enabled", "false")
            PROPERTY("fencing-enabled", "true"),
    };

    (void)state;
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++) {
        assert_true(is_off("b", properties[i]));
        assert_false(is_off("a", properties[i]));
    }
}

static void test_with_fencing_it_is_not_known(void **state)
{
    static const char *const properties[] = {
        "",
        PROPERTY("stonith-enabled", "true"),
        PROPERTY("dc-version", "2.1.10-abc") PROPERTY("fencing-enabled", "false"),
        PROPERTY("dc-version", "3.0.0-abc") PROPERTY("fencing-enabled", "false"),
        PROPERTY("fencing-enabled", "true"),
        PROPERTY("stonith-enabled", "false") PROPERTY("fencing-enabled", "true"),
    };

    (void)state;
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++) {
        assert_false(is_off("b", properties[i]));
    }
}

#define ONLINE  "in_ccm='true' crmd='online' expected='member'"
#define LEFT    "in_ccm='false' crmd='offline' expected='down'"
#define LAST(RESOURCE, OPERATION, CODE) "<lrm><lrm_resource " RESOURCE "><lrm_rsc_op id='x_last_0' operation='" OPERATION "' rc-code='" CODE "'/></lrm_resource></lrm>"

static void test_the_history_shows_whether_an_instance_runs(void **state)
{
    static const struct {
        const char *node, *history;
        bool went, is_unfenced;
    } cases[] = {
        {ONLINE, "", false, false},
        {ONLINE, LAST("id='ovndb'", "start", "0"), false, true},
        {ONLINE, LAST("id='ovndb'", "stop", "0"), true, false},
        {ONLINE, LAST("id='ovndb'", "stop", "1"), false, true},
        {ONLINE, LAST("id='ovndb'", "monitor", "7"), true, false},
        {ONLINE, LAST("id='other'", "stop", "0"), false, false},
        {LEFT, LAST("id='ovndb'", "promote", "0"), true, true},
        {LEFT, LAST("id='proxy' type='cluster-proxy'", "start", "0"), true, true},
        {LEFT, "", true, false},
    };
    struct ovnha_node_state known;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        snprintf(text, sizeof text, "<cib><configuration/><status><node_state uname='a' %s>%s</node_state></status></cib>", cases[i].node, cases[i].history);
        assert_int_equal(ovnha_cib_node_state(cib, "a", &known, NULL), OVNHA_OK);
        assert_int_equal(known.went, cases[i].went);
        assert_int_equal(known.is_unfenced, cases[i].is_unfenced);
    }
}

static void assert_says(enum ovnha_result result, const struct ovnha_err *err,
                        const char *what)
{
    assert_int_equal(result, OVNHA_ERR_REFUSED);
    if (strncmp(err->text, what, strlen(what)) != 0) {
        fail_msg("'%s', not '%s...'", err->text, what);
    }
}

static void test_a_failure_says_what_was_asked(void **state)
{
    struct ovnha_repl_state record;
    struct ovnha_err err;
    char policy[32];
    bool managed;
    struct ovnha_node_state known;

    (void)state;
    refusal = -EACCES;
    assert_says(ovnha_cib_read(cib, &record, &err), &err,
                "cannot read the replication state in the CIB: ");
    assert_says(ovnha_cib_swap(cib, &record, &record, &err), &err,
                "cannot change the replication state in the CIB: ");
    assert_says(ovnha_cib_property(cib, "no-quorum-policy", policy, sizeof policy, &err),
                &err, "cannot read no-quorum-policy in the CIB: ");
    assert_says(ovnha_cib_is_managed(cib, "a", &managed, &err), &err,
                "cannot read whether the resource is managed in the CIB: ");
    assert_says(ovnha_cib_node_state(cib, "b", &known, &err), &err,
                "cannot read fencing-enabled in the CIB: ");
}

static void test_only_a_cib_without_dates_has_a_version(void **state)
{
    static const char *const cases[][2] = {{"", "1.20 3"}, {"<date_expression/>", ""}};
    char version[32];

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        snprintf(text, sizeof text, "<cib admin_epoch='1' epoch='20' num_updates='3'>"
          "<configuration><rule>%s</rule></configuration></cib>", cases[i][0]);
        assert_int_equal(ovnha_cib_property(cib, OVNHA_CIB_VERSION, version, sizeof version, NULL), OVNHA_OK);
        assert_string_equal(version, cases[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
 cmocka_unit_test_setup_teardown(test_only_a_cib_without_dates_has_a_version, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_without_fencing_who_is_not_seen_is_off,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_with_fencing_it_is_not_known, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_the_history_shows_whether_an_instance_runs, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_a_failure_says_what_was_asked, set_up,
                                        tear_down),
    };

    return cmocka_run_group_tests_name("cib", tests, NULL, NULL);
}

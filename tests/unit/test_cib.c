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

#include "agent/cib/xml.h"
#include "agent/cluster/cib.h"
#include "agent/cluster/forecast.h"

/* A CIB without a cluster: libcib's part of it is here.  Of its nodes, a runs and b was
 * never seen; %s stands for the cluster's properties. */
#define NODES                                                                            \
    "<configuration><crm_config><cluster_property_set id='p'>%s"                         \
    "</cluster_property_set></crm_config></configuration>"                               \
    "<status><node_state id='1' uname='a' in_ccm='true' crmd='online'/></status>"

static char text[2048];
static int n_queries, n_configuration_queries;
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
static xmlNode *copy(const xmlNodeSet *set, int options)
{
    const int depth = options & cib_no_children ? 2 : 1;
    xmlDoc *doc = xmlNewDoc((const xmlChar *)"1.0");
    xmlNode *root = set->nodeNr == 1
                        ? xmlDocCopyNode(set->nodeTab[0], doc, depth)
                        : xmlNewDocNode(doc, NULL, (const xmlChar *)"xpath-query", NULL);

    xmlDocSetRootElement(doc, root);
    for (int i = 0; set->nodeNr > 1 && i < set->nodeNr; i++) {
        xmlAddChild(root, xmlDocCopyNode(set->nodeTab[i], doc, depth));
    }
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

    *found = is_there ? copy(result->nodesetval, options) : NULL;
    n_queries++;
    n_configuration_queries += ovnha_xml_find(*found, "configuration") != NULL;
    xmlXPathFreeObject(result);
    xmlXPathFreeContext(context);
    xmlFreeDoc(doc);
    return is_there ? pcmk_ok : -ENXIO;
}

static int modify(cib_t *asked, const char *path, xmlNode *data, int options)
{
    (void)asked;
    (void)data;
    (void)options;
    /* Pacemaker 2.1.5 sends the rest unescaped, in an XML attribute. */
    while (*path && !(*path & 0x80)) {
        path++;
    }
    assert_null(strpbrk(path, "\"<&"));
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

/* Each text has a version of its own. */
#define SET_CIB(FORMAT, ...)                                                             \
    snprintf(text, sizeof text, "<cib epoch='%d'>" FORMAT "</cib>", ++epoch, __VA_ARGS__)

static int epoch;

static struct ovnha_node_status read_status(const char *node)
{
    struct ovnha_err err = {""};
    struct ovnha_node_status status;

    if (ovnha_cib_node_state(cib, node, &status, &err) != OVNHA_OK) {
        fail_msg("%s", err.text);
    }
    return status;
}

static bool is_off(const char *node, const char *properties)
{
    SET_CIB(NODES, properties);
    const struct ovnha_node_status status = read_status(node);

    assert_int_equal(status.stop, 0);
    return status.is_offline && status.lacks_fencing;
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
#define LOST    "in_ccm='0' crmd='0' expected='member'"
#define ONLY_PACEMAKER_LEFT "in_ccm='1700000000' crmd='0' expected='down'"
#define HISTORY(RESOURCES) "<lrm><lrm_resources>" RESOURCES "</lrm_resources></lrm>"
#define OPERATION(RESOURCE, NAME, CODE) "<lrm_resource " RESOURCE "><lrm_rsc_op id='x_last_0' operation='" NAME "' rc-code='" CODE "'/></lrm_resource>"
#define LAST(RESOURCE, NAME, CODE) HISTORY(OPERATION(RESOURCE, NAME, CODE))
#define PROXY "id='proxy' type='cluster-proxy'"

static void test_the_history_shows_whether_an_instance_runs(void **state)
{
    static const struct {
        const char *node, *history;
        enum ovnha_node_entry entry;
        bool is_stopped, is_started;
    } cases[] = {
        {ONLINE, "", OVNHA_NODE_EXPECTED, false, false},
        {ONLINE, LAST("id='ovndb'", "start", "0"), OVNHA_NODE_EXPECTED, false, true},
        {ONLINE, LAST("id='ovndb'", "stop", "0"), OVNHA_NODE_EXPECTED, true, false},
        {ONLINE, LAST("id='ovndb'", "stop", "1"), OVNHA_NODE_EXPECTED, false, true},
        {ONLINE, LAST("id='ovndb'", "stop", "193"), OVNHA_NODE_EXPECTED, false, true},
        {ONLINE, LAST("id='ovndb'", "monitor", "7"), OVNHA_NODE_EXPECTED, true, false},
        {ONLINE, LAST("id='other'", "stop", "0"), OVNHA_NODE_EXPECTED, false, false},
        {ONLINE, HISTORY(OPERATION("id='ovndb'", "monitor", "7") OPERATION(PROXY, "start", "0")), OVNHA_NODE_EXPECTED, true, false},
        {LOST, LAST("id='ovndb'", "promote", "0"), OVNHA_NODE_EXPECTED, false, true},
        {LOST, "", OVNHA_NODE_EXPECTED, false, false},
        {LEFT, LAST("id='ovndb'", "promote", "0"), OVNHA_NODE_SHUT_DOWN, false, true},
        {LEFT, LAST("id='ovndb'", "stop", "0"), OVNHA_NODE_SHUT_DOWN, true, false},
        {LEFT, LAST(PROXY, "stop", "0"), OVNHA_NODE_SHUT_DOWN, false, false},
        {LEFT, HISTORY(""), OVNHA_NODE_SHUT_DOWN, false, false}, /* after a refresh */
        {ONLY_PACEMAKER_LEFT, HISTORY(""), OVNHA_NODE_SHUT_DOWN, false, false},
        {LEFT, "", OVNHA_NODE_RESET, false, false},
        {"in_ccm='true' crmd='online' expected='down'", "", OVNHA_NODE_EXPECTED, false, false},
        {ONLINE, LAST("id='ovndb'", "monitor", "0"), OVNHA_NODE_EXPECTED, false, true},
        {ONLINE, LAST("id='ovndb'", "demote", "7"), OVNHA_NODE_EXPECTED, false, true},
        {"", "", OVNHA_NODE_UNSEEN, false, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        SET_CIB("<configuration/><status><node_state uname='z'>" LAST("id='ovndb'", "start", "0")
                "</node_state><node_state uname='a' %s>%s</node_state><node_state uname='b'>"
                LAST("id='ovndb'", "stop", "0") "</node_state></status>", cases[i].node, cases[i].history);
        const struct ovnha_node_status status = read_status("a");

        assert_int_equal(status.entry, cases[i].entry);
        assert_int_equal(status.stop != 0, cases[i].is_stopped);
        assert_int_equal(status.is_started, cases[i].is_started);
    }
}

static void test_a_result_has_its_time(void **state)
{
    (void)state;
    SET_CIB("<configuration/><status><node_state uname='a' %s>%s</node_state></status>", LEFT,
            LAST("id='ovndb'", "stop", "0' last-rc-change='4102444800"));
    assert_int_equal(read_status("a").result_time, 4102444800);
}

static uint32_t read_stop(const char *attributes)
{
    SET_CIB("<configuration/><status><node_state uname='a' " LEFT ">"
            LAST("id='ovndb' ", "stop", "0' %s x='") "</node_state></status>", attributes);
    return read_status("a").stop;
}

static void test_each_stop_has_its_own_id(void **state)
{
    const uint32_t first = read_stop("");

    (void)state;
    assert_int_equal(read_stop(""), first);
    assert_int_not_equal(read_stop("transition-key='2'"), first);
    assert_int_not_equal(read_stop("call-id='2'"), first);
    assert_int_not_equal(read_stop("last-rc-change='2'"), first);
}

static void test_startup_fencing_is_on_by_default(void **state)
{
    (void)state;
    SET_CIB(NODES, "");
    assert_false(read_status("b").lacks_boot_fencing);
    assert_int_equal(read_status("b").entry, OVNHA_NODE_UNSEEN);
    SET_CIB(NODES, PROPERTY("startup-fencing", "false"));
    assert_true(read_status("b").lacks_boot_fencing);
}

#define SET(KIND, PAIRS) "<" KIND "_attributes id='set'>" PAIRS "</" KIND "_attributes>"
#define ADDRESS(TYPE, IP, META)                                                          \
    "<primitive id='vip' type='" TYPE "'>" SET("instance", PROPERTY("ip", IP))           \
        SET("meta", META) "</primitive>"
#define VIP(META) ADDRESS("IPaddr2", "fd00::10", META)

static void test_only_a_single_address_resource_is_the_virtual_ip(void **state)
{
    static const struct {
        const char *properties, *resources, *expected;
    } examples[] = {
        {"", VIP(""), "managed"},
        {"", ADDRESS("IPaddr", "FD00:0::10", ""), "managed"},
        {"", "<group id='g'>" VIP("") "</group>", "managed"},
        {"", VIP(PROPERTY("is-managed", "false")), "unmanaged"},
        {"", VIP(PROPERTY("requires", "nothing")), "unmanaged"},
        {PROPERTY("maintenance-mode", "true"), VIP(""), "unmanaged"},
        {"", "", ""},
        {"", ADDRESS("IPaddr2", "fd00::11", ""), ""},
        {"", ADDRESS("IPsrcaddr", "fd00::10", ""), ""},
        {"", "<clone id='c'>" VIP("") "</clone>", ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        char value[16];

        SET_CIB("<configuration><crm_config><cluster_property_set id='p'>%s"
                "</cluster_property_set></crm_config><resources><primitive id='ovndb'>%s"
                "</primitive>%s</resources></configuration><status/>",
                examples[i].properties, SET("instance", PROPERTY("master_ip", "fd00::10")),
                examples[i].resources);
        assert_int_equal(ovnha_cib_address(cib, "a", value, sizeof value, NULL), OVNHA_OK);
        assert_string_equal(value, examples[i].expected);
    }
}

#define SBD PROPERTY("have-watchdog", "true")

static void test_sbd_fences_only_with_a_timeout_or_a_disk(void **)
{
    static const struct {
        const char *properties, *device;
        bool has_watchdog;
    } examples[] = {
        {SBD PROPERTY("stonith-watchdog-timeout", "10s"), "fence_ipmilan", true},
        {SBD PROPERTY("stonith-watchdog-timeout", "-1"), "fence_ipmilan", true},
        {SBD, "fence_sbd", true},
        {SBD, "fence_ipmilan", false},
        {SBD PROPERTY("stonith-watchdog-timeout", "0"), "fence_ipmilan", false},
        {PROPERTY("stonith-watchdog-timeout", "10s"), "fence_ipmilan", false},
    };

    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        SET_CIB("<configuration><crm_config><cluster_property_set id='p'>%s"
                "</cluster_property_set></crm_config><resources><primitive id='fence' "
                "class='stonith' type='%s'/></resources></configuration><status/>",
                examples[i].properties, examples[i].device);
        assert_int_equal(read_status("a").has_watchdog, examples[i].has_watchdog);
    }
}

#define CONTAINER(NUMBER, NAME, CODE) OPERATION("id='dbs-podman-" NUMBER "' type='podman'", NAME, CODE)

/* The containers outlive the proxy, and a refresh can erase the result of one of them. */
static void test_a_bundle_is_stopped_when_each_container_is(void **state)
{
    static const struct {
        const char *history;
        bool is_stopped;
    } cases[] = {
        {CONTAINER("0", "stop", "0") CONTAINER("1", "monitor", "7") OPERATION(PROXY, "start", "0"), true},
        {CONTAINER("0", "start", "0") CONTAINER("1", "monitor", "7") OPERATION(PROXY, "stop", "0"), false},
        {CONTAINER("1", "monitor", "7") OPERATION("id='dbs-0' type='remote'", "stop", "0"), false},
        {CONTAINER("1", "monitor", "7") OPERATION("id='dbs-x-podman-0' type='podman'", "stop", "0"), false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        SET_CIB("<configuration><resources><bundle id='dbs'><podman replicas='2'/><primitive id='ovndb'/>"
                "</bundle></resources></configuration><status><node_state uname='a' " LEFT ">" HISTORY("%s")
                "</node_state></status>", cases[i].history);
        assert_int_equal(read_status("a").stop != 0, cases[i].is_stopped);
    }
}

/* Reads a CIB with these attributes of the root, and returns the number of queries. */
static int read_version(const char *root, const char *policy, const char *node)
{
    char value[16];

    snprintf(text, sizeof text,
             "<cib %s><configuration><crm_config><cluster_property_set id='p'>"
             PROPERTY("no-quorum-policy", "%s") "</cluster_property_set></crm_config>"
             "</configuration><status><node_state uname='a' %s/></status></cib>", root, policy, node);
    n_queries = n_configuration_queries = 0;
    assert_int_equal(ovnha_cib_take_snapshot(cib, NULL), OVNHA_OK);
    assert_int_equal(ovnha_cib_property(cib, "no-quorum-policy", value, sizeof value, NULL), OVNHA_OK);
    assert_string_equal(value, policy);
    assert_int_equal(read_status("a").is_offline, strcmp(node, LOST) == 0);
    return n_queries;
}

static void test_only_what_has_changed_is_fetched(void **state)
{
    (void)state;
    read_version("epoch='1' num_updates='0'", "stop", ONLINE);
    assert_int_equal(n_configuration_queries, 1);
    assert_int_equal(read_version("epoch='1' num_updates='0'", "stop", ONLINE), 1);
    assert_int_equal(n_configuration_queries, 0);
    read_version("epoch='1' num_updates='1'", "stop", LOST);
    assert_int_equal(n_configuration_queries, 0);
    read_version("epoch='2' num_updates='1'", "freeze", LOST);

    /* The other side of a partition has reached the same numbers. */
    read_version("epoch='2' num_updates='1' update-origin='b'", "ignore", ONLINE);
    read_version("epoch='2' num_updates='1' update-origin='b' dc-uuid='2'", "ignore", LOST);
    read_version("epoch='2' num_updates='1' update-origin='b'", "ignore", ONLINE);

    /* So has a new CIB manager. */
    refusal = -ENOTCONN;
    assert_int_equal(ovnha_cib_take_snapshot(cib, NULL), OVNHA_ERR_LOST);
    refusal = pcmk_ok;
    read_version("epoch='2' num_updates='1' update-origin='b'", "ignore", LOST);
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
    struct ovnha_node_status known;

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
                "cannot read the node's state in the CIB: ");

    /* modify() checks the request for a resource ID that is not ASCII. */
    ovnha_cib_free(cib);
    cib = ovnha_cib_new("caf\xc3\xa9");
    record = (struct ovnha_repl_state){.revision = 1, .generation.uuid = "g", .active = "a"};
    assert_true(ovnha_repl_exists(&record));
    assert_says(ovnha_cib_swap(cib, &record, &record, &err), &err,
                "cannot change the replication state in the CIB: ");
}

static void test_only_a_cib_without_dates_has_a_version(void **state)
{
    static const char *const cases[][2] = {{"", "1.20 3"}, {"<date_expression/>", ""}};
    char version[32];

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        snprintf(text, sizeof text, "<cib admin_epoch='1' epoch='2%zu' num_updates='3'>"
          "<configuration><rule>%s</rule></configuration></cib>", i, cases[i][0]);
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
        cmocka_unit_test_setup_teardown(test_a_result_has_its_time, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_each_stop_has_its_own_id, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_startup_fencing_is_on_by_default, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_only_what_has_changed_is_fetched, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_a_bundle_is_stopped_when_each_container_is,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(
            test_only_a_single_address_resource_is_the_virtual_ip, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_sbd_fences_only_with_a_timeout_or_a_disk, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_a_failure_says_what_was_asked, set_up,
                                        tear_down),
    };

    return cmocka_run_group_tests_name("cib", tests, NULL, NULL);
}

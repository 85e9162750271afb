/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the translation between a bundle's guest nodes and their hosts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#include "agent/base/bundle_host.h"
#include "agent/base/env.h"
#include "agent/cib/xml.h"
#include "agent/cluster/crm_mon.h"
#include "agent/cluster/placement.h"
#include "fake_env.h"

/*
 * The status.  Replica 0 runs on h2, replica 1 on h1, and replica 2 is stopped.
 */

#define REPLICA(N, ATTRIBUTES, GUEST, HOST)                                              \
    "<replica><resource id='db' " ATTRIBUTES ">" GUEST "</resource>"                     \
    "<resource id='b-podman-" N "' resource_agent='ocf:heartbeat:podman'>" HOST          \
    "</resource><resource id='b-" N "' resource_agent='ocf:pacemaker:remote'>"           \
    "<node name='h3'/></resource></replica>"
#define NODE(NAME) "<node name='" NAME "'/>"
#define RESOURCES                                                                        \
    "<resources><bundle id='b'>" REPLICA("0", "role='Promoted'", NODE("b-0"),            \
                                         NODE("h2"))                                     \
        REPLICA("1", "role='Unpromoted' managed='false'", NODE("b-1"), NODE("h1"))       \
            REPLICA("2", "role='Stopped'", "", "") "</bundle></resources>"
#define WEIGHT(ID, NAME, SCORE)                                                          \
    "<node_weight function='pcmk__clone_allocate' id='" ID "' node='" NAME               \
    "' score='" SCORE "'/>"

static void expect_facts(const char *node, const char *promoted,
                         enum ovnha_tristate managed)
{
    struct ovnha_cluster_facts facts;

    assert_int_equal(
        ovnha_crm_mon_parse("<r>" RESOURCES "</r>", "db", node, &facts, NULL), OVNHA_OK);
    assert_string_equal(facts.promoted, promoted);
    assert_int_equal(facts.managed, managed);
}

static void test_crm_mon_answers_in_the_callers_terms(void **state)
{
    (void)state;
    expect_facts("h1", "h2", OVNHA_NO);
    expect_facts("h2", "h2", OVNHA_YES);
    expect_facts("b-1", "b-0", OVNHA_NO);
}

static void test_placement_names_hosts(void **state)
{
    static const char xml[] =
        "<r><cluster_status>" RESOURCES
        "</cluster_status><allocations>" WEIGHT("b", "h1", "0") WEIGHT(
            "b", "h2", "0") WEIGHT("b", "h3", "-INFINITY") WEIGHT("b", "b-0", "-INFINITY")
            WEIGHT("b-podman-0", "h1", "-INFINITY") WEIGHT(
                "db:0", "b-0",
                "INFINITY") "<promotion_score id='db:0' node='b-0' score='100'/>"
                            "<promotion_score id='db:1' node='b-1' score='-INFINITY'/>"
                            "<promotion_score id='db:2' node='b-2' score='-INFINITY'/></allocations></r>";
    static struct ovnha_placement placement;

    (void)state;
    assert_true(ovnha_placement_read(xml, "db", &placement));
    assert_int_equal(placement.copies, 3);
    assert_int_equal(placement.n_allowed, 2);
    assert_int_equal(placement.n_never, 1);
    assert_true(ovnha_placement_never(&placement, "h3"));
    assert_int_equal(placement.n_barred, 1);
    assert_true(ovnha_placement_barred(&placement, "h1"));
    assert_int_equal(placement.n_placed, 2);
    assert_int_equal(placement.n_spare, 0);
}

/*
 * The environment.
 */

#define META(NAME) "OCF_RESKEY_CRM_meta_" NAME

static char directory[] = "/tmp/test_bundle.XXXXXX";

static const char *path_of(const char *name)
{
    static char path[128];

    snprintf(path, sizeof path, "%s/db/%s", directory, name);
    return path;
}

static void write_host_file(bool is_here)
{
    json_t *host = ovnha_bundle_host_describe("h1");

    json_object_set_new(host, "machine", json_string("board"));
    if (!is_here) {
        json_object_set_new(host, "pid-namespace", json_integer(1));
    }
    assert_int_equal(json_dump_file(host, path_of("host.json"), 0), 0);
    json_decref(host);
}

/* Returns "NODE GUEST MACHINE:" and the nodes to be promoted, with "+" in front if the
 * instance is proxied. */
static const char *describe(const char *node, const char *physical_host,
                            const char *guard)
{
    struct fake_variable env[] = {
        {"OCF_RESOURCE_INSTANCE", "db:1"},
        {"OVNHA_STATE_DIR", directory},
        {"OVNHA_DURABLE_DIR", directory},
        {"OCF_RESKEY_guard", guard},
        {META("on_node"), node},
        {META("physical_host"), physical_host},
        /* b-1 has moved here, b-2 has just started, and b-3 has moved away. */
        {META("notify_all_uname"), "b-0 b-1 b-2 b-3 h2"},
        {META("notify_all_hosts"), "h2 h4 b-2 h1 h2"},
        {META("notify_promote_uname"), "b-0 b-1 b-2 b-3 b-4"},
        {NULL, NULL}};
    static char text[256];
    struct ovnha_invocation in;

    ovnha_invocation_read(0, NULL, fake_get, env, &in);
    snprintf(text, sizeof text, "%s%s %s %s:", in.proxied ? "+" : "", in.node, in.guest,
             in.machine);
    for (size_t i = 0; i < in.notify.promote.n; i++) {
        snprintf(text + strlen(text), sizeof text - strlen(text), " %s",
                 in.notify.promote.name[i]);
    }
    ovnha_invocation_clear(&in);
    return text;
}

#define UNCHANGED "  : b-0 b-1 b-2 b-3 b-4"

static void test_invocation(void **state)
{
    (void)state;
    assert_non_null(mkdtemp(directory));
    assert_int_equal(mkdir(path_of(""), 0700), 0);
    assert_string_equal(describe("b-1", "h1", ""), "b-1" UNCHANGED);

    /* Pacemaker's physical_host is the future host while a container moves. */
    write_host_file(true);
    assert_string_equal(describe("b-1", "h9", ""), "+h1 b-1 board: h2 h1");
    assert_string_equal(describe("b-1", "h1", "no"), "b-1" UNCHANGED);
    assert_string_equal(describe("h1", "", ""), "h1" UNCHANGED);

    /* An administrator runs the agent in the container. */
    write_host_file(false);
    assert_string_equal(describe("", "", ""), "+h1  board: h2 h4");

    /* The host has booted, and the proxy has not started. */
    assert_int_equal(remove(path_of("host.json")), 0);
    assert_int_equal(mkdir(path_of("record.json"), 0700), 0);
    assert_string_equal(describe("b-1", "h1", ""), "+h1 b-1 : h2 h1");
    assert_string_equal(describe("h1", "", ""), "h1" UNCHANGED);

    assert_int_equal(remove(path_of("record.json")), 0);
    assert_int_equal(remove(path_of("")), 0);
    assert_int_equal(remove(directory), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_crm_mon_answers_in_the_callers_terms),
        cmocka_unit_test(test_placement_names_hosts),
        cmocka_unit_test(test_invocation),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

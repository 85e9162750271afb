/* SPDX-License-Identifier: Apache-2.0 */
/* Forecasts moves away from n1, and names what holds the address, with Pacemaker's tools.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/cluster/forecast.h"
#include "cli/view/hold_search.h"
#include "cli/view/judge_address.h"
#include "libovnha/base/patience.h"

#define TEXT(X)           #X
#define NUMBER(X)         TEXT(X)
#define ID                " id='id" NUMBER(__COUNTER__) "'"
#define PAIR(NAME, VALUE) "<nvpair" ID " name='" NAME "' value='" VALUE "'/>"
#define SET(NAME, VALUE)                                                                 \
    "<instance_attributes" ID ">" PAIR(NAME, VALUE) "</instance_attributes>"
#define META(NAME, VALUE) "<meta_attributes" ID ">" PAIR(NAME, VALUE) "</meta_attributes>"

#define DB    " class='ocf' provider='ovnha' type='ovndb-servers'"
#define IP    " class='ocf' provider='heartbeat' type='IPaddr2'"
#define DUMMY " class='ocf' provider='pacemaker' type='Dummy'"

#define ADDRESS(NAME, ADDR, MORE)                                                        \
    "<primitive id='" NAME "'" IP ">" SET("ip", ADDR) MORE "</primitive>"
#define VIP(MORE) ADDRESS("vip", "fd00:0::1", MORE)
#define UNMANAGED META("is-managed", "false")
#define STICKY    META("resource-stickiness", "INFINITY")
#define OTHER     "<primitive id='other'" DUMMY "/>"
#define BALANCED  SET("listen_on_master_ip_only", "no")

#define COLOCATE(NAME, SCORE, ROLE)                                                      \
    "<rsc_colocation" ID " rsc='" NAME "' with-rsc='top' with-rsc-role='" ROLE "'"       \
    " score='" SCORE "'/>"
#define FOLLOWS(NAME) COLOCATE(NAME, "INFINITY", "Promoted")
#define LOCATE(NAME, NODE, SCORE)                                                        \
    "<rsc_location" ID " rsc='" NAME "' node='" NODE "' score='" SCORE "'/>"

#define HISTORY(NAME, AGENT, OPERATION, RC, STATUS)                                      \
    "<lrm_resource id='" NAME "'" AGENT "><lrm_rsc_op id='" NAME "_last_0'"              \
    " operation='" OPERATION "' call-id='1' rc-code='" RC "' op-status='" STATUS "'"     \
    " interval='0' transition-key='1:1:0:c0ffee00-0000-0000-0000-000000000000'/>"        \
    "</lrm_resource>"
#define DONE(NAME, AGENT, OPERATION) HISTORY(NAME, AGENT, OPERATION, "0", "0")
#define VIP_RUNS                     DONE("vip", IP, "start")

#define NODE(ATTRIBUTES, SCORES, RESOURCES)                                              \
    "<node_state " ATTRIBUTES " in_ccm='true' crmd='online' join='member'"               \
    " expected='member'>" SCORES "<lrm><lrm_resources>" RESOURCES                        \
    "</lrm_resources></lrm></node_state>"
#define SCORE(VALUE)                                                                     \
    "<transient_attributes>" SET("master-ovndb", VALUE) "</transient_attributes>"
#define HOST(N, SCORES, RESOURCES) NODE("id='" N "' uname='n" N "'", SCORES, RESOURCES)
#define GUEST(N, SCORES, OPERATION)                                                      \
    NODE("remote_node='true' id='top-" N "' uname='top-" N "'", SCORES,                  \
         DONE("ovndb", DB, OPERATION))
#define CONTAINER(N)                                                                     \
    DONE("top-podman-" N, " class='ocf' provider='heartbeat' type='podman'", "start")    \
    DONE("top-" N, " class='ocf' provider='pacemaker' type='remote'", "start")

/* clang-format off */
#define CIB(TOP, END, STATUS)                                                            \
    "<cib validate-with='pacemaker-3.8' epoch='1' num_updates='0' admin_epoch='0'"       \
    " have-quorum='1' dc-uuid='1'><configuration><crm_config>"                           \
    "<cluster_property_set id='options'>" PAIR("stonith-enabled", "false")               \
    "</cluster_property_set></crm_config><nodes><node id='1' uname='n1'/>"               \
    "<node id='2' uname='n2'/><node id='3' uname='n3'/></nodes><resources>" TOP          \
    "<primitive id='ovndb'" DB ">" SET("master_ip", "FD00::1") "%s</primitive>" END      \
    "%s</resources><constraints>%s</constraints></configuration>"                        \
    "<status>" STATUS "</status></cib>"
#define BUNDLE(MORE)                                                                     \
    "<bundle id='top'>" MORE "<podman image='i' replicas='3' promoted-max='1'/>"         \
    "<network control-port='3125'/>"

/* n1 is promoted.  n2 has no score yet, so n3 would win without the forecast's. */
#define CLONE_CIB                                                                        \
    CIB("<clone id='top'>" META("promotable", "true"), "</clone>",                       \
        HOST("1", SCORE("1000"), DONE("ovndb", DB, "promote") "%s")                      \
        HOST("2", "", DONE("ovndb", DB, "start") "%s")                                   \
        HOST("3", SCORE("40"), DONE("ovndb", DB, "start")))
#define HOST_SCORES_CIB                                                                  \
    CIB(BUNDLE(META("container-attribute-target", "host")), "</bundle>",                 \
        HOST("1", SCORE("1000"), CONTAINER("2") "%s")                                    \
        HOST("2", "", CONTAINER("0") "%s")                                               \
        HOST("3", SCORE("40"), CONTAINER("1"))                                           \
        GUEST("2", "", "promote") GUEST("0", "", "start") GUEST("1", "", "start"))
#define GUEST_SCORES_CIB                                                                 \
    CIB(BUNDLE(""), "</bundle>",                                                         \
        HOST("1", "", CONTAINER("2") "%s")                                               \
        HOST("2", "", CONTAINER("0") "%s")                                               \
        HOST("3", "", CONTAINER("1"))                                                    \
        GUEST("2", SCORE("1000"), "promote") GUEST("0", "", "start")                     \
        GUEST("1", SCORE("40"), "start"))
/* clang-format on */

#define STAYS   "the virtual IP vip would stay on n1"
#define STOPPED "the virtual IP vip would be stopped"

enum layout { CLONE, HOST_SCORES, GUEST_SCORES };

static const struct test_case {
    const char *name, *promoted, *stranded;
    enum layout layout;
    /* NULL stands for a virtual IP that runs on n1 and follows the role. */
    const char *db, *resources, *constraints, *on_n1, *on_n2;
} cases[] = {
    {"follows", "n2", "", .layout = CLONE},
    {"no address", "n2", "", .resources = "", .constraints = "", .on_n1 = ""},
    {"unmanaged", "n2", STAYS, .resources = VIP(UNMANAGED)},
    {"maintenance", "n2", STAYS, .resources = VIP(META("maintenance", "true"))},
    {"disabled", "n2", STOPPED, .resources = VIP(META("target-role", "Stopped"))},
    {"failed stop", "n2", STAYS, .on_n1 = HISTORY("vip", IP, "stop", "1", "0")},
    {"cannot run on the target", "n3", "",
     .on_n2 = HISTORY("vip", IP, "start", "5", "0")},
    {"banned from the target", "n3", "",
     .constraints = FOLLOWS("vip") LOCATE("vip", "n2", "-INFINITY")},
    {"banned from both replicas", "n2", STOPPED,
     .constraints = FOLLOWS("vip") LOCATE("vip", "n2", "-INFINITY")
         LOCATE("vip", "n3", "-INFINITY")},
    {"another replica is preferred", "n3", "",
     .constraints = FOLLOWS("vip") LOCATE("top", "n3", "20")},
    {"pinned", "n2", "", .constraints = FOLLOWS("vip") LOCATE("vip", "n1", "INFINITY")},
    {"pinned and loosely colocated", "n2", STAYS, .db = BALANCED,
     .constraints = COLOCATE("vip", "10", "Promoted") LOCATE("vip", "n1", "INFINITY")},
    {"not colocated", "n2", STAYS, .constraints = ""},
    {"drawn elsewhere", "n2", "the virtual IP vip would move to n3",
     .constraints = LOCATE("vip", "n3", "INFINITY")},
    {"unmanaged databases", "n1", "", .db = UNMANAGED},

    {"load balancer", "n2", "", .db = BALANCED, .constraints = ""},
    {"load balancer with any instance", "n2", "", .db = BALANCED,
     .resources = VIP(UNMANAGED), .constraints = COLOCATE("vip", "INFINITY", "Started")},
    {"load balancer kept apart", "n2", "", .db = BALANCED,
     .constraints = COLOCATE("vip", "-INFINITY", "Promoted")},
    {"second address that is stopped anyway", "n2", "",
     .resources = VIP("") ADDRESS("second", "192.0.2.1", UNMANAGED),
     .constraints = FOLLOWS("vip") FOLLOWS("second")},
    {"group", "n2", "", .resources = "<group id='g'>" OTHER VIP("") "</group>",
     .constraints = FOLLOWS("g"), .on_n1 = DONE("other", DUMMY, "start") VIP_RUNS},
    {"behind a disabled member", "n2", STOPPED, .db = BALANCED,
     .resources = "<group id='g'><primitive id='other'" DUMMY
                  ">" META("target-role", "Stopped") "</primitive>" VIP("") "</group>",
     .constraints = FOLLOWS("other")},
    {"resource set", "n2", STAYS, .db = BALANCED, .resources = VIP(UNMANAGED),
     .constraints = "<rsc_colocation id='c' score='INFINITY'>"
                    "<resource_set id='a'><resource_ref id='vip'/></resource_set>"
                    "<resource_set id='b' role='Promoted'><resource_ref id='top'/>"
                    "</resource_set></rsc_colocation>"},

    {"unrelated actions", "n2", "",
     .resources = VIP("") OTHER ADDRESS("second", "192.0.2.1", ""),
     .constraints = FOLLOWS("vip") LOCATE("second", "n3", "INFINITY"),
     .on_n1 = VIP_RUNS HISTORY("second", IP, "stop", "1", "0"),
     .on_n2 = HISTORY("other", DUMMY, "start", "193", "-1")},
    {"address still starting", "n2", "",
     .on_n1 = HISTORY("vip", IP, "start", "193", "-1")},

    {"bundle", "n2", "", .layout = HOST_SCORES},
    {"bundle, unmanaged", "n2", STAYS, HOST_SCORES, .resources = VIP(UNMANAGED)},
    {"bundle, not colocated", "n2", STAYS, HOST_SCORES,
     .constraints = LOCATE("vip", "n1", "INFINITY")},
    {"bundle with scores on the guests", "n2", "", .layout = GUEST_SCORES},
};

static const char *text_or(const char *text, const char *otherwise)
{
    return text ? text : otherwise;
}

static void write_cib(int fd, const struct test_case *test)
{
#define WRITE(FORMAT)                                                                    \
    dprintf(fd, FORMAT, text_or(test->db, ""), text_or(test->resources, VIP("")),        \
            text_or(test->constraints, FOLLOWS("vip")), text_or(test->on_n1, VIP_RUNS),  \
            text_or(test->on_n2, ""))
    const int size = test->layout == CLONE         ? WRITE(CLONE_CIB)
                     : test->layout == HOST_SCORES ? WRITE(HOST_SCORES_CIB)
                                                   : WRITE(GUEST_SCORES_CIB);

    assert_true(size > 0);
}

/* A forecast has a time limit, which a busy machine can exceed. */
static enum ovnha_result ask(const struct test_case *test, const char *resource,
                             struct ovnha_forecast *forecast, struct ovnha_err *err)
{
    char path[] = "/tmp/ovnha-forecast-XXXXXX";
    const int fd = mkstemp(path);
    enum ovnha_result result = OVNHA_ERR_TIMEOUT;

    write_cib(fd, test);
    close(fd);
    setenv("CIB_file", path, 1);
    for (int i = 0; i < 10 && result == OVNHA_ERR_TIMEOUT; i++) {
        result = ovnha_forecast_ask(resource, "n1", "n2", forecast, err);
    }
    unlink(path);
    if (result == OVNHA_ERR_MISSING && strstr(err->text, "cannot execute")) {
        print_message("# left out: Pacemaker is not installed\n");
        skip();
    }
    return result;
}

static void test_cases(void **state)
{
    size_t failures = 0;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ovnha_forecast forecast;
        struct ovnha_err err;

        if (ask(&cases[i], "ovndb", &forecast, &err) != OVNHA_OK) {
            print_message("# %s: %s\n", cases[i].name, err.text);
            failures++;
        } else if (strcmp(forecast.promoted, cases[i].promoted) != 0 ||
                   strcmp(forecast.stranded, cases[i].stranded) != 0) {
            print_message("# %s: '%s', '%s'\n", cases[i].name, forecast.promoted,
                          forecast.stranded);
            failures++;
        }
    }
    assert_int_equal(failures, 0);
}

#define PINNED(ID, NAME, NODE, SCORE)                                                    \
    "<rsc_location id='" ID "' rsc='" NAME "' node='" NODE "' score='" SCORE "'/>"
#define BLOCKS     " keeps the virtual IP from n3: a switchover there would fail | "
#define OTHER_RUNS DONE("other", DUMMY, "start") VIP_RUNS

/* Only n3 has a score, and could take over.  `stranded` is the finding and its command.
 */
static const struct test_case holds[] = {
    {"free", .stranded = ""},
    {"left by a move",
     .stranded =
         "constraint cli-prefer-vip" BLOCKS "pcs constraint delete cli-prefer-vip",
     .constraints = FOLLOWS("vip") PINNED("weak", "vip", "n1", "1")
         PINNED("cli-prefer-vip", "vip", "n1", "INFINITY")},
    {"a weak preference", .stranded = "",
     .constraints = FOLLOWS("vip") PINNED("p", "vip", "n1", "10")},
    {"sticky", .stranded = "", .resources = VIP(STICKY)},
    {"in a sticky group", .stranded = "",
     .resources = "<group id='g'>" STICKY OTHER VIP("") "</group>",
     .constraints = FOLLOWS("g"), .on_n1 = OTHER_RUNS},
    {"sticky beside a bundle", .stranded = "", .layout = HOST_SCORES,
     .resources = VIP(STICKY)},
    {"a strong preference",
     .stranded =
         "constraint p would move the virtual IP and the active role away from n3 "
         "after a switchover | pcs constraint delete p",
     .constraints = FOLLOWS("vip") PINNED("p", "vip", "n1", "500")},
    {"another member of the group is banned",
     .stranded = "constraint p" BLOCKS "pcs constraint delete p",
     .resources = "<group id='g'>" OTHER VIP("") "</group>",
     .constraints = FOLLOWS("g") PINNED("p", "other", "n3", "-INFINITY"),
     .on_n1 = OTHER_RUNS},
    {"tied to a pinned resource",
     .stranded = "constraint c" BLOCKS "pcs constraint delete c",
     .resources = VIP("") OTHER,
     .constraints = FOLLOWS("vip") LOCATE(
         "other", "n3",
         "-INFINITY") "<rsc_colocation id='c' rsc='vip' with-rsc='other' score='INFINITY'/>",
     .on_n1 = OTHER_RUNS},
    {"in maintenance",
     .stranded = "the maintenance setting of vip" BLOCKS
                 "pcs resource meta vip maintenance=false",
     .resources = VIP(META("maintenance", "true"))},
    {"disabled",
     .stranded =
         "the target-role setting of vip keeps the virtual IP from the active node | "
         "pcs resource meta vip target-role=Started",
     .resources = VIP(META("target-role", "Stopped")), .on_n1 = ""},
    {"not colocated", .stranded = "Pacemaker's configuration" BLOCKS, .constraints = ""},
    {"load balancer", .stranded = "", .db = BALANCED, .constraints = ""},
    {"bundle with a weak preference", .stranded = "", .layout = HOST_SCORES,
     .constraints = FOLLOWS("vip") PINNED("p", "vip", "n1", "1")},
    {"bundle", .stranded = "constraint p" BLOCKS "pcs constraint delete p",
     .layout = HOST_SCORES,
     .constraints = FOLLOWS("vip") PINNED("p", "vip", "n3", "-INFINITY")},
};

static void test_holds(void **state)
{
    static struct ovnha_findings found;
    size_t failures = 0;

    (void)state;
    for (size_t i = 0; i < sizeof holds / sizeof holds[0]; i++) {
        const struct ovnha_cli_limit limit = {.deadline = OVNHA_NO_DEADLINE};
        char path[] = "/tmp/ovnha-forecast-XXXXXX", text[3 * OVNHA_FINDING_TEXT] = "";
        const int fd = mkstemp(path);
        struct ovnha_cli_cluster cluster;

        write_cib(fd, &holds[i]);
        close(fd);
        setenv("CIB_file", path, 1);
        const enum ovnha_result result =
            ovnha_cli_cluster_read("ovndb", limit, &cluster, NULL);

        unlink(path);
        if (result == OVNHA_ERR_MISSING) {
            ovnha_cli_cluster_free(&cluster);
            print_message("# left out: Pacemaker is not installed\n");
            skip();
        }
        assert_int_equal(result, OVNHA_OK);
        ovnha_cli_search_holds(&cluster, OVNHA_NO_DEADLINE);
        for (size_t k = 0; k < cluster.n_nodes; k++) {
            if (cluster.node[k].hold.effect != OVNHA_HOLD_NONE) {
                found.n = 0;
                ovnha_find_hold(&found, OVNHA_WARNING, &cluster.node[k]);
                snprintf(text, sizeof text, "%s | %s", found.finding[0].text,
                         ovnha_remedy_render(&found.finding[0].remedy).pcs);
            }
        }
        if (strcmp(text, holds[i].stranded) != 0) {
            print_message("# %s: '%s'\n", holds[i].name, text);
            failures++;
        }
        ovnha_cli_cluster_free(&cluster);
    }
    assert_int_equal(failures, 0);
}

static void test_errors(void **state)
{
    const struct test_case broken = {.resources = "<"};
    struct ovnha_forecast forecast;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ask(&cases[0], "absent", &forecast, &err), OVNHA_ERR_MISSING);
    assert_int_equal(ask(&broken, "ovndb", &forecast, &err), OVNHA_ERR_REFUSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_cases),
                                       cmocka_unit_test(test_holds),
                                       cmocka_unit_test(test_errors)};

    /* crm_simulate fails if it tries to write a temporary file. */
    setenv("CIB_shadow_dir", "/dev/null", 1);
    return cmocka_run_group_tests(tests, NULL, NULL);
}

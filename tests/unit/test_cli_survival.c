/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a node could be fenced, who would win the race, and whose data is best. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/doctor/doctor.h"
#include "cli/move/preflight.h"
#include "cli/status/redundancy.h"
#include "cli/view/best_copy.h"
#include "cli/view/survival.h"
#include "tests/unit/overview_text.h"

#define PAIR(NAME, VALUE) "<nvpair name='" NAME "' value='" VALUE "'/>"
#define HOSTS(LIST)       PAIR("pcmk_host_list", LIST)
#define DEVICE(ID, TYPE, PARAMETERS, META)                                               \
    "<primitive id='" ID "' class='stonith' type='" TYPE                                 \
    "'><instance_attributes>" PARAMETERS "</instance_attributes><meta_attributes>" META  \
    "</meta_attributes></primitive>"
#define IPMI(PARAMETERS) DEVICE("ipmi", "fence_ipmilan", PARAMETERS, "")
#define OUTLET           DEVICE("outlet", "fence_apc", "", "")
#define PING                                                                             \
    DEVICE("ping", "fence_heuristics_ping", PAIR("ping_targets", "192.0.2.254"), "")
#define LEVEL(INDEX, DEVICES)                                                            \
    "<fencing-level target-pattern='^[ab]$' index='" INDEX "' devices='" DEVICES "'/>"
#define FAILED(TASK, NODE)                                                               \
    "<failures><failure op_key='ipmi_" TASK "_0' task='" TASK "' node='" NODE            \
    "'/></failures>"
#define RUNS_ON(NODE)                                                                    \
    "<resources><resource id='ipmi' active='true'><node name='" NODE                     \
    "'/></resource></resources>"
#define BANNED(NODE)                                                                     \
    "<bans><ban id='x' resource='ipmi' node='" NODE "' weight='-1000000'/></bans>"

struct site {
    const char *properties, *devices, *levels, *status;
    const char *expected; /* a part of the text, or "" for none */
};

static struct ovnha_overview overview;
static struct ovnha_findings findings;

static void parse(const struct site *site, struct ovnha_cli_cluster *cluster)
{
    char cib[4096], mon[1024];

    snprintf(
        cib, sizeof cib,
        "<cib><configuration><crm_config><cluster_property_set>%s</cluster_property_set>"
        "</crm_config><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>"
        "<resources><clone id='clone'><meta_attributes>%s</meta_attributes>"
        "<primitive id='ovndb' class='ocf' provider='ovnha' type='ovndb-servers'/></clone>"
        "%s</resources><fencing-topology>%s</fencing-topology></configuration></cib>",
        site->properties, PAIR("priority", "1"), site->devices, site->levels);
    snprintf(mon, sizeof mon,
             "<pacemaker-result><nodes><node name='a' online='true'/>"
             "<node name='b' online='true'/></nodes>%s</pacemaker-result>",
             site->status);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, cluster, NULL), OVNHA_OK);
}

static void assert_says(const char *text, const char *expected)
{
    if (expected[0] ? !strstr(text, expected) : text[0] != '\0') {
        fail_msg("expected '%s', found '%s'", expected, text);
    }
}

static void test_whether_a_node_could_be_fenced(void **state)
{
    static const struct site sites[] = {
        {"", IPMI(""), "", "", ""},
        {"", IPMI(HOSTS("b,A")), "", "", ""},
        {"", IPMI(PAIR("pcmk_host_map", "b:1;a:2")), "", "", ""},
        {"", IPMI(PAIR("pcmk_host_map", "b:a")), "", "", "no fencing device covers a"},
        {"", IPMI(HOSTS("b a.example.org")), "", "", "no fencing device covers a"},
        {"", "", "", "", "no fencing device covers a"},
        {PAIR("stonith-enabled", "false"), "", "", "", ""},
        {PAIR("stonith-watchdog-timeout", "10s"), "", "", "", ""},
        {"", DEVICE("ipmi", "fence_ipmilan", "", PAIR("target-role", "Stopped")), "", "",
         "ipmi for a is disabled"},
        {PAIR("stonith-watchdog-timeout", "10s"), IPMI(""), LEVEL("1", "ipmi"),
         FAILED("start", "b"), "has failed"},
        {"", IPMI("") DEVICE("kdump", "fence_kdump", "", ""), "", FAILED("start", "b"),
         "has failed"},
        {"", IPMI(""), "", BANNED("a"), ""},
        {"", IPMI(""), "", BANNED("b"), "is banned"},
        {"", IPMI(""), "", FAILED("monitor", "a"), "ipmi for a has failed"},
        {"", IPMI(""), "", FAILED("monitor", "a") RUNS_ON("a"), ""},
        {"", IPMI(""), "", FAILED("start", "b") RUNS_ON("a"), "has failed"},
        {"", IPMI("") OUTLET, "", FAILED("start", "b"), ""},
        {"", IPMI("") OUTLET, LEVEL("1", "outlet,ipmi"), FAILED("start", "b"),
         "has failed"},
        {"", IPMI("") OUTLET, LEVEL("1", "ipmi") LEVEL("2", "outlet"),
         FAILED("start", "b"), ""},
        {"", IPMI(""), LEVEL("1", "deleted"), "", "no fencing device covers a"},
        {"", IPMI("") PING, LEVEL("1", "ping,ipmi"), "", ""},
        {"", IPMI("") PING, "", "", "ping for a would report a success"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof sites / sizeof sites[0]; i++) {
        struct ovnha_cli_cluster cluster;

        parse(&sites[i], &cluster);
        const struct ovnha_survival survival =
            ovnha_judge_loss(&cluster, NULL, &cluster.node[0]);

        assert_says(survival.fencing, sites[i].expected);
        ovnha_cli_cluster_free(&cluster);
    }
}

#define PRIORITY PAIR("priority-fencing-delay", "5s")
#define WAIT     DEVICE("wait", "fence_heuristics_ping", PAIR("pcmk_delay_base", "30s"), "")
#define LEVELS   LEVEL("2", "wait,ipmi") LEVEL("1", "ping,ipmi")

static void test_the_race_to_fence(void **state)
{
    static const struct site sites[] = {
        {PRIORITY, IPMI("") PING WAIT, LEVELS, "", ""},
        {"", IPMI("") PING WAIT, LEVELS, "", "ignores the data"},
        {PRIORITY, IPMI(PAIR("pcmk_delay_max", "15")) PING WAIT, LEVELS, "",
         "pcmk_delay_max=15"},
        {PRIORITY, IPMI(PAIR("pcmk_delay_base", "a:0;b:9")) PING WAIT, LEVELS, "",
         "can decide"},
        {PRIORITY, IPMI(""), "", "", "has lost its network"},
        {PRIORITY, IPMI("") PING, LEVEL("1", "ipmi,ping"), "", "has lost its network"},
        {PRIORITY, IPMI("") PING OUTLET, LEVEL("1", "ping,ipmi") LEVEL("2", "outlet"), "",
         "has lost its network"},
        {PRIORITY, IPMI("") PING WAIT OUTLET, LEVELS LEVEL("3", "outlet"), "", ""},
        {PRIORITY, IPMI("") PING, LEVEL("1", "ping,ipmi"), "",
         "target of the ping is down"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof sites / sizeof sites[0]; i++) {
        struct ovnha_cli_cluster cluster;

        parse(&sites[i], &cluster);
        memset(&findings, 0, sizeof findings);
        ovnha_check_fencing_race(&(struct ovnha_doctor_facts){.cluster = &cluster},
                                 &findings);
        assert_says(findings.finding[0].text, sites[i].expected);
        ovnha_cli_cluster_free(&cluster);
    }
}

static void test_status_and_the_metric_agree(void **state)
{
    (void)state;
    all_is_well(&overview);
    assert_true(ovnha_judge_redundancy(&overview).can_fail_over);
    overview.cluster.node[0].fencing_gap.kind = OVNHA_GAP_NO_DEVICE;
    assert_false(ovnha_judge_redundancy(&overview).can_fail_over);
    ovnha_overview_judge(&overview, &findings);
    assert_int_equal(findings.worst, OVNHA_WARNING);
}

static void test_a_replica_whose_vote_is_needed(void **state)
{
    (void)state;
    all_is_well(&overview);
    overview.cluster.node[1].votes = (struct ovnha_votes){.remaining = 1, .needed = 2};
    ovnha_overview_judge(&overview, &findings);
    assert_says(findings.finding[0].text, "if node2 fails: quorum needs 2 votes");

    memset(&findings, 0, sizeof findings);
    ovnha_cli_preflight_shutdown(&overview.cluster, &overview.cluster.node[1], &findings);
    assert_int_equal(findings.finding[0].severity, OVNHA_CRITICAL);
    assert_says(findings.finding[0].text, "quorum needs 2 votes");
}

static const char *better_than_node1(const char *changes, bool is_empty)
{
    all_is_well(&overview);
    change(&overview, "node3 offline");
    change(&overview, changes);
    if (is_empty) {
        overview.node[0].unverified = true;
        overview.node[0].db[0].bytes = overview.node[0].db[1].bytes = 15000;
    }
    const struct ovnha_overview_node *better = ovnha_find_better_copy(&overview, "node1");

    return better ? better->name : "";
}

static void test_whose_data_is_better(void **state)
{
    (void)state;
    assert_string_equal(better_than_node1("", false), "");
    assert_string_equal(better_than_node1("", true), "node2");
    assert_string_equal(better_than_node1("in-sync node1", true), "node2");
    assert_string_equal(better_than_node1("node2 standby", true), "node2");
    assert_string_equal(better_than_node1("node2 offline", true), "");
    assert_string_equal(better_than_node1("in-sync node2", false), "node2");
    assert_string_equal(better_than_node1("in-sync node2; node2 standby", false),
                        "node2");
    assert_string_equal(better_than_node1("node1/nb damaged", false), "node2");
    assert_string_equal(better_than_node1("in-sync node2; node2/nb unwritable", false),
                        "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_whether_a_node_could_be_fenced),
        cmocka_unit_test(test_the_race_to_fence),
        cmocka_unit_test(test_status_and_the_metric_agree),
        cmocka_unit_test(test_a_replica_whose_vote_is_needed),
        cmocka_unit_test(test_whose_data_is_better),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

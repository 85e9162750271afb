/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the site would survive the loss of a node, and whose data is best. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/move/preflight.h"
#include "cli/status/redundancy.h"
#include "cli/status/service.h"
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
#define DISK(TYPE)       DEVICE("disk", TYPE, "", "")
#define DELAY            DEVICE("delay", "fence_ovnha_delay", "", "")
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
        {"", DISK("fence_scsi"), "", "", "disk for a cuts off only its storage"},
        {"", IPMI("") DISK("fence_mpath"), "", "", "only its storage"},
        {"", PING DISK("fence_brocade"), LEVEL("1", "ping,disk"), "", "only its storage"},
        {"", IPMI("") DISK("fence_scsi"), LEVEL("1", "ipmi") LEVEL("2", "disk"), "",
         "only its storage"},
        {"", IPMI("") DISK("fence_scsi"), LEVEL("1", "disk,ipmi"), "", ""},
        {"", IPMI("") DISK("fence_scsi"), LEVEL("1", "ipmi"), "", ""},
        {"", DISK("fence_sbd"), "", "", ""},
        {"", DISK("fence_cisco_mds"), "", "", "only its storage"},
        {"", DISK("fence_dummy"), "", "", "would report a success"},
        {"", IPMI(PAIR("pcmk_reboot_action", "monitor")), "", "",
         "would report a success"},
        {"", IPMI(PAIR("pcmk_reboot_action", "off")), "", "", ""},
        {"",
         IPMI("") DEVICE("delay", "fence_ovnha_delay",
                         PAIR("pcmk_off_action", "validate-all"), ""),
         LEVEL("1", "delay") LEVEL("2", "ipmi"), "", "would report a success"},
        {"", DELAY, "", "", "no fencing device covers a"},
        {"", IPMI("") DELAY, LEVEL("1", "delay,ipmi"), "", "no fencing device covers a"},
        {"", IPMI("") DELAY, LEVEL("1", "delay") LEVEL("2", "ipmi"), "", ""},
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

/* Judges the loss of the active node. */
static struct ovnha_survival judge_loss(void)
{
    return ovnha_judge_loss(&overview.cluster, &overview, &overview.cluster.node[0]);
}

static struct ovnha_survival judge_loss_after(const char *changes)
{
    all_is_well(&overview);
    change(&overview, changes);
    return judge_loss();
}

static void test_whether_a_replica_could_take_over(void **state)
{
    static const char *const cases[][2] = {
        {"", ""},
        {"node2 offline", ""},
        {"in-sync node1", "no other node is in sync"},
        {"in-sync node1; removed node4", "node4 is not a cluster node"},
        {"in-sync node1 node2; node2 offline", "node2 is offline"},
        {"in-sync node1 node2; node2 lost", "node2"},
        {"in-sync node1 node2; node2 joining", "node2"},
        {"in-sync node1 node2; node2 standby", "node2 is in standby"},
        {"in-sync node1 node2; node2 stopped", "node2"},
        {"in-sync node1 node2; node2 maintenance", "node2"},
        {"in-sync node1 node2; node2 unmanaged", "node2"},
        {"in-sync node1 node2; node2 blocked", "node2"},
        {"in-sync node1 node2; node2 banned", "ban-1"},
        {"in-sync node1 node2; node2 unfit", "node2 could not serve clients"},
        {"maintenance-mode", "the cluster is in maintenance mode"},
        /* It is the last choice, or its score is still to come. */
        {"in-sync node1 node2; node2 not-ready", ""},
        {"in-sync node1 node2; node2 no-score", ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_says(judge_loss_after(cases[i][0]).data, cases[i][1]);
    }
}

/* The CIB lists it as in sync, but it has booted without its volume. */
static void test_an_unverified_replica_could_not_take_over(void **state)
{
    (void)state;
    assert_says(judge_loss_after("in-sync node1 node2").data, "");
    overview.node[1].unverified = true;
    assert_says(judge_loss().data, "node2");
}

static void test_a_replica_that_is_starting_could_take_over(void **state)
{
    (void)state;
    assert_says(judge_loss_after("in-sync node1 node2; node2 stopped").data, "node2");
    overview.cluster.node[1].pending_op = "Starting";
    assert_says(judge_loss().data, "");
}

static void test_pacemakers_ban_counts_without_the_daemons(void **state)
{
    static const struct site site = {
        "", "", "",
        "<resources><clone id='clone'><resource id='ovndb' role='Promoted' active='true' "
        "managed='true'><node name='a'/></resource><resource id='ovndb' role='Unpromoted' "
        "active='true' managed='true'><node name='b'/></resource></clone></resources>"
        "<bans><ban id='x' resource='clone' node='b' weight='-1000000'/></bans>",
        ""};
    struct ovnha_cli_cluster cluster;

    (void)state;
    parse(&site, &cluster);
    assert_string_not_equal(ovnha_judge_loss(&cluster, NULL, &cluster.node[0]).data, "");
    cluster.n_bans = 0;
    assert_says(ovnha_judge_loss(&cluster, NULL, &cluster.node[0]).data, "");
    ovnha_cli_cluster_free(&cluster);
}

static void test_whether_enough_voters_would_remain(void **state)
{
    static const char *const cases[][2] = {
        {"members 3", ""},
        {"members 2", ""}, /* half of them, once the other is fenced */
        {"members 1", "only 0 of 1"},
        {"members 3; node3 offline", "only 1 of 3 database nodes would remain, but a "
                                     "promotion needs 2; missing: node3"},
        {"members 3; node3 without-helper", "missing: node3"},
        {"members 3; node3 silent", ""},
        {"members 4", ""},
        {"members 5", "only 2 of 5"}, /* two are no longer cluster nodes */
        {"members 3; node3 offline; no-helper", "missing: node3"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_says(judge_loss_after(cases[i][0]).voters, cases[i][1]);
    }
}

static void test_whether_quorum_would_remain(void **state)
{
    static struct ovnha_cli_pair policy = {"no-quorum-policy", "freeze"};

    (void)state;
    assert_says(judge_loss_after("votes-left 2").quorum, "");
    assert_says(judge_loss_after("votes-left 1; ignored-quorum").quorum, "");
    assert_says(judge_loss_after("votes-left 1").quorum, "quorum needs 2 votes");
    overview.cluster.properties = (struct ovnha_cli_pairs){1, &policy};
    assert_says(judge_loss().quorum, "quorum needs 2 votes");
}

static void test_the_loss_of_a_replica_needs_no_promotion(void **state)
{
    (void)state;
    all_is_well(&overview);
    change(&overview, "members 3; node3 offline; node1 banned");
    const struct ovnha_survival survival =
        ovnha_judge_loss(&overview.cluster, &overview, &overview.cluster.node[1]);

    assert_null(ovnha_survival_obstacle(&survival));
}

static void test_each_reason_is_an_obstacle(void **state)
{
    static const struct ovnha_survival survivals[] = {
        {.data = "why"}, {.voters = "why"}, {.quorum = "why"}, {.fencing = "why"}};

    (void)state;
    for (size_t i = 0; i < sizeof survivals / sizeof survivals[0]; i++) {
        assert_string_equal(ovnha_survival_obstacle(&survivals[i]), "why");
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

static void test_replicas_that_have_lost_their_path(void **state)
{
    (void)state;
    all_is_well(&overview);
    overview.node[1].has_lost_path = true;
    assert_true(ovnha_judge_redundancy(&overview).can_fail_over);
    memset(&findings, 0, sizeof findings);
    ovnha_overview_judge(&overview, &findings);
    assert_int_equal(findings.worst, OVNHA_WARNING);
    assert_says(findings.finding[0].text, "node2 can no longer use any client port");

    for (size_t i = 0; i < 2; i++) {
        for (size_t d = 0; d < overview.node[0].n_dbs; d++) {
            snprintf(overview.node[0].db[d].service.state,
                     sizeof overview.node[0].db[d].service.state, "%s",
                     i ? "served" : "not-served");
        }
        memset(&findings, 0, sizeof findings);
        ovnha_find_unserved_clients(&findings, &overview);
        assert_int_equal(findings.n, 1);
        assert_int_equal(strstr(findings.finding[0].text, "clients are served") != NULL,
                         i);
    }

    strcpy(overview.node[1].banned, "never-node2");
    memset(&findings, 0, sizeof findings);
    ovnha_find_unserved_clients(&findings, &overview);
    assert_int_equal(findings.worst, OVNHA_FINE);

    overview.node[2].has_lost_path = true;
    assert_false(ovnha_judge_redundancy(&overview).can_fail_over);
    assert_says(
        ovnha_judge_loss(&overview.cluster, &overview, &overview.cluster.node[0]).data,
        "node3 has lost its path to the clients");
    memset(&findings, 0, sizeof findings);
}

static const char *advise_on_clients(void)
{
    static struct ovnha_remedy_text remedy;

    memset(&findings, 0, sizeof findings);
    ovnha_find_unserved_clients(&findings, &overview);
    assert_true(findings.n > 0);
    remedy = ovnha_remedy_render(&findings.finding[0].remedy);
    return remedy.advice;
}

static void test_an_active_node_that_has_lost_its_path(void **state)
{
    (void)state;
    all_is_well(&overview);
    overview.node[0].has_lost_path = true;
    strcpy(overview.node[0].db[0].service.state, "not-served");
    strcpy(overview.node[0].db[0].service.address, "tcp:192.0.2.10:6641");
    assert_says(advise_on_clients(), "node1 had lost its path to the clients");
    assert_says(advise_on_clients(), "ovnha switchover node2");

    overview.node[1].has_lost_path = true;
    assert_says(advise_on_clients(), "ovnha switchover node3");

    strcpy(overview.node[2].gave_way, "tcp:192.0.2.10:6641: Connection refused");
    assert_null(strstr(advise_on_clients(), "switchover"));

    overview.node[2].gave_way[0] = '\0';
    overview.cluster.node[2].standby = true;
    assert_says(advise_on_clients(), "ovnha unstandby node3");
    memset(&findings, 0, sizeof findings);
}

static void test_a_node_that_gave_way_without_a_route(void **state)
{
    (void)state;
    all_is_well(&overview);
    strcpy(overview.node[1].gave_way, "tcp:192.0.2.10:6641: Connection refused");
    assert_says(advise_on_clients(), "check the firewall and any TLS files");

    strcpy(overview.node[1].gave_way, "tcp:192.0.2.10:6641: No route to host");
    assert_says(advise_on_clients(), "connection of node2 to the clients' network, then");

    overview.node[1].gave_way_for_good = true;
    assert_says(advise_on_clients(), "check its connection to the clients' network");
    memset(&findings, 0, sizeof findings);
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
        cmocka_unit_test(test_whether_a_replica_could_take_over),
        cmocka_unit_test(test_an_unverified_replica_could_not_take_over),
        cmocka_unit_test(test_a_replica_that_is_starting_could_take_over),
        cmocka_unit_test(test_pacemakers_ban_counts_without_the_daemons),
        cmocka_unit_test(test_whether_enough_voters_would_remain),
        cmocka_unit_test(test_whether_quorum_would_remain),
        cmocka_unit_test(test_the_loss_of_a_replica_needs_no_promotion),
        cmocka_unit_test(test_each_reason_is_an_obstacle),
        cmocka_unit_test(test_status_and_the_metric_agree),
        cmocka_unit_test(test_replicas_that_have_lost_their_path),
        cmocka_unit_test(test_an_active_node_that_has_lost_its_path),
        cmocka_unit_test(test_a_node_that_gave_way_without_a_route),
        cmocka_unit_test(test_a_replica_whose_vote_is_needed),
        cmocka_unit_test(test_whose_data_is_better),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

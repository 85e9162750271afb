/* SPDX-License-Identifier: Apache-2.0 */
/* The turns in the race to fence, the evidence that a device works, and doctor's
 * commands. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "cli/doctor/doctor.h"
#include "libovnha/rules/fencing_turn.h"
#include "cli/view/fencing_doubts.h"
#include "cli/view/fencing_race.h"

/*
 * Turns.
 */

enum state { SERVES, REPLICA, DEMOTED, UNFIT, SERVES_AND_REPLICATES, N_STATES };

static unsigned turn(enum state state, bool has_lower_name,
                     unsigned steps_without_network)
{
    return ovnha_fencing_turn(&(struct ovnha_contender){
        .serves = state == SERVES || state == SERVES_AND_REPLICATES,
        .is_promotable = state != SERVES && state != UNFIT,
        .follows_target = state == REPLICA || state == SERVES_AND_REPLICATES,
        .has_idle_instance = state != SERVES,
        .has_lower_name = has_lower_name,
        .steps_without_network = steps_without_network});
}

static void assert_turns_differ(enum state lower, enum state higher)
{
    for (unsigned a = 0; a <= OVNHA_DELAY_NETWORK_STEPS; a++) {
        for (unsigned b = 0; b <= OVNHA_DELAY_NETWORK_STEPS; b++) {
            assert_int_not_equal(turn(lower, true, a), turn(higher, false, b));
            assert_true(turn(higher, false, b) < OVNHA_DELAY_MAX_STEPS);
        }
    }
}

static void test_two_nodes_never_share_a_turn(void **state)
{
    (void)state;
    for (enum state lower = 0; lower < N_STATES; lower++) {
        for (enum state higher = 0; higher < N_STATES; higher++) {
            const bool is_exclusive = lower == SERVES || lower == REPLICA;

            if (lower != higher || !is_exclusive) {
                assert_turns_differ(lower, higher);
            }
        }
    }
}

static void test_the_order_of_the_turns(void **state)
{
    (void)state;
    assert_int_equal(turn(SERVES, false, 0), 0);
    assert_int_equal(turn(REPLICA, false, 0), 1);
    assert_int_equal(turn(SERVES, false, 1), 2);
    assert_int_equal(
        ovnha_fencing_turn(&(struct ovnha_contender){.serves = true, .is_late = true}),
        2);
    assert_true(turn(DEMOTED, false, 0) < turn(UNFIT, true, 0));
    for (unsigned away = 1; away <= OVNHA_DELAY_NETWORK_STEPS; away++) {
        /* The active node's last attempt can begin just before the network returns. */
        assert_true(turn(REPLICA, true, away) > away + turn(SERVES, false, 1));
        assert_true(turn(REPLICA, false, away) < turn(UNFIT, true, away));
    }
}

/*
 * Sites.
 */

#define PAIR(NAME, VALUE) "<nvpair name='" NAME "' value='" VALUE "'/>"
#define MONITOR           "<operations><op name='monitor' interval='60s'/></operations>"
#define PRIMITIVE(ID, TYPE, PARAMETERS, REST)                                            \
    "<primitive id='" ID "' class='stonith' type='" TYPE                                 \
    "'><instance_attributes>" PARAMETERS "</instance_attributes>" REST "</primitive>"
#define DEVICE(ID, TYPE, PARAMETERS) PRIMITIVE(ID, TYPE, PARAMETERS, MONITOR)
#define FOR_A                        PAIR("pcmk_host_list", "a")
#define IPMI(PARAMETERS)             DEVICE("ipmi", "fence_ipmilan", FOR_A PARAMETERS)
#define OTHER             DEVICE("other", "fence_apc", PAIR("pcmk_host_list", "b"))
#define OUTLET            DEVICE("outlet", "fence_apc", FOR_A)
#define TURNS(PARAMETERS) DEVICE("delay", "fence_ovnha_delay", PARAMETERS)
#define OPTIONS           PAIR("pcmk_off_timeout", "600") PAIR("pcmk_off_retries", "1")
#define DELAY             TURNS(OPTIONS)
#define PING(ID, TARGET) DEVICE(ID, "fence_heuristics_ping", PAIR("ping_targets", TARGET))
#define PINGS            PING("ping", "192.0.2.254") PING("wait", "127.0.0.1")
#define LEVEL(NODE, INDEX, DEVICES)                                                      \
    "<fencing-level target='" NODE "' index='" INDEX "' devices='" DEVICES "'/>"
#define RECIPE                                                                           \
    LEVEL("a", "1", "delay")                                                             \
    LEVEL("a", "2", "ipmi") LEVEL("b", "1", "delay") LEVEL("b", "2", "other")
#define EARLIER_RECIPE                                                                   \
    LEVEL("a", "1", "ping,ipmi")                                                         \
    LEVEL("a", "2", "wait,ipmi")                                                         \
    LEVEL("b", "1", "ping,other") LEVEL("b", "2", "wait,other")
#define ON(ID, NODE)                                                                     \
    "<resource id='" ID "' active='true' managed='true'><node name='" NODE               \
    "'/></resource>"
#define CROSSWISE       ON("ipmi", "b") ON("other", "a")
#define RUNNING         CROSSWISE ON("delay", "a") ON("delay", "b")
#define PRIORITY(DELAY) PAIR("priority-fencing-delay", DELAY)

/* A member that is left out has the value of the recipe. */
struct site {
    const char *expected; /* a part of the findings, or "" for none */
    const char *properties, *devices, *levels, *running, *failure, *state_of_b, *history,
        *bans;
    int monitor_ms; /* of ipmi on b */
};

static const char *given_or(const char *text, const char *otherwise)
{
    return text ? text : otherwise;
}

static void parse(const struct site *site, struct ovnha_cli_cluster *cluster)
{
    char cib[8192], mon[2048];

    snprintf(
        cib, sizeof cib,
        "<cib><configuration><crm_config><cluster_property_set>%s</cluster_property_set>"
        "</crm_config><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>"
        "<resources><primitive id='ovndb' class='ocf' provider='ovnha' "
        "type='ovndb-servers'><instance_attributes>" PAIR("master_ip", "192.0.2.10") "</instance_attributes><meta_attributes>" PAIR(
            "priority",
            "1") "</meta_attributes></primitive>%s</resources><fencing-topology>%s</fencing-topology>"
                 "</configuration><status><node_state uname='b'><lrm><lrm_resources>"
                 "<lrm_resource id='ipmi'>"
                 "<lrm_rsc_op operation='monitor' interval='0' rc-code='0' exec-time='1'/>"
                 "<lrm_rsc_op operation='start' interval='0' rc-code='0' exec-time='19000'/>"
                 "<lrm_rsc_op operation='monitor' interval='60000' rc-code='0' exec-time='%d'/>"
                 "</lrm_resource><lrm_resource id='delay'>%s</lrm_resource></lrm_resources></lrm></node_state></status></cib>",
        given_or(site->properties, ""), given_or(site->devices, IPMI("") OTHER DELAY),
        given_or(site->levels, RECIPE), site->monitor_ms, given_or(site->failure, ""));
    snprintf(mon, sizeof mon,
             "<pacemaker-result><nodes><node name='a' online='true'/>"
             "<node name='b' online='true' %s/></nodes><resources>%s</resources>"
             "<fence_history>%s</fence_history><bans>%s</bans></pacemaker-result>",
             given_or(site->state_of_b, ""), given_or(site->running, RUNNING),
             given_or(site->history, ""), given_or(site->bans, ""));
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, cluster, NULL), OVNHA_OK);
    cluster->node[0].votes.needed = 1;
}

typedef void check(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster);

static void expect(const struct site *site, check *judge)
{
    static struct ovnha_findings findings;
    struct ovnha_cli_cluster cluster;
    char text[16384] = "";

    memset(&findings, 0, sizeof findings);
    parse(site, &cluster);
    judge(&findings, &cluster);
    for (size_t i = 0; i < findings.n; i++) {
        snprintf(text + strlen(text), sizeof text - strlen(text), "%s | %s\n",
                 findings.finding[i].text, ovnha_finding_next(&findings.finding[i]).text);
    }
    if (site->expected[0] ? !strstr(text, site->expected) : text[0] != '\0') {
        fail_msg("expected '%s', found '%s'", site->expected, text);
    }
    ovnha_cli_cluster_free(&cluster);
}

#define EXPECT_ALL(SITES, JUDGE)                                                         \
    for (size_t i = 0; i < sizeof(SITES) / sizeof((SITES)[0]); i++) {                    \
        expect(&(SITES)[i], JUDGE);                                                      \
    }

static void test_evidence_from_the_other_node(void **state)
{
    static const struct site sites[] = {
        {.expected = ""},
        {.expected = "ipmi for a is not monitored on b, which would use it | pcs "
                     "constraint location ipmi avoids a",
         .running = ON("ipmi", "a")},
        {.expected = "delay for a is not monitored on b, which would use it | create one "
                     "device for each node, or clone this one",
         .running = CROSSWISE ON("delay", "a")},
        {.expected = "delay for a has failed on b | for the cause, run on b",
         .running = CROSSWISE ON("delay", "a"),
         .failure =
             "<lrm_rsc_op id='delay_last_failure_0' operation='start' rc-code='1'/>"},
        {.expected = "delay for a is banned from b",
         .running = CROSSWISE,
         .bans = "<ban id='x' resource='delay' node='b' weight='-1000000'/>"},
        {.expected = "has the virtual IP 192.0.2.10 as a neighbor",
         .devices =
             IPMI("") OTHER TURNS(OPTIONS PAIR("neighbors", "192.0.2.1,192.0.2.10"))},
        {.expected = "",
         .devices = IPMI("") OTHER TURNS(OPTIONS PAIR("neighbors", "192.0.2.101"))},
        {.expected = "outlet for a is not monitored on b",
         .devices = IPMI("") OTHER DELAY OUTLET,
         .levels = RECIPE LEVEL("a", "3", "outlet"),
         .running = RUNNING ON("outlet", "a")},
        {.expected = "",
         .running = ON("other", "a") ON("delay", "a"),
         .state_of_b = "standby='true'"},
        {.expected = "ipmi for a has no recurring monitor",
         .devices = PRIMITIVE("ipmi", "fence_ipmilan", FOR_A, "") OTHER DELAY},
        {.expected = "ping for a is not shown to work",
         .devices = IPMI("") OTHER PINGS,
         .levels = EARLIER_RECIPE},
        {.expected = "", .properties = PAIR("stonith-enabled", "false"), .running = ""},
    };

    (void)state;
    EXPECT_ALL(sites, ovnha_find_fencing_doubts)
    expect(&(struct site){.expected = "ipmi for a can move to a"},
           ovnha_find_movable_devices);
}

#define LATE IPMI(PAIR("pcmk_delay_base", "b:0;a:55")) OTHER DELAY

static void test_time_limits(void **state)
{
    static const struct site sites[] = {
        {.expected = "", .monitor_ms = 1900},
        {.expected = "ipmi for a can take 84 s from b, but its time limit is 60 s | the "
                     "controller may ignore the question for its ciphers",
         .monitor_ms = 14000},
        {.expected = "pcs stonith update ipmi pcmk_reboot_timeout=168s",
         .devices = IPMI(PAIR("cipher", "3")) OTHER DELAY,
         .monitor_ms = 14000},
        {.expected = "",
         .devices = IPMI(PAIR("pcmk_reboot_timeout", "2min")) OTHER DELAY,
         .monitor_ms = 14000},
        {.expected = "",
         .properties = PAIR("fencing-timeout", "120"),
         .monitor_ms = 14000},
        {.expected = "its time limit is 10 s | pcs stonith update ipmi pcmk_off_timeout",
         .properties = PAIR("stonith-timeout", "10s"),
         .devices = IPMI(PAIR("pcmk_reboot_timeout", "2min")) OUTLET OTHER,
         .levels = LEVEL("a", "1", "outlet,ipmi")},
        {.expected = "its time limit is 2 s",
         .properties = PAIR("dc-version", "2.1.7"),
         .devices = IPMI(PAIR("pcmk_reboot_timeout", "2min")) OTHER DELAY},
        {.expected = "can take 62 s", .devices = IPMI(PAIR("delay", "50")) OTHER DELAY},
        {.expected = "can take 67 s",
         .properties = PAIR("dc-version", "2.1.5-a3f44794f94"),
         .devices = LATE},
        {.expected = "", .properties = PAIR("dc-version", "2.1.10"), .devices = LATE},
        {.expected = "delay for a can take 450 s from b, but its time limit is 60 s",
         .devices = IPMI("") OTHER TURNS("")},
        {.expected = "pcs stonith update delay pcmk_off_timeout=1800s",
         .devices = IPMI("") OTHER TURNS(OPTIONS PAIR("step", "30"))},
    };

    (void)state;
    EXPECT_ALL(sites, ovnha_find_fencing_doubts)
}

static void test_the_delay_exceeds_the_power_cut(void **state)
{
    static const struct site sites[] = {
        {.expected = "", .monitor_ms = 4000},
        {.expected =
             "ipmi for a can take 16 s from b to cut the power, but the delay of the "
             "race is 15 s, so a partition can power off both nodes | pcs stonith "
             "update delay step=21 &&",
         .monitor_ms = 5000},
        {.expected = "the delay of the race is 8 s",
         .devices = IPMI("") OTHER TURNS(OPTIONS PAIR("step", "8"))},
        {.expected = "delay has a step of 15 s and slow one of 20 s",
         .devices =
             IPMI("") OTHER DELAY DEVICE("slow", "fence_ovnha_delay", PAIR("step", "20")),
         .levels = LEVEL("a", "1", "delay") LEVEL("a", "2", "ipmi")
             LEVEL("b", "1", "slow") LEVEL("b", "2", "other")},
        {.expected = "Pacemaker repeats delay", .devices = IPMI("") OTHER TURNS("")},
        {.expected = "remove the other delays", .properties = PRIORITY("5s")},
        {.expected = "remove the other delays",
         .devices = IPMI(PAIR("pcmk_delay_max", "20")) OTHER DELAY},
        {.expected = "the delay of the race is 5 s",
         .properties = PRIORITY("5s"),
         .devices = IPMI("") OTHER PINGS,
         .levels = EARLIER_RECIPE},
        {.expected = "the delay of the race is 0 s", .levels = ""},
        {.expected = "", .properties = PRIORITY("15s"), .levels = ""},
        {.expected = "the delay of the race is 0 s",
         .devices = IPMI(PAIR("pcmk_delay_max", "30")) OTHER,
         .levels = ""},
        {.expected = "the delay of the race is 0 s",
         .devices = DEVICE("ipmi", "fence_ipmilan", PAIR("pcmk_delay_base", "15")),
         .levels = ""},
        {.expected = "",
         .devices = IPMI(PAIR("pcmk_delay_base", "15")) OTHER,
         .levels = ""},
        {.expected = "", .devices = OUTLET OTHER, .levels = ""},
    };

    (void)state;
    EXPECT_ALL(sites, ovnha_find_close_race)
}

#define EVENT(ACTION, STATUS)                                                            \
    "<fence_event origin='a' target='b' action='" ACTION "' status='" STATUS "'/>"

static void test_a_node_that_has_rejoined_is_still_fenced(void **state)
{
    static const struct site sites[] = {
        {.expected = "b is online, but its fencing is under way",
         .history = EVENT("reboot", "success") EVENT("reboot", "pending")},
        {.expected = "", .history = EVENT("reboot", "failed") EVENT("on", "pending")},
        {.expected = "",
         .history =
             "<fence_event origin='gone' target='a' action='reboot' status='pending'/>"},
        {.expected = "",
         .history = EVENT("off", "pending"),
         .state_of_b = "unclean='true'"},
    };

    (void)state;
    EXPECT_ALL(sites, ovnha_find_pending_fencing)
}

static void ask_doctor(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster)
{
    ovnha_check_fencing_race(&(struct ovnha_doctor_facts){.cluster = cluster}, f);
}

#define PCS " && pcs -f /root/race.xml stonith level "

static void test_doctors_commands(void **state)
{
    static const struct site sites[] = {
        {.expected = ""},
        {.expected =
             "fence_ovnha_delay -o monitor --neighbors=ROUTER && pcs stonith create",
         .devices = IPMI("") OTHER,
         .levels = ""},
        {.expected = "--neighbors=192.0.2.254 &&",
         .devices = IPMI("") OTHER PINGS,
         .levels = EARLIER_RECIPE},
        {.expected = "race.xml" PCS "add 1 a delay" PCS "add 2 a ipmi" PCS
                     "add 3 a outlet" PCS "add 1 b delay",
         .devices = IPMI("") OUTLET OTHER DELAY,
         .levels = ""},
        {.expected = PCS "clear target a" PCS "add 1 a delay" PCS "add 2 a ipmi" PCS
                         "add 3 a outlet" PCS "clear target b",
         .devices = IPMI("") OUTLET OTHER PINGS DELAY,
         .levels = EARLIER_RECIPE LEVEL("a", "3", "outlet")},
        {.expected = "stonith update ipmi pcmk_reboot_timeout=180 &&",
         .devices = IPMI(PAIR("pcmk_off_timeout", "120")) OTHER PINGS DELAY,
         .levels = EARLIER_RECIPE},
        {.expected =
             "add 2 b other && pcs -f /root/race.xml stonith update ipmi pcmk_delay_base= && pcs cluster cib-push",
         .devices = LATE,
         .levels = ""},
        {.expected = "fencing_topology a: delay kdump outlet,ipmi b: delay other'",
         .devices = IPMI("") OUTLET OTHER DELAY DEVICE("kdump", "fence_kdump", ""),
         .levels =
             LEVEL("a", "1", "kdump") LEVEL("a", "5", "outlet") LEVEL("a", "5", "ipmi")},
        {.expected = "race.xml" PCS "add 1 a delay" PCS "add 2 a ipmi &&",
         .levels = "<fencing-level target-pattern='a' index='1' devices='ipmi'/>"},
        {.expected = "its real devices | see",
         .properties = PAIR("stonith-watchdog-timeout", "10s"),
         .levels = ""},
        {.expected = "crm_attribute --name priority-fencing-delay --delete",
         .properties = PRIORITY("5s")},
        {.expected = "crm resource param ipmi delete pcmk_delay_base", .devices = LATE},
        {.expected = "stonith delete wait", .devices = IPMI("") OTHER DELAY PINGS},
        {.expected = "pcmk_off_retries=1", .devices = IPMI("") OTHER TURNS("")},
    };

    (void)state;
    EXPECT_ALL(sites, ask_doctor)
}

static void ask_doctor_with_witness(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster)
{
    ovnha_check_fencing_race(
        &(struct ovnha_doctor_facts){.cluster = cluster, .host.qdevice = OVNHA_YES}, f);
}

static void test_a_witness_needs_no_turns(void **state)
{
    static const struct site sites[] = {
        {.expected = "", .devices = IPMI("") OTHER, .levels = ""},
        {.expected = "pcs stonith delete delay"},
        {.expected = "pcs stonith delete ping", .devices = IPMI("") OTHER PINGS},
    };

    (void)state;
    EXPECT_ALL(sites, ask_doctor_with_witness)
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_two_nodes_never_share_a_turn),
        cmocka_unit_test(test_the_order_of_the_turns),
        cmocka_unit_test(test_evidence_from_the_other_node),
        cmocka_unit_test(test_time_limits),
        cmocka_unit_test(test_the_delay_exceeds_the_power_cut),
        cmocka_unit_test(test_a_node_that_has_rejoined_is_still_fenced),
        cmocka_unit_test(test_doctors_commands),
        cmocka_unit_test(test_a_witness_needs_no_turns),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

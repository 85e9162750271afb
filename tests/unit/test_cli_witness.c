/* SPDX-License-Identifier: Apache-2.0 */
/* Status and doctor on two nodes with a quorum device and a watchdog. */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/checks/sbd_check.h"
#include "cli/doctor/doctor.h"
#include "cli/status/fold.h"
#include "cli/status/examination.h"
#include "cli/status/redundancy.h"

#define PAIR(NAME, VALUE) "<nvpair name='" NAME "' value='" VALUE "'/>"
#define N_OF(ARRAY)       (sizeof(ARRAY) / sizeof(ARRAY)[0])

#define DB_REQUIRES(VALUE)  "<meta_attributes id='db'>" PAIR("requires", VALUE)
#define VIP_REQUIRES(VALUE) "<meta_attributes id='ip'>" PAIR("requires", VALUE)
#define WAIT(VALUE)         PAIR("stonith-watchdog-timeout", VALUE)
#define DELAY(VALUE)        PAIR("transition-delay", VALUE)
#define LOAD(VALUE)         PAIR("load-threshold", VALUE)
#define NO_FENCING          PAIR("stonith-enabled", "false")

#define KEY(NAME, VALUE) NAME " (str) = " VALUE "\n"
#define TOTEM(TOKEN, CONSENSUS)                                                          \
    KEY("runtime.config.totem.token", TOKEN)                                             \
    KEY("runtime.config.totem.consensus", CONSENSUS)
#define TIMERS(TIMEOUT, SYNC)                                                            \
    KEY("quorum.device.timeout", TIMEOUT) KEY("quorum.device.sync_timeout", SYNC)
#define HEURISTIC "= /usr/libexec/ovnha/ovnha-heuristic\n"

#define NODE(NAME, STATE) "<node name='" NAME "' " STATE "/>"
#define ONLINE            "online='true'"
#define LOST              "online='false' unclean='true'"
#define ON(NAME)          "<node name='" NAME "'/>"
#define INSTANCE(ROLE, NAME)                                                             \
    "<resource id='ovndb' role='" ROLE                                                   \
    "' active='true' managed='true'>" ON(NAME) "</resource>"

/* The tutorial's site: the CIB, Corosync's keys, sbd's file, and the status. */
/* clang-format off */
static const char *const tutorial[] = {
    "<cib><configuration><crm_config><cluster_property_set id='p'>"
    PAIR("dc-version", "3.0.0") WAIT("10s") DELAY("400ms") LOAD("10000%")
    "</cluster_property_set></crm_config>"
    "<nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources>"
    "<clone id='clone'><meta_attributes id='c'>"
    PAIR("promotable", "true") PAIR("notify", "false") "</meta_attributes>"
    "<primitive id='ovndb' class='ocf' provider='ovnha' type='ovndb-servers'>"
    "<instance_attributes id='i'>" PAIR("master_ip", "192.0.2.10") PAIR("synchronous", "nb")
    PAIR("synchronous_durable", "yes") PAIR("inactive_probe_interval", "60000")
    "</instance_attributes>"
    DB_REQUIRES("quorum") "</meta_attributes><operations>"
    "<op name='monitor' interval='10s' role='Promoted'/>"
    "<op name='monitor' interval='30s' role='Unpromoted'/></operations></primitive></clone>"
    "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
    "<instance_attributes id='v'>" PAIR("ip", "192.0.2.10") "</instance_attributes>"
    VIP_REQUIRES("quorum") "</meta_attributes></primitive></resources><constraints>"
    "<rsc_colocation id='x' rsc='vip' with-rsc='clone' with-rsc-role='Promoted' score='INFINITY'/>"
    "</constraints></configuration></cib>",

    "\n" TOTEM("1000", "250") KEY("quorum.device.model", "net")
    KEY("quorum.device.net.algorithm", "ffsplit") TIMERS("1250", "3000")
    KEY("quorum.device.heuristics.mode", "on") KEY("quorum.device.heuristics.interval", "1000")
    "quorum.device.heuristics.exec_any (str) " HEURISTIC,

    "# SBD_WATCHDOG_TIMEOUT=1\nSBD_WATCHDOG_DEV=/dev/watchdog1\nSBD_WATCHDOG_TIMEOUT=5\n",

    "<pacemaker-result><summary><current_dc name='b' with_quorum='true'/></summary>"
    "<nodes>" NODE("a", ONLINE) NODE("b", ONLINE) "</nodes><resources><clone id='clone'>"
    INSTANCE("Promoted", "a") INSTANCE("Unpromoted", "b") "</clone>"
    "<resource id='vip' active='true' managed='true'>" ON("a") "</resource>"
    "</resources></pacemaker-result>",
};
/* clang-format on */

enum { CIB, CMAP, SBD, MON, N_TEXTS };

/* Pairs of an old and a new text, each for the first of the four that has the old one. */
#define EDITS_MAX 10
struct site {
    const char *edits[EDITS_MAX];
    const char *expected; /* "SEVERITY CODE; ..." */
    const char *command;  /* a part of the last finding's, or NULL */
};

static char texts[N_TEXTS][4096];
static struct ovnha_overview overview;
static struct ovnha_findings findings;

static void edit(const char *from, const char *to)
{
    for (size_t i = 0; i < N_TEXTS; i++) {
        char *at = strstr(texts[i], from);

        if (at) {
            memmove(at + strlen(to), at + strlen(from), strlen(at + strlen(from)) + 1);
            for (size_t k = 0; to[k]; k++) {
                at[k] = to[k];
            }
            return;
        }
    }
    fail_msg("the site has no '%s'", from);
}

static void build(const struct site *site)
{
    struct ovnha_cli_cluster cluster;

    for (size_t i = 0; i < N_TEXTS; i++) {
        snprintf(texts[i], sizeof texts[i], "%s", tutorial[i]);
    }
    for (size_t i = 0; i < EDITS_MAX && site->edits[i]; i += 2) {
        edit(site->edits[i], site->edits[i + 1]);
    }
    assert_int_equal(
        ovnha_cli_cluster_parse(texts[MON], texts[CIB], NULL, &cluster, NULL), OVNHA_OK);
    ovnha_cli_cluster_free(&overview.cluster);
    memset(&overview, 0, sizeof overview);
    ovnha_overview_take_cluster(&overview, &cluster);
}

/* Ignores what every such site gets: no daemon answers, its ports are plain, and clients
 * need long probes. */
static void expect(const struct site *site)
{
    const struct ovnha_finding *last = NULL;
    char text[1024] = "";

    for (size_t i = 0; i < findings.n; i++) {
        const struct ovnha_finding *one = &findings.finding[i];
        const size_t used = strlen(text);

        if (strcmp(one->code, "plain-ports") == 0) {
            continue;
        }
        if (one->kind == OVNHA_FINDING_UNCHECKED && one->severity == OVNHA_FINE) {
            continue;
        }
        if (one->kind == OVNHA_FINDING_NOT_ASKED ||
            (one->severity == OVNHA_FINE && strstr(one->code, "synchronous-probes"))) {
            continue;
        }
        snprintf(text + used, sizeof text - used, "%s %s; ",
                 ovnha_severities[one->severity].doctor, one->code);
        assert_true(strlen(ovnha_remedy_render(&one->remedy).crm) <
                    OVNHA_REMEDY_TEXT - 1);
        last = one;
    }
    if (strcmp(text, site->expected) != 0) {
        fail_msg("with %s: '%s', not '%s'", site->edits[1], text, site->expected);
    }
    if (last && site->command &&
        !strstr(ovnha_remedy_render(&last->remedy).pcs, site->command)) {
        fail_msg("no '%s' in '%s'", site->command,
                 ovnha_remedy_render(&last->remedy).pcs);
    }
}

/*
 * Doctor.
 */

static void read_host(struct ovnha_doctor_host *host)
{
    FILE *sbd = fmemopen(texts[SBD], strlen(texts[SBD]), "r");

    host->token_ms = ovnha_cmap_number(texts[CMAP], "runtime.config.totem.token");
    host->consensus_ms = ovnha_cmap_number(texts[CMAP], "runtime.config.totem.consensus");
    host->device = ovnha_device_facts_read(texts[CMAP]);
    host->qdevice = host->device.algorithm[0] ? OVNHA_YES : OVNHA_NO;
    host->sbd = ovnha_sbd_facts_read(sbd, "/etc/default/sbd");
    fclose(sbd);
    host->quorum = ovnha_cmap_quorum_settings(texts[CMAP]);
}

/* With 0 nodes, as for a file. */
static struct ovnha_doctor_facts gather(int n_nodes)
{
    static const struct ovnha_overview_node self;
    struct ovnha_doctor_facts facts = {&overview, &overview.cluster, &self, {0}};

    if (n_nodes > 0) {
        facts.host = (struct ovnha_doctor_host){.looked = true,
                                                .knows_quorum = true,
                                                .n_nodes = n_nodes,
                                                .join_ms = 50,
                                                .free_bytes = -1,
                                                .aside_free_bytes = -1};
        read_host(&facts.host);
    }
    return facts;
}

static void examine(const struct site *sites, size_t n, int n_nodes)
{
    for (size_t i = 0; i < n; i++) {
        build(&sites[i]);
        const struct ovnha_doctor_facts facts = gather(n_nodes);

        ovnha_doctor_examine(&facts, &findings);
        expect(&sites[i]);
    }
}

#define WATCHDOG(SECONDS) "TIMEOUT=5", "TIMEOUT=" SECONDS
#define WAITS(TIME)       WAIT("10s"), WAIT(TIME)
#define DEVICE(T, SYNC)   TIMERS("1250", "3000"), TIMERS(T, SYNC)
#define TOKEN(T, C)       TOTEM("1000", "250"), TOTEM(T, C)
#define WAITS_FOR_FENCING                                                                \
    DB_REQUIRES("quorum"), DB_REQUIRES(""), VIP_REQUIRES("quorum"), VIP_REQUIRES("")
#define ORDER(TEXT) "</constraints>", "<rsc_order id='o' " TEXT "/></constraints>"
#define PROMOTES_FIRST                                                                   \
    "first='clone' first-action='promote' then='vip' then-action='start'"
#define IPMI                                                                             \
    "</resources>",                                                                      \
        "<primitive id='ipmi' class='stonith' type='fence_ipmilan'/></resources>"
#define UNGUARDED PAIR("synchronous_durable", "yes"), PAIR("guard", "no")
#define NOTIFIES  PAIR("notify", "false"), PAIR("notify", "true")
#define NO_DEVICE KEY("quorum.device.model", "net"), ""

static void test_token_changes_in_a_stopped_cluster(void **state)
{
    const struct ovnha_doctor_facts facts = {.host = {.token_ms = 20000}};

    (void)state;
    memset(&findings, 0, sizeof findings);
    ovnha_check_token(&facts, &findings);
    assert_string_equal(ovnha_remedy_render(&findings.finding[0].remedy).pcs,
                        "pcs cluster stop --all && pcs cluster config update totem "
                        "token=3000; pcs cluster start --all");
    assert_string_equal(ovnha_remedy_render(&findings.finding[0].remedy).crm,
                        "crm corosync set totem.token 3000 && crm corosync push && "
                        "crm cluster restart --all");
}

/* The vote would otherwise come too late for the shorter token. */
static void test_a_shorter_token_shortens_the_timeout_of_the_device(void **state)
{
    const struct ovnha_doctor_facts facts = {.host = {.token_ms = 12000,
                                                      .n_nodes = 2,
                                                      .qdevice = OVNHA_YES,
                                                      .device.timeout_ms = 10000}};

    (void)state;
    memset(&findings, 0, sizeof findings);
    ovnha_check_token(&facts, &findings);
    assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).pcs,
                           "device update timeout=1250"));
    assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).crm,
                           "quorum.device.timeout 1250"));
}

static void test_sound_timers(void **state)
{
    static const struct site sites[] = {
        {{NULL}, "", NULL},
        {{TOKEN("1000", "200"), DEVICE("750", "3000")}, "", NULL},
        {{TOKEN("500", "100"), DEVICE("500", "3000")}, "", NULL},
        {{WAITS("-1")}, "", NULL},
        {{WATCHDOG("\"5s\"")}, "", NULL},
        {{WATCHDOG("3")}, "", NULL},
        {{WATCHDOG("5\nSBD_PACEMAKER=no\nSBD_PACEMAKER=yes")}, "", NULL},
        {{WATCHDOG("5\nSBD_PACEMAKER=no\nSBD_OPTS=-P")}, "", NULL},
        {{WATCHDOG("5\n;SBD_PACEMAKER=no\nSBD_OPTS=")}, "", NULL},
        {{WATCHDOG("30"), WAITS("40s")}, "", NULL},
        {{TOKEN("5000", "3000"), DEVICE("6250", "15000"), WATCHDOG("15"), WAITS("30s"),
          "interval (str) = 1000", "interval (str) = 5000"},
         "info consensus; ",
         "pcs cluster stop --all && pcs quorum device update timeout=1250 && pcs cluster "
         "config update totem token=1000 consensus=250; pcs cluster start --all"},
        {{TIMERS("1250", "3000"), "", WATCHDOG("35"), WAITS("70s")},
         "info quorum-device; ",
         "update timeout=1250 sync_timeout=3000"},
        {{DELAY("400ms"), ""}, "info transition-delay; ", "--update 400ms"},
        {{DELAY("400ms"), "", "3.0.0", "3.0.2"}, "", NULL},
        {{DELAY("400ms"), DELAY("5s")}, "info transition-delay; ", NULL},
        {{LOAD("10000%"), ""}, "info throttling; ", "load-threshold --update 10000%"},
        {{LOAD("10000%"), LOAD("0%")}, "", NULL},
        {{WAIT("10s"), WAIT("10s") PAIR("batch-limit", "1")},
         "info throttling; ",
         "batch-limit --delete"},
    };

    (void)state;
    examine(sites, N_OF(sites), 2);
}

static void test_unsound_timers(void **state)
{
    static const struct site sites[] = {
        {{WATCHDOG("3"), WAITS("6s")}, "critical watchdog; ", "watchdog-timeout=8s"},
        {{WATCHDOG("3"), WAITS("-1")}, "critical watchdog; ", NULL},
        {{WAITS("9s")}, "critical watchdog; ", "watchdog-timeout=10s"},
        {{WATCHDOG("5\nSBD_WATCHDOG_TIMEOUT=8")}, "critical watchdog; ", "=16s"},
        {{WATCHDOG("5\nSBD_WATCHDOG_TIMEOUT = 35")}, "critical watchdog; ", "=70s"},
        {{DEVICE("1250", "30000"), WATCHDOG("35"), WAITS("45s")},
         "critical watchdog; ",
         "=70s"},
        {{TIMERS("1250", "3000"), ""}, "critical watchdog; ", "sync_timeout=3000"},
        {{WATCHDOG("2")},
         "critical watchdog; ",
         "enable watchdog=/dev/watchdog1 SBD_WATCHDOG_TIMEOUT=5"},
        {{WATCHDOG("0")}, "critical watchdog; ", "SBD_WATCHDOG_TIMEOUT=5"},
        {{WATCHDOG("5\nSBD_PACEMAKER=no")}, "critical watchdog; ", NULL},
        {{WATCHDOG("5\n SBD_PACEMAKER = 'False'")}, "critical watchdog; ", NULL},
        {{WATCHDOG("5\nSBD_PACEMAKER=yes # on")}, "critical watchdog; ", NULL},
        {{WATCHDOG("5\nSBD_PACEMAKER=0\nSBD_DEVICE=/dev/sdb")},
         "critical watchdog; ",
         NULL},
        {{WATCHDOG("5\nSBD_OPTS=\"-v -P -P\"")}, "critical watchdog; ", NULL},
        {{WATCHDOG("5\nSBD_OPTS=-WW")}, "critical watchdog; ", NULL},
        {{WATCHDOG("5\nSBD_OPTS='-n a -1 35'")}, "critical watchdog; ", "=70s"},
        {{"/dev/watchdog1", "/dev/null"},
         "critical watchdog; ",
         "watchdog=/dev/watchdog "},
        {{TOKEN("8000", "600")}, "info consensus; warning watchdog; ", "TIMEOUT=16"},
        {{DEVICE("10000", "3000")}, "critical quorum-device; ", "timeout=1250"},
        {{DEVICE("1250", "100")}, "critical quorum-device; ", NULL},
        {{TOKEN("5000", "250"), DEVICE("4500", "3000")},
         "info consensus; warning quorum-device; ",
         "update timeout=2000 sync_timeout=4800"},
        {{TOKEN("5000", "250"), DEVICE("2000", "4800")}, "info consensus; ", NULL},
        {{DEVICE("200", "3000")}, "warning quorum-device; ", NULL},
        {{TOKEN("1000", "50")}, "critical consensus; ", "consensus=1200"},
    };

    (void)state;
    examine(sites, N_OF(sites), 2);
}

static void test_the_heuristic(void **state)
{
    static const struct site sites[] = {
        {{HEURISTIC, "= /opt/libexec/ovnha-heuristic ovndb\n"}, "", NULL},
        {{"= on", "= yes"}, "", NULL},
        {{HEURISTIC, "= /bin/ping -c1 router\n"}, "warning heuristic; ", " exec_ovnha=/"},
        {{HEURISTIC, "= /bin/not-ovnha-heuristic\n"}, "warning heuristic; ", NULL},
        {{"= on", "= off"}, "warning heuristic; ", "mode=on"},
        {{"= on", "= sync"}, "warning heuristic; ", "mode=on"},
        {{KEY("quorum.device.heuristics.mode", "on"), ""}, "warning heuristic; ", NULL},
        {{KEY("quorum.device.heuristics.interval", "1000"), ""},
         "warning heuristic; ",
         "interval=1000"},
    };

    (void)state;
    examine(sites, N_OF(sites), 2);
}

static void test_what_the_resources_require(void **state)
{
    static const struct site sites[] = {
        {{WAITS_FOR_FENCING}, "info requires; ", "meta vip requires=quorum"},
        {{VIP_REQUIRES("quorum"), VIP_REQUIRES("")},
         "warning requires; ",
         "meta vip requires=quorum"},
        {{NOTIFIES}, "warning notify; ", "meta clone notify=false"},
        {{UNGUARDED, WAITS_FOR_FENCING},
         "warning notify; info requires; critical parameters; ",
         NULL},
        {{DB_REQUIRES("quorum"), DB_REQUIRES("nothing")}, "critical requires; ", NULL},
        {{"value='nb'", "value='sb'"},
         "warning notify; critical requires; ",
         "ovndb requires=fencing"},
        {{"value='nb'", "value='sb'", WAITS_FOR_FENCING},
         "warning notify; info requires; ",
         NULL},
        {{DELAY("400ms"), PAIR("no-quorum-policy", "Freeze")},
         "warning quorum-policy; critical requires; ",
         NULL},
        {{ORDER("first='vip' then='clone' then-action='promote' kind='Optional'")},
         "",
         NULL},
        {{ORDER(PROMOTES_FIRST)},
         "warning vip-order; ",
         "delete o && pcs constraint order start vip then promote clone kind=Optional"},
        {{ORDER(PROMOTES_FIRST " kind='Optional'")}, "warning vip-order; ", NULL},
        {{ORDER(PROMOTES_FIRST " kind='Optional'"), WAITS_FOR_FENCING},
         "info requires; ",
         NULL},
        {{"ffsplit", "lms", NOTIFIES},
         "critical requires; warning quorum-device; ",
         "algorithm=ffsplit"},
        {{"ffsplit", "test", NOTIFIES, WAITS_FOR_FENCING},
         "critical quorum-device; ",
         NULL},
        {{KEY("quorum.device.model", "net"), KEY("quorum.two_node", "1"), NOTIFIES},
         "critical requires; warning synchronous-probes; ",
         NULL},
    };

    (void)state;
    examine(sites, N_OF(sites), 2);
}

static void test_other_sites(void **state)
{
    static const struct site three[] = {
        {{NO_DEVICE, NOTIFIES, WAITS_FOR_FENCING, TOKEN("3650", "4380")}, "", NULL},
        {{NO_DEVICE, NOTIFIES, WAITS_FOR_FENCING}, "warning consensus; ", "=1200"},
        {{NO_DEVICE, NOTIFIES, TOKEN("1000", "1200")},
         "info requires; ",
         "ovndb requires=fencing"},
        {{NO_DEVICE, WAITS_FOR_FENCING, TOKEN("1000", "1200")},
         "warning notify; ",
         "=true"},
        {{NO_DEVICE, NOTIFIES, DB_REQUIRES("quorum"), DB_REQUIRES(""),
          TOKEN("1000", "1200")},
         "warning requires; ",
         "vip requires=fencing"},
    };
    static const struct site files[] = {
        {{NULL}, "info requires; ", NULL},
        {{WAIT("10s"), "", IPMI},
         "warning fencing; warning fencing; warning fencing-race; warning fencing-race; warning fencing-race; info requires; ",
         NULL},
        {{WAIT("10s"), NO_FENCING}, "critical fencing; info requires; ", NULL},
        {{"</nodes>", "<node id='3' uname='c'/></nodes>", NOTIFIES},
         "info requires; ",
         NULL},
    };

    (void)state;
    examine(three, N_OF(three), 3);
    examine(files, N_OF(files), 0);
}

/*
 * Status.
 */

/* `has_vote` names the nodes that have the device's vote. */
static void judge(const struct site *site, const char *has_vote, const char *lacks_sbd)
{
    struct ovnha_cli_cluster *cluster = &overview.cluster;

    build(site);
    const bool are_both_online = cluster->node[0].online && cluster->node[1].online;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (node->online) {
            node->votes = (struct ovnha_votes){.remaining = are_both_online,
                                               .needed = 2,
                                               .of_device = 1,
                                               .has_device_vote =
                                                   strstr(has_vote, node->name) != NULL};
        }
        overview.node[i].lacks_sbd = strstr(lacks_sbd, node->name) != NULL;
    }
    ovnha_overview_complete(&overview);
    ovnha_overview_judge(&overview, &findings);
    expect(site);
}

static void judge_with_doctor(const struct site *sites, size_t n, int n_nodes)
{
    for (size_t i = 0; i < n; i++) {
        build(&sites[i]);
        const struct ovnha_doctor_facts facts = gather(n_nodes);

        ovnha_overview_judge(&overview, &findings);
        ovnha_add_examination(&facts, &findings);
        expect(&sites[i]);
    }
}

#define TWO_NODE KEY("quorum.device.model", "net"), KEY("quorum.two_node", "1")

static void test_the_status_is_not_ok_while_doctor_is_critical(void **state)
{
    static const struct site pairs[] = {
        {{NULL}, "", NULL},
        {{NOTIFIES}, "", NULL}, /* only a warning of doctor */
        {{"value='nb'", "value='none'"}, "warning doctor; ", "requires=fencing"},
        {{TWO_NODE, WAIT("10s"), NO_FENCING},
         "warning no-fencing; ",
         "stonith-enabled=true"},
        {{WAIT("10s"), "", WAITS_FOR_FENCING},
         "warning cannot-fence; warning cannot-fence; warning no-fencing; ",
         NULL},
        {{WATCHDOG("5\nSBD_PACEMAKER=no")}, "warning doctor; ", NULL},
        {{WAITS("6s")}, "warning doctor; ", "watchdog-timeout=10s"},
        {{"ffsplit", "test", WAITS_FOR_FENCING}, "warning doctor; ", "algorithm=ffsplit"},
        {{"role='Promoted'/>", "role='Promoted' on-fail='ignore'/>"},
         "warning doctor; ",
         NULL},
        {{"with-rsc-role='Promoted'", ""}, "warning doctor; ", "colocation add"},
        {{DELAY("400ms"), PAIR("shutdown-lock", "true")}, "warning doctor; ", NULL},
    };
    static const struct site majorities[] = {
        {{NO_DEVICE, WAIT("10s"), NO_FENCING}, "info no-fencing; ", NULL},
        {{KEY("quorum.device.model", "net"), KEY("quorum.last_man_standing", "1"),
          WAIT("10s"), NO_FENCING},
         "warning no-fencing; ",
         NULL},
        {{NO_DEVICE, WAIT("10s"), NO_FENCING, PAIR("synchronous", "nb"), "", UNGUARDED},
         "warning no-fencing; info not-guarded; ",
         NULL},
    };

    (void)state;
    judge_with_doctor(pairs, N_OF(pairs), 2);
    judge_with_doctor(majorities, N_OF(majorities), 3);
}

static void test_a_check_that_could_not_run_says_so(void **state)
{
    static const struct site site = {.expected = ""};

    (void)state;
    build(&site);
    struct ovnha_doctor_facts facts = gather(2);

    facts.host = (struct ovnha_doctor_host){
        .looked = true, .corosync_is_silent = true, .free_bytes = -1};
    ovnha_overview_judge(&overview, &findings);
    ovnha_add_examination(&facts, &findings);
    assert_int_equal(findings.worst, OVNHA_NOT_KNOWN);
    assert_non_null(strstr(findings.finding[0].text, "Corosync does not respond"));
    assert_non_null(strstr(findings.finding[2].text, "the file of sbd cannot be read"));
    assert_non_null(strstr(findings.finding[3].text, "not root"));
}

#define BAN_OF_B                                                                         \
    "</pacemaker-result>",                                                               \
        "<bans><ban id='ban' resource='clone' node='b' weight='-1000000'/></bans>"       \
        "</pacemaker-result>"
#define ON_SHARED_DISK                                                                   \
    "</resources><constraints>",                                                         \
        "<primitive id='disk' class='ocf' provider='heartbeat' type='Filesystem'/>"      \
        "</resources><constraints>"                                                      \
        "<rsc_colocation id='d' rsc='clone' with-rsc='disk' score='INFINITY'/>"
#define ONE_INSTANCE                                                                     \
    PAIR("notify", "false"), PAIR("clone-max", "1"), INSTANCE("Unpromoted", "b"), ""

static void test_the_status_is_not_ok_without_a_successor(void **state)
{
    (void)state;
    judge(&(struct site){{BAN_OF_B}, "warning no-successor; info banned; ", NULL}, "a b",
          "");
    judge(&(struct site){{ONE_INSTANCE}, "warning no-successor; ", NULL}, "a b", "");

    judge(&(struct site){{ONE_INSTANCE, UNGUARDED},
                         "warning no-successor; info not-guarded; ",
                         NULL},
          "a b", "");

    /* With shared storage, the other node starts the only instance. */
    judge(&(struct site){{ONE_INSTANCE, UNGUARDED, ON_SHARED_DISK},
                         "info not-guarded; ",
                         NULL},
          "a b", "");
    assert_true(ovnha_judge_redundancy(&overview).can_fail_over);
}

static void expect_output(const char *line, const char *samples)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    ovnha_overview_print(out, &overview, &findings, false, false);
    ovnha_overview_print_metrics(out, &overview, &findings, false);
    fclose(out);
    if (!strstr(text, line) || !strstr(text, samples)) {
        fail_msg("no '%s' or no '%s' in:\n%s", line, samples, text);
    }
    free(text);
}

static void test_the_witness_has_a_line_and_metrics(void **state)
{
    static const struct site sound = {.expected = ""};
    static const struct site lacking = {
        .expected = "warning quorum-device; warning no-successor; "};

    (void)state;
    judge(&sound, "a b", "");
    expect_output("\nwitness      votes for a b\n",
                  "ovnha_witness_up{resource=\"ovndb\"} 1");
    judge(&lacking, "a", "");
    expect_output("\nwitness      votes for a\n",
                  "ovnha_node_witness_vote{resource=\"ovndb\",node=\"b\"} 0");
    judge(&lacking, "", "");
    expect_output("\nwitness      does not vote\n",
                  "ovnha_witness_up{resource=\"ovndb\"} 0");
    expect_output("", "ovnha_finding{resource=\"ovndb\",code=\"quorum-device\","
                      "severity=\"WARNING\"} 1");
    judge_with_doctor(&(struct site){{WAITS("6s")}, "warning doctor; ", NULL}, 1, 2);
    expect_output("\nwitness      unknown without root\n",
                  "code=\"doctor\",severity=\"WARNING\",check=\"watchdog\"} 1");
}

static void test_a_node_in_standby_reboots(void **state)
{
    (void)state;
    judge(&(struct site){{NODE("b", ONLINE), NODE("b", "online='false' standby='true'"),
                          INSTANCE("Unpromoted", "b"), ""},
                         "warning offline; ",
                         NULL},
          "a", "");
    assert_string_equal(findings.finding[0].text, "b is offline, and in standby");
    assert_string_equal(
        ovnha_finding_next(&findings.finding[0]).text,
        "wait for its reboot; only if it has booted and stays offline: pcs "
        "cluster start b; once it is online, and the work is done: ovnha "
        "unstandby b");
}

static bool can_fail_over(void)
{
    return ovnha_judge_redundancy(&overview).can_fail_over;
}

static void test_the_vote_of_the_device(void **state)
{
    static struct ovnha_folding folding;

    (void)state;
    judge(&(struct site){.expected = ""}, "a b", "");
    assert_true(can_fail_over());

    judge(&(struct site){.expected = "warning quorum-device; warning no-successor; "}, "",
          "");
    assert_non_null(
        strstr(findings.finding[0].text, "either node would end the service"));
    assert_false(can_fail_over());
    ovnha_fold(&overview, &findings, &folding);
    assert_int_equal(folding.n_problems, 1);

    /* The vote goes with the node that has it. */
    judge(&(struct site){.expected = "warning quorum-device; warning no-successor; "},
          "a", "");
    assert_string_equal(findings.finding[0].node, "b");
    assert_non_null(strstr(findings.finding[1].text, "if a fails"));
    assert_false(can_fail_over());

    judge(&(struct site){.expected = "warning quorum-device; warning no-successor; "},
          "b", "");
    assert_non_null(strstr(findings.finding[1].text, "if b fails"));
    assert_true(can_fail_over());
}

#define ANSWER(OBSTACLE, SHARED, PEER)                                                   \
    "{\"witness\":{\"obstacle\":\"" OBSTACLE "\",\"shared\":" #SHARED                    \
    ",\"peer-follows\":" #PEER "}}"

/* Returns the text of the finding about the device, which must be about node a, or "". */
static const char *judge_answers(const char *of_a, const char *of_b)
{
    struct ovnha_repl_state state = {0};
    const char *text = "";

    build(&(struct site){.expected = ""});
    ovnha_repl_attempt(&state, "a", "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&state);
    char *record = ovnha_repl_format(&state);
    json_t *json = json_pack("{s:{s:s},s:{s:o,s:o}}", "judged", "record", record, "nodes",
                             "a", json_loads(of_a, 0, NULL), "b",
                             json_loads(of_b, JSON_DECODE_ANY, NULL));
    char *report = json_dumps(json, 0);

    assert_int_equal(ovnha_overview_take_report(&overview, report, NULL), OVNHA_OK);
    free(report);
    json_decref(json);
    free(record);
    ovnha_overview_complete(&overview);
    ovnha_overview_judge(&overview, &findings);
    for (size_t i = 0; i < findings.n; i++) {
        if (findings.finding[i].kind == OVNHA_FINDING_QUORUM_DEVICE) {
            assert_string_equal(findings.finding[i].node, "a");
            text = findings.finding[i].text;
        }
    }
    return text;
}

static void test_a_vote_that_the_daemon_cannot_use(void **state)
{
    static const char sound[] = ANSWER("", true, true);

    (void)state;
    assert_string_equal(judge_answers(sound, sound), "");
    assert_non_null(
        strstr(judge_answers(ANSWER("", false, true), sound), "no confirmed"));
    assert_non_null(strstr(judge_answers(ANSWER("", true, false), "{}"), "its peer"));
    assert_string_equal(judge_answers(ANSWER("requires", false, false), "{}"), "");
    assert_string_equal(judge_answers(ANSWER("", false, false), "null"), "");
    assert_non_null(
        strstr(judge_answers("{\"witness\":{\"withholds-quorum\":true}}", "null"),
               "acknowledges no Northbound write"));
}

static void test_a_missing_watchdog(void **state)
{
    static const struct site unfenced = {
        {WAIT("10s"), NO_FENCING}, "warning no-fencing; ", "pcs stonith sbd enable"};
    static const struct site limited = {
        {"</resources>",
         "<primitive id='watchdog' class='stonith' type='fence_watchdog'>"
         "<instance_attributes id='w'>" PAIR(
             "pcmk_host_list",
             "a") "</instance_attributes>"
                  "</primitive><primitive id='ipmi' class='stonith' type='fence_ipmilan'/></resources>"},
        "warning doubtful-fencing; warning doubtful-fencing; ", /* ipmi runs nowhere */
        NULL};

    (void)state;
    judge(&(struct site){.expected = "warning cannot-fence; "}, "a b", "a");
    assert_non_null(strstr(findings.finding[0].text, "sbd is not running on a"));
    assert_false(can_fail_over());
    judge(&(struct site){.expected = "warning cannot-fence; "}, "a b", "b");
    assert_true(can_fail_over());
    judge(&unfenced, "a b", "a b");
    judge(&limited, "a b", "b");
}

#define REPLACED                                                                         \
    NODE("a", ONLINE), NODE("a", LOST), "'Unpromoted' active", "'Promoted' active",      \
        ON("a") "</resource></resources>", ON("a") ON("b") "</resource></resources>"

static bool is_split_brain(const struct site *site)
{
    build(site);
    ovnha_overview_judge(&overview, &findings);
    return ovnha_findings_include(&findings, OVNHA_FINDING_SEVERAL_PROMOTED);
}

static void test_a_former_active_node_that_awaits_fencing(void **state)
{
    (void)state;
    judge(&(struct site){{REPLACED}, "warning unclean; ", NULL}, "b", "");
    assert_string_equal(ovnha_cli_cluster_promoted(&overview.cluster)->name, "b");
    assert_string_equal(overview.vip_node, "b");
    assert_false(can_fail_over());

    /* In each of these, it may still acknowledge writes. */
    assert_true(is_split_brain(&(struct site){.edits = {REPLACED, "'nb'", "'none'"}}));
    assert_true(is_split_brain(
        &(struct site){.edits = {REPLACED, "managed='true'", "managed='false'"}}));
    assert_true(is_split_brain(&(struct site){
        .edits = {REPLACED, DELAY("400ms"), PAIR("no-quorum-policy", "ignore")}}));
    assert_true(is_split_brain(
        &(struct site){.edits = {REPLACED, "online='false'", "online='true'"}}));
    assert_true(is_split_brain(
        &(struct site){.edits = {REPLACED, "quorum='true'", "quorum='false'"}}));
}

/* A child, because qemu-user ignores a new name in the caller's own /proc/PID/stat. */
static pid_t start_process(const char *name, const char *pidfile)
{
    int named[2];
    char byte;

    assert_int_equal(pipe(named), 0);
    const pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        prctl(PR_SET_NAME, name);
        close(named[1]);
        pause();
        _exit(0);
    }
    close(named[1]);
    assert_int_equal(read(named[0], &byte, 1), 0);
    close(named[0]);
    const int fd = open(pidfile, O_WRONLY | O_TRUNC | O_CLOEXEC);

    assert_true(dprintf(fd, "%10d\n", (int)pid) > 0);
    close(fd);
    return pid;
}

static void end_process(pid_t pid)
{
    assert_int_equal(kill(pid, SIGKILL), 0);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
}

static void test_whether_sbd_runs(void **state)
{
    char path[] = "/tmp/ovnha-test-sbd.XXXXXX";

    (void)state;
    close(mkstemp(path));
    assert_true(ovnha_sbd_is_absent(path));
    const pid_t other = start_process("other", path);

    assert_true(ovnha_sbd_is_absent(path));
    end_process(other);
    const pid_t sbd = start_process("sbd", path);

    assert_false(ovnha_sbd_is_absent(path));
    end_process(sbd);
    assert_true(ovnha_sbd_is_absent(path));
    unlink(path);
    assert_true(ovnha_sbd_is_absent(path));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_token_changes_in_a_stopped_cluster),
        cmocka_unit_test(test_a_shorter_token_shortens_the_timeout_of_the_device),
        cmocka_unit_test(test_sound_timers),
        cmocka_unit_test(test_unsound_timers),
        cmocka_unit_test(test_the_heuristic),
        cmocka_unit_test(test_what_the_resources_require),
        cmocka_unit_test(test_other_sites),
        cmocka_unit_test(test_the_status_is_not_ok_while_doctor_is_critical),
        cmocka_unit_test(test_a_check_that_could_not_run_says_so),
        cmocka_unit_test(test_the_status_is_not_ok_without_a_successor),
        cmocka_unit_test(test_the_witness_has_a_line_and_metrics),
        cmocka_unit_test(test_a_node_in_standby_reboots),
        cmocka_unit_test(test_the_vote_of_the_device),
        cmocka_unit_test(test_a_vote_that_the_daemon_cannot_use),
        cmocka_unit_test(test_a_missing_watchdog),
        cmocka_unit_test(test_a_former_active_node_that_awaits_fencing),
        cmocka_unit_test(test_whether_sbd_runs),
    };
    const int n_failed = cmocka_run_group_tests(tests, NULL, NULL);

    ovnha_cli_cluster_free(&overview.cluster);
    return n_failed;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* What `ovnha` reports about synchronous mode, from the CIB and the daemons' answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/copies/stakes.h"
#include "cli/doctor/doctor.h"
#include "cli/view/judge_synchronous.h"
#include "tests/unit/pacemaker_data.h"

#define PARAMETER(NAME, VALUE) "<nvpair name=\"" NAME "\" value=\"" VALUE "\"/>"
#define NONE                   PARAMETER("synchronous", "none")
#define DURABLE                PARAMETER("synchronous", "nb")
#define SYNCHRONOUS            DURABLE PARAMETER("synchronous_durable", "no")
#define STRICT                 SYNCHRONOUS PARAMETER("synchronous_strict", "yes")

/* The "synchronous" object of a daemon's answer.  node3 is the active node. */
#define MODE(MEMBERS, GATE) "{" MEMBERS ",\"databases\":[{\"name\":\"nb\"" GATE "}]}"
#define STATE(NAME)         "\"state\":\"" NAME "\""
#define RUNNING             ",\"running\":true,\"restarts\":1,\"clients\":16"
#define STRICTNESS          ",\"strict\":true,\"reason\":\"strict\""
#define AWAITING            STATE("synchronous") ",\"awaited\":[\"node1\",\"node2\"]"
#define HEALTHY             MODE(AWAITING, RUNNING ",\"held-ms\":250")
#define REPLICA             MODE(STATE("inactive"), "")

static struct ovnha_overview *all;
static struct ovnha_findings findings;
static char *printed;

static int tear_down(void **state)
{
    (void)state;
    ovnha_overview_free(all);
    free(printed);
    all = NULL;
    printed = NULL;
    return 0;
}

static void configure(const char *parameters)
{
    static const char set[] = "<instance_attributes id=\"ovndb-instance_attributes\">";
    static char cib[65536];
    char *plain = pacemaker_text("plain", "cib"),
         *mon = pacemaker_text("plain", "crm_mon");
    const char *rest = strstr(plain, set) + strlen(set);
    struct ovnha_cli_cluster cluster;

    (void)tear_down(NULL);
    all = calloc(1, sizeof *all);
    assert_non_null(all);
    *strstr(plain, "synchronous\" value=\"none\"") = '_'; /* leaves the default */
    snprintf(cib, sizeof cib, "%.*s%s%s", (int)(rest - plain), plain, parameters, rest);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, NULL), OVNHA_OK);
    ovnha_overview_take_cluster(all, &cluster);
    free(plain);
    free(mon);
}

static json_t *answer(bool active, const char *mode)
{
    return json_pack("{s:b,s:s,s:[{s:s,s:s,s:b,s:s,s:s,s:s}],s:o*}", "serving", active,
                     "version", "1.2.3", "databases", "name", "nb", "presence", "running",
                     "answered", true, "state", active ? "active" : "backup", "link",
                     "replicating", "clients", "ptcp:6641", "synchronous",
                     mode ? json_loads(mode, 0, NULL) : NULL);
}

/* The first 'n_replicas' replicas are in sync. */
static void report(const char *active, const char *replica, int n_replicas)
{
    struct ovnha_repl_state state = {0};

    ovnha_repl_attempt(&state, "node3", "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&state);
    for (int i = 0; i < n_replicas; i++) {
        ovnha_repl_join(&state, i ? "node2" : "node1", "token");
    }
    char *record = ovnha_repl_format(&state);
    json_t *json = json_pack("{s:{s:s},s:{s:o,s:o,s:o}}", "judged", "record", record,
                             "nodes", "node1", answer(false, replica), "node2",
                             answer(false, all->n_synchronous ? REPLICA : NULL), "node3",
                             answer(true, active));
    char *text = json_dumps(json, 0);

    assert_int_equal(ovnha_overview_take_report(all, text, NULL), OVNHA_OK);
    ovnha_overview_complete(all);
    ovnha_overview_judge(all, &findings);
    free(text);
    free(record);
    json_decref(json);
}

/* The findings whose code has to do with synchronous mode. */
static const char *found(void)
{
    static char text[1024];

    text[0] = '\0';
    for (size_t i = 0; i < findings.n; i++) {
        const struct ovnha_finding *one = &findings.finding[i];

        if (strstr(one->code, "synchronous") || strstr(one->code, "gate-") ||
            strstr(one->code, "-served") || strstr(one->code, "durable")) {
            snprintf(text + strlen(text), sizeof text - strlen(text), "%s %s%s%s; ",
                     ovnha_severities[one->severity].doctor, one->code,
                     one->node[0] ? " " : "", one->node);
        }
    }
    return text;
}

static void print_all(void)
{
    json_t *json = ovnha_overview_to_json(all, &findings);
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_overview_print(out, all, &findings, false, false);
    ovnha_overview_print_metrics(out, all, &findings, true);
    json_dumpf(json, out, JSON_COMPACT);
    json_decref(json);
    fclose(out);
}

static void assert_printed(const char *part)
{
    if (!strstr(printed, part)) {
        fail_msg("no '%s' in:\n%s", part, printed);
    }
}

static void test_findings(void **state)
{
    static const struct {
        const char *active, *replica, *expected;
    } cases[] = {
        {HEALTHY, REPLICA, ""},
        {MODE(AWAITING, RUNNING ",\"held-ms\":3000"), REPLICA,
         "critical synchronous-waiting node3; "},
        {MODE(AWAITING, RUNNING ",\"slow\":[{\"node\":\"node2\",\"mean-us\":25000}]"),
         REPLICA, "warning synchronous-slow node2; "},
        {MODE(STATE("degraded"), RUNNING), REPLICA,
         "warning synchronous-degraded node3; "},
        {MODE(STATE("blocked") STRICTNESS, RUNNING ",\"held-ms\":9000"), REPLICA,
         "critical synchronous-blocked node3; "},
        {MODE(STATE("blocked"), ""), REPLICA, "critical gate-down node3; "},
        {MODE(AWAITING, RUNNING ",\"bypass\":[\"ptcp:6999\"]"), REPLICA,
         "critical synchronous-bypass node3; "},
        {MODE(AWAITING, RUNNING ",\"not-served\":[\"ptcp:7000\"]"), REPLICA,
         "warning connection-not-served node3; "},
        {MODE(AWAITING, RUNNING ",\"unbound\":[\"192.0.2.9:6641: in use\"]"), REPLICA,
         "warning connection-not-served node3; "},
        {HEALTHY, MODE(STATE("inactive") ",\"probe\":\"wrong order\"", ""),
         "warning synchronous-untested node1; "},
        {MODE(AWAITING, RUNNING ",\"tls-rejected\":true"), REPLICA,
         "warning gate-tls node3; "},
        {HEALTHY, MODE(STATE("inactive") ",\"obstacle\":\"in use\"", ""),
         "warning gate-not-ready node1; "},
        {HEALTHY, NULL, "warning synchronous-ignored node1; "},
        {NULL, REPLICA, "warning synchronous-ignored node3; "},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        configure(SYNCHRONOUS);
        report(cases[i].active, cases[i].replica, 2);
        assert_string_equal(found(), cases[i].expected);
        for (size_t n = 0; n < findings.n; n++) {
            const struct ovnha_finding *one = &findings.finding[n];

            if (strcmp(one->code, "synchronous-ignored") == 0) {
                assert_non_null(strstr(ovnha_finding_next(one).text, "ovnha restart"));
            }
        }
    }
}

static void test_an_unmanaged_instance_awaits_no_restart(void **state)
{
    static const char *const commands[] = {"pcs resource manage ovndb-clone",
                                           "pcs node unmaintenance node3",
                                           "pcs property set maintenance-mode=false"};

    (void)state;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        configure(SYNCHRONOUS);
        struct ovnha_cli_node *active = &all->cluster.node[2];
        size_t n = 0;

        active->managed = false;
        active->maintenance = i == 1;
        all->cluster.maintenance_mode = i == 2;
        report(NULL, REPLICA, 2);
        assert_string_equal(found(), "warning synchronous-ignored node3; ");
        while (findings.finding[n].kind != OVNHA_FINDING_SYNCHRONOUS_IGNORED) {
            n++;
        }
        const struct ovnha_remedy_text remedy =
            ovnha_remedy_render(&findings.finding[n].remedy);

        assert_ptr_equal(strstr(remedy.pcs, commands[i]), remedy.pcs);
    }
}

static void test_healthy_output(void **state)
{
    (void)state;
    configure(STRICT);
    report(HEALTHY, REPLICA, 2);
    print_all();
    assert_printed("OK: ovndb is active on node3");
    assert_printed("\nsynchronous  nb (strict), writes await node1 node2\n");
    assert_printed(
        "\"synchronous\":{\"databases\":[\"nb\"],\"strict\":true,"
        "\"durable\":false,\"state\":\"synchronous\",\"awaited\":[\"node1\",\"node2\"]}");
    assert_printed("\novnha_synchronous_awaited_replicas{resource=\"ovndb\"} 2\n");
    assert_printed("\novnha_synchronous_degraded{resource=\"ovndb\"} 0\n");
    assert_printed("\novnha_database_held_seconds{resource=\"ovndb\",node=\"node3\","
                   "database=\"nb\"} 0.25\n");
    assert_null(strstr(printed, "gate_up{resource=\"ovndb\",node=\"node1\""));
}

static void test_output_without_a_replica(void **state)
{
    (void)state;
    configure(SYNCHRONOUS);
    report(MODE(STATE("degraded"), RUNNING), REPLICA, 0);
    print_all();
    assert_printed("no replica is in sync: writes continue, and only node3 can be "
                   "promoted\n");
    assert_printed("\novnha_synchronous_degraded{resource=\"ovndb\"} 1\n");

    configure(STRICT);
    report(MODE(STATE("blocked") STRICTNESS, RUNNING), REPLICA, 0);
    print_all();
    assert_printed("CRITICAL: ovndb is promoted on node3, but not all of its databases");
    assert_printed("pcs resource update ovndb synchronous_strict=no\n");
    assert_printed("\novnha_synchronous_blocked{resource=\"ovndb\"} 1\n");
}

static void test_blocked_by_a_replica(void **state)
{
    (void)state;
    configure(STRICT);
    report(MODE(STATE("blocked") ",\"strict\":true,\"reason\":\"removal\","
                                 "\"blocked-by\":[\"node1\",\"node2\"]",
                RUNNING),
           REPLICA, 2);
    print_all();
    assert_printed("the clients of node3 are waiting for node1, node2 to be removed");
    assert_null(strstr(printed, "synchronous_strict=no"));
    all->cluster_known = false;
    ovnha_overview_judge(all, &findings);
    print_all();
    assert_printed("only with Pacemaker can a replica be excluded");
    all->cluster_known = true;
    report(MODE(STATE("blocked") ",\"reason\":\"disk\"", RUNNING), REPLICA, 1);
    print_all();
    assert_printed("check the disk of node3");
}

static void test_an_obstacle_is_critical_only_without_an_active_node(void **state)
{
    (void)state;
    configure(SYNCHRONOUS);
    report(HEALTHY, MODE(STATE("inactive") ",\"obstacle\":\"in use\"", ""), 2);
    all->node[2].heard = OVNHA_HEARD_ABSENT;
    all->node[2].synchronous.state[0] = '\0';
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "warning gate-not-ready node1; ");
    all->cluster.node[2].role = OVNHA_CLI_STOPPED;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical gate-not-ready node1; ");
}

static void test_maintenance_mode(void **state)
{
    (void)state;
    configure(SYNCHRONOUS);
    all->cluster.maintenance_mode = true;
    report(MODE(STATE("blocked") ",\"reason\":\"removal\",\"blocked-by\":[\"node1\"]",
                RUNNING),
           REPLICA, 2);
    print_all();
    assert_printed("restore the service: pcs property set maintenance-mode=false");

    all->node[2].heard = OVNHA_HEARD_ABSENT;
    all->node[2].synchronous.state[0] = '\0';
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical gate-unsupervised node3; ");
    all->node[2].heard = OVNHA_HEARD_NOTHING;
    snprintf(all->self, sizeof all->self, "node3");
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "");
    all->helper_absent = true;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical gate-unsupervised node3; ");
    all->cluster.maintenance_mode = false;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "");
}

static void test_held_writes_have_their_age(void **state)
{
    (void)state;
    configure(STRICT);
    report(MODE(STATE("blocked") STRICTNESS, RUNNING ",\"held-ms\":9500"), REPLICA, 0);
    print_all();
    assert_printed("and reads; the oldest reply has been held for 9.5 s");
    all->cluster.node[2].pending_op = "demote";
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical synchronous-waiting node3; ");
}

/* Pacemaker shows the instance as stopped or demoting while Southbound is busy. */
static void test_a_dead_server_of_a_failed_instance_is_named(void **state)
{
    static const char *const pending[] = {"", "Demoting"};

    (void)state;
    for (size_t i = 0; i < sizeof pending / sizeof pending[0]; i++) {
        configure(STRICT);
        report(MODE(AWAITING, ",\"running\":false"), REPLICA, 2);
        struct ovnha_overview_node *node = &all->node[2];

        node->db[node->n_dbs++] =
            (struct ovnha_overview_db){.name = "sb", .presence = "running"};
        snprintf(node->db[0].presence, sizeof node->db[0].presence, "absent");
        all->cluster.node[2].role = OVNHA_CLI_STOPPED;
        all->cluster.node[2].pending_op = pending[i];
        ovnha_overview_judge(all, &findings);
        print_all();
        assert_printed("CRITICAL     the nb server on node3 is not running");
        assert_null(strstr(printed, "CRITICAL     ovnha-gate"));
    }
}

static void test_held_writes_without_a_daemon(void **state)
{
    static const struct {
        const char *status, *expected;
    } cases[] = {
        {"{\"held_ms\":1,\"awaited\":[7],\"replicas\":[{\"awaited\":true}]}", ""},
        {"{\"held_ms\":0,\"awaited\":[7],\"replicas\":[{\"awaited\":false}]}",
         "critical synchronous-blocked node3; "},
        {"{\"held_ms\":0,\"hold\":true}", "critical synchronous-blocked node3; "},
        {"{\"held_ms\":42000}", "critical synchronous-blocked node3; "},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        configure(NONE);
        snprintf(all->self, sizeof all->self, "node3");
        ovnha_overview_take_local_gate(all, "nb", cases[i].status);
        ovnha_overview_judge(all, &findings);
        assert_string_equal(found(), cases[i].expected);
    }
    print_all();
    assert_printed("the oldest reply has been held for 42.0 s");
    assert_printed("\novnha_synchronous_blocked{resource=\"ovndb\"} 1\n");
    assert_printed("\novnha_synchronous_held_seconds{resource=\"ovndb\"} 42\n");
}

static void test_held_writes_on_another_node(void **state)
{
    (void)state;
    configure(SYNCHRONOUS);
    all->node[0].in_sync = true;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "");
    all->cluster.node[2].synchronous = "blocked";
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical synchronous-blocked node3; ");
    all->cluster.node[2].held_since = all->cluster.now / 1000 - 42;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(findings.finding[0].text,
                        "node3 has been holding writes for 42 s");
    all->cluster.node[2].synchronous = "synchronous";
    all->cluster.node[0].role = OVNHA_CLI_STOPPED;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical synchronous-blocked node3; ");
}

static void test_a_mode_that_is_still_on(void **state)
{
    (void)state;
    configure(NONE);
    report(HEALTHY, REPLICA, 2);
    assert_non_null(strstr(found(), "warning synchronous-still-on node3; "));
    configure(PARAMETER("synchronous", "sb"));
    report(HEALTHY, REPLICA, 2);
    assert_non_null(strstr(found(), "warning synchronous-still-on node3; "));
    configure(SYNCHRONOUS);
    report(MODE(AWAITING ",\"durable\":true", RUNNING), REPLICA, 2);
    assert_string_equal(found(), "warning synchronous-still-on node3; ");
}

/* As after an upgrade from 1.4.0. */
static void test_the_default_mode_is_not_in_effect(void **state)
{
    (void)state;
    configure("");
    report(NULL, NULL, 2);
    print_all();
    assert_printed("WARNING: ovndb is active on node3");
    assert_printed("node3 still runs nb asynchronously");
    assert_printed("with one switchover: ovnha restart");
    assert_printed("\novnha_synchronous_databases{resource=\"ovndb\"} 0\n");
}

static void test_output_with_the_mode_off(void **state)
{
    (void)state;
    configure(NONE);
    report(NULL, NULL, 2);
    print_all();
    assert_string_equal(found(), "");
    assert_printed("\"synchronous\":null");
    assert_printed("\novnha_synchronous_databases{resource=\"ovndb\"} 0\n");
    assert_null(strstr(printed, "\nsynchronous "));
    assert_null(strstr(printed, "\novnha_synchronous_degraded{"));
}

static void test_last_replica_in_strict_mode(void **state)
{
    static const struct {
        const char *parameters, *node;
        int n_replicas;
        size_t n_findings;
    } cases[] = {{STRICT, "node1", 1, 1},
                 {STRICT, "node3", 1, 1},
                 {STRICT, "node2", 1, 0},
                 {STRICT, "node1", 2, 0},
                 {SYNCHRONOUS, "node1", 1, 0}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        configure(cases[i].parameters);
        report(HEALTHY, REPLICA, cases[i].n_replicas);
        memset(&findings, 0, sizeof findings);
        ovnha_find_strict_hold(&findings, OVNHA_CRITICAL, &all->cluster, cases[i].node);
        assert_int_equal(findings.n, cases[i].n_findings);
    }
}

static const char *examine(const char *parameters, int n_nodes, long long token_ms)
{
    static const struct ovnha_overview_node self;

    configure(parameters);
    const struct ovnha_doctor_facts facts = {
        all, &all->cluster, &self, {.n_nodes = n_nodes, .token_ms = token_ms}};

    ovnha_doctor_examine(&facts, &findings);
    return found();
}

static void test_doctor(void **state)
{
    static const char *const patient =
        DURABLE PARAMETER("inactive_probe_interval", "20000");

    (void)state;
    assert_string_equal(examine(NONE, 2, 3000), "");
    assert_string_equal(examine("", 3, 3000), "info synchronous-probes; ");
    assert_non_null(strstr(examine(SYNCHRONOUS, 3, 3000), "info synchronous-durable;"));
    assert_string_equal(examine(NONE PARAMETER("synchronous_strict", "yes"), 3, 3000),
                        "warning synchronous-guard; ");
    assert_string_equal(examine(NONE PARAMETER("synchronous_durable", "yes"), 3, 3000),
                        "warning synchronous-guard; ");
    assert_string_equal(
        examine(PARAMETER("guard", "no") PARAMETER("synchronous_durable", "on"), 3, 3000),
        "warning synchronous-guard; ");
    assert_string_equal(examine(NONE PARAMETER("synchronous_durable", "no"), 3, 3000),
                        "");
    assert_string_equal(examine(PARAMETER("inactive_probe_interval", "5000"), 3, 3000),
                        "warning synchronous-probes; info synchronous-probes; ");
    assert_string_equal(examine(patient, 3, 3000), "info synchronous-probes; ");
    assert_string_equal(examine(patient, 3, 10000),
                        "warning synchronous-probes; info synchronous-probes; ");
    assert_string_equal(examine(patient, 2, 3000), "warning synchronous-probes; info "
                                                   "synchronous-probes; ");
    assert_string_equal(ovnha_remedy_render(&findings.finding[findings.n - 2].remedy).pcs,
                        "pcs resource update ovndb inactive_probe_interval=120000");

    static const struct ovnha_overview_node self;

    configure(patient);
    all->cluster.maintenance_mode = true;
    ovnha_doctor_examine(
        &(struct ovnha_doctor_facts){.all = all, .cluster = &all->cluster, .self = &self},
        &findings);
    assert_string_equal(found(),
                        "warning synchronous-maintenance; info synchronous-probes; ");
}

static const char *probe_advice(const char *parameters, int n_nodes)
{
    static struct ovnha_remedy_text remedy;

    (void)examine(parameters, n_nodes, 3000);
    for (size_t i = 0; i < findings.n; i++) {
        if (strstr(findings.finding[i].text, "their own inactivity probes")) {
            remedy = ovnha_remedy_render(&findings.finding[i].remedy);
            return remedy.advice;
        }
    }
    return "";
}

static void test_doctor_names_only_paused_clients(void **state)
{
    (void)state;
    assert_string_equal(probe_advice(PARAMETER("synchronous", "nb"), 3),
                        "set the probe intervals for the clients of nb to at least 60000 "
                        "ms: ovsdb_probe_interval for Neutron, inactivity_probe in any "
                        "Connection row of your own");
    assert_string_equal(
        probe_advice(PARAMETER("synchronous", "nb sb"), 2),
        "set the probe intervals for the clients of nb and sb to at least "
        "120000 ms: ovsdb_probe_interval for Neutron, "
        "ovn-remote-probe-interval for ovn-controller, inactivity_probe "
        "in any Connection row of your own");
    assert_string_equal(
        probe_advice(PARAMETER("databases", "nb ic-nb") PARAMETER("synchronous", "ic-nb"),
                     3),
        "set the probe intervals for the clients of ic-nb to at least 60000 ms: "
        "inactivity_probe in any Connection row of your own");
}

static struct ovnha_overview_node *node_named(const char *name)
{
    return ovnha_overview_node(all, name);
}

/* node2 reports no such mode. */
static void report_durable(void)
{
    configure(DURABLE);
    report(MODE(AWAITING ",\"durable\":true", RUNNING),
           MODE(STATE("inactive") ",\"durable\":true", ""), 2);
}

static void test_one_node_without_the_mode_ends_the_promise(void **state)
{
    (void)state;
    report_durable();
    assert_string_equal(found(), "warning not-durable node2; ");
    print_all();
    assert_printed("with one switchover: ovnha restart");
    assert_null(strstr(printed, "(durable)"));

    node_named("node2")->synchronous.durable = true;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "");
    print_all();
    assert_printed("nb (durable)");
}

static void test_an_awaited_disk_is_named(void **state)
{
    (void)state;
    report_durable();
    node_named("node2")->synchronous.durable = true;
    node_named("node3")->db[0].gate.held_ms = 4000;
    node_named("node1")->db[0].flushes = 1;
    node_named("node1")->db[0].flush_stalled_ms = 4000;
    ovnha_overview_judge(all, &findings);
    assert_string_equal(found(), "critical synchronous-waiting node1; ");
    print_all();
    assert_printed("waiting 4 s for the disk of node1");
}

static void assert_at_stake(const char *part)
{
    static const struct ovnha_role_changes history;
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_print_stakes(out, all, &history);
    fclose(out);
    assert_printed(part);
}

static void test_what_accepting_the_loss_risks(void **state)
{
    (void)state;
    report_durable();
    struct ovnha_overview_node *self = node_named("node1");

    snprintf(all->self, sizeof all->self, "node1");
    self->reason_code = OVNHA_REASON_AWAITS_NODES;
    assert_at_stake("are EMPTY");
    self->db[0].written_at = 1;
    assert_at_stake("No acknowledged write to nb can be lost, unless");
    self->synchronous.durable = false;
    assert_at_stake("because they were not durable");
    self->in_sync = false;
    assert_at_stake("any number of");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(test_findings, tear_down),
        cmocka_unit_test_teardown(test_an_unmanaged_instance_awaits_no_restart,
                                  tear_down),
        cmocka_unit_test_teardown(test_healthy_output, tear_down),
        cmocka_unit_test_teardown(test_output_without_a_replica, tear_down),
        cmocka_unit_test_teardown(test_blocked_by_a_replica, tear_down),
        cmocka_unit_test_teardown(
            test_an_obstacle_is_critical_only_without_an_active_node, tear_down),
        cmocka_unit_test_teardown(test_maintenance_mode, tear_down),
        cmocka_unit_test_teardown(test_held_writes_have_their_age, tear_down),
        cmocka_unit_test_teardown(test_a_dead_server_of_a_failed_instance_is_named,
                                  tear_down),
        cmocka_unit_test_teardown(test_held_writes_without_a_daemon, tear_down),
        cmocka_unit_test_teardown(test_held_writes_on_another_node, tear_down),
        cmocka_unit_test_teardown(test_a_mode_that_is_still_on, tear_down),
        cmocka_unit_test_teardown(test_the_default_mode_is_not_in_effect, tear_down),
        cmocka_unit_test_teardown(test_output_with_the_mode_off, tear_down),
        cmocka_unit_test_teardown(test_last_replica_in_strict_mode, tear_down),
        cmocka_unit_test_teardown(test_doctor, tear_down),
        cmocka_unit_test_teardown(test_doctor_names_only_paused_clients, tear_down),
        cmocka_unit_test_teardown(test_one_node_without_the_mode_ends_the_promise,
                                  tear_down),
        cmocka_unit_test_teardown(test_an_awaited_disk_is_named, tear_down),
        cmocka_unit_test_teardown(test_what_accepting_the_loss_risks, tear_down),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

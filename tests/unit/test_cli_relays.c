/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/move/preflight.h"
#include "cli/status/relays.h"

/* Pacemaker 2.1.5 writes these entries, with more attributes. */
#define ENTRY(ID, CALL, RC, AT)                                                          \
    "<lrm_rsc_op id='relay_" ID "' call-id='" CALL "' rc-code='" RC                      \
    "' last-rc-change='" AT "'/>"
#define SERVES    ENTRY("last_0", "5", "0", "100") ENTRY("monitor_10000", "6", "0", "101")
#define FAILURE   ENTRY("last_failure_0", "6", "190", "140")
#define CUT_OFF   SERVES FAILURE
#define RECOVERED ENTRY("monitor_10000", "6", "0", "150") FAILURE
#define RESTARTED ENTRY("last_0", "9", "0", "140") FAILURE

#define STATE(NODE)                                                                      \
    "<node_state uname='" NODE "'><lrm><lrm_resources><lrm_resource id='relay' "         \
    "type='ovn-relay'>%s</lrm_resource></lrm_resources></lrm></node_state>"
#define INSTANCE(NODE)                                                                   \
    "<resource id='relay' active='%s' managed='true'><node name='" NODE "'/></resource>"

static char *make_cib(const char *role, const char *client_resume, const char *a,
                      const char *b)
{
    char *text;

    assert_true(
        asprintf(&text,
                 "<cib><configuration><resources><primitive id='ovndb' class='ocf' "
                 "provider='ovnha' type='ovndb-servers'/><clone id='relays'>"
                 "<meta_attributes id='m'><nvpair id='r' name='target-role' value='%s'/>"
                 "</meta_attributes><primitive id='relay' class='ocf' provider='ovnha' "
                 "type='ovn-relay'><instance_attributes id='i'><nvpair id='c' "
                 "name='client_resume' value='%s'/></instance_attributes></primitive>"
                 "</clone></resources></configuration><status>" STATE("a")
                     STATE("b") "</status></cib>",
                 role, client_resume, a ? a : "", b ? b : "") > 0);
    return text;
}

static char *make_mon(bool a, bool b)
{
    char *text;

    assert_true(
        asprintf(
            &text,
            "<pacemaker-result><summary><current_dc name='a'/></summary>"
            "<nodes><node name='a' online='true'/><node name='b' "
            "online='true'/></nodes><resources><resource id='ovndb' active='true' "
            "role='Promoted' managed='true'><node name='a'/></resource>" INSTANCE("a")
                INSTANCE(
                    "b") "</resources><failures><failure op_key='relay_monitor_10000' node='a' task='monitor'/></failures></pacemaker-result>",
            a ? "true" : "false", b ? "true" : "false") > 0);
    return text;
}

static const char *client_resume_value = "no";

/* `a` and `b` are the histories on two nodes, or NULL where no relay runs. */
static void expect(const char *role, const char *a, const char *b, size_t n_cut_off,
                   enum ovnha_finding_kind kind, enum ovnha_severity severity)
{
    static struct ovnha_findings findings;
    struct ovnha_overview *overview = calloc(1, sizeof *overview);
    char *cib = make_cib(role, client_resume_value, a, b), *mon = make_mon(a, b);
    struct ovnha_cli_cluster cluster;

    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, NULL),
                     OVNHA_OK);
    ovnha_overview_take_cluster(overview, &cluster);
    memset(&findings, 0, sizeof findings);
    ovnha_find_lost_relays(&findings, overview);
    assert_int_equal(ovnha_count_relays(overview).n_cut_off, n_cut_off);
    assert_int_equal(findings.n, kind != OVNHA_FINDING_NONE);
    assert_int_equal(findings.finding[0].kind, kind);
    assert_int_equal(findings.worst, severity);
    ovnha_overview_free(overview);
    free(cib);
    free(mon);
}

static void only_the_last_result_counts(void **state)
{
    (void)state;
    expect("Started", SERVES, SERVES, 0, OVNHA_FINDING_NONE, OVNHA_FINE);
    expect("Started", RECOVERED, RESTARTED, 0, OVNHA_FINDING_NONE, OVNHA_FINE);
    expect("Started", SERVES, CUT_OFF, 1, OVNHA_FINDING_RELAY_CUT_OFF, OVNHA_WARNING);
}

static void the_loss_of_all_enabled_relays_is_critical(void **state)
{
    (void)state;
    expect("Started", CUT_OFF, CUT_OFF, 2, OVNHA_FINDING_RELAYS_LOST, OVNHA_CRITICAL);
    expect("Started", NULL, CUT_OFF, 1, OVNHA_FINDING_RELAYS_LOST, OVNHA_CRITICAL);
    expect("Started", NULL, NULL, 0, OVNHA_FINDING_RELAYS_LOST, OVNHA_CRITICAL);
    expect("Stopped", NULL, NULL, 0, OVNHA_FINDING_NONE, OVNHA_FINE);
}

static size_t count_failures(const char *history)
{
    struct ovnha_overview *overview = calloc(1, sizeof *overview);
    char *cib = make_cib("Started", "no", history, SERVES), *mon = make_mon(true, true);
    struct ovnha_cli_cluster cluster;

    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, NULL),
                     OVNHA_OK);
    ovnha_overview_take_cluster(overview, &cluster);
    const size_t n = overview->n_service_failures;

    ovnha_overview_free(overview);
    free(cib);
    free(mon);
    return n;
}

static void only_a_degraded_result_ends_with_its_cause(void **state)
{
    (void)state;
    assert_int_equal(count_failures(CUT_OFF), 1);
    assert_int_equal(count_failures(RECOVERED), 0);
    assert_int_equal(count_failures(RESTARTED), 0);
    assert_int_equal(count_failures(SERVES ENTRY("last_failure_0", "3", "191", "90")), 0);
    assert_int_equal(count_failures(SERVES ENTRY("last_failure_0", "3", "7", "90")), 1);
}

/* Only node a runs the databases. */
static void a_node_with_the_databases_needs_the_relay_of_the_virtual_ip(void **state)
{
    (void)state;
    expect("Started", NULL, SERVES, 0, OVNHA_FINDING_NONE, OVNHA_FINE);
    client_resume_value = "yes";
    expect("Started", NULL, SERVES, 0, OVNHA_FINDING_RELAY_STOPPED, OVNHA_WARNING);
    expect("Started", SERVES, NULL, 0, OVNHA_FINDING_NONE, OVNHA_FINE);
    client_resume_value = "no";
}

static bool status_has(const char *role, const char *a, const char *b, const char *line)
{
    static const struct ovnha_findings none;
    struct ovnha_overview *overview = calloc(1, sizeof *overview);
    char *cib = make_cib(role, "no", a, b), *mon = make_mon(a, b), *text;
    struct ovnha_cli_cluster cluster;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, NULL),
                     OVNHA_OK);
    ovnha_overview_take_cluster(overview, &cluster);
    ovnha_overview_print(out, overview, &none, false, false);
    fclose(out);
    const bool found = strstr(text, line) != NULL;

    ovnha_overview_free(overview);
    free(text);
    free(cib);
    free(mon);
    return found;
}

static void the_status_names_the_nodes_of_each_relay(void **state)
{
    (void)state;
    assert_true(status_has("Started", SERVES, SERVES, "\nrelay        relay on a b\n"));
    assert_true(status_has("Started", NULL, SERVES, "\nrelay        relay on b\n"));
    assert_true(status_has("Started", NULL, NULL, "\nrelay        relay is stopped\n"));
    assert_false(status_has("Stopped", NULL, NULL, "relay"));
}

struct address {
    const char *type, *ip, *with, *score;
    bool runs;
};

static const char address_cib[] =
    "<cib><configuration><resources>"
    "<primitive id='ovndb' class='ocf' provider='ovnha' type='ovndb-servers'>"
    "<instance_attributes id='i'><nvpair id='m' name='master_ip' value='192.0.2.10'/>"
    "</instance_attributes></primitive><clone id='relays'>"
    "<primitive id='relay' class='ocf' provider='ovnha' type='ovn-relay'/></clone>"
    "<primitive id='float' class='ocf' provider='heartbeat' type='%s'>"
    "<instance_attributes id='j'><nvpair id='ip' name='ip' value='%s'/>"
    "</instance_attributes></primitive></resources><constraints>"
    "<rsc_colocation id='c' rsc='float' with-rsc='%s' score='%s'/>"
    "</constraints></configuration><status/></cib>";

static const char address_mon[] =
    "<pacemaker-result><summary><current_dc name='a'/></summary>"
    "<nodes><node name='a' online='true'/></nodes><resources>"
    "<resource id='relay' active='true' managed='true'><node name='a'/></resource>"
    "<resource id='float' active='%s' managed='true'><node name='a'/></resource>"
    "</resources></pacemaker-result>";

/* `lines` follow that of the relay. */
static void expect_address(struct address one, const char *lines, bool warns)
{
    static struct ovnha_findings findings;
    struct ovnha_overview *overview = calloc(1, sizeof *overview);
    char cib[2000], mon[1000], *text;
    struct ovnha_cli_cluster cluster;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    snprintf(cib, sizeof cib, address_cib, one.type, one.ip, one.with, one.score);
    snprintf(mon, sizeof mon, address_mon, one.runs ? "true" : "false");
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, NULL),
                     OVNHA_OK);
    ovnha_overview_take_cluster(overview, &cluster);
    ovnha_print_relays(out, overview);
    fclose(out);
    assert_string_equal(text + strcspn(text, "\n") + 1, lines);
    memset(&findings, 0, sizeof findings);
    ovnha_find_lost_relays(&findings, overview);
    assert_int_equal(findings.n, warns);
    if (warns) {
        assert_int_equal(findings.worst, OVNHA_CRITICAL); /* it is the only one */
        assert_int_equal(findings.finding[0].kind, OVNHA_FINDING_RELAY_ADDRESS_DOWN);
        assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).advice,
                               "why float is stopped"));
    }
    ovnha_overview_free(overview);
    free(text);
}

static void the_status_has_the_addresses_of_a_relay(void **state)
{
    (void)state;
    expect_address((struct address){"IPaddr2", "192.0.2.21", "relays", "INFINITY", true},
                   "relay ip     192.0.2.21 on a (float)\n", false);
    expect_address((struct address){"IPaddr2", "192.0.2.21", "relays", "100", false},
                   "relay ip     192.0.2.21 is stopped (float)\n", true);
}

static void other_resources_are_not_relay_addresses(void **state)
{
    static const struct address others[] = {
        {"IPaddr2", "192.0.2.10", "relays", "INFINITY", false},
        {"IPaddr2", "192.0.2.21", "relays", "-INFINITY", false},
        {"IPaddr2", "192.0.2.21", "ovndb", "INFINITY", false},
        {"portblock", "192.0.2.21", "relays", "INFINITY", false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        expect_address(others[i], "", false);
    }
}

/* Whether the checks of a switchover from a to b find `reason`. */
static bool finds(enum ovnha_severity severity, const char *client_resume, const char *a,
                  const char *b, const char *reason)
{
    static struct ovnha_cli_preflight preflight;
    char *cib = make_cib("Started", client_resume, a, b), *mon = make_mon(a, b);
    struct ovnha_cli_cluster cluster;
    bool found = false;

    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, NULL),
                     OVNHA_OK);
    ovnha_cli_preflight(&cluster, "b", &preflight);
    for (size_t i = 0; i < preflight.findings.n; i++) {
        const struct ovnha_finding *one = &preflight.findings.finding[i];

        found |= one->severity == severity && strstr(one->text, reason);
    }
    ovnha_cli_cluster_free(&cluster);
    free(cib);
    free(mon);
    return found;
}

static void a_switchover_needs_the_relay_of_its_target(void **state)
{
    (void)state;
    assert_true(finds(OVNHA_CRITICAL, "yes", SERVES, NULL, "relay is not running on b"));
    assert_true(
        finds(OVNHA_CRITICAL, "yes", SERVES, CUT_OFF, "relay has no database on b"));
    assert_false(finds(OVNHA_CRITICAL, "yes", SERVES, RECOVERED, "relay"));
    assert_false(finds(OVNHA_CRITICAL, "yes", CUT_OFF, NULL, "relay"));
    assert_false(finds(OVNHA_CRITICAL, "no", SERVES, NULL, "relay"));
    assert_false(finds(OVNHA_CRITICAL, "", SERVES, NULL, "relay"));
    assert_true(finds(OVNHA_CRITICAL, "yse", SERVES, NULL, "relay is not running on b"));
    assert_true(finds(OVNHA_FINE, "yes", SERVES, SERVES, "relay is running on b"));
    assert_false(finds(OVNHA_FINE, "yes", CUT_OFF, NULL, "relay"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_last_result_counts),
        cmocka_unit_test(only_a_degraded_result_ends_with_its_cause),
        cmocka_unit_test(the_loss_of_all_enabled_relays_is_critical),
        cmocka_unit_test(a_node_with_the_databases_needs_the_relay_of_the_virtual_ip),
        cmocka_unit_test(the_status_names_the_nodes_of_each_relay),
        cmocka_unit_test(the_status_has_the_addresses_of_a_relay),
        cmocka_unit_test(other_resources_are_not_relay_addresses),
        cmocka_unit_test(a_switchover_needs_the_relay_of_its_target),
    };

    return cmocka_run_group_tests_name("relays", tests, NULL, NULL);
}

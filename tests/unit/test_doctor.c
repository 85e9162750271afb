/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "cli/doctor/doctor.h"
#include "tests/unit/pacemaker_data.h"

/* A configuration in, findings out.  Each case changes one thing in one that is good. */

#define OPS_END                                                                          \
    "<op name=\"start\" interval=\"0s\" timeout=\"60s\" id=\"ovndb-start-interval-0s\"/>"
#define META_END                                                                         \
    "<nvpair id=\"ovndb-clone-meta_attributes-promotable\" name=\"promotable\" value=\"true\"/>"
#define PARAM_END                                                                        \
    "<nvpair id=\"ovndb-instance_attributes-manage_northd\" name=\"manage_northd\" value=\"yes\"/>"
#define RESOURCES_END "</resources>"
#define DC_VERSION    "value=\"3.0.2-abc\"/>"
#define CRM_CONFIG    "name=\"dc-deadtime\" value=\"2s\"/>"
#define META(NAME, VALUE)                                                                \
    META_END "<nvpair id=\"x\" name=\"" NAME "\" value=\"" VALUE "\"/>"
#define PARAM(NAME, VALUE)                                                               \
    PARAM_END "<nvpair id=\"x\" name=\"" NAME "\" value=\"" VALUE "\"/>"
#define PROPERTY(NAME, VALUE)                                                            \
    CRM_CONFIG "<nvpair id=\"x\" name=\"" NAME "\" value=\"" VALUE "\"/>"
#define COLOCATION                                                                       \
    "<rsc_colocation rsc=\"vip\" with-rsc=\"ovndb-clone\" score=\"INFINITY\" "           \
    "rsc-role=\"Started\" with-rsc-role=\"Promoted\" "                                   \
    "id=\"colocation-vip-ovndb-clone-INFINITY\"/>"
#define ORDER                                                                            \
    "<rsc_order first=\"ovndb-clone\" then=\"vip\" first-action=\"promote\" "            \
    "then-action=\"start\" kind=\"Optional\" id=\"order-ovndb-clone-vip-mandatory\"/>"
#define SECOND(TYPE, PARAMS)                                                             \
    "<primitive id=\"other\" class=\"ocf\" provider=\"ovn\" type=\"" TYPE "\">"          \
    "<instance_attributes id=\"o\">" PARAMS                                              \
    "</instance_attributes></primitive>" RESOURCES_END

#define TLS_RELAY(PARAMS)                                                                \
    "<primitive id='relay' class='ocf' provider='ovnha' type='ovn-relay'>"               \
    "<instance_attributes id='r'><nvpair id='d' name='sb_db' value='ssl:192.0.2.10:6642'/>" \
    PARAMS "</instance_attributes></primitive>" RESOURCES_END

/* Sets after the primitive's own.  Among equal scores, the last set wins. */
#define SETS(SETS) PARAM_END "</instance_attributes>" SETS "<instance_attributes id='end'>"
#define SET(SCORE, RULE, NAME, VALUE)                                                    \
    "<instance_attributes id='s' score='" SCORE "'>" RULE "<nvpair id='p' name='" NAME   \
    "' value='" VALUE "'/></instance_attributes>"
#define ON(NODE)                                                                         \
    "<rule id='r'><expression id='e' attribute='#uname' operation='eq' value='" NODE     \
    "'/></rule>"
#define OWN_META(NAME, VALUE)                                                            \
    SETS("<meta_attributes id='m'><nvpair id='p' name='" NAME "' value='" VALUE          \
         "'/></meta_attributes>")
#define EXPIRED "<date_expression id='d' operation='lt' end='2020-01-01'/>"
#define DEFAULTS(SECTION, RULE, NAME, VALUE)                                             \
    "</constraints><" SECTION "><meta_attributes id='m'>" RULE "<nvpair id='n' name='"   \
    NAME "' value='" VALUE "'/></meta_attributes></" SECTION ">"

static const struct configuration {
    const char *name, *from, *to;
    const char *expected; /* "SEVERITY CHECK; ..." */
    const char *pcs;      /* a part of the last finding's command; NULL: any */
    const char *crm;
} configurations[] = {
    {"a good one", "", "", "", NULL, NULL},
    {"hours without their unit", PARAM_END, PARAM("undo_history", "24"),
     "warning parameters; ", "undo_history=24h", "undo_history 24h"},
    {"a relay that follows its TLS database", RESOURCES_END, TLS_RELAY(""), "", NULL, NULL},
    {"a plain relay of a TLS database", RESOURCES_END,
     TLS_RELAY("<nvpair id='p' name='protocol' value='tcp'/>"), "warning relay-tls; ", NULL,
     NULL},
    {"a plain relay for its own host", RESOURCES_END,
     TLS_RELAY("<nvpair id='p' name='protocol' value='tcp'/>"
               "<nvpair id='a' name='address' value='127.0.0.1'/>"),
     "", NULL, NULL},
    {"a day in seconds", PARAM_END, PARAM("undo_history", "86400"), "", NULL, NULL},
    {"no history", PARAM_END, PARAM("undo_history", "0"), "", NULL, NULL},
    {"milliseconds without their unit", PARAM_END, PARAM("max_lag", "2000"),
     "warning parameters; ", "max_lag=2000ms", NULL},
    {"a shutdown locks the address", CRM_CONFIG, PROPERTY("shutdown-lock", "true"),
     "critical vip-held; ", "shutdown-lock=false", NULL},
    {"a reference to a meta attribute", META_END,
     "<nvpair id-ref='ovndb-instance_attributes-manage_northd' name='promotable'/>", "",
     NULL, NULL},
    {"a set with a lower score is overridden", PARAM_END,
     SETS(SET("-1", "", "nb_master_port", "x") SET("+INFINITY", "", "nb_master_port", "6641")),
     "", NULL, NULL},
    {"a set with a higher score overrides", PARAM_END,
     SETS(SET("1", "", "master_ip", "192.0.2.77")), "warning vip; ", "ip=192.0.2.77", NULL},
    {"a set for a node that is gone", PARAM_END,
     SETS(SET("1", ON("gone"), "nb_master_port", "x")), "", NULL, NULL},
    {"a bad set for one node", PARAM_END, SETS(SET("1", ON("node3"), "nb_master_port", "x")),
     "critical parameters; ", NULL, NULL},
    {"a maintenance window that has ended", "</crm_config>",
     "<cluster_property_set id='w'><rule id='r'>" EXPIRED "</rule>"
     "<nvpair id='x' name='maintenance-mode' value='true'/></cluster_property_set>"
     "</crm_config>",
     "", NULL, NULL},
    {"a ban that has expired", COLOCATION,
     COLOCATION "<rsc_location id='cli-ban-x' rsc='ovndb-clone'>"
                "<rule id='r' score='-INFINITY'><expression id='e' attribute='#uname' "
                "operation='eq' value='node1'/>" EXPIRED "</rule></rsc_location>",
     "", NULL, NULL},
    {"a threshold of +INFINITY", META_END, META("migration-threshold", "+INFINITY"), "",
     NULL, NULL},
    {"a stickiness of +INFINITY", META_END, META("resource-stickiness", "+INFINITY"),
     "warning stickiness; ", NULL, NULL},
    {"a default for another agent", "</constraints>",
     DEFAULTS("rsc_defaults",
              "<rule id='r'><rsc_expression id='e' class='ocf' provider='heartbeat' "
              "type='Dummy'/></rule>",
              "resource-stickiness", "INFINITY"),
     "", NULL, NULL},
    {"a policy in capitals", CRM_CONFIG, PROPERTY("no-quorum-policy", "Ignore"),
     "critical quorum-policy; ", NULL, NULL},
    {"fencing is off", "name=\"stonith-enabled\" value=\"true\"",
     "name=\"stonith-enabled\" value=\"false\"", "critical fencing; ",
     "stonith-enabled=true", "stonith-enabled=true"},
    {"fencing is off, as it is called now", CRM_CONFIG,
     PROPERTY("fencing-enabled", "false"), "critical fencing; ",
     "pcs property set fencing-enabled=true",
     "crm configure property fencing-enabled=true"},
    {"the name of now comes first", "name=\"stonith-enabled\" value=\"true\"",
     "name=\"stonith-enabled\" value=\"false\"/>"
     "<nvpair id=\"x\" name=\"fencing-enabled\" value=\"true\"",
     "", NULL, NULL},
    {"an older Pacemaker ignores the new name", DC_VERSION,
     "value=\"3.0.1-abc\"/><nvpair id=\"x\" name=\"fencing-enabled\" value=\"false\"/>",
     "", NULL, NULL},
    {"no device", "class=\"stonith\"", "class=\"lsb\"", "critical fencing; ",
     "pcs stonith create", "crm configure primitive"},
    {"quorum is ignored", CRM_CONFIG, PROPERTY("no-quorum-policy", "ignore"),
     "critical quorum-policy; ", "pcs property set no-quorum-policy=stop",
     "crm configure property no-quorum-policy=stop"},
    {"frozen", CRM_CONFIG, PROPERTY("no-quorum-policy", "freeze"),
     "warning quorum-policy; ", NULL, NULL},
    {"suicide is fine", CRM_CONFIG, PROPERTY("no-quorum-policy", "suicide"), "", NULL,
     NULL},
    {"maintenance", CRM_CONFIG, PROPERTY("maintenance-mode", "on"),
     "warning maintenance; ", "maintenance-mode=false", "maintenance-mode=false"},
    {"unmanaged", META_END, META("is-managed", "false"), "warning maintenance; ",
     "pcs resource manage ovndb-clone", "crm resource manage ovndb-clone"},
    {"not promotable", "name=\"promotable\" value=\"true\"",
     "name=\"promotable\" value=\"false\"", "critical promotable; ",
     "pcs resource meta ovndb-clone promotable=true",
     "crm resource meta ovndb-clone set promotable true"},
    {"notify is off", "name=\"notify\" value=\"true\"", "name=\"notify\" value=\"false\"",
     "warning notify; ", "pcs resource meta ovndb-clone notify=true",
     "crm resource meta ovndb-clone set notify true"},
    {"notify was never said", "name=\"notify\" value", "name=\"x\" value",
     "warning notify; ", NULL, NULL},
    {"two promoted", META_END, META("promoted-max", "2"), "critical instances; ",
     "promoted-max=1", "promoted-max 1"},
    {"two promoted, as it was called", META_END, META("master-max", "2"),
     "critical instances; ", "master-max=1", "master-max 1"},
    {"a primitive's promoted-max", PARAM_END, OWN_META("promoted-max", "2"), "", NULL, NULL},
    {"a default promoted-max", "</constraints>",
     DEFAULTS("rsc_defaults", "", "promoted-max", "2"), "critical instances; ", NULL, NULL},
    {"a unique primitive", PARAM_END, OWN_META("globally-unique", "true"),
     "critical instances; ", "meta ovndb globally-unique=false", NULL},
    {"a sticky primitive", PARAM_END, OWN_META("resource-stickiness", "INFINITY"),
     "warning stickiness; ", "meta ovndb resource-stickiness=1", NULL},
    {"two on a node", META_END, META("clone-node-max", "2"), "critical instances; ", NULL,
     NULL},
    {"unique instances", META_END, META("globally-unique", "true"),
     "critical instances; ", NULL, NULL},
    {"nobody watches the active", "interval=\"2s\" timeout=\"60s\" role=\"Promoted\"",
     "interval=\"4s\" timeout=\"60s\" role=\"Unpromoted\"", "critical monitors; ",
     "pcs resource op add ovndb monitor interval=10s timeout=20s role=Promoted",
     "crm configure monitor ovndb:Promoted 10s:20s"},
    {"a monitor that is disabled", "interval=\"2s\" timeout=\"60s\" role=\"Promoted\"",
     "interval=\"2s\" timeout=\"60s\" role=\"Promoted\" enabled=\"false\"",
     "critical monitors; ", NULL, NULL},
    {"older words", "interval=\"2s\" timeout=\"60s\" role=\"Promoted\"",
     "interval=\"2s\" timeout=\"60s\" role=\"Master\"", "", NULL, NULL},
    {"nobody watches replicas", "interval=\"3s\" timeout=\"60s\" role=\"Unpromoted\"",
     "interval=\"3s\" timeout=\"60s\" role=\"Promoted\"", "warning monitors; ",
     "role=Unpromoted", "ovndb:Unpromoted"},
    {"one without a role is for replicas", "role=\"Unpromoted\"", "", "", NULL, NULL},
    {"the same interval", "interval=\"3s\"", "interval=\"2000ms\"",
     "critical monitor-intervals; ", "interval=7s timeout=20s role=Unpromoted",
     "interval=7s"},
    {"failures are ignored", "interval=\"2s\" timeout=\"60s\"",
     "interval=\"2s\" timeout=\"60s\" on-fail=\"ignore\"", "critical on-fail; ",
     "op monitor interval=2s role=Promoted timeout=60s on-fail=restart", "on-fail=ignore"},
    {"little time to start", OPS_END,
     "<op name=\"start\" interval=\"0s\" timeout=\"10s\" id=\"s\"/>",
     "warning timeouts; ", "pcs resource update ovndb op start timeout=20s",
     "crm configure set ovndb.start.timeout 20s"},
    {"little time to look", "interval=\"2s\" timeout=\"60s\"",
     "interval=\"2s\" timeout=\"5s\"", "warning timeouts; ",
     "op monitor interval=2s role=Promoted timeout=20s",
     "cibadmin -M -A '//op[@id=\"ovndb-monitor-interval-2s\"]'"},
    {"little time to look, made by crmsh",
     "interval=\"2s\" timeout=\"60s\" role=\"Promoted\" id=\"ovndb-monitor-interval-2s\"",
     "interval=\"2s\" timeout=\"5s\" role=\"Promoted\" id=\"ovndb-monitor-2s\"",
     "warning timeouts; ", NULL, "crm configure set ovndb.monitor.2s.timeout 20s"},
    {"the default's time is enough", OPS_END, "", "", NULL, NULL},
    {"another address", "name=\"ip\" value=\"10.77.0.100\"",
     "name=\"ip\" value=\"10.77.0.99\"", "warning vip; ",
     "master_ip=10.77.0.99, or pcs resource update vip ip=10.77.0.100",
     "set master_ip 10.77.0.99, or crm resource param vip set ip 10.77.0.100"},
    {"an address that is none", "name=\"master_ip\" value=\"10.77.0.100\"",
     "name=\"master_ip\" value=\"vip.example.com\"", "critical parameters; ", NULL, NULL},
    {"a load balancer", PARAM_END, PARAM("listen_on_master_ip_only", "no"), "", NULL,
     NULL},
    {"the address goes its own way", COLOCATION, "", "critical vip-colocation; ",
     "pcs constraint colocation add vip with Promoted ovndb-clone score=INFINITY",
     "inf: vip ovndb-clone:Promoted"},
    {"the address is with any copy", "with-rsc-role=\"Promoted\"", "",
     "critical vip-colocation; ", NULL, NULL},
    {"with a score", "score=\"INFINITY\"", "score=\"500\"",
     "warning vip-colocation-score; ", NULL, NULL},
    {"the address comes first", ORDER,
     "<rsc_order first=\"vip\" then=\"ovndb-clone\" first-action=\"start\" "
     "then-action=\"promote\" id=\"o1\"/>",
     "warning vip-order; ", "pcs constraint delete o1", "crm configure delete o1"},
    {"the address moves between the demote and the promote", ORDER,
     "<rsc_order first=\"vip\" then=\"ovndb-clone\" first-action=\"start\" "
     "then-action=\"promote\" kind=\"Optional\" id=\"o1\"/>",
     "", NULL, NULL},
    {"a mandatory order", " kind=\"Optional\"", "", "info vip-restart; ",
     "pcs constraint delete order-ovndb-clone-vip-mandatory", NULL},
    {"no order", ORDER, "", "", NULL, NULL},
    {"after the start", "first-action=\"promote\"", "first-action=\"start\"",
     "warning order-action; ", "pcs constraint delete order-ovndb-clone-vip-mandatory",
     NULL},
    {"the address stops after the demote", ORDER,
     "<rsc_order first=\"ovndb-clone\" first-action=\"demote\" then=\"vip\" "
     "then-action=\"stop\" kind=\"Optional\" symmetrical=\"false\" id=\"o1\"/>",
     "", NULL, NULL},
    {"a value that is none", PARAM_END, PARAM("nb_master_port", "66410"),
     "critical parameters; ", NULL, NULL},
    {"an impatient probe", PARAM_END, PARAM("inactive_probe_interval", "1000"),
     "warning probes; ", "inactive_probe_interval=60000",
     "set inactive_probe_interval 60000"},
    {"no probe", PARAM_END, PARAM("inactive_probe_interval", "0"), "warning probes; ",
     NULL, NULL},
    {"an impatient replica", PARAM_END,
     PARAM("inactive_probe_interval_to_master", "5000"), "warning probes; ", NULL, NULL},
    {"the stock agent beside ours", RESOURCES_END, SECOND("ovndb-servers", ""),
     "critical clashes; ", "pcs resource delete other", "crm configure delete other"},
    {"another type beside ours", RESOURCES_END, SECOND("Dummy", ""), "", NULL, NULL},
    {"its own directories, the same ports", RESOURCES_END,
     SECOND("ovndb-servers", "<nvpair name=\"ovn_rundir\" value=\"/r\"/>"
                             "<nvpair name=\"ovn_dbdir\" value=\"/d\"/>"),
     "critical clashes; ", "nb_replication_port", "nb_replication_port"},
    {"its own everything", RESOURCES_END,
     SECOND("ovndb-servers", "<nvpair name=\"ovn_rundir\" value=\"/r\"/>"
                             "<nvpair name=\"ovn_dbdir\" value=\"/d\"/>"
                             "<nvpair name=\"nb_replication_port\" value=\"7643\"/>"
                             "<nvpair name=\"sb_replication_port\" value=\"7644\"/>"),
     "", NULL, NULL},
    {"interconnection's databases in the same directories", RESOURCES_END,
     SECOND("ovndb-servers", "<nvpair name=\"databases\" value=\"ic-nb ic-sb\"/>"), "",
     NULL, NULL},
    {"... and one of our ports", RESOURCES_END,
     SECOND("ovndb-servers", "<nvpair name=\"databases\" value=\"ic-nb ic-sb\"/>"
                             "<nvpair name=\"ic_sb_replication_port\" value=\"6643\"/>"),
     "critical clashes; ", "ic_sb_replication_port", "ic_sb_replication_port"},
    {"one port twice", PARAM_END, PARAM("nb_replication_port", "6642"),
     "critical parameters; ", NULL, NULL},
    {"a ban is left", "<constraints>",
     "<constraints><rsc_location id=\"cli-ban-ovndb-clone-on-node1\" rsc=\"ovndb-clone\" "
     "role=\"Promoted\" node=\"node1\" score=\"-INFINITY\"/>",
     "warning constraints; ", "pcs constraint delete cli-ban-ovndb-clone-on-node1",
     "crm configure delete cli-ban-ovndb-clone-on-node1"},
    {"a switchover was cut off", "<constraints>",
     "<constraints><rsc_location id=\"ovnha-move-ovndb-clone\" rsc=\"ovndb-clone\" "
     "role=\"Promoted\"><rule id=\"ovnha-move-ovndb-clone-by-node1-7\" "
     "score=\"INFINITY\" boolean-op=\"and\"><expression id=\"e\" attribute=\"#uname\" "
     "operation=\"eq\" value=\"node2\"/><date_expression id=\"d\" operation=\"lt\" "
     "end=\"2126-11-21 16:58:40Z\"/></rule></rsc_location>",
     "warning cut-off-move; ",
     "pcs constraint delete ovnha-move-ovndb-clone (unless a switchover is running)",
     "crm configure delete ovnha-move-ovndb-clone (unless a switchover is running)"},
    {"guard=no everywhere", PARAM_END, PARAM("guard", "no"), "", NULL, NULL},
    {"guard=no on one node", "<instance_attributes id=\"ovndb-instance_attributes\">",
     "<instance_attributes id=\"s\"><rule id=\"r\" score=\"0\"><expression id=\"e\" "
     "attribute=\"#uname\" operation=\"eq\" value=\"node2\"/></rule><nvpair id=\"g\" "
     "name=\"guard\" value=\"no\"/></instance_attributes><instance_attributes id=\"i\">",
     "critical mixed-guard; ", "cibadmin --delete --xpath '//nvpair[@id=\"g\"]'", NULL},
    {"a remote node", RESOURCES_END,
     "<primitive id=\"far\" class=\"ocf\" provider=\"pacemaker\" "
     "type=\"remote\"/>" RESOURCES_END,
     "warning mixed-guard; ", "pcs constraint location ovndb-clone avoids far",
     "ovndb-clone -inf: far"},
    {"a switchover of another resource's", "<constraints>",
     "<constraints><rsc_location id=\"ovnha-move-other\" rsc=\"other\" node=\"node1\" "
     "score=\"INFINITY\"/>",
     "", NULL, NULL},
    {"a constraint of somebody's own", "<constraints>",
     "<constraints><rsc_location id=\"mine\" rsc=\"ovndb-clone\" node=\"node1\" "
     "score=\"10\"/>",
     "", NULL, NULL},
    {"failures are never forgotten", META_END, META("migration-threshold", "3"),
     "warning migration-threshold; ", "failure-timeout=10min", "failure-timeout 10min"},
    {"failures are forgotten", META_END,
     META("migration-threshold",
          "3") "<nvpair id=\"y\" name=\"failure-timeout\" value=\"60s\"/>",
     "", NULL, NULL},
    {"sticky", META_END, META("resource-stickiness", "INFINITY"), "warning stickiness; ",
     "pcs resource meta ovndb-clone resource-stickiness=1",
     "crm resource meta ovndb-clone set resource-stickiness 1"},
};

static struct ovnha_cli_cluster cluster;
static struct ovnha_overview all;
static struct ovnha_overview_node self; /* of which nothing is wrong */
static struct ovnha_findings findings;
static char good[65536], changed[65536];

/* The first occurrence, which has to be there. */
static void replace(char *to, const char *text, const char *from, const char *with)
{
    const char *at = strstr(text, from);

    assert_non_null(at);
    snprintf(to, sizeof changed, "%.*s%s%s", (int)(at - text), text, with,
             at + strlen(from));
}

static void make_good(void)
{
    char *plain = pacemaker_text("plain", "cib");

    replace(changed, plain, "then-action=\"start\"",
            "then-action=\"start\" kind=\"Optional\"");
    replace(good, changed, "value=\"2.1.5-a3f44794f94\"/>", DC_VERSION);
    replace(changed, good, "name=\"stonith-enabled\" value=\"false\"",
            "name=\"stonith-enabled\" value=\"true\"");
    replace(good, changed, RESOURCES_END,
            "<primitive id=\"fence\" class=\"stonith\" type=\"fence_x\">"
            "<operations><op id=\"f\" name=\"monitor\" interval=\"1min\"/></operations>"
            "</primitive>" RESOURCES_END);
    free(plain);
}

/* Every site without TLS gets this note, which test_cli_security.sh covers. */
static void drop_plain_ports(void)
{
    size_t n = 0;

    for (size_t i = 0; i < findings.n; i++) {
        if (strcmp(findings.finding[i].code, "plain-ports") != 0) {
            findings.finding[n++] = findings.finding[i];
        }
    }
    findings.n = n;
}

static void examine_running(const char *mon, const char *cib,
                            const struct ovnha_doctor_host *host)
{
    struct ovnha_doctor_facts facts = {.all = &all, .cluster = &cluster, .self = &self};
    struct ovnha_err err = {""};
    static char monitored[sizeof changed];

    if (strstr(mon, "</resources>")) {
        replace(monitored, mon, "</resources>",
                "<resource id=\"fence\" active=\"true\" managed=\"true\"><node name=\"node1\"/>"
                "<node name=\"node2\"/></resource></resources>");
        mon = monitored;
    }
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, "ovndb", &cluster, &err),
                     OVNHA_OK);
    if (host) {
        facts.host = *host;
    }
    ovnha_doctor_examine(&facts, &findings);
    drop_plain_ports();
}

static void examine(const char *cib, const struct ovnha_doctor_host *host)
{
    examine_running("<pacemaker-result/>", cib, host);
}

static void expect(const char *name, const char *expected)
{
    char text[1024] = "";

    for (size_t i = 0; i < findings.n; i++) {
        const size_t used = strlen(text);

        /* Every synchronous site gets this note, which test_cli_synchronous.c covers. */
        if (findings.finding[i].severity == OVNHA_FINE &&
            strcmp(findings.finding[i].code, "synchronous-probes") == 0) {
            continue;
        }
        snprintf(text + used, sizeof text - used, "%s %s; ",
                 ovnha_severities[findings.finding[i].severity].doctor,
                 findings.finding[i].code);
        assert_true(findings.finding[i].text[0]);
        assert_true(ovnha_remedy_render(&findings.finding[i].remedy).pcs[0] ||
                    ovnha_remedy_render(&findings.finding[i].remedy).advice[0]);
        assert_int_equal(!ovnha_remedy_render(&findings.finding[i].remedy).pcs[0],
                         !ovnha_remedy_render(&findings.finding[i].remedy).crm[0]);
    }
    if (strcmp(text, expected) != 0) {
        fail_msg("%s: '%s', not '%s'", name, text, expected);
    }
}

static void has(const char *name, const char *text, const char *part)
{
    if (part && !strstr(text, part)) {
        fail_msg("%s: no '%s' in '%s'", name, part, text);
    }
}

static void test_configurations(void **state)
{
    (void)state;
    make_good();
    for (size_t i = 0; i < sizeof configurations / sizeof configurations[0]; i++) {
        const struct configuration *c = &configurations[i];

        replace(changed, good, c->from, c->to);
        examine(changed, NULL);
        expect(c->name, c->expected);
        if (findings.n > 0) {
            has(c->name,
                ovnha_remedy_render(&findings.finding[findings.n - 1].remedy).pcs,
                c->pcs);
            has(c->name,
                ovnha_remedy_render(&findings.finding[findings.n - 1].remedy).crm,
                c->crm);
        }
        ovnha_cli_cluster_free(&cluster);
    }
}

static void test_freeze_keeps_a_node_writable(void **state)
{
    (void)state;
    make_good();
    replace(changed, good, CRM_CONFIG, PROPERTY("no-quorum-policy", "freeze"));
    examine(changed, NULL);
    has("freeze", findings.finding[0].text, "can still accept writes");
    ovnha_cli_cluster_free(&cluster);
}

static void test_the_clone_decides_on_notify(void **state)
{
    static char text[sizeof changed];

    (void)state;
    make_good();
    replace(text, good, "name=\"notify\" value=\"true\"",
            "name=\"notify\" value=\"false\"");
    replace(changed, text, "<instance_attributes id=\"ovndb-instance_attributes\">",
            "<meta_attributes id=\"m\"><nvpair id=\"x\" name=\"notify\" value=\"true\"/>"
            "</meta_attributes><instance_attributes id=\"ovndb-instance_attributes\">");
    examine(changed, NULL);
    expect("notify is on at the primitive only", "warning notify; ");
    ovnha_cli_cluster_free(&cluster);

    replace(text, good, "name=\"notify\" value", "name=\"x\" value");
    replace(changed, text, PARAM_END, OWN_META("notify", "true"));
    examine(changed, NULL);
    expect("the clone does not set notify", "warning notify; ");
    ovnha_cli_cluster_free(&cluster);

    replace(text, good, META_END, "");
    replace(changed, text, PARAM_END, OWN_META("promotable", "true"));
    examine(changed, NULL);
    expect("the clone does not set promotable", "critical promotable; ");
    ovnha_cli_cluster_free(&cluster);
}

static void test_members(void **state)
{
    static const char record[] =
        "{&quot;active&quot;:&quot;node1&quot;,&quot;attempt&quot;:&quot;&quot;,"
        "&quot;attempt-counter&quot;:0,&quot;attempt-node&quot;:&quot;&quot;,"
        "&quot;counter&quot;:2,&quot;format&quot;:2,&quot;generation&quot;:"
        "&quot;50adbac3-77a5-4434-87dd-96c0b40d0369&quot;,&quot;in-sync&quot;:{"
        "&quot;node1&quot;:&quot;&quot;},&quot;leaving&quot;:{},&quot;revision&quot;:8,"
        "&quot;members-before&quot;:{},"
        "&quot;members&quot;:{&quot;node1&quot;:&quot;a&quot;,&quot;node9&quot;:&quot;b&quot;}}";
    static const char mon[] = "<pacemaker-result><nodes><node name=\"node1\" id=\"1\" "
                              "online=\"true\"/></nodes></pacemaker-result>";
    char property[1024];

    (void)state;
    make_good();
    snprintf(property, sizeof property,
             CRM_CONFIG "<nvpair id=\"x\" name=\"ovnha-ovndb-record\" value=\"%s\"/>",
             record);
    replace(changed, good, CRM_CONFIG, property);
    examine_running(mon, changed, NULL);
    expect("one has left the cluster", "warning members; ");
    has("members", ovnha_remedy_render(&findings.finding[0].remedy).advice,
        "without node9: ovnha accept-loss");
    cluster.node[0].role = OVNHA_CLI_PROMOTED;
    memset(&findings, 0, sizeof findings);
    ovnha_check_members(&(struct ovnha_doctor_facts){.cluster = &cluster}, &findings);
    has("members", ovnha_remedy_render(&findings.finding[0].remedy).advice,
        "remove it from corosync.conf");
    ovnha_cli_cluster_free(&cluster);
    examine(changed, NULL);
    expect("a file does not say who is there", "");
    ovnha_cli_cluster_free(&cluster);
}

/* It is not managed then, and to manage it would change nothing. */
static void test_a_failed_stop(void **state)
{
    static char mon[sizeof changed];
    char *plain = pacemaker_text("plain", "crm_mon");

    (void)state;
    make_good();
    replace(mon, plain, "blocked=\"false\" managed=\"true\"",
            "blocked=\"true\" managed=\"false\"");
    examine_running(mon, good, NULL);
    expect("a failed stop", "critical maintenance; ");
    has("a failed stop", ovnha_remedy_render(&findings.finding[0].remedy).pcs,
        "pcs resource cleanup ovndb");
    ovnha_cli_cluster_free(&cluster);
    free(plain);
}

/* `timeout` of the watchdog, and no device. */
static void expect_of_watchdog(const char *name, const char *timeout,
                               const char *expected)
{
    char property[128];

    make_good();
    snprintf(property, sizeof property,
             CRM_CONFIG "<nvpair id=\"x\" name=\"%s\" value=\"%s\"/>", name, timeout);
    replace(changed, good, "class=\"stonith\"", "class=\"lsb\"");
    replace(good, changed, CRM_CONFIG, property);
    examine(good, NULL);
    expect(name, expected);
    ovnha_cli_cluster_free(&cluster);
}

static void test_a_watchdog_is_fencing(void **state)
{
    static const char *const names[] = {"fencing-watchdog-timeout",
                                        "stonith-watchdog-timeout"};

    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        expect_of_watchdog(names[i], "10", "");
        expect_of_watchdog(names[i], "0", "critical fencing; ");
    }
}

/* A node of which all is well. */
static const struct ovnha_doctor_host well = {
    .looked = true,
    .installed = "3.1.0",
    .clock_synced = OVNHA_YES,
    .token_ms = 1000,
    .ping_timeout_ms = 500,
    .n_nodes = 3,
    .two_node = OVNHA_NO,
    .wait_for_all = OVNHA_NO,
    .qdevice = OVNHA_NO,
    .database_bytes = 20000000,
    .free_bytes = 10000000000,
    .aside_free_bytes = 10000000000,
    .n_ports = 1,
    .port = {{.url = "tcp:10.0.0.1:6643", .replicas = true, .reached = true}},
};

static void expect_of(const char *name, const struct ovnha_doctor_host *host,
                      const char *expected)
{
    examine(good, host);
    expect(name, expected);
    ovnha_cli_cluster_free(&cluster);
}

static void test_this_node(void **state)
{
    struct ovnha_doctor_host host = well;

    (void)state;
    make_good();
    expect_of("all is well", &host, "");
    snprintf(host.host_trouble, sizeof host.host_trouble, "there is no /ovn-ctl");
    snprintf(host.unit_trouble, sizeof host.unit_trouble, "ovn-central is enabled");
    expect_of("files, units", &host, "critical files; critical units; ");
    host = well;
    ovnha_text_copy(self.db[0].version, sizeof self.db[0].version, "2.17.0");
    host.clock_synced = OVNHA_NO;
    expect_of("versions, clock", &host, "warning server-version; warning clock; ");
    self.db[0].version[0] = '\0';
    host = well;
    host.port[0].reached = false;
    expect_of("firewall", &host, "critical reachability; ");
    assert_non_null(
        strstr(ovnha_remedy_render(&findings.finding[0].remedy).advice, "TCP port 6643"));
    host.port[0].replicas = false;
    expect_of("the virtual IP is stopped", &host, "warning reachability; ");
    assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).advice,
                           "(resource vip) is stopped"));
    char *running = pacemaker_text("plain", "crm_mon");

    examine_running(running, good, &host);
    expect("firewall, clients", "warning reachability; ");
    assert_non_null(
        strstr(ovnha_remedy_render(&findings.finding[0].remedy).advice, "firewall"));
    ovnha_cli_cluster_free(&cluster);
    strcpy(host.port[0].why, "No route to host");
    examine_running(running, good, &host);
    has("no route", ovnha_remedy_render(&findings.finding[0].remedy).advice,
        "check this node's connection to the clients' network, then");
    ovnha_cli_cluster_free(&cluster);
    strcpy(host.port[0].why, "Network is unreachable");
    host.port[0].replicas = true;
    examine_running(running, good, &host);
    has("no network", ovnha_remedy_render(&findings.finding[0].remedy).advice,
        "check this node's connection to the other nodes, then");
    ovnha_cli_cluster_free(&cluster);
    free(running);
    host = well;
    host.token_ms = 100;
    expect_of("a hasty token", &host, "warning token; ");
    host.token_ms = 60000;
    expect_of("a slow token", &host, "warning token; ");
    host = well;
    host.token_ms = 300;
    host.ping_timeout_ms = 150;
    expect_of("a short token, and pings as short", &host, "warning links; ");
    host.ping_timeout_ms = 1000;
    expect_of("a short token, and pings of their own", &host, "");
    host.ping_timeout_ms = -1;
    expect_of("no knet", &host, "");
    host = well;
    self.set_aside = 5;
    expect_of("some copies", &host, "");
    self.set_aside = 6;
    expect_of("many copies", &host, "warning set-aside; ");
    host = well;
    self.set_aside = 0;
}

#define RELAY_ADDRESS(PARAMS)                                                            \
    "<clone id='relays'><primitive id='relay' class='ocf' provider='ovnha' "             \
    "type='ovn-relay'/></clone><primitive id='floating' class='ocf' "                    \
    "provider='heartbeat' type='IPaddr2'><instance_attributes id='f'>" PARAMS            \
    "</instance_attributes></primitive>" RESOURCES_END
#define PAIR(NAME, VALUE) "<nvpair id='p' name='" NAME "' value='" VALUE "'/>"

static void test_address_agent(void **state)
{
    static const struct {
        bool needs_carrier, is_no_source;
        const char *from, *to, *command;
    } cases[] = {
        {false, false, "", "", NULL},
        {true, true, "", "", "pcs resource meta vip failure-timeout=20s"},
        {true, true, "</constraints>",
         DEFAULTS("rsc_defaults", "", "failure-timeout", "20s"), NULL},
        {false, false, RESOURCES_END, RELAY_ADDRESS(PAIR("ip", "192.0.2.21")), NULL},
        {false, false, RESOURCES_END, RELAY_ADDRESS(PAIR("ip", "2001:db8::21")),
         "pcs resource update floating preferred_lft=0"},
        {false, true, RESOURCES_END, RELAY_ADDRESS(PAIR("ip", "2001:db8::21")), NULL},
        {false, false, RESOURCES_END,
         RELAY_ADDRESS(PAIR("ip", "2001:db8::21") PAIR("preferred_lft", "0")), NULL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct ovnha_doctor_facts facts = {
            .cluster = &cluster,
            .host = {.address_needs_carrier = cases[i].needs_carrier,
                     .address_is_no_source = cases[i].is_no_source}};

        make_good();
        replace(changed, good, COLOCATION,
                COLOCATION "<rsc_colocation id='c' rsc='floating' with-rsc='relays' "
                           "score='INFINITY'/>");
        replace(good, changed, cases[i].from, cases[i].to);
        examine(good, NULL);
        memset(&findings, 0, sizeof findings);
        ovnha_check_address_agent(&facts, &findings);
        assert_int_equal(findings.n, cases[i].command != NULL);
        assert_string_equal(ovnha_remedy_render(&findings.finding[0].remedy).pcs,
                            cases[i].command ? cases[i].command : "");
        ovnha_cli_cluster_free(&cluster);
    }
}

static void test_certificates(void **state)
{
    static const struct {
        int64_t left_s;
        const char *expected, *text;
    } cases[] = {
        {-1, "critical certificates; ", "certificate /c.pem has expired"},
        {1800, "warning certificates; ", "expires in less than 2 hours"},
        {5400, "warning certificates; ", "expires in less than 2 hours"},
        {9000, "warning certificates; ", "expires in 2 hours"},
        {300000, "warning certificates; ", "expires in 3 days"},
    };
    struct ovnha_doctor_host host = well;

    (void)state;
    make_good();
    ovnha_text_copy(host.certificate, sizeof host.certificate, "/c.pem");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        host.certificate_until = time(NULL) + cases[i].left_s;
        expect_of(cases[i].text, &host, cases[i].expected);
        has(cases[i].text, findings.finding[0].text, cases[i].text);
    }
}

static void test_two_nodes(void **state)
{
    struct ovnha_doctor_host host = well;

    (void)state;
    make_good();
    host.n_nodes = 2;
    expect_of("two_node is not set", &host, "warning two-nodes; critical two-nodes; ");
    host.two_node = OVNHA_YES;
    expect_of("no wait_for_all", &host, "warning two-nodes; ");
    host.wait_for_all = OVNHA_YES;
    expect_of("as it should be", &host, "");
    host.two_node = host.wait_for_all = OVNHA_NO;
    host.qdevice = OVNHA_YES;
    expect_of("a quorum device", &host, "");
}

static void test_sizes(void **state)
{
    struct ovnha_doctor_host host = well;

    (void)state;
    make_good();
    host.database_bytes = 1000000000; /* 180 s on a busy node */
    expect_of("large databases", &host, "critical timeouts; critical timeouts; warning probes; ");
    assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).pcs,
                           "op start timeout=200s"));
    replace(changed, good, OPS_END, "");
    examine(changed, &host);
    assert_non_null(strstr(ovnha_remedy_render(&findings.finding[0].remedy).crm,
                           "crm configure op_defaults timeout=200s"));
    ovnha_cli_cluster_free(&cluster);
    host.database_bytes = 200000000;
    expect_of("not so large ones", &host, "critical timeouts; warning probes; ");
    assert_non_null(strstr(findings.finding[1].text, "such as Neutron"));
    assert_non_null(strstr(findings.finding[0].text, "promote timeout is 50 s, but 56 s"));
    host = well;
    host.free_bytes = 100000000;
    host.aside_free_bytes = 100000000;
    expect_of("disks", &host, "critical disk; warning disk; ");
    host = well;
    host.free_bytes = host.aside_free_bytes = -1;
    expect_of("not known", &host, "");
}

#define NODE(NAME, HELPER, TIME, SERVER, NORTHD)                                         \
    "\"" NAME "\": {\"version\": \"" HELPER "\", \"time\": " TIME                        \
    ", \"databases\": [{\"version\": \"" SERVER                                          \
    "\"}, {}], \"northd\": {\"version\": \"" NORTHD "\"}}"
#define REPORT(NODES)                                                                    \
    "{\"judged\": {\"record\": \"{\\\"format\\\": 1, \\\"generation\\\": \\\"\\\", "      \
    "\\\"counter\\\": 0, \\\"revision\\\": 0, \\\"active\\\": \\\"\\\", \\\"in-sync\\\": "  \
    "{}, \\\"leaving\\\": {}, \\\"attempt\\\": \\\"\\\", \\\"attempt-counter\\\": 0, "       \
    "\\\"attempt-node\\\": \\\"\\\"}\"}, \"nodes\": {" NODES "}}"

static const struct {
    const char *name, *report, *expected, *says;
} reports[] = {
    {"the same",
     REPORT(NODE("node1", "1", "1000", "3.1.0", "23.03.1") ", " NODE("node2", "1", "2200",
                                                                     "3.1.0", "23.03.1")),
     "", NULL},
    {"other servers",
     REPORT(NODE("node1", "1", "1000", "3.1.0", "23.03.1") ", " NODE("node2", "1", "1000",
                                                                     "3.3.0", "23.03.1")),
     "warning node-versions; ",
     "ovsdb-server versions differ between nodes (3.1.0 on node1, 3.3.0 on node2)"},
    {"everything differs",
     REPORT(NODE("node1", "1", "5000", "3.1.0", "23.03.1") ", " NODE("node2", "2", "1000",
                                                                     "3.3.0", "24.03.0")),
     "warning node-versions; warning node-versions; warning node-versions; "
     "warning clock-skew; ",
     "the clock of node2 is at least 2 s behind that of node1"},
    {"as much as the answers may be apart",
     REPORT(NODE("node1", "1", "1000", "3.1.0", "23.03.1") ", " NODE("node2", "1", "3199",
                                                                     "3.1.0", "23.03.1")),
     "", NULL},
    {"one that is older says less, one nothing",
     REPORT(NODE("node1", "1", "9000", "3.1.0", "23.03.1") ", \"node2\": {\"version\": "
                                                           "\"1\"}, \"node3\": null"),
     "", NULL},
    {"no northd on one",
     REPORT(NODE("node1", "1", "1", "3.1.0", "23.03.1") ", " NODE("node2", "1", "1",
                                                                  "3.1.0", "")),
     "", NULL},
    {"a port in use",
     REPORT("\"node2\": {\"copy\": \"backup\", \"not-ready\": \"6642 is in use\"}"),
     "warning readiness; ", "6642 is in use"},
    {"of a helper that knows nothing of the others", "{\"record\": \"\"}", "", NULL},
    {"no JSON", "what?", "", NULL},
};

static void test_nodes_together(void **state)
{
    (void)state;
    make_good();
    for (size_t i = 0; i < sizeof reports / sizeof reports[0]; i++) {
        memset(&all, 0, sizeof all);
        assert_int_equal(ovnha_overview_take_report(&all, reports[i].report, NULL) ==
                             OVNHA_OK,
                         strstr(reports[i].report, "judged") != NULL);
        expect_of(reports[i].name, &well, reports[i].expected);
        if (findings.n > 0) {
            has(reports[i].name, findings.finding[findings.n - 1].text,
                reports[i].says);
        }
    }
}

static void expect_of_southbound(int sessions, int megabytes, const char *expected)
{
    char report[1024];

    snprintf(report, sizeof report,
             REPORT("\"node1\": {\"copy\": \"active\", \"serving\": true, \"databases\": "
                    "[{\"name\": \"nb\", \"sessions\": 500, \"bytes\": 90000000}, "
                    "{\"name\": \"sb\", \"sessions\": %d, \"bytes\": %d000000}]}"),
             sessions, megabytes);
    memset(&all, 0, sizeof all);
    assert_int_equal(ovnha_overview_take_report(&all, report, NULL), OVNHA_OK);
    expect_of("relays", &well, expected);
}

static void test_relays_are_recommended(void **state)
{
    (void)state;
    make_good();
    expect_of_southbound(199, 5, "");
    expect_of_southbound(19, 500, "");
    expect_of_southbound(-1, 500, "");
    expect_of_southbound(200, 5, "info relays; ");
    expect_of_southbound(20, 82, "info relays; ");
    has("relays", ovnha_remedy_render(&findings.finding[0].remedy).advice, "add relays");

    replace(changed, good, RESOURCES_END,
            "<primitive id=\"cache\" class=\"ocf\" provider=\"ovnha\" "
            "type=\"ovn-relay\"/>" RESOURCES_END);
    ovnha_text_copy(good, sizeof good, changed);
    expect_of_southbound(200, 82, "info relays; ");
    has("relays", ovnha_remedy_render(&findings.finding[0].remedy).advice,
        "connect the chassis to the relay cache");
    memset(&all, 0, sizeof all);
}

static void test_names_are_unique(void **state)
{
    (void)state;
    for (size_t i = 0; i < ovnha_n_checks; i++) {
        for (size_t j = i + 1; j < ovnha_n_checks; j++) {
            assert_string_not_equal(ovnha_checks[i].name, ovnha_checks[j].name);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_configurations),
        cmocka_unit_test(test_the_clone_decides_on_notify),
        cmocka_unit_test(test_freeze_keeps_a_node_writable),
        cmocka_unit_test(test_members),
        cmocka_unit_test(test_a_failed_stop),
        cmocka_unit_test(test_a_watchdog_is_fencing),
        cmocka_unit_test(test_this_node),
        cmocka_unit_test(test_address_agent),
        cmocka_unit_test(test_certificates),
        cmocka_unit_test(test_two_nodes),
        cmocka_unit_test(test_sizes),
        cmocka_unit_test(test_nodes_together),
        cmocka_unit_test(test_relays_are_recommended),
        cmocka_unit_test(test_names_are_unique),
    };

    return cmocka_run_group_tests_name("doctor", tests, NULL, NULL);
}

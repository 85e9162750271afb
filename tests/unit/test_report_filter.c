/* SPDX-License-Identifier: Apache-2.0 */
/* What `ovnha report` includes of the CIB, corosync.conf, logs and its own messages. Each
 * secret contains "XX", and has no name or form that marks it as one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include <glib.h>

#include "agent/cib/xml.h"
#include "cli/report/filter.h"

#define PAIR(name, value) "<nvpair id='p' name='" name "' value='" value "'/>"
#define PARAMETERS(pairs) "<instance_attributes id='s'>" pairs "</instance_attributes>"

/* clang-format off */
static const char cib[] =
    "<cib><!-- XX --><configuration><crm_config><cluster_property_set id='c'>"
    PAIR("stonith-watchdog-timeout", "17s")
    PAIR("no-quorum-policy", "demote") PAIR("note", "XX") PAIR("ovnha-db-record", "{state}")
    "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'>"
    PARAMETERS(PAIR("standby", "off") PAIR("bmc", "XX")) "</node></nodes><resources>"
    "<template id='t' class='ocf' provider='ovnha' type='ovndb-servers'/>"
    "<primitive id='ovndb' template='t'>"
    PARAMETERS(PAIR("master_ip", "192.0.2.10") PAIR("ovn_nb_db_privkey", "/etc/ovn/key.pem")
               PAIR("ovn_sb_db_privkey", "XX") PAIR("server_args", "--a=XX") PAIR("pin", "XX"))
    "</primitive><primitive id='fence' class='stonith' type='fence_x' description='XX'>XX"
    PARAMETERS(PAIR("pcmk_host_list", "node7") PAIR("pw", "XX") PAIR("master_ip", "XX")
               PAIR("ip", "u:XX@host"))
    "<meta_attributes id='m'>" PAIR("remark", "XX") "</meta_attributes></primitive>"
    "<bundle id='b'><podman image='ovn:1' options='--label=XX' run-command='a XX'/></bundle>"
    "</resources><constraints><expression attribute='#uname' value='node8'/>"
    "<expression attribute='bmc' value='XX'/></constraints>"
    "<alerts><alert id='a' path='/a'><recipient id='r' value='https://example.org/XX'/>"
    "</alert></alerts></configuration><status><node_state in_ccm='true' future='XX'>"
    PARAMETERS(PAIR("#digests-all", "XX") PAIR("master-ovndb", "100")
               PAIR("ovnha-db-trouble", "refused: &quot;XX&quot;"))
    "<lrm_resource id='fence'><lrm_rsc_op operation_key='fence_start_0' op-digest='XX' "
    "exit-reason='cannot log in with XX'/></lrm_resource>"
    "<lrm_resource id='ovndb' provider='ovnha'><lrm_rsc_op exit-reason='nb has died'/>"
    "</lrm_resource></node_state></status></cib>";
/* clang-format on */

static void test_cib(void **state)
{
    static const char *const included[] = {"demote",
                                           "17s",
                                           "{state}",
                                           "\"off\"",
                                           "192.0.2.10",
                                           "/etc/ovn/key.pem",
                                           "node7",
                                           "name=\"pw\"",
                                           "ovn:1",
                                           "node8",
                                           "in_ccm=\"true\"",
                                           "\"100\"",
                                           "refused: (omitted)",
                                           "fence_start_0",
                                           "nb has died"};
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    xmlDoc *doc = ovnha_xml_parse(cib);

    (void)state;
    ovnha_filter_cib(out, doc);
    xmlFreeDoc(doc);
    fclose(out);
    if (strstr(text, "XX")) {
        fail_msg("a secret remains in:\n%s", text);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(included); i++) {
        if (!strstr(text, included[i])) {
            fail_msg("no %s in:\n%s", included[i], text);
        }
    }
    free(text);
}

/* Each case is a line and what is included of it; NULL stands for all of it. */
static void expect(void (*filter)(FILE *, const char *), const char *const cases[][2],
                   size_t n)
{
    for (size_t i = 0; i < n; i++) {
        char *text = NULL;
        size_t size;
        FILE *out = open_memstream(&text, &size);

        filter(out, cases[i][0]);
        fclose(out);
        assert_string_equal(g_strchomp(text), cases[i][cases[i][1] ? 1 : 0]);
        free(text);
    }
}

static void test_corosync(void **state)
{
    static const char *const cases[][2] = {
        {"totem {", NULL},
        {"    token: 3000", NULL},
        {"  ring0_addr: 2001:db8::1", NULL},
        {"}\r", "}"},
        {"  exec_ovnha: /usr/libexec/ovnha/ovnha-heuristic", NULL},
        {"  # the controllers have XX", ""},
        {"  exec_bmc: /usr/bin/check XX", "  exec_bmc: (omitted)"},
        {"exec_a: /a/ovnha-heuristic XX", "exec_a: /a/ovnha-heuristic (omitted)"},
        {"  token: 3000 # XX", "  token: 3000 (omitted)"},
        {"} # XX", "} (omitted)"},
        {"  key: XX", "(omitted)"},
        {"XX: 1", "(omitted)"},
        {"XX {", "(omitted)"},
        {"XX", "(omitted)"},
    };

    (void)state;
    expect(ovnha_filter_corosync_line, cases, G_N_ELEMENTS(cases));
}

static void test_own_messages(void **state)
{
    static const char *const cases[][2] = {
        {"this node's key '/etc/a.key' is missing: see 'ovnha doctor' (nb)", NULL},
        {"server_args: '--a=XX' is invalid", "server_args: (omitted)"},
        {"container options='-e A=XX --b'", "container options=(omitted)"},
        {"the file sets '/a XX'", "the file sets (omitted)"},
        {"nb refused: {\"name\":\"XX\"}", "nb refused: (omitted)"},
        {"ovsdb-server: syntax \"XX\"", "ovsdb-server: syntax (omitted)"},
        {"nb: constraint violation: XX is not one", "nb: constraint violation (omitted)"},
        {"ovn-ctl: T|1|northd|WARN|port XX", "ovn-ctl: T (omitted)"},
    };
    json_auto_t *json = json_pack("{s:[{s:s}],s:i}", "a", "b", "x 'XX'", "c", 1);
    json_auto_t *wanted = json_pack("{s:[{s:s}],s:i}", "a", "b", "x (omitted)", "c", 1);

    (void)state;
    expect(ovnha_filter_own_line, cases, G_N_ELEMENTS(cases));
    ovnha_filter_own_json(json);
    assert_true(json_equal(json, wanted));
}

#define OVN           "2026-11-21T16:53:53.340Z|00012|"
#define LINE(program) "Nov 21 16:53:53.340 ovn1 " program " [115] (f) notice: "
#define CONTROLLER    LINE("pacemaker-controld")
#define RESULT        CONTROLLER "Result of start operation for db on ovn1: error"

static void test_logs(void **state)
{
    static const char *const cases[][2] = {
        {OVN "reconnect|INFO|tcp:192.0.2.1:6643: connected", NULL},
        {OVN "timeval(compaction1)|WARN|Unreasonably long 1200ms poll interval", NULL},
        {OVN "northd|WARN|Duplicate IP set on switch XX", OVN "northd|WARN|(omitted)"},
        {OVN "jsonrpc|DBG|a: send error: [\"XX\"]", OVN "jsonrpc|DBG|(omitted)"},
        {"  \"name\": \"XX\"", ""},
        {LINE("ovndb-servers(ovndb)") "quorum: yes", NULL},
        {LINE("ovndb-servers(ovndb)") "records {\"active\":\"ovn1\"}", NULL},
        {"Nov 21 16:53:53  IPaddr2(vip)[3]:    INFO: Bringing device eth0 up", NULL},
        {"Nov 21 16:53:53  galera(db)[3]:    INFO: mysql XX", ""},
        {"Nov 21 16:59:00.128 [86] ovn1 corosync notice  [TOTEM ] Retransmit List: 7",
         NULL},
        {"Nov 21 16:59:00 ovn1 corosync[86]:   [QUORUM] Members[2]: 1 2", NULL},
        {"Nov 21 16:59:00 ovn1 pacemaker-controld[12]:  notice: Quorum lost", NULL},
        {"2026-11-21T17:59:00.25+01:00 ovn1 ovndb-servers(ovndb)[7]: quorum: no", NULL},
        {"Nov 21 16:59:00.123 ovn1 pacemaker-execd     [111] (f) info: Shutdown complete",
         NULL},
        {"Nov 21 16:59:00.123", ""},
        {LINE("/usr/sbin/fence_x") "login XX", ""},
        {LINE("ovnha-alert") "sent to XX", ""},
        {LINE("crm_resource") "Invoked: crm_resource -v XX", ""},
        {LINE("pacemaker-fenced") "console[509] [ Sent: XX ]",
         LINE("pacemaker-fenced") "(omitted)"},
        {LINE("pacemaker-attrd") "Setting site[ovn1]: XX -> (unset)",
         LINE("pacemaker-attrd") "(omitted)"},
        {LINE("pacemaker-attrd") "Setting master-ovndb[ovn1]: 5 -> 100", NULL},
        {LINE("corosync-qdevice") "Executing check XX",
         LINE("corosync-qdevice") "(omitted)"},
        {CONTROLLER "a message of a future version: XX", CONTROLLER "(omitted)"},
        {CONTROLLER "Transition 3 aborted by s doing modify site=XX",
         CONTROLLER "Transition 3 aborted by (omitted)"},
        {RESULT " (XX is wrong)", RESULT " (omitted)"},
        {CONTROLLER "Node \033[2J state is now lost",
         CONTROLLER "Node ?[2J state is now lost"},
    };

    (void)state;
    expect(ovnha_filter_log_line, cases, G_N_ELEMENTS(cases));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cib),
        cmocka_unit_test(test_corosync),
        cmocka_unit_test(test_own_messages),
        cmocka_unit_test(test_logs),
    };

    return cmocka_run_group_tests_name("report filter", tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* What `ovnha report` removes from texts, logs and the CIB, and what it keeps. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "agent/cib/xml.h"
#include "cli/report/redact.h"

#define LENGTH(rows) (sizeof(rows) / sizeof(rows)[0])

#define NOW    1795280400
#define DIGEST "5f4dcc3b5aa765d61d8327deb882cf99"

#define PAIR(name, value) "<nvpair id='p' name='" name "' value='" value "'/>"
#define PARAMETERS(pairs) "<instance_attributes id='s'>" pairs "</instance_attributes>"

/* Each value that must go contains "XX", and each one that must stay is in `kept`. */
static const char cib[] =
    "<cib><!-- XX --><configuration><crm_config><cluster_property_set id='c'>" PAIR("no-quorum-policy", "demote") "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'>" PARAMETERS(
        PAIR("standby", "off") PAIR(
            "bmc",
            "XX")) "</node></nodes><resources>"
                   "<template id='t' class='ocf' provider='ovnha' type='ovndb-servers'/>"
                   "<primitive id='ovndb' template='t'>" PARAMETERS(PAIR("master_ip", "192.0.2.10") PAIR("ssl_key", "/etc/ovn/key.pem")) "</primitive><primitive id='fence' class='stonith' type='fence_x' description='XX'>" PARAMETERS(
                       PAIR("pcmk_host_list", "node7") PAIR("password", "a&amp;b XX")
                           PAIR("passwd", "pin") PAIR("use_auth", "true") PAIR(
                               "pw",
                               "XX")) "<meta_attributes id='m'>" PAIR("Password",
                                                                      "XX2") "</meta_attributes>"
                                                                             "</primitive><bundle id='b'><podman image='i' options='--cap-add=NET_RAW -e A=XX'/>"
                                                                             "</bundle></resources><alerts><alert id='a' path='/a'>"
                                                                             "<recipient id='r' value='https://example.org/XX'/></alert></alerts></configuration>"
                                                                             "<status><node_state crmd='online' in_ccm='true'><transient_attributes>" PARAMETERS(
                                                                                 PAIR(
                                                                                     "#digests-all",
                                                                                     "fence:fence_x:" DIGEST)
                                                                                     PAIR(
                                                                                         "master-ovndb",
                                                                                         "100")) "</transient_attributes><lrm_rsc_op operation_key='fence_start_0' op-digest='" DIGEST
                                                                                                 "' exit-reason='cannot log in with a&amp;b XX to 192.0.2.7'/></node_state></status></cib>";

static const char *const kept[] = {"demote",        "\"off\"",
                                   "192.0.2.10",    "/etc/ovn/key.pem",
                                   "node7",         "NET_RAW",
                                   "\"100\"",       "in_ccm=\"true\"",
                                   "fence_start_0", "with (removed) to 192.0.2.7",
                                   "name=\"pw\""};

static json_t *secrets;

static void find_secrets(json_t *found, const char *text)
{
    xmlDoc *doc = ovnha_xml_parse(text);

    ovnha_cib_find_secrets(found, doc);
    xmlFreeDoc(doc);
}

static void test_cib(void **state)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    xmlDoc *doc = ovnha_xml_parse(cib);

    (void)state;
    ovnha_redact_cib(out, secrets, doc);
    xmlFreeDoc(doc);
    fclose(out);
    if (strstr(text, "XX") || strstr(text, DIGEST) || strstr(text, "pin")) {
        fail_msg("a secret remains in:\n%s", text);
    }
    for (size_t i = 0; i < LENGTH(kept); i++) {
        if (!strstr(text, kept[i])) {
            fail_msg("no %s in:\n%s", kept[i], text);
        }
    }
    free(text);
}

static void test_text(void **state)
{
    /* NULL: unchanged. */
    static const char *const cases[][2] = {
        {"tried a&b XX twice", "tried (removed) twice"},
        {"curl https://example.org/XX failed", "curl (removed) failed"},
        {"Sending node alert via a to https://a/old", "Sending node alert via (removed)"},
        {"pin is no ping", "(removed) is no ping"},
        {"run --password old --ip a", "run --password (removed)"},
        {"ipmitool -U u -P old", "ipmitool -U u -P (removed)"},
        {"DB_PASSWORD=\"o d\" x", "DB_PASSWORD=(removed)"},
        {"{\"api_key\": \"old\"}", "{\"api_key\": (removed)"},
        {"    key: 0x1234", "    key: (removed)"},
        {"token=12ab", "token=(removed)"},
        {"GET https://u:p@ss@host/a", "GET https://(removed)@host/a"},
        {"was " DIGEST " vs.", "was (removed) vs."},
        {"+  /cib/nvpair[@id='x']:  @value=old",
         "+  /cib/nvpair[@id='x']:  @value=(removed)"},
        {"fence_x[1] error output [ old ]", "fence_x[1] error output [ (removed)"},
        {"nb refused the transaction: x: \"sw0\"",
         "nb refused the transaction (removed)"},
        {"ovsdb-server: syntax \"{\"name\":\"sw0\"}\"",
         "ovsdb-server: syntax \" (removed)"},
        {"ovn-ctl: T|1|northd|WARN|port p1", "ovn-ctl: T|1|northd|WARN| (removed)"},
        {"    token: 3000", NULL},
        {"Token has not been received in 1237 ms", NULL},
        {"upkeep: write-token node1: done", NULL},
        {"@transition-key=3:1:0:6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11, @rc-code=0", NULL},
        {"", NULL},
    };

    (void)state;
    for (size_t i = 0; i < LENGTH(cases); i++) {
        char *text = ovnha_redact_string(secrets, cases[i][0], SIZE_MAX);

        assert_string_equal(text, cases[i][cases[i][1] ? 1 : 0]);
        free(text);
    }
}

static void test_removed_values_appear_nowhere(void **state)
{
    json_t *found = json_array();

    (void)state;
    find_secrets(found,
                 "<cib><node uname='node1' description='rack 7'><instance_attributes>"
                 "<nvpair name='site' value='east'/><nvpair name='plug' value='node1'/>"
                 "<nvpair name='delay' value='10'/><nvpair name='n' value='one&#10;two'/>"
                 "</instance_attributes></node>"
                 "<podman options='--net=host -e A=env1 --env=B=\"env 2\"'/></cib>");
    char *text = ovnha_redact_string(
        found, "node1 10 host least: east, rack 7, two, env1, env 2", SIZE_MAX);

    assert_string_equal(text, "node1 10 host least: (removed), (removed), (removed), "
                              "(removed), (removed)");
    free(text);
    json_decref(found);
}

static void test_json_stays_valid(void **state)
{
    json_t *json = json_pack("{s:[{s:s}],s:i}", "a", "b", "x password=\"old\"", "c", 1);
    json_t *wanted =
        json_pack("{s:[{s:s}],s:i}", "a", "b", "x password=(removed)", "c", 1);

    (void)state;
    ovnha_redact_json(secrets, json);
    assert_true(json_equal(json, wanted));
    json_decref(json);
    json_decref(wanted);
}

#define OVN  "2026-11-21T16:53:53.340Z|00012|"
#define PCMK "Nov 21 16:53:53.340 "

/* As Pacemaker 2.1.5 logs the output of fence_sandbox in tests/field/test-monitoring. */
#define FENCED PCMK "node3 pacemaker-fenced    [115] "

static void test_logs(void **state)
{
    /* NULL: unchanged. */
    static const char *const cases[][2] = {
        {OVN "reconnect|INFO|tcp:192.0.2.1:6643: connected", NULL},
        {OVN "timeval(compaction1)|WARN|Unreasonably long 1200ms poll interval", NULL},
        {OVN "northd|WARN|Duplicate IP set on switch sw0", OVN "northd|WARN|(removed)\n"},
        {OVN "ovn_northd|WARN|bad port p1", OVN "ovn_northd|WARN|(removed)\n"},
        {OVN "jsonrpc|DBG|a: send error: [\"sw0\"]", OVN "jsonrpc|DBG|(removed)\n"},
        {"  \"name\": \"sw0\"", ""},
        {PCMK "ovn1 pacemakerd [1] (main) notice: started", NULL},
        {PCMK "ovn1 ovndb-servers(ovndb)[2] (f) info: quorum: yes", NULL},
        {"Nov 21 16:53:53  IPaddr2(vip)[3]:    INFO: Bringing device eth0 up", NULL},
        {"Nov 21 16:53:53  galera(db)[3]:    INFO: mysql -pold", ""},
        {FENCED "(log_async_result) \twarning: console[509] [ Sent: console-login-4711 ]",
         FENCED "(log_async_result)  warning: console[509] [ (removed)\n"},
        {FENCED "(log_action) \twarning: fence_sandbox[509] stderr: [ Received: x ]",
         FENCED "(log_action)  warning: fence_sandbox[509] stderr: (removed)\n"},
        {PCMK "ovn1 pacemaker-attrd[4]: Setting site[ovn1]: old -> (unset)",
         PCMK "ovn1 pacemaker-attrd[4]: Setting site[ (removed)\n"},
        {PCMK
         "ovn1 pacemaker-attrd     [116] (attrd_cib_callback) info: * Wrote site[ovn1]=old",
         PCMK
         "ovn1 pacemaker-attrd     [116] (attrd_cib_callback) info: * Wrote site[ (removed)\n"},
        {PCMK "ovn1 pacemaker-attrd[4]: * site[ovn1]=old",
         PCMK "ovn1 pacemaker-attrd[4]: * site[ (removed)\n"},
        {PCMK "ovn1 pacemaker-controld[4]: aborted by s doing modify site=old: change",
         PCMK "ovn1 pacemaker-controld[4]: aborted by s doing modify site=(removed)\n"},
        {PCMK "ovn1 pacemaker-attrd[4]: Setting master-ovndb[ovn1]: 5 -> 100", NULL},
        {PCMK "ovn1 pacemakerd[4]: \033[2J", PCMK "ovn1 pacemakerd[4]: ?[2J\n"},
        {PCMK "ovn1 /usr/sbin/fence_x[4]: login u old", ""},
    };

    (void)state;
    for (size_t i = 0; i < LENGTH(cases); i++) {
        char *text = NULL, same[256];
        size_t size;
        FILE *out = open_memstream(&text, &size);

        ovnha_redact_log_line(out, secrets, cases[i][0], NOW);
        fclose(out);
        snprintf(same, sizeof same, "%s\n", cases[i][0]);
        assert_string_equal(text, cases[i][1] ? cases[i][1] : same);
        free(text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cib),
        cmocka_unit_test(test_text),
        cmocka_unit_test(test_removed_values_appear_nowhere),
        cmocka_unit_test(test_json_stays_valid),
        cmocka_unit_test(test_logs),
    };

    secrets = json_array();
    find_secrets(secrets, cib);
    const int n_failed = cmocka_run_group_tests_name("redact", tests, NULL, NULL);

    json_decref(secrets);
    return n_failed;
}

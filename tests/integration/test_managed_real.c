/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the answers of the daemon, the agent and the command to "is the resource
 * managed?".  The daemon reads a CIB, and the others read what crm_mon makes of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/spawn.h>

#include "agent/cib/xml.h"
#include "agent/cluster/crm_mon.h"
#include "agent/cib/managed.h"
#include "cli/view/cluster.h"

#define ONLINE " in_ccm='true' crmd='online' join='member' expected='member'"
#define RUNNING(NODE)                                                                    \
    "<lrm id='" NODE "'><lrm_resources>"                                                 \
    "<lrm_resource id='ovndb' class='ocf' provider='ovnha' type='ovndb-servers'>"        \
    "<lrm_rsc_op id='ovndb_last_0' operation='start' call-id='1' rc-code='0'"            \
    " op-status='0' interval='0'/></lrm_resource></lrm_resources></lrm>"

/* The resource runs on n1 and n2, and is stopped on n3.  Each %s is an enum place. */
static const char cib_format[] =
    "<cib validate-with='pacemaker-3.8' epoch='1' num_updates='0' admin_epoch='0'"
    " have-quorum='1' dc-uuid='1'><configuration>"
    "<crm_config><cluster_property_set id='options'>%s"
    "<nvpair id='fencing' name='stonith-enabled' value='false'/>"
    "</cluster_property_set></crm_config><nodes>"
    "<node id='1' uname='n1'><instance_attributes id='a1'>%s</instance_attributes></node>"
    "<node id='2' uname='n2'/>"
    "<node id='3' uname='n3'><instance_attributes id='a3'>%s</instance_attributes></node>"
    "</nodes><resources><clone id='ovndb-clone'>"
    "<meta_attributes id='clone'>%s<nvpair id='p' name='promotable' value='true'/>"
    "</meta_attributes>"
    "<primitive id='ovndb' class='ocf' provider='ovnha' type='ovndb-servers'>"
    "<meta_attributes id='primitive'>%s</meta_attributes></primitive></clone>"
    "<primitive id='other' class='ocf' provider='pacemaker' type='Dummy'>"
    "<meta_attributes id='other-meta'>%s</meta_attributes></primitive>"
    "</resources><constraints/>"
    "<rsc_defaults><meta_attributes id='defaults'>%s</meta_attributes></rsc_defaults>"
    "</configuration><status>"
    "<node_state id='1' uname='n1'" ONLINE "><transient_attributes id='1'>"
    "<instance_attributes id='t1'>%s</instance_attributes></transient_attributes>"
    "%s</node_state>"
    "<node_state id='2' uname='n2'" ONLINE ">%s</node_state>"
    "<node_state id='3' uname='n3'" ONLINE "/></status></cib>";

enum place { CLUSTER, N1, N3, CLONE, PRIMITIVE, OTHER, DEFAULTS, N1_TRANSIENT, N_PLACES };

#define N_NODES 3

/* The answers have one letter for each node: 'm' for managed, 'u' for unmanaged. */
static const struct test_case {
    struct {
        enum place place;
        const char *name, *value;
    } settings[2];
    const char *daemon, *agent, *command;
} cases[] = {
    {{{0}}, "mmm", "mmm", "mmm"},
    {{{CLUSTER, "maintenance-mode", "true"}}, "uuu", "uuu", "uuu"},
    {{{CLUSTER, "maintenance-mode", "Yes"}}, "uuu", "uuu", "uuu"},
    {{{CLUSTER, "maintenance-mode", "off"}}, "mmm", "mmm", "mmm"},
    {{{N1, "maintenance", "true"}}, "umm", "umm", "umm"},
    {{{N3, "maintenance", "true"}}, "mmu", "mmu", "mmu"},
    {{{N1, "standby", "true"}}, "mmm", "mmm", "mmm"},
    {{{N1_TRANSIENT, "maintenance", "true"}}, "umm", "umm", "umm"},
    {{{N1, "maintenance", "true"}, {N1_TRANSIENT, "maintenance", "false"}},
     "mmm",
     "mmm",
     "mmm"},
    {{{CLONE, "is-managed", "false"}}, "uuu", "uuu", "uuu"},
    {{{CLONE, "maintenance", "true"}}, "uuu", "uuu", "uuu"},
    {{{OTHER, "is-managed", "false"}}, "mmm", "mmm", "mmm"},
    {{{DEFAULTS, "is-managed", "false"}}, "uuu", "uuu", "uuu"},
    {{{DEFAULTS, "maintenance", "true"}}, "uuu", "uuu", "uuu"},
    {{{DEFAULTS, "is-managed", "false"}, {CLONE, "is-managed", "true"}},
     "mmm",
     "mmm",
     "mmm"},

    /* The agent ignores a setting on the primitive where no instance runs. */
    {{{PRIMITIVE, "is-managed", "false"}}, "uuu", "uum", "uuu"},
    {{{PRIMITIVE, "maintenance", "true"}}, "uuu", "uum", "uuu"},

    /* The status shows the clone as unmanaged, although its instances are managed. */
    {{{CLONE, "is-managed", "false"}, {PRIMITIVE, "is-managed", "true"}},
     "mmm",
     "uuu",
     "uuu"},
    {{{DEFAULTS, "is-managed", "false"}, {PRIMITIVE, "is-managed", "true"}},
     "mmm",
     "uuu",
     "uuu"},
};

static char *make_cib(const struct test_case *test)
{
    char pair[N_PLACES][128] = {""}, *cib;

    for (size_t i = 0; i < 2 && test->settings[i].name; i++) {
        snprintf(pair[test->settings[i].place], sizeof pair[0],
                 "<nvpair id='setting-%zu' name='%s' value='%s'/>", i,
                 test->settings[i].name, test->settings[i].value);
    }
    assert_true(asprintf(&cib, cib_format, pair[CLUSTER], pair[N1], pair[N3], pair[CLONE],
                         pair[PRIMITIVE], pair[OTHER], pair[DEFAULTS], pair[N1_TRANSIENT],
                         RUNNING("1"), RUNNING("2")) > 0);
    return cib;
}

/* Returns NULL if Pacemaker is not installed. */
static char *run_crm_mon(const char *cib)
{
    static const char *const argv[] = {"crm_mon", "--one-shot", "--inactive",
                                       "--output-as=xml", NULL};
    char variable[] = "CIB_file=/tmp/ovnha-managed-XXXXXX", *status;
    char *path = variable + strlen("CIB_file=");
    const char *const environment[] = {variable, NULL};
    const struct ovnha_spawn spawn = {.argv = argv, .env_add = environment};
    const int fd = mkstemp(path);
    struct ovnha_err err;

    assert_true(fd >= 0 && dprintf(fd, "%s", cib) > 0);
    close(fd);
    const enum ovnha_result result = ovnha_spawn_capture(
        &spawn, &status, 1 << 20, ovnha_deadline_after(ovnha_now(), 60000), &err);

    unlink(path);
    if (result != OVNHA_OK && result != OVNHA_ERR_MISSING) {
        fail_msg("%s", err.text);
    }
    return status;
}

static char letter(bool managed)
{
    return managed ? 'm' : 'u';
}

/* Returns true if all answers are as expected. */
static bool check(const struct test_case *test, const char *cib, const char *status)
{
    static const char *const nodes[N_NODES] = {"n1", "n2", "n3"};
    char of_daemon[N_NODES + 1] = "", of_agent[N_NODES + 1] = "";
    char of_command[N_NODES + 1] = "";
    xmlDoc *doc = ovnha_xml_parse(cib);
    struct ovnha_cli_cluster view;
    struct ovnha_config config;

    ovnha_config_open(&config, xmlDocGetRootElement(doc), time(NULL));
    assert_int_equal(ovnha_cli_cluster_parse(status, cib, "ovndb", &view, NULL),
                     OVNHA_OK);
    assert_int_equal(view.db->n_on, 2);
    for (size_t i = 0; i < N_NODES; i++) {
        struct ovnha_cluster_facts facts;

        assert_int_equal(ovnha_crm_mon_parse(status, "ovndb", nodes[i], &facts, NULL),
                         OVNHA_OK);
        of_daemon[i] = letter(ovnha_managed_in_cib(&config, "ovndb", nodes[i]));
        of_agent[i] = letter(facts.managed == OVNHA_YES);
        of_command[i] = letter(ovnha_cli_cluster_node(&view, nodes[i])->managed);
    }
    ovnha_cli_cluster_free(&view);
    /* Given only the CIB, the command agrees with the daemon of n2, which has no settings
     * of its own. */
    assert_int_equal(
        ovnha_cli_cluster_parse("<pacemaker-result/>", cib, "ovndb", &view, NULL),
        OVNHA_OK);
    assert_int_equal(letter(view.db->managed), test->daemon[1]);
    ovnha_cli_cluster_free(&view);
    ovnha_config_close(&config);
    xmlFreeDoc(doc);
    const bool ok = strcmp(of_daemon, test->daemon) == 0 &&
                    strcmp(of_agent, test->agent) == 0 &&
                    strcmp(of_command, test->command) == 0;

    if (!ok) {
        print_message("# case %td: daemon %s, agent %s, command %s\n", test - cases,
                      of_daemon, of_agent, of_command);
    }
    return ok;
}

static void test_cases(void **state)
{
    size_t failures = 0;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char *cib = make_cib(&cases[i]), *status = run_crm_mon(cib);
        const bool is_installed = status != NULL;

        failures += is_installed && !check(&cases[i], cib, status);
        free(status);
        free(cib);
        if (!is_installed) {
            print_message("# left out: Pacemaker is not installed\n");
            skip();
        }
    }
    assert_int_equal(failures, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_cases)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

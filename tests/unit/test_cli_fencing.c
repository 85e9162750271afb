/* SPDX-License-Identifier: Apache-2.0 */
/* Findings mention fencing, and its failures, only while they are in effect. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/view/judge.h"
#include "tests/unit/pacemaker_data.h"

/* Replaces each `from` in the output of crm_mon with `to`, which is as long. */
static void expect(const char *state, const char *from, const char *to, const char *text)
{
    static struct ovnha_findings findings;
    char *mon = pacemaker_text(state, "crm_mon"),
         *cib = pacemaker_text("unfenced", "cib");
    struct ovnha_cli_cluster cluster;

    for (char *at = mon; from && (at = strstr(at, from));) {
        at = mempcpy(at, to, strlen(from));
    }
    memset(&findings, 0, sizeof findings);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, NULL), OVNHA_OK);
    assert_true(ovnha_find_absence(&findings, OVNHA_WARNING, &cluster,
                                   ovnha_cli_cluster_node(&cluster, "node3")));
    assert_string_equal(findings.finding[0].text, text);
    ovnha_cli_cluster_free(&cluster);
    free(mon);
    free(cib);
}

static void test_failures_are_counted(void **state)
{
    (void)state;
    expect("unfenced", NULL, NULL,
           "node3 is unreachable, and fencing has failed 7 times");
    expect("unfenced-3.0", NULL, NULL,
           "node3 is unreachable, and fencing has failed 10 times");
}

static void test_other_failures_are_not(void **state)
{
    const char *waits = "node3 is unreachable and is being fenced";

    (void)state;
    expect("unfenced", "completed=\"2027", "completed=\"2026", waits);
    expect("unfenced-3.0", "completed=\"2027", "completed=\"2026", waits);
    expect("unfenced", "target=\"node3", "target=\"node1", waits);
    expect("unfenced", "pacemaker-controld.", "stonith_admin.12345", waits);
    expect("unfenced", "failed\" delegate=\"node2\" completed=\"2027-01-01 03:50:47",
           "success\" delegate=\"node\" completed=\"2027-01-01 03:50:47", waits);
}

/* The next step for an active node that has left the cluster during its maintenance. */
static void expect_advice(bool has_fencing, const char *text)
{
    static struct ovnha_findings findings;
    const struct ovnha_cli_node node = {
        .name = "node3", .maintenance = true, .role = OVNHA_CLI_PROMOTED};
    char *mon = pacemaker_text("unfenced", "crm_mon"),
         *cib = pacemaker_text("unfenced", "cib");
    char *property = strstr(cib, "\"stonith-enabled\" value=\"true\"");
    struct ovnha_cli_cluster cluster;

    assert_non_null(property);
    if (!has_fencing) {
        (void)mempcpy(strstr(property, "true"), "off\" ", strlen("true\""));
    }
    memset(&findings, 0, sizeof findings);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, NULL), OVNHA_OK);
    assert_true(ovnha_find_absence(&findings, OVNHA_WARNING, &cluster, &node));
    assert_string_equal(ovnha_finding_next(&findings.finding[0]).text, text);
    ovnha_cli_cluster_free(&cluster);
    free(mon);
    free(cib);
}

static void test_loss_is_named_only_with_fencing(void **state)
{
    (void)state;
    expect_advice(false, "before you end its maintenance: pcs cluster start node3");
    expect_advice(true, "fencing could lose its last writes, so before you end its "
                        "maintenance: pcs cluster start node3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_failures_are_counted),
        cmocka_unit_test(test_other_failures_are_not),
        cmocka_unit_test(test_loss_is_named_only_with_fencing),
    };

    return cmocka_run_group_tests_name("cli_fencing", tests, NULL, NULL);
}

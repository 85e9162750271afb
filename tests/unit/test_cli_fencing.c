/* SPDX-License-Identifier: Apache-2.0 */
/* Failed fencing is reported only while it is in effect. */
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_failures_are_counted),
        cmocka_unit_test(test_other_failures_are_not),
    };

    return cmocka_run_group_tests_name("cli_fencing", tests, NULL, NULL);
}

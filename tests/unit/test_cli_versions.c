/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the nodes run different Pacemaker versions. */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/pacemaker_data.h"

#define OLD        "feature_set='3.16.1'"
#define NEW        "feature_set='3.20.0'"
#define UNRECORDED "feature_set='&lt;3.15.1'"
#define OFFLINE    ""

/* The result for three nodes that crm_mon reports as mixed. */
static bool is_mixed(const char *first, const char *second, const char *third)
{
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err = {""};
    char mon[1024], *cib = pacemaker_text("plain", "cib");

    snprintf(mon, sizeof mon,
             "<pacemaker-result><summary><current_dc mixed_version='true'/></summary>"
             "<nodes><node name='node1' %s/><node name='node2' %s/>"
             "<node name='node3' %s/></nodes></pacemaker-result>",
             first, second, third);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, &err), OVNHA_OK);
    const bool mixed = cluster.mixed_version;

    ovnha_cli_cluster_free(&cluster);
    free(cib);
    return mixed;
}

static void test_unknown_version_is_not_different(void **state)
{
    (void)state;
    assert_false(is_mixed(UNRECORDED, OLD, OLD));
    assert_false(is_mixed(OLD, OFFLINE, UNRECORDED));
}

static void test_known_versions_differ(void **state)
{
    (void)state;
    assert_true(is_mixed(NEW, OLD, OLD));
    assert_true(is_mixed(OLD, UNRECORDED, NEW));
    assert_true(is_mixed(OFFLINE, OLD, NEW));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_unknown_version_is_not_different),
        cmocka_unit_test(test_known_versions_differ),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Which cgroups are Pacemaker's. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/scope.h"

static void test_pacemakers_units(void **state)
{
    char unit[OVNHA_SCOPE_UNIT_SIZE];

    (void)state;
    assert_true(ovnha_scope_parse_cgroup("0::/system.slice/pacemaker.service\n", unit));
    assert_string_equal(unit, "pacemaker.service");
    assert_true(ovnha_scope_parse_cgroup(
        "1:name=systemd:/system.slice/pacemaker_remote.service", unit));
    assert_string_equal(unit, "pacemaker_remote.service");
}

static void test_other_cgroups(void **state)
{
    static const char *const lines[] = {
        "",
        "0::/\n",
        "0::/system.slice/ovnha-ovndb-12-34.scope\n",
        "0::/system.slice/pacemaker.service.scope\n",
        "0::/system.slice/pacemaker.service/container\n",
        "0::/system.slice/ssh.service\n",
        "4:memory:/system.slice/pacemaker.service\n",
    };
    char unit[OVNHA_SCOPE_UNIT_SIZE];

    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        if (ovnha_scope_parse_cgroup(lines[i], unit)) {
            fail_msg("taken for Pacemaker's: %s", lines[i]);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_pacemakers_units),
        cmocka_unit_test(test_other_cgroups),
    };

    return cmocka_run_group_tests_name("scope", tests, NULL, NULL);
}

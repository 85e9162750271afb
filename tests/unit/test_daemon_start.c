/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/daemon_start.h"

#define EXPECT(RESULT, ACTION, ...)                                                      \
    assert_int_equal(ovnha_no_cluster_decide(&(struct ovnha_no_cluster_facts){           \
                         .action = OVNHA_##ACTION, __VA_ARGS__}),                        \
                     OVNHA_NO_CLUSTER_##RESULT)

static void only_a_start_without_state_or_proxy_runs_unguarded(void **state)
{
    (void)state;
    EXPECT(RUN_UNGUARDED, START, .lacks_state = true);
    EXPECT(FAIL, START, .lacks_state = false);
    EXPECT(FAIL, START, .lacks_state = true, .is_proxied = true);
    EXPECT(FAIL, MONITOR, .lacks_state = true);
    EXPECT(FAIL, PROMOTE, .lacks_state = true);
}

static void synchronous_mode_never_runs_unguarded(void **state)
{
    (void)state;
    EXPECT(REJECT_SYNCHRONOUS, START, .synchronous = true, .lacks_state = true);
    EXPECT(REJECT_SYNCHRONOUS, MONITOR, .synchronous = true);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_start_without_state_or_proxy_runs_unguarded),
        cmocka_unit_test(synchronous_mode_never_runs_unguarded),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

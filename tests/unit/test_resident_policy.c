/* SPDX-License-Identifier: Apache-2.0 */
/* Tests whether the daemon takes the resource for managed when time passes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

#include "fake_cluster.h"

static bool pacemaker_runs, unmanaged_in_cib, unmanaged_in_file;
static uint64_t version;

static enum ovnha_result get_property(const struct ovnha_provider *p, const char *name,
                                      char *value, size_t size, struct ovnha_err *err)
{
    (void)p;
    (void)name;
    (void)size;
    value[0] = '\0';
    return pacemaker_runs ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no CIB");
}

static enum ovnha_result is_managed(const struct ovnha_provider *p, const char *node,
                                    bool *managed, struct ovnha_err *err)
{
    (void)p;
    (void)node;
    if (!pacemaker_runs) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no CIB");
    }
    *managed = !unmanaged_in_cib;
    return OVNHA_OK;
}

static uint64_t saved_version(const struct ovnha_provider *p)
{
    (void)p;
    return version;
}

static bool saved_is_unmanaged(const struct ovnha_provider *p, const char *node)
{
    (void)p;
    (void)node;
    return unmanaged_in_file;
}

static bool is_unmanaged(struct resident *r)
{
    r->viewer->retry_ms = 0;
    ovnha_view_start(r);
    return ovnha_view_is_unmanaged(r);
}

/* The daemon reads the CIB once, and then Pacemaker stops. */
static struct resident *stop_pacemaker(void **state, bool in_cib, bool in_file)
{
    struct resident *r = *state = new_resident("a");
    static const struct ovnha_invocation invocation;

    r->core->context.invocation = &invocation;
    r->viewer->sent_at = 0;
    fake_provider = (struct ovnha_provider_class){FAKE_CLUSTER_CIB};
    fake_provider.get_property = get_property;
    fake_provider.is_managed = is_managed;
    fake_provider.saved_version = saved_version;
    fake_provider.saved_is_unmanaged = saved_is_unmanaged;
    pacemaker_runs = true;
    unmanaged_in_cib = in_cib;
    unmanaged_in_file = in_file;
    version = 1;
    assert_int_equal(is_unmanaged(r), in_cib);
    pacemaker_runs = false;
    assert_int_equal(is_unmanaged(r), in_cib);
    return r;
}

static void test_a_window_ends_without_a_change_of_the_file(void **state)
{
    struct resident *r = stop_pacemaker(state, true, true);

    unmanaged_in_file = false;
    assert_false(is_unmanaged(r));
}

static void test_a_window_that_was_set_last_ends_too(void **state)
{
    struct resident *r = stop_pacemaker(state, false, false);

    version++;
    unmanaged_in_file = true;
    assert_true(is_unmanaged(r));
    unmanaged_in_file = false;
    assert_false(is_unmanaged(r));
}

static void test_the_file_does_not_end_transient_maintenance(void **state)
{
    struct resident *r = stop_pacemaker(state, true, false);

    version++;
    assert_true(is_unmanaged(r));
}

static void test_an_outdated_file_is_ignored(void **state)
{
    assert_false(is_unmanaged(stop_pacemaker(state, false, true)));
}

static void test_a_replica_sees_the_end_of_a_window(void **state)
{
    struct resident *r = stop_pacemaker(state, true, true);

    pacemaker_runs = true;
    unmanaged_in_cib = false;
    assert_false(is_unmanaged(r));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(test_a_window_ends_without_a_change_of_the_file,
                                  free_resident),
        cmocka_unit_test_teardown(test_a_window_that_was_set_last_ends_too,
                                  free_resident),
        cmocka_unit_test_teardown(test_the_file_does_not_end_transient_maintenance,
                                  free_resident),
        cmocka_unit_test_teardown(test_an_outdated_file_is_ignored, free_resident),
        cmocka_unit_test_teardown(test_a_replica_sees_the_end_of_a_window, free_resident),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

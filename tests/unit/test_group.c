/* SPDX-License-Identifier: Apache-2.0 */
/* Which corosync group the helpers of a resource join. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <corosync/cpg.h>

#include "agent/cluster/group.h"

/* In the place of libcpg. */
static struct cpg_name joined;

cs_error_t cpg_initialize(cpg_handle_t *cpg, cpg_callbacks_t *callbacks)
{
    (void)callbacks;
    *cpg = 1;
    return CS_OK;
}

cs_error_t cpg_context_set(cpg_handle_t cpg, void *context)
{
    (void)cpg;
    (void)context;
    return CS_OK;
}

cs_error_t cpg_local_get(cpg_handle_t cpg, unsigned *nodeid)
{
    (void)cpg;
    *nodeid = 1;
    return CS_OK;
}

cs_error_t cpg_fd_get(cpg_handle_t cpg, int *fd)
{
    (void)cpg;
    *fd = 3;
    return CS_OK;
}

cs_error_t cpg_join(cpg_handle_t cpg, const struct cpg_name *name)
{
    (void)cpg;
    joined = *name;
    return CS_OK;
}

cs_error_t cpg_leave(cpg_handle_t cpg, const struct cpg_name *name)
{
    (void)cpg;
    assert_memory_equal(name, &joined, sizeof joined);
    return CS_OK;
}

cs_error_t cpg_finalize(cpg_handle_t cpg)
{
    (void)cpg;
    return CS_OK;
}

static void join_and_leave(const char *resource)
{
    static const struct ovnha_group_callbacks callbacks;
    struct ovnha_group *group;
    struct ovnha_err err = {""};

    assert_int_equal(ovnha_group_join(resource, &callbacks, NULL, &group, &err),
                     OVNHA_OK);
    assert_int_equal(group->self, 1);
    assert_int_equal(group->fd, 3);
    ovnha_group_leave(group);
}

static void test_a_group_is_called_after_the_resource(void **state)
{
    (void)state;
    join_and_leave("ovndb");
    assert_int_equal(joined.length, strlen("ovnha/ovndb"));
    assert_memory_equal(joined.value, "ovnha/ovndb", joined.length);
}

/* Corosync has room for 128 characters, Pacemaker for any number. */
static void test_a_long_name_is_cut(void **state)
{
    char resource[201] = "";

    (void)state;
    memset(resource, 'r', sizeof resource - 1);
    join_and_leave(resource);
    assert_int_equal(joined.length, CPG_MAX_NAME_LENGTH - 1);
    assert_memory_equal(joined.value, "ovnha/rrr", strlen("ovnha/rrr"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_group_is_called_after_the_resource),
        cmocka_unit_test(test_a_long_name_is_cut),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Tests when the daemon considers a disk failed. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

static struct resident *r;
static ovnha_msec now;
static int allowance_ms;

MOCK(ovnha_msec, ovnha_now, void)
{
    return now;
}

MOCK(int, ovnha_storage_flush_allowance_ms, const struct resident *resident)
{
    (void)resident;
    return allowance_ms;
}

/* A replica that has just completed a flush. */
static int set_up(void **state)
{
    r = *state = new_resident("a");
    r->instance->facts.memory.role = OVNHA_ROLE_BACKUP;
    r->storage->files.synced[0].proven_at = now = 1000;
    allowance_ms = 0;
    return 0;
}

static bool is_writable_after(int ms)
{
    now += ms;
    ovnha_storage_assess_disks(r);
    return !*ovnha_storage_write_trouble(r, 0);
}

static bool votes_after(int errnum)
{
    r->storage->files.synced[0].state_errnum = errnum;
    ovnha_storage_assess_disks(r);
    return ovnha_resident_can_vote(r);
}

static void a_hung_flush_makes_only_a_replica_unwritable(void **state)
{
    (void)state;
    assert_true(is_writable_after(20000));
    assert_false(is_writable_after(20000));
    begin_serving(r);
    assert_true(is_writable_after(0));
}

static void a_slow_disk_gets_more_time(void **state)
{
    (void)state;
    allowance_ms = 5000;
    assert_true(is_writable_after(40000));
    assert_false(is_writable_after(40000));
}

static void a_node_votes_with_a_full_disk_but_not_with_a_failed_one(void **state)
{
    (void)state;
    assert_true(votes_after(ENOSPC));
    assert_false(votes_after(EIO));
    assert_true(votes_after(0));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, free_resident)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_hung_flush_makes_only_a_replica_unwritable),
        TEST(a_slow_disk_gets_more_time),
        TEST(a_node_votes_with_a_full_disk_but_not_with_a_failed_one),
    };

    return cmocka_run_group_tests_name("resident disks", tests, NULL, NULL);
}

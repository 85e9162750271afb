/* SPDX-License-Identifier: Apache-2.0 */
/* Two of three hosts exclude the third while Corosync delivers nothing. */
#include "stories.h"

#include "witness.h"

#define PAUSE_MS 1000

static struct host *active, *healthy, *failed;

static void start_site(void)
{
    struct host *others[2];

    end_hosts();
    begin(3, 1);
    write_every_ms = 100;
    active = start(others);
    healthy = others[0];
    failed = others[1];
    pass(3000);
}

/* The CIB takes no write without Corosync. */
static void interrupt(struct host *host, int ms)
{
    interrupt_cable(host, ms);
    active->view.swap_ms = ms;
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

static void clients_wait_a_second_however_long_corosync_is_silent(void **)
{
    start_site();
    must_serve = active;
    interrupt(failed, 90000);
    pass(100);
    assert_true(acknowledges_within(PAUSE_MS));
    assert_false(is_in_sync(active, failed));
    assert_false(is_in_sync(healthy, failed));
    assert_true(is_in_sync(failed, failed));
    while (corosync_silence_ms() > 0) {
        active->view.swap_ms = corosync_silence_ms();
        assert_true(acknowledges_within(PAUSE_MS));
        assert_true(is_in_sync(active, healthy));
    }
    restore_view(active);
    assert_all_is_well();
}

static void clients_wait_for_the_disk_of_the_healthy_replica(void **)
{
    start_site();
    healthy->write_ms = 2000;
    interrupt(failed, 8000);
    pass(100);
    assert_false(acknowledges_within(2000));
    assert_true(acknowledges_within(2 * PAUSE_MS));
    assert_false(is_in_sync(healthy, failed));
}

static void a_replica_that_is_briefly_slow_stays_in_sync(void **)
{
    start_site();
    const uint64_t revision = active->helper->sync->record.revision;

    for (int i = 0; i < 10; i++) {
        interrupt(i % 2 ? healthy : failed, 600);
        pass(3000);
    }
    assert_int_equal(active->helper->sync->record.revision, revision);
}

/* Its voters store each revision, although no report says so. */
static void the_active_node_serves_while_a_replica_leaves_and_joins(void **)
{
    start_site();
    must_serve = active;
    interrupt(failed, 25000);
    for (int i = 0; i < 2; i++) {
        pass(2900);
        assert_false(is_in_sync(active, failed));
        failed->is_stuck = false;
        pass(2200);
        assert_true(is_in_sync(active, failed));
        failed->is_stuck = true;
    }
    pass(14000);
    assert_true(acknowledges_within(PAUSE_MS / 2));
}

static void the_last_replica_is_not_excluded_without_corosync(void **)
{
    start_site();
    interrupt(failed, 30000);
    pass(2L * PAUSE_MS);
    failed->is_stuck = false;
    healthy->is_stuck = true;
    for (int i = 0; i < 20; i++) {
        pass(1000);
        assert_true(is_in_sync(active, healthy) || is_in_sync(active, failed));
    }
}

static void an_earlier_version_waits_for_corosync(void **)
{
    for (int is_active = 0; is_active < 2; is_active++) {
        start_site();
        (is_active ? active : healthy)->lacks_announcements = true;
        pass(1000);
        interrupt(failed, 6000);
        pass(100);
        assert_false(acknowledges_within(5000));
        assert_true(acknowledges_within(2 * PAUSE_MS));
        restore_view(active);
        assert_all_is_well();
    }
}

/* The messages that wait for Corosync are lost with their hosts.  promises.c checks that
 * no acknowledged write is. */
static void cut_power(unsigned victims, int after_ms)
{
    start_site();
    struct host *const all[] = {active, healthy, failed};

    healthy->write_ms = 100;
    interrupt(failed, 4000);
    pass(after_ms);
    for (unsigned i = 0; i < 3; i++) {
        if (victims >> i & 1U) {
            lose_power(all[i]);
        }
    }
    healthy->write_ms = 0;
    restore_view(active);
    pass(20000);
    for (unsigned i = 3; i-- > 0;) {
        if (!all[i]->is_on) {
            power_on(all[i]);
            pass(10000);
        }
    }
    assert_all_is_well();
}

static void power_cuts_in_the_middle_lose_no_write(void **)
{
    static const unsigned victims[] = {1, 7};

    for (size_t i = 0; i < sizeof victims / sizeof victims[0]; i++) {
        for (int ms = 800; ms <= 1100; ms += 150) {
            cut_power(victims[i], ms);
        }
    }
}

static const struct CMUnitTest stories[] = {
    STORY(clients_wait_a_second_however_long_corosync_is_silent),
    STORY(clients_wait_for_the_disk_of_the_healthy_replica),
    STORY(a_replica_that_is_briefly_slow_stays_in_sync),
    STORY(the_active_node_serves_while_a_replica_leaves_and_joins),
    STORY(the_last_replica_is_not_excluded_without_corosync),
    STORY(an_earlier_version_waits_for_corosync),
    STORY(power_cuts_in_the_middle_lose_no_write),
};

const struct stories exclusion_stories = {stories, sizeof stories / sizeof stories[0]};

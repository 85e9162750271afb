/* SPDX-License-Identifier: Apache-2.0 */
/* ovn-northd dies or hangs.  That it works where clients are served, and
 * waits elsewhere, is looked at in every story (northd.c). */
#include "stories.h"

#include <stdlib.h>

static void a_dead_northd_is_started_again_at_once(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    put_off_monitors();
    end_northd(active);
    end_northd(others[0]);
    pass(500);
    assert_northd_is_right(active);
    assert_northd_is_right(others[0]);
}

static void also_with_a_dead_server(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    put_off_monitors();
    kill_server(active, 0);
    for (int i = 0; i < 4; i++) {
        end_northd(active);
        pass(1000);
        assert_northd_is_right(active);
    }
}

/* With `ovn-appctl resume` on a replica, and `pause` on the active. */
static void what_somebody_does_to_it_is_put_right(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    put_off_monitors();
    active->world.northd = OVNHA_NORTHD_PAUSED;
    others[0]->world.northd = OVNHA_NORTHD_STANDBY;
    pass(7000); /* until the next request, and two more replies */
    assert_northd_is_right(active);
    assert_northd_is_right(others[0]);
}

static void one_that_hangs_is_started_anew(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_northd(active, false, SETTLE_MS);
    silence_northd(others[0], false, SETTLE_MS);
    pass(14000);
    assert_northd_is_right(active);
    assert_northd_is_right(others[0]);
}

/* For a minute it computes, and hears nothing. */
static void one_that_is_busy_is_left_alone(void **state)
{
    struct host *others[2], *active = start(others);
    const pid_t pid = active->northd.pid;

    (void)state;
    silence_northd(active, true, SETTLE_MS);
    pass(SETTLE_MS);
    assert_int_equal(active->northd.pid, pid);
    assert_northd_is_right(active);
}

static void await_standby(const struct host *host)
{
    for (int ms = 0; host->helper->instance->northd.status != OVNHA_NORTHD_STANDBY;
         ms += 100) {
        assert_true(ms < SETTLE_MS);
        pass(100);
    }
}

static void assert_status_shows(struct host *host, const char *expected)
{
    json_t *status = ask_helper(host, "ovnha/status", "");
    json_t *node = json_object_get(json_object_get(status, "nodes"), host->name);
    json_t *shown = json_object_get(json_object_get(node, "northd"), "status");

    assert_string_equal(json_string_value(shown), expected);
    json_decref(status);
}

/* After a promotion, it may reply once more before it gets its lock and computes. */
static void also_if_it_last_reported_standby(void **state)
{
    struct host *others[2], *active = start(others);
    const pid_t pid = active->northd.pid;

    (void)state;
    put_off_monitors();
    active->world.northd = OVNHA_NORTHD_STANDBY;
    await_standby(active);
    assert_status_shows(active, "unknown");
    active->world.northd = OVNHA_NORTHD_ACTIVE;
    silence_northd(active, true, 2 * SETTLE_MS);
    pass(SETTLE_MS);
    assert_status_shows(active, "unknown");
    pass(SETTLE_MS);
    assert_int_equal(active->northd.pid, pid);
}

/* The first monitor follows a promotion at once, and can get that reply itself. */
static void also_if_a_monitor_finds_it_on_standby(void **state)
{
    struct host *others[2], *active = start(others);
    const pid_t pid = active->northd.pid;

    (void)state;
    active->world.northd = OVNHA_NORTHD_STANDBY;
    await_standby(active);
    active->managed.monitor_at = ovnha_now();
    pass(1000);
    assert_true(active->managed.monitor_at > ovnha_now());
    assert_int_equal(active->northd.pid, pid);
}

/* A cold replica has no ovn-northd whose reply could end the earlier wait. */
static void a_demotion_ends_the_wait_for_the_lock(void **state)
{
    struct host *others[2];

    (void)state;
    setenv("OCF_RESKEY_northd_standby", "cold", 1);
    struct host *active = start(others);

    for (int ms = 0; !ovnha_instance_northd_lacks_lock(active->helper); ms += 10) {
        assert_true(ms < SETTLE_MS);
        if (active->world.northd == OVNHA_NORTHD_ACTIVE) {
            active->world.northd = OVNHA_NORTHD_STANDBY;
        }
        pass(10);
    }
    assert_status_shows(active, "standby");
    active->managed.is_banned = true;
    pass(5000);
    assert_ptr_not_equal(the_active(), active);
    assert_false(ovnha_instance_northd_lacks_lock(active->helper));
}

/* The daemon does not judge it while a server is silent. */
static void also_beside_a_busy_server(void **state)
{
    struct host *others[2], *active = start(others);
    const pid_t pid = active->northd.pid;

    (void)state;
    silence_northd(active, true, SETTLE_MS);
    for (int i = 0; i < 15; i++) {
        silence_server(active, 1, true, 3000);
        pass(3100);
    }
    pass(SETTLE_MS);
    assert_int_equal(active->northd.pid, pid);
}

/* Nor does anything wait for it. */
static void meanwhile_a_dead_server_is_started_again(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_northd(active, true, SETTLE_MS);
    pass(15000);
    const pid_t pid = active->northd.pid;

    kill_server(active, 0);
    assert_serves_again(active);
    pass(5000);
    assert_int_equal(active->northd.pid, pid);
}

static bool is_prepared(struct host *asked, const struct host *target)
{
    json_t *reply = ask_helper(asked, "ovnha/prepare", target->name);
    const bool is_ready = json_is_true(json_object_get(reply, "ready"));

    json_decref(reply);
    return is_ready;
}

static void a_switchover_starts_it_on_a_cold_target_first(void **state)
{
    struct host *others[2];

    (void)state;
    setenv("OCF_RESKEY_northd_standby", "cold", 1);
    struct host *active = start(others);

    assert_false(is_prepared(active, others[0]));
    pass(5000);
    assert_true(is_prepared(active, others[0]));
    pass(30000); /* monitors leave it running */
    assert_int_equal(others[0]->world.northd, OVNHA_NORTHD_PAUSED);
    assert_int_equal(others[1]->world.northd, OVNHA_NORTHD_ABSENT);
    pass(180000); /* the switchover was abandoned */
    assert_int_equal(others[0]->world.northd, OVNHA_NORTHD_ABSENT);
}

/* Clients wait for the databases, and those not for an ovn-northd that takes its time. */
static void a_promotion_does_not_wait_for_it(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->has_slow_northd = others[1]->has_slow_northd = true;
    pass(1000);
    end_northd(others[0]);
    end_northd(others[1]);
    pass(100);
    power_off(active);
    pass(2000);
    assert_true(somebody_serves());
}

/* The OCF program ends all of them by itself. */
static void nor_does_a_stop(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    others[0]->has_slow_northd = true;
    end_northd(others[0]);
    pass(100);
    others[0]->managed.is_standby = true;
    pass(1000);
    assert_int_equal(others[0]->managed.role, ROLE_STOPPED);
    assert_int_equal(others[0]->world.northd, OVNHA_NORTHD_ABSENT);
}

static void one_that_keeps_dying_is_not_started_all_the_time(void **state)
{
    struct host *others[2], *active = start(others);
    int n = 0;

    (void)state;
    for (int i = 0; i < 600; i++) {
        if (active->northd.pid) {
            end_northd(active);
            n++;
        }
        pass(100);
    }
    assert_in_range(n, 5, 15);
    pass(SETTLE_MS);
    assert_northd_is_right(active);
}

static void in_maintenance_it_is_let_be(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    pass(SETTLE_MS);
    end_northd(active);
    silence_northd(others[0], false, 10 * SETTLE_MS);
    pass(SETTLE_MS);
    assert_int_equal(active->world.northd, OVNHA_NORTHD_ABSENT);
    assert_int_equal(others[0]->world.northd, OVNHA_NORTHD_SILENT);
    is_in_maintenance = false;
    assert_all_is_well();
}

/* No network is so large. */
static void one_that_is_busy_for_ever_is_started_anew(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    silence_northd(active, true, 60 * SETTLE_MS);
    for (int i = 0; i < 11; i++) {
        silence_server(active, 1, true, 3000); /* which must not restart the count */
        pass(SETTLE_MS);
    }
    assert_northd_is_right(active);
}

/* A new daemon pauses it, which takes effect only after the promotion. */
static void a_late_pause_ends_beside_a_busy_server(void **state)
{
    struct host *others[2], *active = start(others);
    const pid_t pid = others[0]->northd.pid;

    (void)state;
    silence_northd(others[0], true, 30000);
    put_off_monitors();
    kill_helper(others[0]);
    begin_helper(others[0]);
    pass(20000);
    power_off(active);
    pass(5000);
    assert_true(accepts_writes(others[0]));
    silence_server(others[0], 1, true, 15000);
    pass(10000);
    assert_int_equal(others[0]->northd.pid, pid);
    assert_int_equal(others[0]->world.northd, OVNHA_NORTHD_ACTIVE);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, a_dead_northd_is_started_again_at_once),
    STORY_IN(ASYNC, also_with_a_dead_server),
    STORY_IN(ASYNC, what_somebody_does_to_it_is_put_right),
    STORY_IN(ASYNC, one_that_hangs_is_started_anew),
    STORY_IN(ASYNC, one_that_is_busy_is_left_alone),
    STORY_IN(ASYNC, also_if_it_last_reported_standby),
    STORY_IN(ASYNC, also_if_a_monitor_finds_it_on_standby),
    STORY_IN(ASYNC, a_demotion_ends_the_wait_for_the_lock),
    STORY_IN(ASYNC, also_beside_a_busy_server),
    STORY_IN(ASYNC, one_that_is_busy_for_ever_is_started_anew),
    STORY_IN(ASYNC, meanwhile_a_dead_server_is_started_again),
    STORY_IN(ASYNC, a_switchover_starts_it_on_a_cold_target_first),
    STORY_IN(ASYNC, a_promotion_does_not_wait_for_it),
    STORY_IN(ASYNC, a_late_pause_ends_beside_a_busy_server),
    STORY_IN(ASYNC, nor_does_a_stop),
    STORY_IN(ASYNC, one_that_keeps_dying_is_not_started_all_the_time),
    STORY_IN(ASYNC, in_maintenance_it_is_let_be),
};

const struct stories northd_stories = {stories, sizeof stories / sizeof stories[0]};

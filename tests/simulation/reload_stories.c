/* SPDX-License-Identifier: Apache-2.0 */
/* A parameter change replaces every daemon, while the servers continue to replicate. */
#include "stories.h"

#include <ovnha/text.h>

#include "agent/base/helper_client.h"

#define SB 1

#define GAP_MS  300 /* between the exit of a daemon and the start of the next */
#define STEP_MS 50

/* The default max_lag, and the delay of its measurement. */
#define MAX_LOSS_MS 7000

static struct host *active, *others[2];

static void start_in(enum synchronous_mode mode, size_t n)
{
    end_hosts();
    begin(n, 1);
    set_synchronous_mode(mode);
    active = start(others);
    put_off_monitors();
}

static void ask_to_exit(struct host *host)
{
    json_decref(ask_helper(host, "ovnha/exit", "1000 " OVNHA_EXIT_KEEPS_FEEDERS));
    while (host->helper) {
        pass(1);
    }
}

/* One operation ends the daemon and starts the next, so no other runs in between. */
static void end_for_replacement(struct host *host)
{
    host->managed.is_left_alone = true;
    ask_to_exit(host);
}

static void begin_replacement(struct host *host)
{
    host->invocation.replaces_daemon = true;
    begin_helper(host);
    pass(10);
    host->invocation.replaces_daemon = host->managed.is_left_alone = false;
}

/* When the daemons exit, and when the active host is lost, if that is not -1. */
struct order {
    int active_ms, replicas_ms, loss_ms;
};

static void reload(const struct order *order)
{
    for (int ms = 0; ms < 3000; ms += STEP_MS) {
        for (size_t i = 0; i < n_hosts; i++) {
            const int at = &hosts[i] == active ? order->active_ms : order->replicas_ms;

            if (hosts[i].is_on && ms == at) {
                end_for_replacement(&hosts[i]);
            } else if (hosts[i].is_on && !hosts[i].helper && ms == at + GAP_MS) {
                begin_replacement(&hosts[i]);
            }
        }
        if (ms == order->loss_ms) {
            power_off(active);
        }
        pass(STEP_MS);
    }
}

static void assert_fails_over(size_t n, const struct order *order)
{
    for (int mode = ASYNCHRONOUS; mode <= STRICTLY_SYNCHRONOUS; mode++) {
        start_in((enum synchronous_mode)mode, n);
        reload(order);
        for (int ms = 0; !somebody_serves(); ms += STEP_MS) {
            assert_in_range(ms, 0, SETTLE_MS);
            pass(STEP_MS);
        }
    }
}

static void reload_and_a_host_loss_without_daemons_fail_over(void **state)
{
    (void)state;
    assert_fails_over(2, &(struct order){.loss_ms = 100});
}

static void reload_and_a_host_loss_with_new_daemons_fail_over(void **state)
{
    (void)state;
    assert_fails_over(2, &(struct order){.loss_ms = 800});
}

/* The old daemon of the active node sees both replicas go. */
static void reload_keeps_the_last_of_two_replicas(void **state)
{
    (void)state;
    assert_fails_over(3, &(struct order){.active_ms = 200, .loss_ms = 800});
}

static void reload_makes_no_revision(void **state)
{
    (void)state;
    for (int mode = ASYNCHRONOUS; mode <= STRICTLY_SYNCHRONOUS; mode++) {
        start_in((enum synchronous_mode)mode, 2);
        const uint64_t revision = active->helper->sync->record.revision;

        reload(&(struct order){.replicas_ms = 1500, .loss_ms = -1});
        assert_all_is_well();
        assert_int_equal(active->helper->sync->record.revision, revision);
    }
}

/* The time without a daemon must not add up towards max_lag. */
static void reload_leaves_a_replica_its_whole_allowance(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    for (int i = 0; i < 5; i++) {
        put_off_monitors();
        ask_to_exit(others[0]);
        pass(1000);
        begin_helper(others[0]);
        pass(10000);
    }
    others[0]->is_refused[SB] = true;
    pass(3000);
    assert_true(is_in_sync(active, others[0]));
}

static void assert_attaches_anew(void (*meanwhile)(struct host *host))
{
    char before[OVNHA_UUID_SIZE];

    start_in(ASYNCHRONOUS, 2);
    ovnha_text_copy(before, sizeof before, ovnha_instance_attachment(others[0]->helper));
    ask_to_exit(others[0]);
    meanwhile(others[0]);
    begin_helper(others[0]);
    pass(1000);
    assert_string_not_equal(ovnha_instance_attachment(others[0]->helper), before);
    assert_all_is_well();
}

static void reconnect(struct host *host)
{
    host->is_refused[SB] = true;
    replicate();
    host->is_refused[SB] = false;
    replicate();
}

static void reload_notices_a_new_connection(void **state)
{
    (void)state;
    assert_attaches_anew(reconnect);
}

static void assert_waits_for_the_active(void)
{
    power_off(active);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

static void reload_may_take_long_in_synchronous_mode(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    end_for_replacement(others[0]);
    pass(10000);
    power_off(active);
    pass(10000);
    begin_replacement(others[0]);
    pass(SETTLE_MS);
    assert_true(somebody_serves());
}

/* The replica may have been stalled since its daemon ended. */
static void reload_counts_as_lag_until_the_active_is_heard(void **state)
{
    (void)state;
    for (int is_heard = 0; is_heard < 2; is_heard++) {
        start_in(ASYNCHRONOUS, 2);
        end_for_replacement(others[0]);
        pass(MAX_LOSS_MS);
        if (!is_heard) {
            power_off(active);
        }
        begin_replacement(others[0]);
        pass(3000);
        if (is_heard) {
            power_off(active);
        }
        pass(SETTLE_MS);
        assert_int_equal(somebody_serves(), is_heard);
    }
}

/* The new daemons continue the measurement of its lag. */
static void reload_removes_a_stalled_replica(void **state)
{
    (void)state;
    for (int ms = 0; ms <= 1000; ms += 1000) {
        start_in(ASYNCHRONOUS, 2);
        others[0]->is_stuck = true;
        pass(MAX_LOSS_MS - 3000);
        reload(&(struct order){.replicas_ms = ms, .loss_ms = -1});
        assert_waits_for_the_active();
    }
}

/* No daemon on the active node can remove the replica. */
static void reload_does_not_keep_a_replica_from_withdrawing(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    active->managed.is_left_alone = true;
    ask_to_exit(active);
    ask_to_exit(others[0]);
    others[0]->is_refused[SB] = true;
    begin_helper(others[0]);
    pass(MAX_LOSS_MS);
    assert_waits_for_the_active();
}

static void reload_keeps_the_last_replica_only_within_max_lag(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    for (size_t i = 0; i < 2; i++) {
        others[i]->managed.is_left_alone = true;
        ask_to_exit(others[i]);
        pass(500);
    }
    assert_false(is_in_sync(active, others[0]));
    assert_true(is_in_sync(active, others[1]));
    pass(MAX_LOSS_MS - 500);
    assert_false(is_in_sync(active, others[1]));
    assert_true(accepts_writes(active));
}

/* Its old token would show nothing about the time since its removal. */
static void a_stalled_replica_that_was_removed_needs_a_new_token(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    others[0]->is_stuck = others[0]->managed.is_left_alone = true;
    kill_helper(others[0]);
    pass(10000);
    begin_helper(others[0]);
    for (int ms = 0; ms < MAX_LOSS_MS; ms += STEP_MS) {
        pass(STEP_MS);
        assert_false(is_in_sync(active, others[0]));
    }
    others[0]->is_stuck = others[0]->managed.is_left_alone = false;
    assert_all_is_well();
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, reload_and_a_host_loss_without_daemons_fail_over),
    STORY_IN(ASYNC, reload_and_a_host_loss_with_new_daemons_fail_over),
    STORY_IN(ASYNC, reload_keeps_the_last_of_two_replicas),
    STORY_IN(NONDURABLE, reload_makes_no_revision),
    STORY_IN(ASYNC, a_stalled_replica_that_was_removed_needs_a_new_token),
    STORY_IN(ASYNC, reload_leaves_a_replica_its_whole_allowance),
    STORY_IN(ASYNC, reload_notices_a_new_connection),
    STORY_IN(NONDURABLE, reload_may_take_long_in_synchronous_mode),
    STORY_IN(ASYNC, reload_counts_as_lag_until_the_active_is_heard),
    STORY_IN(ASYNC, reload_removes_a_stalled_replica),
    STORY_IN(ASYNC, reload_does_not_keep_a_replica_from_withdrawing),
    STORY_IN(ASYNC, reload_keeps_the_last_replica_only_within_max_lag),
};

const struct stories reload_stories = {stories, sizeof stories / sizeof stories[0]};

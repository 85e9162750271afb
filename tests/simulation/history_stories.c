/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios for the entries that each daemon writes for `ovnha history`. */
#include "stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"

static struct ovnha_role_changes list;

static const char *file_of(const struct host *host)
{
    static char path[128];

    snprintf(path, sizeof path, "%s/lib/ovndb/history.jsonl", host->directory);
    return path;
}

static size_t read_history(const struct host *host)
{
    size_t n_damaged;

    assert_int_equal(ovnha_role_changes_read(file_of(host), &list, &n_damaged, NULL),
                     OVNHA_OK);
    assert_int_equal(n_damaged, 0);
    return list.n;
}

int64_t assert_last_change(const struct host *host, enum ovnha_role_cause cause,
                           const struct host *from, const struct host *to)
{
    assert_true(read_history(host) > 0);
    const struct ovnha_role_change *last = &list.change[list.n - 1];

    assert_string_equal(ovnha_role_cause_describe(last->cause),
                        ovnha_role_cause_describe(cause));
    assert_string_equal(last->generation.uuid, to->helper->sync->record.generation.uuid);
    assert_string_equal(last->from, from ? from->name : "");
    assert_string_equal(last->to, to->name);
    return last->ms[OVNHA_TIME_DURATION];
}

void assert_earlier_cause(const struct host *host, enum ovnha_role_cause cause)
{
    assert_true(read_history(host) > 1);
    assert_string_equal(ovnha_role_cause_describe(list.change[list.n - 2].cause),
                        ovnha_role_cause_describe(cause));
}

/* Every host that is on has `n` entries, and measured the last one within the bounds. */
static void assert_all_recorded(size_t n, enum ovnha_role_cause cause,
                                const struct host *from, int min_ms, int max_ms)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].is_on) {
            assert_in_range(assert_last_change(&hosts[i], cause, from, the_active()),
                            min_ms, max_ms);
            assert_int_equal(list.n, n);
        }
    }
}

static void history_has_the_first_start_once(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        kill_helper(&hosts[i]);
        assert_all_is_well();
        assert_int_equal(
            assert_last_change(&hosts[i], OVNHA_CAUSE_FIRST_START, NULL, active), -1);
        assert_int_equal(list.n, 1);
    }
}

static void history_has_a_switchover(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_SWITCHOVER, active, 1, 1000);
}

static void history_measures_the_time_without_service(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = true;
    }
    pass(30000);
    active->managed.is_banned = false;
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_REPROMOTION, active, 29000, 31000);
}

/* Clients lack the address for 4 s before the switchover, and for 6 s from then on. */
static void history_counts_the_wait_for_the_address(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        struct ovnha_settings *settings = &hosts[i].helper->core->context.params.settings;

        ovnha_text_copy(settings->master_ip, OVNHA_ADDR_SIZE, "192.0.2.10");
        settings->listen_on_master_ip_only = true;
    }
    is_address_here = false;
    pass(4000);
    active->managed.is_banned = true;
    pass(6000);
    assert_int_equal(
        assert_last_change(the_active(), OVNHA_CAUSE_SWITCHOVER, active, the_active()),
        -1);
    is_address_here = true;
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_SWITCHOVER, active, 9000, 11000);
}

static void history_measures_after_the_daemons_have_restarted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        kill_helper(&hosts[i]);
        assert_all_is_well();
    }
    power_off(active);
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_HOST_LOSS, active, 1, 2000);
}

static void history_has_the_time_until_a_replica_is_in_sync(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->managed.is_banned = others[1]->managed.is_banned = true;
    others[0]->is_stuck = others[1]->is_stuck = true;
    kill_server(active, 0);
    pass(20000);
    assert_last_change(active, OVNHA_CAUSE_RESTART, active, active);
    assert_int_equal(list.change[list.n - 1].ms[OVNHA_TIME_IN_SYNC], -1);
    others[0]->is_stuck = others[1]->is_stuck = false;
    others[0]->managed.is_banned = others[1]->managed.is_banned = false;
    assert_all_is_well();
    for (size_t i = 0; i < n_hosts; i++) {
        assert_last_change(&hosts[i], OVNHA_CAUSE_RESTART, active, active);
        assert_in_range(list.change[list.n - 1].ms[OVNHA_TIME_IN_SYNC], 19000, 30000);
    }
}

static void history_has_the_duration_of_a_restore(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    json_decref(ask_helper(active, "ovnha/note-restore", ""));
    pass(7000);
    json_decref(ask_helper(active, "ovnha/renew", ""));
    json_decref(ask_helper(active, "ovnha/renew-open", ""));
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_RESTORE, active, 7000, 9000);
}

static void history_has_a_restart_in_place(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_server(active, 0);
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_RESTART, active, 1, 1000);
}

/* The other server responds as active meanwhile. */
static void history_counts_the_loading_of_a_restarted_server(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_server(active, 0);
    while (!ovnha_resident_is_restarting(active->helper)) {
        pass(1);
    }
    begin_loading(active, 0, 4000);
    pass(10000);
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_RESTART, active, 4000, 5500);
}

static void history_has_a_server_failure(void **state)
{
    struct host *others[2], *active;

    (void)state;
    setenv("OCF_RESKEY_on_crash", "move", 1);
    active = start(others);
    kill_server(active, 0);
    pass(SETTLE_MS);
    unsetenv("OCF_RESKEY_on_crash");
    assert_ptr_not_equal(the_active(), active);
    for (size_t i = 0; i < 2; i++) {
        assert_in_range(assert_last_change(others[i], OVNHA_CAUSE_SERVER_FAILURE, active,
                                           the_active()),
                        1, 2000);
    }
}

static void history_has_a_host_loss_that_the_lost_host_does_not_know(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(active);
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_HOST_LOSS, active, 1, 2000);
    power_on(active);
    assert_all_is_well();
    assert_int_equal(assert_last_change(active, OVNHA_CAUSE_UNKNOWN, NULL, the_active()),
                     -1);
    assert_earlier_cause(active, OVNHA_CAUSE_FIRST_START);
}

static void history_has_a_host_loss_of_two_nodes(void **state)
{
    struct host *others[2], *active = start_two(others);

    (void)state;
    power_off(active);
    assert_all_is_well();
    assert_all_recorded(2, OVNHA_CAUSE_HOST_LOSS, active, 1, 2000);
}

/* The replica sees the active node leave, but the later switchover has another cause. */
static void history_of_a_partitioned_replica_has_no_guess(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    others[0]->managed.is_left_alone = true;
    cut_off(others[0]);
    pass(10000);
    active->managed.is_banned = true;
    pass(10000);
    heal();
    others[0]->managed.is_left_alone = false;
    assert_all_is_well();
    assert_last_change(others[1], OVNHA_CAUSE_SWITCHOVER, active, others[1]);
    assert_int_equal(assert_last_change(others[0], OVNHA_CAUSE_UNKNOWN, NULL, others[1]),
                     -1);
}

static void cut_off_without_failover(struct host *active)
{
    has_fencing = false;
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_left_alone = true;
    }
    cut_off(active);
    pass(5000);
    heal();
}

/* Clients may have been served between the two losses, although no heartbeat says so. */
static void history_does_not_date_the_loss_of_a_node_that_had_returned(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    cut_off_without_failover(active);
    for (int ms = 0; !ovnha_resident_is_cluster_member(others[0]->helper, active->id);
         ms++) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(1);
    }
    pass(5);
    has_fencing = true;
    power_off(active);
    others[0]->managed.is_left_alone = others[1]->managed.is_left_alone = false;
    assert_all_is_well();
    assert_int_equal(
        assert_last_change(the_active(), OVNHA_CAUSE_HOST_LOSS, active, the_active()),
        -1);
}

static void history_has_regained_quorum(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    cut_off_without_failover(active);
    pass(20000);
    assert_in_range(assert_last_change(active, OVNHA_CAUSE_QUORUM, active, the_active()),
                    5000, 10000);
}

/* The sessions stay open, as they do when a cable is pulled. */
static struct host *start_with_silent_replicas(int ms)
{
    struct host *others[2];

    set_synchronous_mode(STRICTLY_SYNCHRONOUS);
    struct host *active = start(others);

    others[0]->is_stuck = others[1]->is_stuck = true;
    pass(ms);
    return active;
}

static void history_counts_a_silent_replica_before_a_loss_of_quorum(void **state)
{
    struct host *active = start_with_silent_replicas(8000);

    (void)state;
    has_fencing = false;
    cut_off(active);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_left_alone = true;
        hosts[i].is_stuck = false;
    }
    pass(5000);
    heal();
    pass(20000);
    assert_in_range(assert_last_change(active, OVNHA_CAUSE_QUORUM, active, the_active()),
                    12000, 14000);
}

/* Clients are served for a moment, which may lie between two routine observations. */
static void history_does_not_count_a_silence_that_has_ended(void **state)
{
    (void)state;
    for (int silent_ms = 3000; silent_ms < 3500; silent_ms += 100) {
        end_hosts();
        begin(3, 1);
        struct host *active = start_with_silent_replicas(silent_ms);
        const int before = count_acknowledged();

        for (size_t i = 0; i < n_hosts; i++) {
            hosts[i].is_stuck = false;
        }
        pass(250);
        assert_true(count_acknowledged() > before);
        kill_server(active, 0);
        pass(10000);
        assert_in_range(assert_last_change(active, OVNHA_CAUSE_RESTART, active, active),
                        1, 1000);
    }
}

static void history_counts_a_silent_replica_before_a_host_loss(void **state)
{
    const int silent_ms = 8000;
    struct host *active = start_with_silent_replicas(silent_ms);
    const ovnha_msec lost_at = ovnha_now();

    (void)state;
    power_off(active);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].is_stuck = false;
    }
    for (const int before = count_acknowledged(); count_acknowledged() == before;) {
        assert_in_range(ovnha_now() - lost_at, 0, SETTLE_MS);
        pass(100);
    }
    const int outage_ms = silent_ms + (int)(ovnha_now() - lost_at);

    pass(5000);
    assert_in_range(
        assert_last_change(the_active(), OVNHA_CAUSE_HOST_LOSS, active, the_active()),
        outage_ms * 4 / 5, outage_ms * 6 / 5);
}

static void history_survives_a_power_failure(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    clients_rest = true;
    pass(5000);
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    power_on_all();
    assert_all_is_well();
    assert_int_equal(
        assert_last_change(the_active(), OVNHA_CAUSE_NO_ACTIVE, active, the_active()),
        -1);
    assert_earlier_cause(the_active(), OVNHA_CAUSE_FIRST_START);
}

static void history_that_is_unwritable_or_damaged_does_not_affect_service(void **state)
{
    struct host *others[2], *active = start(others);
    FILE *file = fopen(file_of(active), "ae");

    (void)state;
    assert_true(file && fputs("{\"at\":17", file) != EOF && fclose(file) == 0);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(unlink(file_of(others[i])), 0);
        assert_int_equal(mkdir(file_of(others[i]), 0700), 0);
    }
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_last_change(active, OVNHA_CAUSE_SWITCHOVER, active, the_active());
    assert_earlier_cause(active, OVNHA_CAUSE_FIRST_START);

    assert_int_equal(rmdir(file_of(others[0])), 0);
    pass((ovnha_msec)2 * SETTLE_MS);
    assert_last_change(others[0], OVNHA_CAUSE_SWITCHOVER, active, the_active());
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, history_has_the_first_start_once),
    STORY_IN(ASYNC, history_has_a_switchover),
    STORY_IN(ASYNC, history_measures_the_time_without_service),
    STORY_IN(ASYNC, history_counts_the_wait_for_the_address),
    STORY_IN(ASYNC, history_measures_after_the_daemons_have_restarted),
    STORY_IN(ASYNC, history_has_the_time_until_a_replica_is_in_sync),
    STORY_IN(ASYNC, history_has_the_duration_of_a_restore),
    STORY_IN(ASYNC, history_has_a_restart_in_place),
    STORY_IN(ASYNC, history_counts_the_loading_of_a_restarted_server),
    STORY_IN(ASYNC, history_has_a_server_failure),
    STORY_IN(ASYNC, history_has_a_host_loss_that_the_lost_host_does_not_know),
    STORY_IN(ASYNC, history_has_a_host_loss_of_two_nodes),
    STORY_IN(ASYNC, history_of_a_partitioned_replica_has_no_guess),
    STORY_IN(ASYNC, history_does_not_date_the_loss_of_a_node_that_had_returned),
    STORY_IN(ASYNC, history_has_regained_quorum),
    STORY_IN(ASYNC, history_counts_a_silent_replica_before_a_loss_of_quorum),
    STORY_IN(ASYNC, history_does_not_count_a_silence_that_has_ended),
    STORY_IN(ASYNC, history_counts_a_silent_replica_before_a_host_loss),
    STORY_IN(ASYNC, history_survives_a_power_failure),
    STORY_IN(ASYNC, history_that_is_unwritable_or_damaged_does_not_affect_service),
};

const struct stories history_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which a host reboots while a replica that kept its power cannot be
 * promoted.  promises.c fails as soon as a host serves without an acknowledged write. */
#include "stories.h"

#include <unistd.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"

/* Shorter and longer than the wait for a report in asynchronous mode. */
#define SHORT_MS 20000
#define LONG_MS  120000

static struct host *active, *others[2], *survivor;

static void start_in(enum synchronous_mode mode, size_t n)
{
    end_hosts();
    begin(n, 1);
    set_synchronous_mode(mode);
    active = start(others);
    survivor = others[0];
}

/* All hosts but the survivor lose their last writes. */
static void reboot_the_others(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (&hosts[i] != survivor) {
            lose_power(&hosts[i]);
        }
    }
    assert_true(age_of_loss(active, ovnha_now()) > 0);
    pass(10);
    power_on_all();
}

static void assert_waits_for_the_survivor(int ms)
{
    pass(ms);
    assert_false(somebody_serves());
    json_t *judgement = ask_helper(active, "ovnha/judge", "");
    json_t *awaited = json_object_get(judgement, "awaited");

    assert_int_equal(json_array_size(awaited), 1);
    assert_string_equal(json_string_value(json_array_get(awaited, 0)), survivor->name);
    json_decref(judgement);
}

/*
 * Faults of the survivor.  Pacemaker does not repair them until the scenario lets it.
 */

static void fail_restart(void)
{
    survivor->loses_worker = true;
    kill_server(survivor, 0);
}

static void pause_server(void)
{
    silence_server(survivor, 0, false, 2 * LONG_MS);
}

static void kill_daemon(void)
{
    kill_helper(survivor);
}

static void kill_instance(void)
{
    kill_helper(survivor);
    kill_server(survivor, 0);
}

static void delay_reports(void)
{
    survivor->is_mute = true;
}

static void wait_through(void (*fault)(void), enum synchronous_mode mode, size_t n,
                         int ms)
{
    start_in(mode, n);
    survivor->managed.is_left_alone = true;
    fault();
    reboot_the_others();
    assert_waits_for_the_survivor(ms);
    if (survivor->is_mute) {
        kill_helper(survivor); /* as the agent does with a daemon that does not answer */
    }
    survivor->managed.is_left_alone = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), survivor);
}

/* `asynchronous_ms`: how long the wait must last in asynchronous mode. */
static void wait_in_each_mode(void (*fault)(void), int asynchronous_ms)
{
    for (size_t n = 2; n <= 3; n++) {
        wait_through(fault, SYNCHRONOUS, n, LONG_MS);
        wait_through(fault, ASYNCHRONOUS, n, asynchronous_ms);
    }
}

static void a_rebooted_host_waits_for_a_dead_server(void **state)
{
    (void)state;
    wait_in_each_mode(fail_restart, LONG_MS);
}

static void a_rebooted_host_waits_for_a_paused_server(void **state)
{
    (void)state;
    wait_in_each_mode(pause_server, LONG_MS);
}

static void a_rebooted_host_waits_for_a_dead_daemon(void **state)
{
    (void)state;
    wait_in_each_mode(kill_daemon, SHORT_MS);
}

static void a_rebooted_host_waits_for_a_dead_instance(void **state)
{
    (void)state;
    wait_in_each_mode(kill_instance, SHORT_MS);
}

static void a_rebooted_host_waits_for_a_delayed_report(void **state)
{
    (void)state;
    wait_in_each_mode(delay_reports, SHORT_MS);
}

/* The next start finds a torn file, because the server was killed during a write. */
static void tear_file(void)
{
    assert_int_equal(unlink(survivor->helper->context->paths.unbroken), 0);
    kill_instance();
}

static void a_rebooted_host_waits_for_a_node_with_a_torn_file(void **state)
{
    (void)state;
    wait_in_each_mode(tear_file, SHORT_MS);
}

/*
 * How else the wait ends.
 */

static void a_rebooted_host_gives_up_on_a_silent_node_unless_synchronous(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    survivor->managed.is_standby = true;
    kill_instance();
    reboot_the_others();
    assert_waits_for_the_survivor(SHORT_MS);
    accept_all_losses();
    assert_all_is_well();
}

static void a_rebooted_host_stops_waiting_for_a_host_that_is_lost(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    survivor->managed.is_left_alone = true;
    pause_server();
    reboot_the_others();
    assert_waits_for_the_survivor(SHORT_MS);
    accept_all_losses();
    power_off(survivor);
    assert_all_is_well();
}

static void a_rebooted_host_continues_after_accept_loss(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    survivor->managed.is_left_alone = true;
    pause_server();
    reboot_the_others();
    assert_waits_for_the_survivor(SHORT_MS);
    accept_all_losses();
    memset(is_acknowledged, 0, sizeof is_acknowledged);
    json_t *answer = ask_helper(active, "ovnha/accept-loss", "");

    assert_non_null(answer);
    json_decref(answer);
    survivor->managed.is_left_alone = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

static void a_rebooted_host_waits_for_a_banned_node_if_synchronous(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    survivor->managed.is_banned = true;
    reboot_the_others();
    assert_waits_for_the_survivor(LONG_MS);
    survivor->managed.is_banned = false;
    assert_all_is_well();

    start_in(ASYNCHRONOUS, 2);
    survivor->managed.is_banned = true;
    reboot_the_others();
    accept_all_losses();
    assert_all_is_well();
}

static void a_rebooted_host_does_not_wait_after_a_clean_stop(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    survivor->managed.is_banned = true;
    active->managed.is_standby = true;
    pass(SHORT_MS);
    power_off(active);
    pass(SHORT_MS);
    power_on(active);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

static void a_rebooted_host_records_the_handover_of_a_clean_stop(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    const struct ovnha_repl_state before = active->helper->sync->record;

    active->managed.is_standby = survivor->managed.is_standby = true;
    pass(SHORT_MS);
    power_off(active);
    power_off(survivor);
    power_on(survivor);
    survivor->managed.is_banned = true;
    power_on(active);
    active->managed.is_banned = true;
    pass(SHORT_MS);
    /* As if the other report had arrived before this node had to wait for it. */
    active->helper->sync->complete_in[0] = '\0';
    active->managed.is_banned = false;
    assert_all_is_well();
    const char *complete =
        json_string_value(json_object_get(active->copy[0].keys, "ovnha-ovndb-complete"));

    assert_true(complete && strstr(complete, before.generation.uuid));
}

static void a_rebooted_host_does_not_wait_for_replaced_files(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    power_off(active);
    kill_instance();
    kill_server(survivor, 1);
    restore_files(survivor);
    power_on(active);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/*
 * A disk is reverted to a snapshot of the same generation.
 */

static struct {
    struct host *host;
    struct copy copy[DATABASES];
    struct ovnha_repl_state record;
    char record_path[OVNHA_PATH_SIZE], final_path[OVNHA_PATH_SIZE];
} snapshot;

static void take_snapshot(struct host *host)
{
    const struct ovnha_context *context = host->helper->context;

    snapshot.host = host;
    snapshot.record = host->helper->sync->record;
    ovnha_text_copy(snapshot.record_path, OVNHA_PATH_SIZE, context->paths.record);
    ovnha_context_path(context, OVNHA_STATE_FINAL_STATE, snapshot.final_path);
    for (size_t i = 0; i < DATABASES; i++) {
        snapshot.copy[i] = host->copy[i];
        snapshot.copy[i].keys = json_deep_copy(host->copy[i].keys);
    }
    pass(SHORT_MS);
}

/* The replicas stop after the demotion, so they stay in sync. */
static void shut_down_and_revert(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = true;
    }
    pass(SHORT_MS);
    set_all_standby(true);
    pass(SHORT_MS);
    power_off_all();
    for (size_t i = 0; i < DATABASES; i++) {
        json_decref(snapshot.host->copy[i].keys);
        snapshot.host->copy[i] = snapshot.copy[i];
    }
    (void)unlink(snapshot.final_path);
    assert_int_equal(
        ovnha_record_file_write(snapshot.record_path, &snapshot.record, NULL), OVNHA_OK);
    allow_older_record(snapshot.host);
}

static void a_reverted_active_host_is_not_promoted(void **state)
{
    (void)state;
    for (size_t i = 0; i < 8; i++) {
        start_in(i % 2 ? SYNCHRONOUS : ASYNCHRONOUS, 2 + i / 2 % 2);
        take_snapshot(active);
        shut_down_and_revert();
        power_on(active);
        pass(i / 4 ? LONG_MS : 0);
        power_on_all();
        assert_all_is_well();
    }
}

static void a_reverted_replica_waits_for_a_banned_node(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    take_snapshot(others[1]);
    shut_down_and_revert();
    power_on(others[1]);
    power_on(survivor);
    survivor->managed.is_banned = true;
    pass(LONG_MS);
    assert_false(somebody_serves());
    survivor->managed.is_banned = false;
    assert_all_is_well();
}

/* No node has every write, so the administrator chooses. */
static void a_reverted_host_that_stopped_last_is_not_promoted(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    take_snapshot(active);
    clients_rest = survivor->managed.is_standby = true;
    pass(SHORT_MS);
    shut_down_and_revert();
    for (int boot = 0; boot < 2; boot++) {
        power_off_all();
        power_on_all();
        pass(LONG_MS);
        assert_false(somebody_serves());
    }
    json_decref(ask_helper(survivor, "ovnha/accept-loss", ""));
    assert_all_is_well();
}

/*
 * The restart of a replica's server.
 */

static bool runs(const struct host *host, size_t i)
{
    return host->world.server[i].process == UP;
}

static void a_dead_replica_server_is_restarted_at_once(void **state)
{
    (void)state;
    for (size_t i = 0; i < DATABASES; i++) {
        start_in(SYNCHRONOUS, 2);
        put_off_monitors();
        kill_server(survivor, i);
        pass(500);
        assert_true(runs(survivor, i));
        pass(3000);
        assert_true(is_in_sync(active, survivor));
        assert_all_is_well();
    }
}

static void a_dead_replica_server_takes_over_without_a_monitor(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    put_off_monitors();
    kill_server(survivor, 0);
    lose_power(active);
    pass(3000);
    assert_ptr_equal(the_active(), survivor);
}

static void a_dead_replica_server_is_left_to_pacemaker_if_it_keeps_dying(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    put_off_monitors();
    for (int i = 0; i <= OVNHA_RESTARTS_PER_MINUTE; i++) {
        kill_server(survivor, 0);
        pass(3000);
        assert_int_equal(runs(survivor, 0), i < OVNHA_RESTARTS_PER_MINUTE);
    }
    pass(SETTLE_MS);
    assert_all_is_well();
}

static void a_dead_replica_server_stays_down_in_maintenance_mode(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    is_in_maintenance = true;
    kill_server(survivor, 0);
    pass(SHORT_MS);
    assert_false(runs(survivor, 0));
    is_in_maintenance = false;
    assert_all_is_well();
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_dead_server),
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_paused_server),
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_dead_daemon),
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_dead_instance),
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_delayed_report),
    STORY_IN(ASYNC, a_rebooted_host_waits_for_a_node_with_a_torn_file),
    STORY_IN(ASYNC, a_rebooted_host_gives_up_on_a_silent_node_unless_synchronous),
    STORY_IN(ASYNC, a_rebooted_host_stops_waiting_for_a_host_that_is_lost),
    STORY_IN(NONDURABLE, a_rebooted_host_continues_after_accept_loss),
    STORY_IN(NONDURABLE, a_rebooted_host_waits_for_a_banned_node_if_synchronous),
    STORY_IN(NONDURABLE, a_rebooted_host_does_not_wait_after_a_clean_stop),
    STORY_IN(ASYNC, a_rebooted_host_records_the_handover_of_a_clean_stop),
    STORY_IN(NONDURABLE, a_rebooted_host_does_not_wait_for_replaced_files),
    STORY_IN(NONDURABLE, a_reverted_active_host_is_not_promoted),
    STORY_IN(ASYNC, a_reverted_replica_waits_for_a_banned_node),
    STORY_IN(ASYNC, a_reverted_host_that_stopped_last_is_not_promoted),
    STORY_IN(NONDURABLE, a_dead_replica_server_is_restarted_at_once),
    STORY_IN(NONDURABLE, a_dead_replica_server_takes_over_without_a_monitor),
    STORY_IN(ASYNC, a_dead_replica_server_is_left_to_pacemaker_if_it_keeps_dying),
    STORY_IN(ASYNC, a_dead_replica_server_stays_down_in_maintenance_mode),
};

const struct stories power_stories = {stories, sizeof stories / sizeof stories[0]};

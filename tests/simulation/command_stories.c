/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which an administrator's commands make Pacemaker forget the active role.
 * The simulated Pacemaker sends no notification before a promotion. */
#include "stories.h"

#include "agent/resident/pacemaker.h"
#include "agent/resident/peers/private.h"
#include "commands.h"
#include "disks.h"

static struct host *active, *others[2];
static bool may_fail, may_lose; /* an operation, and a write, because of a fault */

/*
 * Commands.
 */

/* Maintenance cancels the monitors, whose result may be Pacemaker's only evidence. */
static void cancel_monitors(struct host *host)
{
    if (host->managed.rests_on_monitor && host->managed.role == ROLE_PROMOTED) {
        host->managed.role = ROLE_STARTED;
    }
}

static void toggle_node_maintenance(struct host *host)
{
    host->is_in_maintenance = !host->is_in_maintenance;
    cancel_monitors(host);
}

static void toggle_maintenance_mode(struct host *host)
{
    (void)host;
    is_in_maintenance = !is_in_maintenance;
    keeps_monitors = false;
    for (size_t i = 0; i < n_hosts; i++) {
        cancel_monitors(&hosts[i]);
    }
}

static void toggle_unmanaged(struct host *host)
{
    (void)host;
    keeps_monitors = is_in_maintenance = !is_in_maintenance;
}

static void toggle_standby(struct host *host)
{
    host->managed.is_standby = !host->managed.is_standby;
}

static void toggle_ban(struct host *host)
{
    host->managed.is_banned = !host->managed.is_banned;
}

static void move_to(struct host *host)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = &hosts[i] != host;
    }
}

static void disable(struct host *host)
{
    (void)host;
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_standby = true;
    }
}

static void change_parameter(struct host *host)
{
    (void)host;
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_to_reload = true;
    }
}

/* A member is fenced, unless the cut is shorter than that takes. */
static void cut(struct host *host)
{
    if (host->is_outside) {
        unplug(host);
        return;
    }
    cut_off(host);
    pass(any_of(2) ? any_of(1000) : 10000);
    heal();
}

static void undo_all(void)
{
    is_in_maintenance = false;
    for (size_t i = 0; i < n_hosts; i++) {
        if (!hosts[i].is_on) {
            boot(&hosts[i]);
        }
        hosts[i].managed.is_unknown |= hosts[i].is_outside;
        hosts[i].has_left_running = false;
        hosts[i].database_flush_ms = 0;
        hosts[i].is_outside = hosts[i].is_in_maintenance = false;
        hosts[i].managed.is_standby = hosts[i].managed.is_banned = false;
    }
    complete_cluster();
    heal();
}

/* Every write counts, also one that no replica had to have. */
static void assert_recovers(void)
{
    undo_all();
    assert_all_is_well_after_removals();
    assert_true(may_fail || n_failed_operations == 0);
    if (synchronous_mode == ASYNCHRONOUS && !may_lose) {
        assert_int_equal(age_of_loss(the_active(), ovnha_now() + 1), 0);
    }
}

static void crash(struct host *host)
{
    if (host->world.server[0].process != GONE) {
        kill_server(host, 0);
    }
}

static void stop_servers(struct host *host)
{
    for (size_t i = 0; i < DATABASES; i++) {
        if (host->world.server[i].process != GONE) {
            kill_server(host, i);
        }
    }
}

static bool is_changing_role(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        const char *action = hosts[i].managed.calling;

        if (action && strcmp(action, "monitor") != 0) {
            return true;
        }
    }
    return false;
}

/* Returns at some moment of an operation, unless a maintenance prevents all. */
static void begin_switchover(void)
{
    print_message("#   during a switchover\n");
    toggle_ban(active);
    for (int ms = 0, left = 1 + any_of(60); ms < 3000 && left > 0; ms++) {
        pass(1);
        left -= is_changing_role();
    }
}

/* Any fault but a reboot may lose what a failover loses, and a killed server may fail an
 * operation. */
static void run_any_fault(struct host *host)
{
    static const struct {
        const char *name;
        void (*run)(struct host *host);
    } faults[] = {{"power loss", lose_host},
                  {"reboot", reboot_host},
                  {"cut", cut},
                  {"crash", crash},
                  {"stopped servers", stop_servers}};
    const int fault = any_of(sizeof faults / sizeof faults[0]);

    print_message("#   %s of %s\n", faults[fault].name, host->name);
    may_fail = faults[fault].run == crash || faults[fault].run == stop_servers;
    may_lose = faults[fault].run != reboot_host &&
               !(faults[fault].run == cut && host->is_outside);
    for (size_t i = 0; i < n_hosts && faults[fault].run == reboot_host; i++) {
        if (hosts[i].is_removed || (hosts[i].is_outside && &hosts[i] != host)) {
            return;
        }
    }
    faults[fault].run(host);
}

void run_any_commands(unsigned seed, unsigned variations)
{
    static const struct {
        const char *name;
        void (*run)(struct host *host);
    } commands[] = {
        {"node maintenance", toggle_node_maintenance},
        {"maintenance mode", toggle_maintenance_mode},
        {"unmanage", toggle_unmanaged},
        {"standby", toggle_standby},
        {"ban", toggle_ban},
        {"move", move_to},
        {"disable", disable},
        {"parameter", change_parameter},
        {"refresh", refresh_node},
        {"cluster stop", stop_cluster},
    };

    const bool has_fault = variations & WITH_A_FAULT;

    begin(2 + seed % 2, seed);
    set_varied_mode(variations & NOT_DURABLE ? seed / 2 % 3 : SYNCHRONOUS + seed / 2 % 2,
                    variations);
    has_fencing = has_fault;
    active = start_within(SETTLE_MS, others);
    active->managed.rests_on_monitor = any_of(2);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].view.delay_ms = any_of(2) * any_of(250);
        hosts[i].database_flush_ms = is_durable ? any_of(2) * any_of(250) : 0;
    }
    for (int n = 2 + any_of(5); n > 0; n--) {
        const int command = any_of(sizeof commands / sizeof commands[0]);
        struct host *host = any_of(2) ? active : &hosts[any_of((int)n_hosts)];

        print_message("#   %s %s\n", commands[command].name, host->name);
        commands[command].run(host);
        if (any_of(2)) {
            pass(any_of(2000));
            rewrite_any_bookkeeping(&hosts[any_of((int)n_hosts)]);
        }
        pass(any_of(4) ? any_of(2000) : 15000);
    }
    if (has_fault) {
        if (any_of(2)) {
            begin_switchover();
        }
        run_any_fault(any_of(2) ? active : &hosts[any_of((int)n_hosts)]);
        pass(any_of(2) ? any_of(2000) : 20000);
        for (int n = any_of(3); n > 0; n--) {
            rewrite_any_bookkeeping(&hosts[any_of((int)n_hosts)]);
            pass(any_of(2) ? any_of(2000) : 10000);
        }
    }
    assert_recovers();
    may_fail = may_lose = false;
    end_hosts();
}

/*
 * Scenarios.
 */

static void start_and_forget(void)
{
    has_fencing = false;
    active = start(others);
    put_off_monitors();
    active->managed.role = ROLE_STARTED;
}

static void run_on(struct host *host, const char *action)
{
    host->managed.calling = action;
    retry_call(host);
    await_operation(host);
}

static void assert_keeps_role(ovnha_msec ms)
{
    for (; ms > 0; ms -= 10) {
        pass(10);
        assert_ptr_equal(the_active(), active);
        assert_true(others[0]->world.server[0].linked &&
                    others[1]->world.server[0].linked);
    }
}

static void active_node_hands_over_to_a_claim(void **state)
{
    (void)state;
    start_and_forget();
    toggle_ban(active);
    pass(2000);
    assert_ptr_not_equal(the_active(), active);
    assert_recovers();
}

static void probe_beside_a_promotion_fails_nothing(void **state)
{
    (void)state;
    start_and_forget();
    active->managed.role = ROLE_PROMOTED;
    run_on(others[0], "promote");
    assert_ptr_equal(the_active(), others[0]);
    run_on(active, "monitor");
    assert_recovers();
}

static void promotion_waits_for_an_active_node_without_daemon(void **state)
{
    (void)state;
    start_and_forget();
    toggle_ban(active);
    kill_helper(active);
    assert_keeps_role(25000);
    pass(15000); /* the promote is skipped, and its notification starts a daemon */
    assert_ptr_not_equal(the_active(), active);
    assert_recovers();
}

/* Pacemaker orders a promotion before any replica has learned of the maintenance. */
static void node_in_maintenance_keeps_the_role(void **state)
{
    (void)state;
    start_and_forget();
    toggle_node_maintenance(active);
    run_on(others[0], "promote");
    run_on(others[0], "monitor");
    assert_keeps_role(30000);
    assert_null(promoted_host());
    assert_true(others[0]->world.score < 0 && others[1]->world.score < 0);
    assert_recovers();
    assert_ptr_equal(the_active(), active);
}

static void node_without_a_cluster_keeps_the_role(void **state)
{
    (void)state;
    start_and_forget();
    toggle_node_maintenance(active);
    stop_cluster(active);
    assert_keeps_role(20000);
    toggle_node_maintenance(active);
    assert_keeps_role(10000);
    kill_helper(others[0]);
    begin_helper(others[0]);
    assert_keeps_role(10000);
    assert_recovers();
}

static void start_without_cluster_on_active(void)
{
    start_and_forget();
    toggle_node_maintenance(active);
    stop_cluster(active);
    pass(5000);
}

static void stopped_replicas_do_not_replace_an_untracked_node(void **state)
{
    (void)state;
    start_without_cluster_on_active();
    others[0]->managed.is_standby = others[1]->managed.is_standby = true;
    pass(15000);
    power_off(active);
    others[0]->managed.is_standby = others[1]->managed.is_standby = false;
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

/* Each probe takes seconds, while Northbound accepts writes. */
static void disconnected_replicas_do_not_replace_a_busy_untracked_node(void **state)
{
    (void)state;
    start_without_cluster_on_active();
    silence_server(active, 1, true, 40000);
    pass(5000);
    kill_server(others[0], 0);
    kill_server(others[1], 0);
    pass(20000);
    assert_true(others[0]->helper->sync->standing.withdrawn[0]);
    power_off(active);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

/* No daemon would make its servers read-only when they continue. */
static void hung_node_without_a_cluster_keeps_the_role(void **state)
{
    (void)state;
    start_without_cluster_on_active();
    silence_server(active, 0, false, 40000);
    silence_server(active, 1, false, 40000);
    pass(45000);
    assert_ptr_equal(the_active(), active);
}

/* A date rule does not change the CIB file. */
static void maintenance_window_reaches_the_replicas(void **state)
{
    (void)state;
    has_fencing = false;
    active = start(others);
    active->is_in_maintenance = active->has_maintenance_rule = true;
    pass(8000);
    stop_cluster(active);
    assert_keeps_role(10000);
    assert_recovers();
}

static void node_in_maintenance_fails_over_when_lost(void **state)
{
    (void)state;
    start_and_forget();
    toggle_node_maintenance(active);
    pass(5000);
    accept_all_losses();
    power_off(active);
    pass(PROBE_TIMEOUT_MS + 1000); /* the simulated Corosync needs no time */
    assert_true(somebody_serves());
}

static void node_in_maintenance_is_read_only_without_quorum(void **state)
{
    (void)state;
    start_and_forget();
    toggle_node_maintenance(active);
    pass(5000);
    accept_all_losses();
    cut_off(active);
    pass(5000);
    assert_ptr_not_equal(the_active(), active);
}

/* The unmanaged node makes itself writable again, while Pacemaker promotes another. */
static void promotion_beside_a_return_of_quorum_fails_nothing(void **state)
{
    (void)state;
    for (int delay_ms = 0; delay_ms <= 60; delay_ms += 15) {
        tear_down(NULL);
        begin(3, 1);
        start_and_forget();
        toggle_node_maintenance(active);
        pass(5000);
        accept_all_losses();
        cut_off(active);
        pass(500);
        heal();
        for (int ms = 0; !ovnha_resident_is_restarting(active->helper); ms++) {
            assert_in_range(ms, 0, SETTLE_MS);
            pass(1);
        }
        pass(delay_ms);
        run_on(others[0], "promote");
        assert_recovers();
    }
}

/* The node learns of the end of its maintenance from the CIB that it has lacked. */
static void removal_that_waited_for_pacemaker_does_not_end_the_service(void **state)
{
    (void)state;
    start_and_forget();
    toggle_node_maintenance(active);
    pass(5000);
    stop_pacemaker(active);
    kill_server(others[0], 0);
    others[0]->is_refused[0] = true;
    pass(20000);
    others[0]->is_refused[0] = false;
    must_serve = active;
    undo_all();
    pass(SETTLE_MS);
    must_serve = NULL;
    assert_recovers();
}

static void replace_other_daemons(struct host *host)
{
    host->after_work = NULL;
    kill_helper(others[0]);
    kill_helper(others[1]);
    here = host;
    ovnha_resident_lose(host->helper, others[0]->id, true);
    ovnha_resident_lose(host->helper, others[1]->id, true);
}

/* A reload replaces the daemons of the voters, before or during the promote. */
static void promote_on_an_outdated_score_does_not_fail(void **state)
{
    (void)state;
    active = start(others);
    for (int is_during = 0; is_during < 2; is_during++) {
        is_in_maintenance = true;
        run_on(active, "demote");
        if (is_during) {
            active->after_work = replace_other_daemons;
        } else {
            replace_other_daemons(active);
        }
        run_on(active, "promote");
        assert_false(somebody_serves());
        assert_recovers();
    }
}

static void unpromoted_monitor_demotes_only_a_managed_instance(void **state)
{
    (void)state;
    start_and_forget();
    toggle_unmanaged(active);
    run_on(active, "monitor");
    assert_true(accepts_writes(active));
    toggle_unmanaged(active);
    run_on(active, "monitor");
    assert_false(accepts_writes(active));
    assert_recovers();
}

static void replicas_follow_without_a_notification(void **state)
{
    (void)state;
    active = start(others);
    others[1]->managed.is_left_alone = true;
    toggle_ban(active);
    pass(3000);
    assert_true(ovnha_repl_is_current(&others[0]->helper->sync->record, others[1]->name));
    assert_ptr_equal(the_active(), others[0]);
}

static void stop_does_not_repeat_a_failed_demote(void **state)
{
    (void)state;
    start_and_forget();
    is_in_maintenance = true;
    assert_true(needs_demote(active));
    active->lacks_processes = true;
    run_on(active, "demote");
    assert_true(active->world.server[0].active);
    assert_false(needs_demote(active));
    is_in_maintenance = active->lacks_processes = false;
}

/* The second standby arrives at each moment of the first one's switchover. */
static void last_node_serves_after_two_standbys(void **state)
{
    (void)state;
    for (int gap = 0; gap < 1000; gap += 50) {
        end_hosts();
        begin(3, (unsigned)gap);
        active = start(others);
        toggle_standby(active);
        pass(gap);
        toggle_standby(others[0]);
        pass(15000);
        assert_ptr_equal(the_active(), others[1]);
        assert_int_equal(others[1]->helper->sync->record.voters.n, 1);
        assert_true(!active->helper && !others[0]->helper);
        assert_recovers();
    }
}

static void stopped_daemon_ends_without_a_promotion(void **state)
{
    (void)state;
    active = start(others);
    toggle_ban(others[1]);
    toggle_standby(active);
    pass(100);
    toggle_standby(others[0]);
    pass(5000);
    struct host *voter = active->helper ? active : others[0];
    json_t *judged = ask_helper(voter, "ovnha/judge", "");

    assert_string_equal(json_string_value(json_object_get(judged, "reason")),
                        "its instance is stopped");
    json_decref(judged);
    assert_null(ask_helper(voter, "ovnha/operate",
                           "{\"action\":\"promote\",\"deadline\":0,\"environment\":{}}"));
    assert_null(ask_helper(voter, "ovnha/object-to-loss", ""));
    assert_non_null(voter->helper);
    pass(65000);
    assert_true(!active->helper && !others[0]->helper);
    assert_recovers();
}

static void vote_outlasts_a_reload_of_the_successor(void **state)
{
    (void)state;
    active = start(others);
    toggle_ban(others[1]);
    toggle_standby(active);
    pass(100);
    toggle_standby(others[0]);
    pass(5000);
    put_off_monitors();
    kill_helper(others[1]);
    pass(1500);
    begin_helper(others[1]);
    toggle_ban(others[1]);
    pass(90000);
    assert_ptr_equal(the_active(), others[1]);
    assert_recovers();
}

static void demote_does_not_wait_for_a_stopped_voter(void **state)
{
    (void)state;
    has_fencing = false;
    active = start(others);
    cut_off(others[0]);
    pass(5000);
    toggle_ban(others[1]); /* the simulated stop does not wait for the daemon */
    toggle_standby(active);
    pass(3000);
    toggle_ban(others[1]);
    pass(5000);
    assert_ptr_equal(the_active(), others[1]);
    assert_non_null(active->helper);
    toggle_ban(others[1]);
    pass(3000);
    assert_false(somebody_serves());
    assert_recovers();
}

/* Each notification has it published again.  An active node that gives way would
 * otherwise take its score back in the middle of the move. */
static void repeated_score_stays_offered(void **state)
{
    (void)state;
    active = start(others);
    here = others[0];
    ovnha_resident_publish_anew(here->helper);
    ovnha_resident_tell(here->helper);
    for (int ms = 0; ms < 100; ms++) {
        pass(1);
        assert_true(ovnha_resident_peer(active->helper, others[0]->name)->offered);
    }
}

/* In maintenance, Pacemaker can be stopped for hours while Corosync runs. */
static void refused_score_is_repeated_with_pauses(void **state)
{
    (void)state;
    active = start(others);
    active->n_scores_to_refuse = 100;
    ovnha_resident_publish_anew(active->helper);
    pass(5000);
    assert_in_range(active->n_scores_to_refuse, 70, 97);
    active->n_scores_to_refuse = 0;
    pass(2000);
    assert_true(ovnha_pacemaker_published(active->helper)->is_known);
}

/* The DC erases it when a controller restarts without fencing, and an old value can
 * remain when partitions merge. */
static void dropped_score_returns(void **state)
{
    (void)state;
    active = start(others);
    for (struct host *host = hosts; host < hosts + 3; host++) {
        host->dropped_score = host->world.score;
        host->world.score = host == others[0] ? OVNHA_SCORE_PREFERRED : 0;
    }
    pass(5000);
    assert_int_equal(active->world.score, OVNHA_SCORE_ACTIVE);
    assert_int_equal(others[0]->world.score, OVNHA_SCORE_FOLLOWING);
}

static void failed_read_keeps_the_bans_and_backs_off(void **state)
{
    (void)state;
    active = start(others);
    toggle_ban(others[0]);
    pass(3000);
    active->view.fails = true;
    pass(10000);
    const uintptr_t before = active->view.n_requests;

    pass(40000);
    assert_in_range((active->view.n_requests - before) / 2, 8, 10); /* every 4 s */
    assert_false(ovnha_view(active->helper)->is_known);
    assert_true(ovnha_view_node(active->helper, others[0]->name).ban[0]);
    restore_view(active);
    pass(5000);
    assert_true(ovnha_view(active->helper)->is_known);
    assert_recovers();
}

static void daemon_answers_while_the_cib_does_not(void **state)
{
    (void)state;
    active = start(others);
    active->view.delay_ms = 60000;
    for (int i = 0; i < 50; i++) {
        const ovnha_msec asked_at = ovnha_now();

        json_decref(ask_helper(active, "ovnha/judge", ""));
        assert_in_range(ovnha_now() - asked_at, 0, 310);
        assert_true(ovnha_peer_was_heard_lately(
            ovnha_resident_peer(others[0]->helper, active->name)));
        assert_keeps_role(500);
    }
    restore_view(active);
    pass(25000);
    assert_recovers();
}

/*
 * A fault during the maintenance of two nodes with fencing.
 */

static void silent_holder_keeps_the_role_until_it_is_fenced(void **state)
{
    (void)state;
    active = start_two(others);
    active->managed.rests_on_monitor = true;
    toggle_node_maintenance(active);
    stop_cluster(active);
    unplug(active);
    assert_ptr_equal(the_active(), active);
    pass(10000);
    assert_ptr_equal(the_active(), active);
    assert_recovers();
}

/* Corosync starts at once, and Pacemaker only later. */
static void earlier_silence_does_not_count_after_the_holder_rejoins(void **state)
{
    (void)state;
    active = start_two(others);
    active->managed.rests_on_monitor = true;
    toggle_node_maintenance(active);
    stop_cluster(active);
    unplug(active);
    active->is_outside = false;
    heal();
    pass(10000);
    assert_ptr_equal(the_active(), active);
    refresh_node(active);
    assert_recovers();
}

static void replica_serves_after_a_reboot_in_maintenance(void **state)
{
    (void)state;
    active = start_two(others);
    toggle_node_maintenance(active);
    reboot_host(active);
    pass(3000);
    assert_ptr_equal(the_active(), others[0]);
    assert_recovers();
}

static void await_promote(const struct host *host)
{
    while (!host->managed.calling || strcmp(host->managed.calling, "promote") != 0) {
        pass(1);
    }
}

static void lose_active(struct host *host)
{
    host->after_work = NULL;
    lose_host(active);
    here = host;
}

static void promote_without_votes_costs_nothing(void **state)
{
    (void)state;
    active = start_two(others);
    toggle_ban(active);
    await_promote(others[0]);
    const pid_t server = others[0]->pid[0];

    others[0]->after_work = lose_active;
    pass(8000);
    assert_ptr_equal(the_active(), others[0]);
    assert_int_equal(others[0]->pid[0], server);
    assert_recovers();
}

static void silence_cib(struct host *host)
{
    host->after_work = NULL;
    host->has_silent_cib = true;
}

static void promote_without_the_cib_costs_nothing(void **state)
{
    (void)state;
    active = start_two(others);
    toggle_ban(active);
    await_promote(others[0]);
    others[0]->after_work = silence_cib;
    pass(8000);
    others[0]->has_silent_cib = false;
    assert_recovers();
}

static void slow_cib_still_records_a_lost_replica(void **state)
{
    (void)state;
    active = start(others);
    active->view.delay_ms = 4500;
    pass(10000);
    power_off(others[0]);
    pass(25000);
    assert_null(ovnha_members_find(&active->shared.in_sync, others[0]->name));
}

static void replica_that_left_first_does_not_win_by_its_power(void **state)
{
    (void)state;
    active = start_two(others);
    toggle_maintenance_mode(active);
    pass(3000);
    leave_cluster(others[0]);
    leave_cluster(active);
    others[0]->side = 3;
    kill_server(others[0], 0);
    kill_server(others[0], 1);
    pass(5000);
    lose_host(active);
    boot(active);
    assert_recovers();
    assert_ptr_equal(the_active(), active);
}

static void role_stays_with_two_promoted_instances(void **state)
{
    (void)state;
    active = start(others);
    promoted_max = 2;
    assert_keeps_role(40000);
    assert_true(others[0]->world.score < 0 && others[1]->world.score < 0);
    promoted_max = 1;
    assert_recovers();
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, silent_holder_keeps_the_role_until_it_is_fenced),
    STORY_IN(ASYNC, earlier_silence_does_not_count_after_the_holder_rejoins),
    STORY_IN(ASYNC, replica_serves_after_a_reboot_in_maintenance),
    STORY_IN(ASYNC, promote_without_votes_costs_nothing),
    STORY_IN(ASYNC, promote_without_the_cib_costs_nothing),
    STORY_IN(ASYNC, slow_cib_still_records_a_lost_replica),
    STORY_IN(ASYNC, replica_that_left_first_does_not_win_by_its_power),
    STORY_IN(ASYNC, role_stays_with_two_promoted_instances),
    STORY_IN(ASYNC, failed_read_keeps_the_bans_and_backs_off),
    STORY_IN(ASYNC, daemon_answers_while_the_cib_does_not),
    STORY_IN(ASYNC, dropped_score_returns),
    STORY_IN(ASYNC, active_node_hands_over_to_a_claim),
    STORY_IN(ASYNC, probe_beside_a_promotion_fails_nothing),
    STORY_IN(ASYNC, promotion_waits_for_an_active_node_without_daemon),
    STORY_IN(ASYNC, node_in_maintenance_keeps_the_role),
    STORY_IN(ASYNC, node_without_a_cluster_keeps_the_role),
    STORY_IN(ASYNC, stopped_replicas_do_not_replace_an_untracked_node),
    STORY_IN(ASYNC, disconnected_replicas_do_not_replace_a_busy_untracked_node),
    STORY_IN(ASYNC, hung_node_without_a_cluster_keeps_the_role),
    STORY_IN(ASYNC, maintenance_window_reaches_the_replicas),
    STORY_IN(ASYNC, node_in_maintenance_fails_over_when_lost),
    STORY_IN(ASYNC, node_in_maintenance_is_read_only_without_quorum),
    STORY_IN(ASYNC, promotion_beside_a_return_of_quorum_fails_nothing),
    STORY_IN(ASYNC, removal_that_waited_for_pacemaker_does_not_end_the_service),
    STORY_IN(ASYNC, promote_on_an_outdated_score_does_not_fail),
    STORY_IN(ASYNC, unpromoted_monitor_demotes_only_a_managed_instance),
    STORY_IN(ASYNC, replicas_follow_without_a_notification),
    STORY_IN(ASYNC, stop_does_not_repeat_a_failed_demote),
    STORY_IN(ASYNC, repeated_score_stays_offered),
    STORY_IN(ASYNC, vote_outlasts_a_reload_of_the_successor),
    STORY_IN(ASYNC, demote_does_not_wait_for_a_stopped_voter),
    STORY_IN(ASYNC, refused_score_is_repeated_with_pauses),
    STORY_IN(ASYNC, last_node_serves_after_two_standbys),
    STORY_IN(ASYNC, stopped_daemon_ends_without_a_promotion),
};

const struct stories command_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which a node counts as off only on evidence, and in which the CIB is slow.
 */
#include "stories.h"

#include "bookkeeping.h"
#include "commands.h"

/* For the daemons to read a change of the CIB, and for a host to be fenced. */
#define NOTICE_MS 5000

/* For a monitor to replace a daemon. */
#define NEW_DAEMON_MS 15000

static struct host *active, *replica, *others[2];

static void start_in(enum synchronous_mode mode, size_t n)
{
    end_hosts();
    begin(n, 1);
    set_synchronous_mode(mode);
    active = start(others);
    replica = others[0];
}

static void begin_maintenance(struct host *host)
{
    host->is_in_maintenance = true;
    pass(NOTICE_MS);
}

static void fence_replica(void)
{
    lose_host(replica);
    pass(NOTICE_MS);
}

static void replace_daemon(struct host *host)
{
    kill_helper(host);
    pass(NEW_DAEMON_MS);
    assert_non_null(host->helper);
}

static void assert_keeps_role(ovnha_msec ms)
{
    const unsigned role_changes = active->managed.role_changes;

    for (; ms > 0; ms -= 10) {
        pass(10);
        assert_ptr_equal(the_active(), active);
    }
    assert_int_equal(active->managed.role_changes, role_changes);
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

static bool counts_replica_as_off(const struct host *observer)
{
    return ovnha_peers_instance_is_off(observer->helper, replica->name);
}

static void assert_survives_crash(void)
{
    kill_server(active, 0);
    assert_serves_again(active);
}

/*
 * Bookkeeping that proves nothing.
 */

static void refresh_of_an_absent_active_node_is_no_fencing(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    begin_maintenance(active);
    stop_cluster(active);
    refresh_node(active);
    active->is_unplugged = true;
    assert_keeps_role(10000);
    active->is_unplugged = false;
    assert_keeps_role(10000);
    active->is_outside = active->is_in_maintenance = false;
    active->managed.is_unknown = true;
    heal();
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_int_equal(age_of_loss(active, ovnha_now() + 1), 0);
}

/* The replica's daemon and servers run, and it believes that it is in sync. */
static void isolate_replica_without_pacemaker(void)
{
    begin_maintenance(replica);
    stop_pacemaker(replica);
    pass(NOTICE_MS);
    assert_true(acknowledges_within(1000));
    cut_off(replica);
    pass(100);
}

static void replica_without_pacemaker_is_not_off(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    isolate_replica_without_pacemaker();
    assert_false(acknowledges_within(SETTLE_MS));
    start_pacemaker(replica);
    replica->is_in_maintenance = false;
    lose_host(active); /* the replica wins the race to fence */
    assert_all_is_well();
    assert_ptr_equal(the_active(), replica);
}

static void earlier_fencing_does_not_count_again(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    fence_replica();
    boot(replica);
    assert_all_is_well();
    isolate_replica_without_pacemaker();
    refresh_node(replica);
    assert_false(acknowledges_within(20000));
    replace_daemon(active);
    assert_false(acknowledges_within(20000));
    heal();
    start_pacemaker(replica);
    replica->is_in_maintenance = false;
    assert_all_is_well();
}

/*
 * Evidence, and how long it lasts.
 */

static void fencing_outlasts_its_records_and_the_daemon(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    fence_replica();
    clean_up_fencing_history();
    refresh_node(replica);
    refresh_all();
    pass(NOTICE_MS);
    replace_daemon(active);
    assert_true(counts_replica_as_off(active));
    assert_survives_crash();
}

static void fencing_ends_when_the_node_is_heard(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    fence_replica();
    replica->is_loading = true; /* it gets no new entry in the replication state */
    active->view.fails = true;  /* and the active node does not see its start */
    boot(replica);
    pass(2000);
    assert_false(counts_replica_as_off(active));
    restore_view(active);
    pass(NOTICE_MS);
    fencing_fails = true;
    lose_host(replica);
    pass(NOTICE_MS);
    assert_false(counts_replica_as_off(active));
    replace_daemon(active);
    assert_false(counts_replica_as_off(active));
}

/* The observer never hears the replica again, and the CIB shows no start of it. */
static void fencing_ends_with_a_new_entry_in_the_replication_state(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    struct host *observer = others[1];

    fence_replica();
    assert_true(counts_replica_as_off(observer));
    observer->managed.is_left_alone = true;
    kill_helper(observer);
    boot(replica);
    pass(10000);
    assert_true(is_in_sync(active, replica));
    begin_maintenance(replica);
    stop_pacemaker(replica);
    refresh_node(replica);
    replica->is_mute = true;
    begin_helper(observer);
    pass(500);
    assert_false(counts_replica_as_off(observer));
}

static void confirm_fencing(struct host *host)
{
    host->awaits_fencing = false;
    record_fencing(host);
}

static void confirmation_counts_as_fencing(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    fencing_fails = true;
    lose_host(active);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    confirm_fencing(active);
    pass(NOTICE_MS);
    assert_ptr_equal(the_active(), replica);
    assert_all_is_well();
}

/* The next daemon has only the fencer's history to learn it from. */
static void confirmation_between_two_daemons_releases_clients(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    fencing_fails = true;
    lose_host(replica);
    pass(100);
    assert_false(acknowledges_within(20000));
    kill_helper(active);
    confirm_fencing(replica);
    pass(NEW_DAEMON_MS);
    assert_true(acknowledges_within(7000));
    assert_all_is_well();
}

/* Pacemaker neither stops nor fences it. */
static void replica_that_left_in_maintenance_does_not_block_clients(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    begin_maintenance(replica);
    stop_cluster(replica);
    pass(NOTICE_MS);
    lose_host(replica);
    pass(7000); /* clients wait max_lag for the last replica */
    for (int i = 0; i < 30; i++) {
        assert_true(acknowledges_within(1000));
    }
    boot(replica);
    replica->is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/*
 * Replacing a node.
 */

static void replace_lost_replica(size_t n, bool has_new_name)
{
    start_in(ASYNCHRONOUS, n);
    fence_replica();
    assert_true(remove_node(replica));
    clean_up_fencing_history();
    replace_daemon(active);
    assert_ptr_equal(add_node(has_new_name), replica);
    assert_all_is_well();
    assert_int_equal(active->helper->sync->record.voters.n, n);
    assert_survives_crash();
    lose_host(active);
    assert_all_is_well();
}

static void lost_node_is_replaced_under_a_new_name(void **state)
{
    (void)state;
    replace_lost_replica(2, true);
    replace_lost_replica(3, true);
}

static void lost_node_is_replaced_under_the_same_name(void **state)
{
    (void)state;
    replace_lost_replica(2, false);
    replace_lost_replica(3, false);
}

static void removal_counts_without_fencing(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    fencing_fails = true;
    lose_host(replica);
    pass(NOTICE_MS);
    assert_true(remove_node(replica));
    assert_all_is_well();
    assert_survives_crash();
}

static void third_node_is_added(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    assert_non_null(add_node(true));
    assert_all_is_well();
    assert_int_equal(active->helper->sync->record.voters.n, 3);
    lose_host(active);
    assert_all_is_well();
}

/*
 * A slow CIB.
 */

static void lose_active_with_slow_cib(size_t n, int ms)
{
    print_message("#   %zu hosts, %d ms\n", n, ms);
    start_in(ASYNCHRONOUS, n);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].view.delay_ms = hosts[i].view.swap_ms = ms;
    }
    assert_keeps_role(30000);
    lose_host(active);
    const unsigned role_changes = count_role_changes();

    for (int i = 0; i < SETTLE_MS && !somebody_serves(); i += 10) {
        pass(10);
    }
    active = the_active();
    assert_keeps_role(SETTLE_MS);
    assert_int_equal(count_role_changes(), role_changes + 1);
    assert_int_equal(n_failed_operations, 0);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

static void first_promotion_succeeds_with_a_slow_cib(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        lose_active_with_slow_cib(n, 3000);
        lose_active_with_slow_cib(n, 6000);
        lose_active_with_slow_cib(n, 10000);
    }
}

static void stopped_view_is_replaced_before_the_role_is_given_up(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        start_in(ASYNCHRONOUS, n);
        active->view.is_stopped = true;
        lose_host(replica);
        assert_keeps_role(8000);
        assert_false(active->view.is_stopped);
        assert_null(ovnha_members_find(&active->shared.in_sync, replica->name));
        assert_keeps_role(30000);
        assert_all_is_well();
    }
}

/*
 * Unsupported versions.
 */

static void install(struct host *host, const char *version)
{
    host->version = version;
    replace_daemon(host);
}

static void assert_names_as_unsupported(const struct host *old)
{
    json_auto_t *status = ask_helper(active, "ovnha/status", "");
    const json_t *unsupported = json_object_get(status, "unsupported");

    assert_string_equal(json_string_value(json_object_get(unsupported, old->name)),
                        old->version);
    assert_int_equal(json_object_size(unsupported), 1);
}

static void older_replica_is_out_of_sync_until_it_is_upgraded(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        start_in(ASYNCHRONOUS, n);
        install(replica, "1.3.0");
        assert_names_as_unsupported(replica);
        assert_false(is_in_sync(active, replica));
        assert_keeps_role(10000);
        assert_true(accepts_writes(active));
        install(replica, "1.4.0");
        assert_all_is_well();
    }
}

static void older_replica_is_not_off_even_after_its_fencing(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    install(replica, "1.3.0");
    fence_replica();
    assert_false(counts_replica_as_off(active));
    replace_daemon(active);
    assert_false(counts_replica_as_off(active));
    replica->version = nullptr;
    boot(replica);
    assert_all_is_well();
    assert_int_equal(age_of_loss(the_active(), ovnha_now() + 1), 0);
}

static void two_nodes_serve_beside_an_older_one(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    install(replica, "1.2.0");
    assert_true(acknowledges_within(SETTLE_MS));
    kill_server(active, 0);
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), replica);
    assert_true(acknowledges_within(1000));
}

static void replica_does_not_take_over_from_an_older_active_node_alone(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    install(active, "1.3.0");
    lose_host(active);
    pass(SETTLE_MS);
    assert_false(accepts_writes(replica));
    active->version = nullptr;
    boot(active);
    assert_all_is_well();
}

/* The replica has no session that would show that the other node serves. */
static void loss_is_not_accepted_beside_an_older_active_node(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    install(active, "1.3.0");
    for (size_t i = 0; i < DATABASES; i++) {
        replica->is_refused[i] = true;
        kill_server(replica, i);
    }
    pass(SETTLE_MS);
    json_auto_t *objection = ask_helper(replica, "ovnha/object-to-loss", "");

    assert_non_null(strstr(json_string_value(objection), "unsupported version"));
    assert_null(ask_helper(replica, "ovnha/accept-loss", ""));
    assert_ptr_equal(the_active(), active);
    lose_host(active);
    pass(SETTLE_MS);
    json_auto_t *later = ask_helper(replica, "ovnha/object-to-loss", "");

    assert_string_equal(json_string_value(later), "");
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, loss_is_not_accepted_beside_an_older_active_node),
    STORY_IN(ASYNC, older_replica_is_out_of_sync_until_it_is_upgraded),
    STORY_IN(NONDURABLE, older_replica_is_not_off_even_after_its_fencing),
    STORY_IN(NONDURABLE, two_nodes_serve_beside_an_older_one),
    STORY_IN(NONDURABLE, replica_does_not_take_over_from_an_older_active_node_alone),
    STORY_IN(ASYNC, refresh_of_an_absent_active_node_is_no_fencing),
    STORY_IN(NONDURABLE, replica_without_pacemaker_is_not_off),
    STORY_IN(NONDURABLE, earlier_fencing_does_not_count_again),
    STORY_IN(ASYNC, fencing_outlasts_its_records_and_the_daemon),
    STORY_IN(ASYNC, fencing_ends_when_the_node_is_heard),
    STORY_IN(ASYNC, fencing_ends_with_a_new_entry_in_the_replication_state),
    STORY_IN(ASYNC, confirmation_counts_as_fencing),
    STORY_IN(NONDURABLE, confirmation_between_two_daemons_releases_clients),
    STORY_IN(NONDURABLE, replica_that_left_in_maintenance_does_not_block_clients),
    STORY_IN(ASYNC, lost_node_is_replaced_under_a_new_name),
    STORY_IN(ASYNC, lost_node_is_replaced_under_the_same_name),
    STORY_IN(ASYNC, removal_counts_without_fencing),
    STORY_IN(NONDURABLE, third_node_is_added),
    STORY_IN(ASYNC, first_promotion_succeeds_with_a_slow_cib),
    STORY_IN(ASYNC, stopped_view_is_replaced_before_the_role_is_given_up),
};

const struct stories evidence_stories = {stories, sizeof stories / sizeof stories[0]};

/* SPDX-License-Identifier: Apache-2.0 */
/* Nodes with different histories meet.  promises.c checks what is overwritten or served.
 */
#include "disputes.h"

#include <errno.h>

#include "commands.h"

/* Enough for a higher generation number than the site's. */
#define RESTARTS 3

static struct host *const a = &hosts[0], *const b = &hosts[1], *const c = &hosts[2];

static void begin_durable(size_t n)
{
    tear_down(NULL);
    begin(n, 1);
    set_synchronous_mode(SYNCHRONOUS);
    write_every_ms = 500;
}

/* The first host becomes active. */
static void start_site(void)
{
    power_on_all();
    pass(STEP_MS);
    assert_ptr_equal(the_active(), a);
}

static void assert_is_held(struct host *host, const char *reason)
{
    assert_true(has_reason(host, reason));
    assert_int_not_equal(host->managed.role, ROLE_PROMOTED);
    for (size_t i = 0; i < DATABASES; i++) {
        assert_false(host->world.server[i].linked);
    }
}

static void assert_all_wait(void)
{
    assert_false(somebody_serves());
    for (size_t i = 0; i < n_hosts; i++) {
        assert_is_held(&hosts[i], "histories-differ");
    }
}

static void assert_all_have(int lineage)
{
    assert_all_is_well();
    for (size_t i = 0; i < n_hosts; i++) {
        assert_int_equal(lineage_of(&hosts[i]), lineage);
    }
}

/* Returns the new lineage, which the host then serves. */
static int choose(struct host *host)
{
    assert_true(accept_loss(host));
    pass(STEP_MS);
    assert_ptr_equal(the_active(), host);
    return lineage_of(host);
}

/*
 * A machine from a test cluster.
 */

static const struct image *start_after_test_cluster(size_t n)
{
    begin_durable(n);
    const struct image *foreign = run_test_cluster(RESTARTS, REPLICAS_FIRST);

    start_site();
    return foreign;
}

static void replace_while_serving(struct host *host, const struct image *image,
                                  enum cib_on_disk cib)
{
    install_image(host, image, cib);
    pass(STEP_MS);
    join_without_pause(host);
    assert_is_held(host, "other-history");
    assert_int_equal(lineage_of_state(&host->shared), lineage_of(a));
}

static void a_foreign_node_does_not_stop_the_site(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(2), NO_CIB);
}

static void a_foreign_node_with_fewer_generations_is_held(void **state)
{
    (void)state;
    begin_durable(2);
    const struct image *foreign = run_test_cluster(0, ALL_AT_ONCE);

    start_site();
    restart_in_place(1);
    replace_while_serving(b, foreign, NO_CIB);
}

static void a_foreign_node_with_its_cib_does_not_stop_the_site(void **state)
{
    (void)state;
    for (size_t n = 2; n <= HOSTS_MAX; n++) {
        replace_while_serving(b, start_after_test_cluster(n), NEWER_CIB);
    }
}

static void replace_while_disabled(size_t n, enum cib_on_disk cib)
{
    const struct image *foreign = start_after_test_cluster(n);

    set_all_standby(true);
    pass(STEP_MS);
    install_image(b, foreign, cib);
    power_on(b);
    set_all_standby(false);
    pass(SETTLE_MS);
}

static void a_disabled_site_starts_with_its_own_data(void **state)
{
    (void)state;
    replace_while_disabled(3, NO_CIB);
    assert_int_equal(lineage_of(the_active()), 0);
    assert_is_held(b, "other-history");
}

/* The replaced disk was in sync, so host a cannot know that it has the newest state. */
static void a_disabled_site_of_two_nodes_waits(void **state)
{
    (void)state;
    replace_while_disabled(2, NO_CIB);
    assert_false(somebody_serves());
    assert_is_held(b, "histories-differ");
    assert_all_have(choose(a));
}

static void a_disabled_site_waits_if_its_cib_is_replaced_too(void **state)
{
    (void)state;
    replace_while_disabled(2, NEWER_CIB);
    assert_all_wait();
    assert_all_have(choose(a));
}

static void a_site_that_boots_with_a_foreign_node_waits(void **state)
{
    const struct image *foreign = start_after_test_cluster(2);

    (void)state;
    power_off_all();
    install_image(b, foreign, NO_CIB);
    power_on_all();
    pass(SETTLE_MS);
    assert_all_wait();
    assert_all_have(choose(a));
}

/* Leaves both hosts off, each with an empty CIB. */
static void rebuild_with_foreign_node(void)
{
    const struct image *foreign = start_after_test_cluster(2);

    power_off_all();
    install_image(a, take_image(a), NO_CIB);
    install_image(b, foreign, NO_CIB);
}

/* The foreign node keeps its name, so it is the only voter of its own history. */
static void a_new_cluster_waits_for_a_node_in_standby(void **state)
{
    const struct image *foreign = start_after_test_cluster(2);

    (void)state;
    power_off_all();
    install_image(a, foreign, NO_CIB);
    install_image(b, take_image(b), NO_CIB);
    b->managed.is_standby = true;
    power_on_all();
    pass(SETTLE_MS);
    assert_is_held(a, "awaits-nodes");

    b->managed.is_standby = false;
    pass(STEP_MS);
    assert_all_wait();
    assert_all_have(choose(b));
}

static void a_new_cluster_keeps_the_data_of_a_node_without_a_state(void **state)
{
    (void)state;
    rebuild_with_foreign_node();
    forget_record(a);
    allow_older_record(a);
    power_on_all();
    pass(SETTLE_MS);
    assert_all_wait();
    assert_all_have(choose(a));
}

static void a_held_node_does_not_prevent_a_restart_in_place(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(2), NO_CIB);
    restart_in_place(2);
    pass(STEP_MS);
    assert_ptr_equal(the_active(), a);
    assert_is_held(b, "other-history");
}

static void a_held_node_does_not_prevent_a_switchover(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(3), NO_CIB);
    a->managed.is_banned = true;
    pass(STEP_MS);
    assert_ptr_equal(the_active(), c);
    assert_is_held(b, "other-history");
}

static void a_held_node_does_not_prevent_a_failover(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(3), NO_CIB);
    power_off(a);
    pass(STEP_MS);
    assert_ptr_equal(the_active(), c);
    assert_is_held(b, "other-history");
}

static void an_added_held_node_does_not_prevent_a_failover(void **state)
{
    const struct image *foreign = start_after_test_cluster(2);

    (void)state;
    install_image(add_host(), foreign, NO_CIB);
    join_without_pause(c);
    power_off(a);
    pass(STEP_MS);
    assert_ptr_equal(the_active(), b);
    join_without_pause(a);
    assert_true(is_in_sync(b, a));
    assert_is_held(c, "other-history");
}

static void a_held_node_does_not_take_over(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(2), NEWER_CIB);
    power_off(a);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

static void a_held_node_stays_held_when_its_processes_restart(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(2), NO_CIB);
    must_serve = a;
    kill_helper(b);
    pass(STEP_MS);
    kill_server(b, 0);
    pass(STEP_MS);
    assert_is_held(b, "other-history");
}

static void assert_replicates_after_reinit(struct host *host)
{
    must_serve = a;
    assert_true(reinit_node(host));
    assert_all_have(lineage_of(a));
    must_serve = NULL;
    power_off(a);
    assert_all_is_well();
}

static void a_held_node_replicates_after_reinit(void **state)
{
    (void)state;
    replace_while_serving(b, start_after_test_cluster(2), NO_CIB);
    assert_replicates_after_reinit(b);
}

/* Its history has the identity of the site's. */
static void a_node_from_a_clone_of_the_site_is_held(void **state)
{
    (void)state;
    begin_durable(2);
    start_site();
    power_off_all();
    const struct image *clone = run_test_cluster(RESTARTS, REPLICAS_FIRST);

    start_site();
    replace_while_serving(b, clone, NO_CIB);
    assert_replicates_after_reinit(b);
}

enum stop_order { TOGETHER, REPLICA_FIRST };

/* The clone continues the site's last generation, so only the barrier exposes it. */
static void stop_site_and_add_clone(size_t n, enum stop_order order,
                                    struct host *replaced)
{
    const struct image *serving[HOSTS_MAX];
    const struct image *stopped[HOSTS_MAX];

    begin_durable(n);
    start_site();
    for (size_t i = 0; i < n; i++) {
        serving[i] = take_image(&hosts[i]);
    }
    b->managed.is_standby = order == REPLICA_FIRST;
    pass(STEP_MS);
    set_all_standby(true);
    pass(STEP_MS);
    power_off_all();
    set_all_standby(false);
    for (size_t i = 0; i < n; i++) {
        stopped[i] = take_image(&hosts[i]);
        restore_image(&hosts[i], serving[i]);
    }
    const struct image *clone = run_test_cluster(RESTARTS, REPLICAS_FIRST);

    for (size_t i = 0; i < n; i++) {
        restore_image(&hosts[i], stopped[i]);
    }
    install_image(replaced, clone, NO_CIB);
    power_on_all();
    pass(SETTLE_MS);
    assert_all_wait();
}

static void a_clone_lacks_the_barrier_of_a_stopped_site(void **state)
{
    (void)state;
    for (size_t n = 2; n <= HOSTS_MAX; n++) {
        stop_site_and_add_clone(n, TOGETHER, b);
        stop_site_and_add_clone(n, REPLICA_FIRST, b);
        stop_site_and_add_clone(n, TOGETHER, a); /* only replicas have the barrier */
        assert_all_have(choose(b));
    }
}

/* By then, a demotion has stopped waiting for the barrier, and compares the replicas. */
#define COMPARING_MS 33000

/* The last host misses the barrier, but stays in sync, because no removal is recorded. */
static void begin_unrecorded_switchover(size_t n)
{
    begin_durable(n);
    start_site();
    hosts[n - 1].is_stuck = true;
    a->has_hung_cib = a->managed.is_banned = true;
    if (n > 2) {
        a->state_directory.errnum = EIO; /* three voters need no CIB */
    }
}

static void assert_serves_across_a_power_cut(struct host *successor)
{
    for (int ms = 0; !accepts_writes(successor); ms += 1000) {
        assert_in_range(ms, 0, 3 * SETTLE_MS);
        pass(1000);
    }
    successor->is_stuck = a->has_hung_cib = false;
    a->state_directory.errnum = 0;
    pass(STEP_MS);
    power_off_all();
    accept_all_losses(); /* those of Southbound */
    power_on_all();
    complete_cluster();
    assert_all_is_well();
}

static void a_successor_without_the_barrier_is_no_clone(void **state)
{
    (void)state;
    begin_unrecorded_switchover(2);
    stop_pacemaker(a);
    assert_serves_across_a_power_cut(b);
}

static void nor_is_it_for_a_replica_that_has_stopped_with_the_barrier(void **state)
{
    (void)state;
    begin_unrecorded_switchover(3);
    b->managed.is_banned = true;
    pass(COMPARING_MS);
    stop_pacemaker(b);
    assert_serves_across_a_power_cut(c);
}

/* Returns when host b has stored the barrier, and while host a still tries to record. */
static void stop_replica_with_barrier(void)
{
    begin_unrecorded_switchover(3);
    b->managed.is_banned = true;
    pass(COMPARING_MS);
    stop_pacemaker(b);
    pass(5000);
}

static void nor_if_the_active_host_reboots_after_the_barrier(void **state)
{
    (void)state;
    stop_replica_with_barrier();
    power_off(a);
    a->state_directory.errnum = 0;
    power_on(a);
    assert_serves_across_a_power_cut(c);
}

static void nor_if_the_daemon_of_the_successor_restarts(void **state)
{
    (void)state;
    stop_replica_with_barrier();
    power_off(a);
    a->state_directory.errnum = 0;
    kill_helper(c);
    power_on(a);
    assert_serves_across_a_power_cut(c);
}

static void nor_if_the_host_of_the_successor_has_rebooted(void **state)
{
    (void)state;
    stop_replica_with_barrier();
    power_off_all();
    c->is_stuck = a->has_hung_cib = false;
    a->state_directory.errnum = 0;
    power_on(a);
    power_on(c);
    a->managed.is_banned = true;
    assert_serves_across_a_power_cut(c);
}

/*
 * A history that accept-loss has discarded.
 */

/* Host a fails.  Host b takes over, restarts and fails.  Host a returns and is chosen. */
static int choose_outdated_node(void)
{
    power_off(a);
    pass(STEP_MS);
    restart_in_place(RESTARTS);
    power_off(b);
    boot_alone(a);
    assert_false(somebody_serves());
    return choose(a);
}

static int start_and_choose_outdated_node(void)
{
    begin_durable(2);
    start_site();
    return choose_outdated_node();
}

static void a_discarded_node_replicates(void **state)
{
    const int chosen = start_and_choose_outdated_node();

    (void)state;
    join_without_pause(b);
    assert_all_have(chosen);
}

/* A third node, or an old CIB, may have it as 1.3.0 has stored it. */
static void a_discarded_state_stays_so_when_its_author_is_admitted(void **state)
{
    static struct ovnha_repl_state discarded;

    (void)state;
    begin_durable(2);
    start_site();
    power_off(a);
    pass(STEP_MS);
    restart_in_place(RESTARTS);
    discarded = b->helper->sync->record;
    memset(&discarded.history, 0, sizeof discarded.history);
    power_off(b);
    boot_alone(a);
    const int chosen = choose(a);

    join_without_pause(b);
    assert_all_have(chosen);
    assert_int_not_equal(ovnha_history_relate(&discarded, &a->helper->sync->record),
                         OVNHA_RELATION_SAME);
}

static void a_discarded_node_replicates_if_both_boot_together(void **state)
{
    const int chosen = start_and_choose_outdated_node();

    (void)state;
    power_off(a);
    power_on_all();
    assert_all_have(chosen);
}

static void an_image_from_before_the_choice_replicates(void **state)
{
    (void)state;
    begin_durable(2);
    start_site();
    const struct image *before = take_image(a);
    const int chosen = choose_outdated_node();

    join_without_pause(b);
    install_image(b, before, NEWER_CIB);
    pass(STEP_MS);
    join_without_pause(b);
    assert_all_have(chosen);
}

/* Host b cannot know of the choice. */
static void serve_discarded_history(void)
{
    (void)start_and_choose_outdated_node();
    power_off(a);
    boot_alone(b);
    assert_ptr_equal(the_active(), b);
}

static void a_discarded_history_that_is_served_needs_another_choice(void **state)
{
    (void)state;
    serve_discarded_history();
    join_without_pause(a);
    assert_is_held(a, "other-history");
    assert_false(accept_loss(a));
    b->managed.is_banned = true;
    pass(STEP_MS);
    assert_all_have(choose(a));
}

/* Only the time of its last write tells this from the boot of a discarded node. */
static void a_discarded_history_with_later_writes_needs_another_choice(void **state)
{
    (void)state;
    serve_discarded_history();
    power_off(b);
    power_on_all();
    pass(SETTLE_MS);
    assert_all_wait();
    assert_all_have(choose(b));
}

/* Each host is chosen while the other is off. */
static void choose_both(void)
{
    begin_durable(2);
    start_site();
    power_off_all();
    boot_alone(a);
    (void)choose(a);
    power_off(a);
    boot_alone(b);
    (void)choose(b);
}

static void of_two_chosen_histories_the_served_one_continues(void **state)
{
    (void)state;
    choose_both();
    join_without_pause(a);
    assert_is_held(a, "other-history");
}

static void two_chosen_histories_wait_for_a_third_choice(void **state)
{
    (void)state;
    choose_both();
    power_off(b);
    power_on_all();
    pass(SETTLE_MS);
    assert_all_wait();
    assert_all_have(choose(a));
}

/* Host c is at a second site.  The first one is only cut off, and continues to serve. */
static void the_chosen_site_continues_when_a_partition_heals(void **state)
{
    (void)state;
    for (int n_restarts = 0; n_restarts <= RESTARTS; n_restarts += RESTARTS) {
        begin_durable(3);
        has_fencing = false;
        start_site();
        cut_off(c);
        pass(STEP_MS);
        restart_in_place(n_restarts);
        force_quorum(c);
        pass(STEP_MS);
        assert_true(accept_loss(c));
        pass(STEP_MS);
        assert_true(accepts_writes(a));
        must_serve = c;
        heal();
        assert_all_have(lineage_of(c));
    }
}

static const struct CMUnitTest stories[] = {
    STORY_IN(NONDURABLE, a_foreign_node_does_not_stop_the_site),
    STORY_IN(NONDURABLE, a_foreign_node_with_fewer_generations_is_held),
    STORY_IN(NONDURABLE, a_foreign_node_with_its_cib_does_not_stop_the_site),
    STORY_IN(NONDURABLE, a_disabled_site_starts_with_its_own_data),
    STORY_IN(NONDURABLE, a_disabled_site_of_two_nodes_waits),
    STORY_IN(NONDURABLE, a_disabled_site_waits_if_its_cib_is_replaced_too),
    STORY_IN(NONDURABLE, a_site_that_boots_with_a_foreign_node_waits),
    STORY_IN(NONDURABLE, a_new_cluster_waits_for_a_node_in_standby),
    STORY_IN(NONDURABLE, a_new_cluster_keeps_the_data_of_a_node_without_a_state),
    STORY_IN(NONDURABLE, a_held_node_does_not_prevent_a_restart_in_place),
    STORY_IN(NONDURABLE, a_held_node_does_not_prevent_a_switchover),
    STORY_IN(NONDURABLE, a_held_node_does_not_prevent_a_failover),
    STORY_IN(NONDURABLE, an_added_held_node_does_not_prevent_a_failover),
    STORY_IN(NONDURABLE, a_held_node_does_not_take_over),
    STORY_IN(NONDURABLE, a_held_node_stays_held_when_its_processes_restart),
    STORY_IN(NONDURABLE, a_held_node_replicates_after_reinit),
    STORY_IN(NONDURABLE, a_node_from_a_clone_of_the_site_is_held),
    STORY_IN(NONDURABLE, a_clone_lacks_the_barrier_of_a_stopped_site),
    STORY_IN(NONDURABLE, a_successor_without_the_barrier_is_no_clone),
    STORY_IN(NONDURABLE, nor_is_it_for_a_replica_that_has_stopped_with_the_barrier),
    STORY_IN(NONDURABLE, nor_if_the_active_host_reboots_after_the_barrier),
    STORY_IN(NONDURABLE, nor_if_the_daemon_of_the_successor_restarts),
    STORY_IN(NONDURABLE, nor_if_the_host_of_the_successor_has_rebooted),
    STORY_IN(NONDURABLE, a_discarded_node_replicates),
    STORY_IN(NONDURABLE, a_discarded_state_stays_so_when_its_author_is_admitted),
    STORY_IN(NONDURABLE, a_discarded_node_replicates_if_both_boot_together),
    STORY_IN(NONDURABLE, an_image_from_before_the_choice_replicates),
    STORY_IN(NONDURABLE, a_discarded_history_that_is_served_needs_another_choice),
    STORY_IN(NONDURABLE, a_discarded_history_with_later_writes_needs_another_choice),
    STORY_IN(NONDURABLE, of_two_chosen_histories_the_served_one_continues),
    STORY_IN(NONDURABLE, two_chosen_histories_wait_for_a_third_choice),
    STORY_IN(NONDURABLE, the_chosen_site_continues_when_a_partition_heals),
};

const struct stories dispute_stories = {stories, sizeof stories / sizeof stories[0]};

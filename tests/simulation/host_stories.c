/* SPDX-License-Identifier: Apache-2.0 */
/* Hosts that come, go, and do not see each other. */
#include "stories.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

static void the_first_start_waits_for_all(void **state)
{
    (void)state;
    power_on(&hosts[0]);
    power_on(&hosts[2]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_off(&hosts[2]); /* it has said what it holds, but that may change */
    power_on(&hosts[1]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(&hosts[2]);
    assert_all_is_well();
}

static void a_lost_active_is_replaced(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(active);
    assert_all_is_well();
    power_on(active);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

static void a_planned_move_loses_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

static void all_lose_their_power(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    for (size_t i = n_hosts; i-- > 0;) {
        power_on(&hosts[i]);
        pass(10000);
    }
    assert_all_is_well();
}

/* One replica misses a write, and then the other two nodes are lost. */
static void a_copy_that_lacks_something_is_not_promoted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(SETTLE_MS);
    power_off(active);
    power_off(others[1]);
    power_on(others[0]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(others[1]);
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[1]);
}

static void without_quorum_nothing_is_written(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    cut_off(active);
    pass(100);
    assert_false(accepts_writes(active));
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), active);
    heal();
    assert_all_is_well();
}

/* Before Pacemaker has done anything about it. */
static void a_short_loss_of_quorum_moves_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    cut_off(active);
    pass(5);
    assert_false(accepts_writes(active));
    heal();
    assert_serves_again(active);
}

static void without_corosync_nothing_is_written(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    active->managed.is_left_alone = true;
    end_corosync(active);
    pass(100);
    assert_false(accepts_writes(active));
    pass(2000);
    assert_null(active->helper);
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), active);
}

static void one_that_was_stopped_is_not_waited_for(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->managed.is_standby = true;
    pass(SETTLE_MS);
    power_off(active);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
    assert_keeps_all(others[1]);
}

/* Nobody could record that it left: the active's helper had died. */
static void one_that_was_stopped_unseen_is_not_promoted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[1]);
    pass(SETTLE_MS);
    active->managed.monitor_at = ovnha_now() + SETTLE_MS;
    kill_helper(active);
    others[0]->managed.is_standby = true;
    pass(8000);
    power_off(active);
    others[0]->managed.is_standby = false;
    power_on(others[1]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    power_on(active);
    assert_all_is_well();
}

static void a_new_disk_is_filled(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    power_off(others[0]);
    replace_disk(others[0]);
    pass(SETTLE_MS);
    power_on(others[0]);
    assert_all_is_well();
}

/* Two hosts that do not see each other both attempt a promotion, and one is fenced
 * during its attempt. */
static void an_attempt_that_was_lost_is_forgotten(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    cut_off(active);
    kill_server(active, 0);
    while (!active->helper->sync->record.attempt_node[0]) {
        pass(1);
    }
    power_off(active);
    pass(SETTLE_MS);
    heal();
    power_on(active);
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[0]);
}

/* The others may lack the last second, which was not on disk yet. */
static void who_kept_its_power_comes_first(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    lose_power(active);
    lose_power(others[0]);
    kill_helper(others[1]); /* the next one knows it, too */
    pass(5000);
    power_on(active);
    power_on(others[0]);
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[1]);
}

/* Whoever is left is enough for the record: nobody waits for those that were stopped. */
static void the_last_one_goes_on(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        others[i]->managed.is_standby = true;
        assert_all_is_well();
        assert_null(others[i]->helper);
        kill_server(active, 0);
        assert_serves_again(active);
    }
}

static void of_two_hosts_the_last_one_goes_on(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    others[0]->managed.is_standby = true;
    pass(5000);
    assert_null(others[0]->helper);
    kill_server(active, 0);
    assert_serves_again(active);
    active->managed.is_standby = true;
    pass(SETTLE_MS);
    assert_null(active->helper);
    active->managed.is_standby = others[0]->managed.is_standby = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* Its helper was dead while the others went on without it. */
static void one_that_comes_back_yields_to_its_successor(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    active->managed.is_left_alone = true;
    kill_helper(active);
    cut_off(active);
    pass(SETTLE_MS);
    assert_true(accepts_writes(active));
    heal();
    begin_helper(active);
    pass(50);
    assert_false(accepts_writes(active));
    active->managed.is_left_alone = false;
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* Nobody else is promoted meanwhile. */
static void in_maintenance_quorum_does_not_matter(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    pass(SETTLE_MS);
    cut_off(active);
    pass(SETTLE_MS);
    assert_true(accepts_writes(active));
    heal();
    pass(SETTLE_MS);
    is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* The majority may promote one of the replicas, so they stay in the in-sync set. */
static void an_active_node_without_quorum_keeps_its_state(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    is_in_maintenance = true;
    pass(SETTLE_MS);
    const struct ovnha_repl_state before = active->helper->sync->record;

    cut_off(active);
    pass(SETTLE_MS);
    assert_true(accepts_writes(active));
    assert_true(ovnha_repl_same(&active->helper->sync->record, &before));
}

/* The active node is then the only member left, and the other is known to be off. */
static void a_replica_comes_back_while_a_host_is_lost(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    power_off(others[0]);
    pass(SETTLE_MS);
    others[1]->managed.is_standby = true;
    assert_all_is_well();
    others[1]->managed.is_standby = false;
    assert_all_is_well();
}

/* Nobody demotes it meanwhile, and nobody fences it. */
static void one_that_was_cut_off_for_long_follows_its_successor(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    active->managed.is_left_alone = true;
    cut_off(active);
    pass(SETTLE_MS);
    heal();
    pass(SETTLE_MS);
    assert_false(accepts_writes(active));
    active->managed.is_left_alone = false;
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* It has to hear them first: one of them may have been promoted. */
static void one_that_was_left_alone_serves_again_when_the_others_are_back(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.is_left_alone = true;
    power_off(others[0]);
    power_off(others[1]);
    pass(SETTLE_MS);
    assert_false(accepts_writes(active));
    power_on(others[0]);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), active);
    active->managed.is_left_alone = false;
    power_on(others[1]);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

static void the_first_start_takes_the_copy_that_has_data(void **state)
{
    (void)state;
    write_before_the_start(&hosts[2]);
    power_on_all();
    assert_all_is_well();
    assert_ptr_equal(the_active(), &hosts[2]);
}

/* A person chooses one. */
static void of_two_that_have_other_data_none_is_taken(void **state)
{
    (void)state;
    write_before_the_start(&hosts[1]);
    write_before_the_start(&hosts[2]);
    power_on_all();
    pass(SETTLE_MS);
    assert_false(somebody_serves());
}

/* What it says could be taken for something else; the others do without it. */
static void one_that_speaks_another_protocol_counts_for_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    others[0]->protocol = 99;
    power_on(others[0]);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), active);
    assert_false(is_in_sync(active, others[0]));
}

/* It may be writable when it answers again. */
static void nor_by_a_busy_server(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    active->managed.is_left_alone = true;
    silence_server(active, 0, true, 5000);
    end_corosync(active);
    pass(4000);
    assert_non_null(active->helper);
    pass(4000);
    assert_false(accepts_writes(active));
    assert_null(active->helper);
}

static void nor_by_a_server_that_is_being_started_again(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    active->managed.is_left_alone = true;
    kill_server(active, 0);
    while (active->helper->pacemaker->job.kind != RESIDENT_RESTART) {
        pass(1);
    }
    end_corosync(active);
    pass(5000);
    assert_false(accepts_writes(active));
    assert_null(active->helper);
}

static void in_maintenance_the_end_of_corosync_does_not_matter(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    pass(SETTLE_MS);
    end_corosync(active);
    pass(5000);
    assert_true(accepts_writes(active));
    assert_null(active->helper);
}

/* Pacemaker may lose what is written while its partitions merge. */
static void a_score_that_was_lost_is_said_again(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    has_fencing = false;
    cut_off(others[0]);
    pass(100);
    heal();
    pass(1000);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].world.score = 0;
    }
    assert_all_is_well();
}

/* Nobody waits for the only copy that kept its power, when it may not be promoted. */
static void unless_it_is_banned(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    lose_power(active);
    lose_power(others[0]);
    accept_all_losses();
    others[1]->managed.is_banned = true;
    pass(5000);
    power_on(active);
    power_on(others[0]);
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), others[1]);
}

/* However far that has come. */
static void without_quorum_a_server_is_not_started_again(void **state)
{
    struct host *others[2], *active;

    (void)state;
    (void)start(others);
    has_fencing = false;
    for (int ms = 2; ms < 100; ms *= 2) {
        active = the_active();
        active->managed.is_left_alone = true;
        kill_server(active, 0);
        pass(ms);
        cut_off(active);
        pass(3000);
        assert_false(accepts_writes(active));
        heal();
        active->managed.is_left_alone = false;
        assert_all_is_well();
    }
}

/* Pacemaker finds it promoted, while the active is lost; another one has everything. */
static void a_copy_that_was_started_by_hand_is_not_the_truth(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(SETTLE_MS);
    power_off(active);
    accept_all_losses(); /* it serves until its helper has begun */
    power_on(others[0]);
    start_by_hand(others[0]);
    others[0]->managed.role = ROLE_PROMOTED;
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[1]);
}

/* Somebody clears /run; their next monitors learn anew whom they follow. */
static void replicas_that_have_forgotten_are_in_sync_again(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(unlink(others[i]->helper->core->context.paths.memory), 0);
    }
    assert_all_is_well();
    power_off(active);
    assert_all_is_well();
}

/* Until enough others have promised to keep nothing older, who is lost could come back
 * and be promoted without what was written meanwhile. */
static void nobody_serves_before_the_others_know(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[1]->managed.is_banned = true;
    power_off(active);
    while (!others[0]->helper->sync->record.attempt_node[0]) {
        pass(1);
    }
    others[1]->managed.is_left_alone = true; /* any operation would start its daemon */
    kill_helper(others[1]);
    pass(4000);
    assert_false(somebody_serves());
    others[1]->managed.is_left_alone = false;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[0]);
}

/* The one that is being promoted is not seen for a moment, or its helper dies; another
 * one may be promoted meanwhile. */
static void promotions_are_cut_short(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    has_fencing = false;
    for (int i = 0; i < 20; i++) {
        struct host *host = &hosts[any_of(HOSTS_MAX)];

        for (size_t j = 0; j < n_hosts; j++) {
            hosts[j].managed.is_banned = &hosts[j] != host;
        }
        for (int j = 0; j < 3000 && !(host->helper && host->helper->roles->promoting);
             j++) {
            pass(1);
        }
        pass(any_of(3));
        host->managed.is_banned = true;
        if (any_of(4)) {
            cut_off(host);
        } else {
            kill_helper(host);
        }
        pass(any_of(2) ? any_of(300) : 3000);
        heal();
        pass(any_of(100));
    }
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = false;
    }
    assert_all_is_well();
}

/* The replica that comes first holds the barrier, and then its connection stands still:
 * what is written until the active is read-only does not reach it. */
static struct host *begin_move_past_the_barrier(struct host *others[2])
{
    struct host *active = start(others);

    others[1]->managed.monitor_at = ovnha_now() + SETTLE_MS;
    active->managed.is_banned = true;
    while (strcmp(others[0]->helper->instance->barrier_seen,
                  active->helper->roles->handover.barrier) != 0 ||
           !active->helper->roles->handover.barrier[0]) {
        pass(1);
    }
    others[0]->is_stuck = true;
    write_before_the_start(active);
    return active;
}

static void end_move(struct host *others[2])
{
    pass(30000);
    assert_ptr_equal(the_active(), others[1]);
    others[0]->is_stuck = false;
    assert_all_is_well();
}

static void who_lacks_the_last_write_is_not_promoted(void **state)
{
    struct host *others[2];

    (void)state;
    (void)begin_move_past_the_barrier(others);
    end_move(others);
}

static void nor_when_the_active_is_busy(void **state)
{
    struct host *others[2], *active = begin_move_past_the_barrier(others);

    (void)state;
    while (accepts_writes(active)) {
        pass(1);
    }
    silence_server(active, 0, true, 4000);
    end_move(others);
}

static void nor_when_the_cib_is_silent(void **state)
{
    struct host *others[2], *active = begin_move_past_the_barrier(others);

    (void)state;
    active->has_silent_cib = true;
    pass(5000);
    active->has_silent_cib = false;
    end_move(others);
}

/* Its server has not said yet what it holds. */
static void the_first_start_waits_until_each_has_looked(void **state)
{
    (void)state;
    write_before_the_start(&hosts[2]);
    power_on_all();
    while (hosts[2].world.server[0].process != UP) {
        pass(1);
    }
    silence_server(&hosts[2], 0, true, 5000);
    pass(4000);
    assert_false(somebody_serves());
    assert_all_is_well();
    assert_ptr_equal(the_active(), &hosts[2]);
}

/* Its files have not changed since it reported what they hold. */
static void the_first_start_does_not_wait_for_a_busy_server_again(void **state)
{
    (void)state;
    write_before_the_start(&hosts[2]);
    power_on(&hosts[0]);
    power_on(&hosts[1]);
    pass(SETTLE_MS);
    silence_server(&hosts[0], 0, true, 30000);
    power_on(&hosts[2]);
    pass(20000);
    assert_true(accepts_writes(&hosts[2]));
    assert_all_is_well();
}

/* The active is as well off as they are then: it serves what still fits in. */
static void nobody_gives_way_to_hosts_that_cannot_take_over(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned role_changes = active->managed.role_changes;

    (void)state;
    others[0]->managed.is_banned = true;
    others[1]->has_full_disk = active->has_full_disk = true;
    pass(5000);
    assert_int_equal(active->managed.role_changes, role_changes);
    others[0]->managed.is_banned = false;
    pass(SETTLE_MS);
    assert_ptr_not_equal(the_active(), active);
}

/* With two hosts, both must store an attempt.  This host cannot, which it notices when an
 * administrator renews the generation. */
static void nor_to_one_whose_promotion_would_not_count(void **state)
{
    struct host *others[2], *active;
    char path[OVNHA_PATH_SIZE + 16];

    (void)state;
    active = start_two(others);
    const unsigned role_changes = active->managed.role_changes;

    snprintf(path, sizeof path, "%s.new", active->helper->core->context.paths.record);
    assert_int_equal(mkdir(path, 0700), 0); /* where a new one is written */
    assert_null(ask_helper(active, "ovnha/renew", ""));
    pass(5000);
    assert_int_equal(active->managed.role_changes, role_changes);
    assert_int_equal(rmdir(path), 0);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* It would be promoted in vain, and the former active could not come back. */
static void who_can_keep_no_record_is_offered_to_nobody(void **state)
{
    struct host *others[2];
    char path[OVNHA_PATH_SIZE + 16];

    (void)state;
    (void)start_two(others);
    snprintf(path, sizeof path, "%s.new", others[0]->helper->core->context.paths.record);
    assert_int_equal(mkdir(path, 0700), 0); /* where a new one is written */
    kill_helper(others[0]);
    pass(SETTLE_MS);
    assert_true(others[0]->world.score < 0);
    assert_int_equal(rmdir(path), 0);
    assert_all_is_well();
}

/* Its server hangs, and nobody has noted yet that it misses something. */
static void nor_to_one_that_does_not_offer_itself(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned role_changes = active->managed.role_changes;

    (void)state;
    others[0]->managed.is_banned = true;
    put_off_monitors();
    silence_server(others[1], 0, false, SETTLE_MS);
    pass(1000);
    active->has_full_disk = true;
    pass(5000);
    assert_int_equal(active->managed.role_changes, role_changes);
}

/* What Pacemaker's scheduler says of the configuration. */
static void place_copies(size_t n, const char *never)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].helper) {
            struct ovnha_placement *possible =
                &hosts[i].helper->peers->placement.possible;

            *possible = (struct ovnha_placement){.known = true, .copies = n};
            possible->n_never = *never ? 1 : 0;
            ovnha_text_copy(possible->never[0], OVNHA_NODE_SIZE, never);
        }
    }
}

static void power_on_two(void)
{
    power_on(&hosts[0]);
    power_on(&hosts[1]);
    pass(5000);
}

static void the_first_start_waits_for_no_host_that_may_have_no_copy(void **state)
{
    (void)state;
    power_on_two();
    place_copies(3, hosts[2].name);
    pass(SETTLE_MS);
    assert_true(somebody_serves());
}

static void nor_for_a_spare_one(void **state)
{
    (void)state;
    power_on_two();
    place_copies(2, "");
    pass(SETTLE_MS);
    assert_true(somebody_serves());
}

/* The agent that ran the servers before has noted it. */
static void unless_that_was_the_active_before(void **state)
{
    (void)state;
    write_before_the_start(&hosts[2]);
    former_active = hosts[2].name;
    power_on_two();
    place_copies(2, "");
    pass(10000);
    assert_false(somebody_serves());
    power_on(&hosts[2]);
    assert_all_is_well();
    assert_ptr_equal(the_active(), &hosts[2]);
}

/* The active could record nothing when it left; its node is still there. */
static void of_two_hosts_the_one_that_said_goodbye_is_off(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    active->has_silent_cib = true;
    others[0]->managed.is_standby = true;
    pass(30000);
    assert_null(others[0]->helper);
    active->has_silent_cib = false;
    pass(5000);
    kill_server(active, 0);
    assert_serves_again(active);
}

/* The active's next helper has never heard it. */
static void one_that_is_off_has_left(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    power_off(others[0]);
    kill_helper(active);
    pass(15000);
    assert_int_equal(active->helper->sync->record.in_sync.n, 1);
    assert_int_equal(active->helper->sync->record.leaving.n, 0);
    kill_server(active, 0);
    assert_serves_again(active);
}

static void one_that_is_back_has_to_know_again(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    power_off(others[0]);
    pass(5000);
    power_on(others[0]);
    assert_all_is_well();
    put_off_monitors();
    others[0]->is_mute = true;
    kill_server(active, 0);
    pass(3000);
    assert_false(somebody_serves());
}

/* A node whose name is not known may be the one that is missed. */
static void a_host_that_was_removed_is_no_member_any_more(void **state)
{
    struct host *others[2], *active = start(others);
    struct ovnha_cluster_nodes *nodes = &active->helper->membership->configured;
    char *name = nodes->node[others[1] - hosts].name;

    (void)state;
    power_off(others[1]);
    ovnha_text_copy(name, OVNHA_NODE_SIZE, "nodeid-3");
    pass(5000);
    assert_int_equal(active->helper->sync->record.voters.n, 3);
    ovnha_text_copy(name, OVNHA_NODE_SIZE, "another");
    pass(5000);
    assert_int_equal(active->helper->sync->record.voters.n, 2);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, nobody_gives_way_to_hosts_that_cannot_take_over),
    STORY_IN(ASYNC, nor_to_one_whose_promotion_would_not_count),
    STORY_IN(ASYNC, who_can_keep_no_record_is_offered_to_nobody),
    STORY_IN(ASYNC, nor_to_one_that_does_not_offer_itself),
    STORY_IN(ASYNC, the_first_start_waits_for_no_host_that_may_have_no_copy),
    STORY_IN(ASYNC, nor_for_a_spare_one),
    STORY_IN(ASYNC, unless_that_was_the_active_before),
    STORY_IN(ASYNC, of_two_hosts_the_one_that_said_goodbye_is_off),
    STORY_IN(ASYNC, one_that_is_off_has_left),
    STORY_IN(ASYNC, one_that_is_back_has_to_know_again),
    STORY_IN(ASYNC, a_host_that_was_removed_is_no_member_any_more),
    STORY_IN(ASYNC, who_lacks_the_last_write_is_not_promoted),
    STORY_IN(ASYNC, nor_when_the_active_is_busy),
    STORY_IN(ASYNC, nor_when_the_cib_is_silent),
    STORY_IN(ASYNC, the_first_start_waits_until_each_has_looked),
    STORY_IN(ASYNC, the_first_start_does_not_wait_for_a_busy_server_again),
    STORY_IN(ASYNC, nobody_serves_before_the_others_know),
    STORY_IN(ASYNC, promotions_are_cut_short),
    STORY_IN(ASYNC, the_first_start_waits_for_all),
    STORY_IN(ASYNC, a_lost_active_is_replaced),
    STORY_IN(ASYNC, a_planned_move_loses_nothing),
    STORY_IN(ASYNC, all_lose_their_power),
    STORY_IN(ASYNC, a_copy_that_lacks_something_is_not_promoted),
    STORY_IN(ASYNC, without_quorum_nothing_is_written),
    STORY_IN(ASYNC, a_short_loss_of_quorum_moves_nothing),
    STORY_IN(ASYNC, without_corosync_nothing_is_written),
    STORY_IN(ASYNC, one_that_was_stopped_is_not_waited_for),
    STORY_IN(ASYNC, one_that_was_stopped_unseen_is_not_promoted),
    STORY_IN(ASYNC, a_new_disk_is_filled),
    STORY_IN(ASYNC, an_attempt_that_was_lost_is_forgotten),
    STORY_IN(ASYNC, who_kept_its_power_comes_first),
    STORY_IN(ASYNC, the_last_one_goes_on),
    STORY_IN(ASYNC, of_two_hosts_the_last_one_goes_on),
    STORY_IN(ASYNC, one_that_comes_back_yields_to_its_successor),
    STORY_IN(ASYNC, in_maintenance_quorum_does_not_matter),
    STORY_IN(ASYNC, an_active_node_without_quorum_keeps_its_state),
    STORY_IN(ASYNC, a_replica_comes_back_while_a_host_is_lost),
    STORY_IN(ASYNC, one_that_was_cut_off_for_long_follows_its_successor),
    STORY_IN(ASYNC, one_that_was_left_alone_serves_again_when_the_others_are_back),
    STORY_IN(ASYNC, the_first_start_takes_the_copy_that_has_data),
    STORY_IN(ASYNC, of_two_that_have_other_data_none_is_taken),
    STORY_IN(ASYNC, one_that_speaks_another_protocol_counts_for_nothing),
    STORY_IN(ASYNC, nor_by_a_busy_server),
    STORY_IN(ASYNC, nor_by_a_server_that_is_being_started_again),
    STORY_IN(ASYNC, in_maintenance_the_end_of_corosync_does_not_matter),
    STORY_IN(ASYNC, a_score_that_was_lost_is_said_again),
    STORY_IN(ASYNC, unless_it_is_banned),
    STORY_IN(ASYNC, without_quorum_a_server_is_not_started_again),
    STORY_IN(ASYNC, a_copy_that_was_started_by_hand_is_not_the_truth),
    STORY_IN(ASYNC, replicas_that_have_forgotten_are_in_sync_again),
};

const struct stories host_stories = {stories, sizeof stories / sizeof stories[0]};

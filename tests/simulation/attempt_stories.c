/* SPDX-License-Identifier: Apache-2.0 */
/* Promotions that are repeated, interrupted or abandoned. */
#include "stories.h"

#include <stdio.h>
#include <unistd.h>

#include "agent/state/record_file.h"

/* The node has turned read-only without a demote, so it is still remembered and recorded
 * as the active one. */
static void the_same_node_is_promoted_after_the_stack_restarts(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    has_fencing = false;
    for (int round = 0; round < 5; round++) {
        const uint64_t generation = active->helper->sync->record.generation.counter;

        for (size_t i = 0; i < n_hosts; i++) {
            hosts[i].managed.is_left_alone = true;
            end_corosync(&hosts[i]);
        }
        pass(3000);
        heal();
        restart_pacemaker();
        for (size_t i = 0; i < n_hosts; i++) {
            hosts[i].managed.is_left_alone = false;
        }
        const unsigned role_changes = active->managed.role_changes;

        assert_all_is_well();
        assert_ptr_equal(the_active(), active);
        assert_int_equal(active->managed.role_changes, role_changes + 1);
        assert_int_equal(active->helper->sync->record.generation.counter, generation + 1);
    }
}

/* Once its servers are writable, a former active node must not maintain the record
 * of its previous generation. */
static void a_node_does_not_serve_before_its_generation_counts(void **state)
{
    struct host *others[2], *active = start(others);
    struct resident *r = active->helper;

    (void)state;
    assert_true(ovnha_resident_is_serving(r));
    r->pacemaker->job.kind = RESIDENT_OPERATION;
    r->pacemaker->job.operation->action = OVNHA_PROMOTE;
    assert_true(ovnha_resident_is_serving(r)); /* a promote of the active node */
    const struct ovnha_repl_state before = r->sync->record;

    ovnha_repl_attempt(&r->sync->record, active->name, "attempt");
    assert_false(ovnha_resident_is_serving(r));
    r->sync->record = before;
    r->pacemaker->job.kind = RESIDENT_IDLE;
}

static bool awaits_opening(const struct host *host)
{
    return host->helper->roles->promoting &&
           !host->helper->roles->promotion.attempt_node[0];
}

static void a_promotion_fails_at_once_when_quorum_is_lost_at_its_end(void **state)
{
    struct host *others[2], *active = start(others), *next = others[0];

    (void)state;
    has_fencing = false;
    others[1]->managed.is_left_alone = active->managed.is_banned = true;
    while (!next->helper->roles->promotion.attempt_node[0] ||
           next->helper->roles->promoting) {
        pass(1);
    }
    /* The others never confirm the opening. */
    kill_helper(active);
    kill_helper(others[1]);
    for (int ms = 0; ms < 1000 && !awaits_opening(next); ms++) {
        pass(1);
    }
    assert_true(awaits_opening(next));
    next->managed.is_left_alone = true;
    cut_off(next);
    pass(2000);
    assert_null(next->managed.calling);
    assert_false(accepts_writes(next));
    heal();
    next->managed.is_left_alone = others[1]->managed.is_left_alone = false;
    assert_all_is_well();
}

/* One voter has stopped before, and the other stores the attempt but not the opening. */
static void await_opening_after_standby(struct host *active, struct host *others[2])
{
    const struct host *next = others[0];

    others[1]->managed.is_banned = active->managed.is_standby = true;
    while (!next->helper->roles->promotion.attempt_node[0] ||
           next->helper->roles->promoting) {
        pass(1);
    }
    assert_null(active->helper);
}

static void a_promotion_is_abandoned_when_most_voters_are_off(void **state)
{
    struct host *others[2], *active = start(others), *next = others[0];

    (void)state;
    await_opening_after_standby(active, others);
    const unsigned failed_before = n_failed_operations;

    power_off(others[1]);
    pass(10000); /* far less than the timeout */
    assert_null(next->helper->roles->promoting);
    assert_false(accepts_writes(next));
    power_on_all();
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), next);
    active->managed.is_standby = false;
    assert_all_is_well();
    assert_int_equal(n_failed_operations, failed_before);
}

/* The other two could later form a majority without the writes of the only voter that is
 * left, so it must wait.  `ovnha status` advises ending the standby. */
static void a_standby_that_ends_restores_the_majority(void **state)
{
    struct host *others[2], *active = start(others), *next = others[0];

    (void)state;
    await_opening_after_standby(active, others);
    power_off(others[1]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    assert_int_equal(ovnha_decision(next->helper)->code, OVNHA_REASON_AWAITS_VOTERS);
    assert_int_equal(ovnha_decision(next->helper)->verdict.n_awaited, 2);
    active->managed.is_standby = false;
    pass(SETTLE_MS);
    assert_keeps_all(the_active());
}

/* With the attempt in the record, a crash would move the role. */
static void an_abandoned_attempt_leaves_the_record(void **state)
{
    struct host *others[2], *active = start(others);
    struct ovnha_repl_state attempt = active->helper->sync->record;

    (void)state;
    ovnha_repl_attempt(&attempt, others[0]->name, "aaaaaaaa-0000-4000-8000-000000000000");
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].shared = attempt;
        hosts[i].helper->sync->record = attempt;
        assert_int_equal(ovnha_record_file_write(
                             hosts[i].helper->core->context.paths.record, &attempt, NULL),
                         OVNHA_OK);
    }
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    for (size_t i = 0; i < n_hosts; i++) {
        assert_string_equal(hosts[i].helper->sync->record.attempt_node, "");
        assert_string_equal(hosts[i].shared.attempt_node, "");
    }
    kill_server(active, 0);
    assert_serves_again(active);
}

/* As by "pcs cluster cib-push" of a file that was saved during the promotion. */
static void an_older_record_in_the_cib_is_replaced_in_a_quiet_cluster(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    pass((ovnha_msec)10 * SETTLE_MS);
    set_back_cib(active);
    assert_false(ovnha_repl_same(&active->shared, &active->helper->sync->record));
    pass((ovnha_msec)2 * SETTLE_MS);
    assert_true(ovnha_repl_same(&active->shared, &active->helper->sync->record));
}

/* As after the resource was created again under another name. */
static void a_loss_is_accepted_when_no_node_has_a_record(void **state)
{
    struct host *others[2];

    (void)state;
    (void)start(others);
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        char path[OVNHA_PATH_SIZE];

        snprintf(path, sizeof path, "%s/lib/ovndb/record.json", hosts[i].directory);
        assert_int_equal(unlink(path), 0);
        memset(&hosts[i].shared, 0, sizeof hosts[i].shared);
    }
    power_on_all();
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    accept_all_losses();
    json_t *reply = ask_helper(others[0], "ovnha/accept-loss", NULL);

    assert_non_null(reply);
    json_decref(reply);
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[0]);
    assert_int_equal(others[0]->helper->sync->record.voters.n, n_hosts);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, the_same_node_is_promoted_after_the_stack_restarts),
    STORY_IN(ASYNC, a_node_does_not_serve_before_its_generation_counts),
    STORY_IN(ASYNC, a_promotion_fails_at_once_when_quorum_is_lost_at_its_end),
    STORY_IN(ASYNC, a_promotion_is_abandoned_when_most_voters_are_off),
    STORY_IN(ASYNC, a_standby_that_ends_restores_the_majority),
    STORY_IN(ASYNC, a_loss_is_accepted_when_no_node_has_a_record),
    STORY_IN(ASYNC, an_abandoned_attempt_leaves_the_record),
    STORY_IN(ASYNC, an_older_record_in_the_cib_is_replaced_in_a_quiet_cluster),
};

const struct stories attempt_stories = {stories, sizeof stories / sizeof stories[0]};

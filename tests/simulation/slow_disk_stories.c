/* SPDX-License-Identifier: Apache-2.0 */
/* Disks whose flushes are slow, and renames that a power loss undoes. */
#include "stories.h"

#include <stdio.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/resident/instance/divergence.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"

static void slow_down_all(int ms)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].write_ms = hosts[i].flush_ms = ms;
    }
    pass(10000);
}

/* Such a flush is longer than the daemon waits for a disk that it knows to be fast. */
static void slow_disks_allow_a_failover(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    slow_down_all(5000);
    power_off(active);
    pass(SETTLE_MS);
    assert_true(is_in_sync(the_active(), others[0]));
    assert_true(is_in_sync(the_active(), others[1]));
}

/* No daemon lives long enough to measure its disk. */
static void slow_disks_allow_it_before_they_are_measured(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->write_ms = others[1]->write_ms = 7500;
    power_off(active);
    pass(2 * (ovnha_msec)SETTLE_MS);
    assert_true(accepts_writes(the_active()));
}

static void slow_disks_may_queue_a_write_of_the_active_node(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    slow_down_all(3000);
    active->write_ms = 9000;
    power_off(others[0]);
    for (int ms = 0; ms < SETTLE_MS; ms += 500) {
        pass(500);
        assert_true(accepts_writes(active));
        assert_false(active->helper->sync->unkept);
    }
    assert_false(is_in_sync(active, others[0]));
}

/* While its daemon waits, the node acknowledges writes without supervision. */
static void slow_disks_count_as_hung_after_ten_seconds_there(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    slow_down_all(5000);
    active->write_ms = 15000;
    power_off(others[0]);
    for (int ms = 0; !active->helper->sync->unkept; ms += 100) {
        assert_true(ms < SETTLE_MS);
        pass(100);
    }
}

/* The other two voters suffice, but this one must not stay behind for ever. */
static void slow_disks_let_a_replica_store_the_state(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    slow_down_all(3000);
    power_off(others[0]);
    pass(SETTLE_MS);
    power_on(others[0]);
    pass(SETTLE_MS);
    for (size_t i = 0; i < 2; i++) {
        assert_true(ovnha_repl_same(&others[i]->helper->sync->record,
                                    &active->helper->sync->record));
    }
}

/* The second revision reaches the voters' disks after 18 s. */
static void slow_disks_of_voters_are_waited_for(void **state)
{
    struct host *others[2], *active = start(others);
    const unsigned changes = count_role_changes();

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        others[i]->write_ms = others[i]->flush_ms = 9000;
    }
    pass(10000);
    for (size_t i = 0; i < 2; i++) {
        others[i]->is_refused[0] = true;
        others[i]->source[0] = 0;
        pass(1000);
    }
    for (int ms = 0; ms < SETTLE_MS; ms += 500) {
        pass(500);
        assert_true(accepts_writes(active));
    }
    assert_false(is_in_sync(active, others[0]));
    assert_int_equal(count_role_changes(), changes);
}

/* Its promotion begins while it still saves the last revision of the lost node. */
static void slow_disks_do_not_fail_the_next_promotion(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->write_ms = others[0]->flush_ms = 9000;
    pass(10000);
    others[1]->is_refused[0] = true;
    others[1]->source[0] = 0;
    while (!ovnha_sync_is_storing(others[0]->helper)) {
        pass(100);
    }
    const unsigned changes = others[0]->managed.role_changes;

    power_off(active);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[0]);
    assert_int_equal(others[0]->managed.role_changes, changes + 1);
}

/* The revision begins when the membership has changed, and has 10 s. */
static void slow_disks_of_voters_must_make_progress(void **state)
{
    struct host *others[2], *active = start(others);
    const struct ovnha_repl_state before = active->helper->sync->record;

    (void)state;
    others[1]->write_ms = 60000;
    power_off(others[0]);
    while (ovnha_repl_same(&active->helper->sync->record, &before)) {
        pass(100);
    }
    pass(9000);
    assert_true(accepts_writes(active));
    pass(2500);
    assert_false(accepts_writes(active));
}

static void slow_disks_get_a_withdrawal_before_the_daemon_exits(void **state)
{
    struct host *others[2];
    char path[OVNHA_PATH_SIZE];

    (void)state;
    start(others);
    others[0]->write_ms = 3000;
    here = others[0];
    ovnha_context_path(here->helper->context, OVNHA_STATE_WITHDRAWN, path);
    ovnha_resident_withdraw(here->helper, OVNHA_WITHDRAWN_DIVERGED);
    here = NULL;
    assert_int_equal(access(path, F_OK), -1);
    end_corosync(others[0]);
    pass(2000);
    assert_null(others[0]->helper);
    assert_int_equal(access(path, F_OK), 0);
}

static void slow_disks_may_store_an_admission_after_a_divergence(void **state)
{
    struct host *others[2], *active = start(others), *replica = others[0];
    json_t *tables = json_pack("{s:[s]}", "nb", "ACL");

    (void)state;
    power_off(replica);
    pass(SETTLE_MS);
    power_on(replica);
    for (int ms = 0; ms < SETTLE_MS && !is_in_sync(active, replica); ms++) {
        if (replica->helper && !is_in_sync(replica, replica)) {
            replica->write_ms = 3000;
        }
        pass(1);
    }
    pass(200);
    assert_true(is_in_sync(active, replica));
    assert_false(is_in_sync(replica, replica));
    power_off(active);
    here = replica;
    ovnha_divergence_note(here->helper, tables);
    ovnha_resident_withdraw(here->helper, OVNHA_WITHDRAWN_DIVERGED);
    here = NULL;
    json_decref(tables);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
}

static void slow_disks_may_lose_the_rename_of_the_state(void **state)
{
    struct host *others[2], *active = start(others);
    const struct ovnha_repl_state before = others[1]->helper->sync->record;
    char path[OVNHA_PATH_SIZE], temporary[OVNHA_PATH_SIZE + 8],
        moved[OVNHA_PATH_SIZE + 8];

    (void)state;
    ovnha_text_copy(path, sizeof path, others[1]->helper->core->context.paths.record);
    snprintf(temporary, sizeof temporary, "%s" OVNHA_STATE_TEMPORARY, path);
    snprintf(moved, sizeof moved, "%s.moved", path);
    power_off(others[0]);
    pass(SETTLE_MS);
    power_off(active);
    power_off(others[1]);
    assert_int_equal(rename(path, moved), 0);
    assert_int_equal(ovnha_record_file_write(path, &before, NULL), OVNHA_OK);
    assert_int_equal(rename(moved, temporary), 0);
    others[1]->shared = before;
    power_on(others[0]);
    power_on(others[1]);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, slow_disks_allow_a_failover),
    STORY_IN(ASYNC, slow_disks_allow_it_before_they_are_measured),
    STORY_IN(ASYNC, slow_disks_may_queue_a_write_of_the_active_node),
    STORY_IN(ASYNC, slow_disks_count_as_hung_after_ten_seconds_there),
    STORY_IN(ASYNC, slow_disks_let_a_replica_store_the_state),
    STORY_IN(ASYNC, slow_disks_of_voters_are_waited_for),
    STORY_IN(ASYNC, slow_disks_do_not_fail_the_next_promotion),
    STORY_IN(ASYNC, slow_disks_of_voters_must_make_progress),
    STORY_IN(ASYNC, slow_disks_get_a_withdrawal_before_the_daemon_exits),
    STORY_IN(ASYNC, slow_disks_may_store_an_admission_after_a_divergence),
    STORY_IN(ASYNC, slow_disks_may_lose_the_rename_of_the_state),
};

const struct stories slow_disk_stories = {stories, sizeof stories / sizeof stories[0]};

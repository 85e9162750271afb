/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "tests/lib/neighbours.h"

/* Node b is a replica of a in generation g1.  Both databases have the barrier b0. */
static int set_up(void **state)
{
    struct resident *r = new_resident("b");

    *state = r;
    ovnha_repl_attempt(&r->sync->record, "a", "g1");
    ovnha_repl_open(&r->sync->record);
    r->instance->facts.settings.n_dbs = 2;
    r->instance->marks_known = true;
    r->instance->marks[0] = (struct ovnha_copy_marks){.barrier = "b0"};
    r->instance->marks[1] = (struct ovnha_copy_marks){.barrier = "b0"};
    return 0;
}

static void hand_over(struct resident *r, const char *generation, const char *barrier)
{
    ovnha_text_copy(r->roles->handover.completed_in, OVNHA_UUID_SIZE, generation);
    ovnha_text_copy(r->roles->handover.completed, OVNHA_UUID_SIZE, barrier);
}

static void load_handover(struct resident *r, const char *generation, const char *barrier)
{
    ovnha_text_copy(r->storage->final_state.generation, OVNHA_UUID_SIZE, generation);
    ovnha_text_copy(r->storage->final_state.barrier, OVNHA_UUID_SIZE, barrier);
}

static void no_barrier_is_lacking_without_a_handover(void **state)
{
    assert_false(ovnha_final_state_lacks_barrier(*state));
}

static void the_barrier_must_be_in_every_database(void **state)
{
    struct resident *r = *state;

    hand_over(r, "g1", "b1");
    assert_true(ovnha_final_state_lacks_barrier(r));
    r->instance->marks[0] = (struct ovnha_copy_marks){.barrier = "b1"};
    assert_true(ovnha_final_state_lacks_barrier(r));
    r->instance->marks[1] = (struct ovnha_copy_marks){.barrier = "b1"};
    assert_false(ovnha_final_state_lacks_barrier(r));
}

static void a_handover_before_a_restart_counts(void **state)
{
    load_handover(*state, "g1", "b1");
    assert_true(ovnha_final_state_lacks_barrier(*state));
    load_handover(*state, "g1", "b0");
    assert_false(ovnha_final_state_lacks_barrier(*state));
}

static void the_latest_handover_counts(void **state)
{
    load_handover(*state, "g1", "b0");
    hand_over(*state, "g1", "b1");
    assert_true(ovnha_final_state_lacks_barrier(*state));
}

static void a_handover_of_an_earlier_generation_is_ignored(void **state)
{
    load_handover(*state, "g0", "b1");
    hand_over(*state, "g0", "b1");
    assert_false(ovnha_final_state_lacks_barrier(*state));
}

static void list_replica(struct resident *r, const char *node, const char *barrier_seen)
{
    ovnha_repl_join(&r->sync->record, node, "token");
    ovnha_text_copy(ovnha_resident_add_peer(r, node)->barrier_seen, OVNHA_UUID_SIZE,
                    barrier_seen);
}

/* What the next daemon reports if this one stops with the barrier b0. */
static bool is_missed_after_restart(struct resident *r)
{
    char directory[] = "/tmp/ovnha-final-XXXXXX";
    char path[OVNHA_PATH_SIZE];

    assert_non_null(mkdtemp(directory));
    ovnha_text_copy(r->core->context.paths.durable_dir,
                    sizeof r->core->context.paths.durable_dir, directory);
    hand_over(r, "g1", "b0");
    ovnha_final_state_remember(r, "b0", NULL);
    ovnha_final_state_save(r);
    ovnha_final_state_load(r);
    unlink(ovnha_context_path(r->context, OVNHA_STATE_FINAL_STATE, path));
    rmdir(directory);
    assert_string_equal(ovnha_final_state_barrier(r), "b0");
    return ovnha_final_state_was_missed(r);
}

static void every_node_that_can_be_promoted_must_report_the_barrier(void **state)
{
    struct resident *r = *state;

    ovnha_repl_join(&r->sync->record, "b", "token");
    assert_true(is_missed_after_restart(r));
    list_replica(r, "a", "b0");
    assert_false(is_missed_after_restart(r));
    list_replica(r, "c", "earlier");
    assert_true(is_missed_after_restart(r));
    ovnha_repl_leave(&r->sync->record, "c");
    assert_true(is_missed_after_restart(r));
    r->sync->record.leaving.n = 0;
    assert_false(is_missed_after_restart(r));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, free_resident)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(no_barrier_is_lacking_without_a_handover),
        TEST(the_barrier_must_be_in_every_database),
        TEST(a_handover_before_a_restart_counts),
        TEST(the_latest_handover_counts),
        TEST(a_handover_of_an_earlier_generation_is_ignored),
        TEST(every_node_that_can_be_promoted_must_report_the_barrier),
    };

    return cmocka_run_group_tests_name("resident_final_state", tests, NULL, NULL);
}

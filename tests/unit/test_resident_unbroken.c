/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

/* Its host kept its power, and nobody serves. */
static int set_up(void **state)
{
    struct resident *r = new_resident("a");

    *state = r;
    r->instance->facts.server[0].answered = true;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    ovnha_repl_attempt(&r->sync->record, "a", "g1");
    ovnha_repl_open(&r->sync->record);
    r->instance->marks_known = true;
    r->instance->marks[0] = (struct ovnha_copy_marks){.generation = "g1"};
    r->sync->standing.state = OVNHA_STANDING_INTACT;
    return 0;
}

static bool is_candidate(struct resident *r, bool node, bool all)
{
    r->viewer->view.n_nodes = 1;
    r->viewer->view.node[0] = (struct resident_view_node){"a", .is_unmanaged = !node};
    r->viewer->view.is_unmanaged = !all;
    ovnha_decision_make(r, NULL);
    return ovnha_decision_memory(r)->is_candidate;
}

/* Copies whose hosts lost power would wait for one that nobody promotes.  Where all is in
 * maintenance nobody is promoted, and later this one is to come first. */
static void nobody_waits_for_a_node_in_maintenance(void **state)
{
    assert_true(is_candidate(*state, true, true));
    assert_false(is_candidate(*state, false, true));
    assert_true(is_candidate(*state, false, false));
}

static void a_node_that_a_restart_recovers_is_not_ineligible(void **state)
{
    struct resident *r = *state;

    r->instance->marks[0] = (struct ovnha_copy_marks){.generation = "g0"};
    ovnha_decision_make(r, NULL);
    assert_true(ovnha_decision_memory(r)->is_ineligible);
    r->storage->files.open[0].relation = OVNHA_FILE_MOVED;
    ovnha_decision_make(r, NULL);
    assert_false(ovnha_decision_memory(r)->is_ineligible);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(nobody_waits_for_a_node_in_maintenance, set_up,
                                        free_resident),
        cmocka_unit_test_setup_teardown(a_node_that_a_restart_recovers_is_not_ineligible,
                                        set_up, free_resident),
    };

    return cmocka_run_group_tests_name("resident_unbroken", tests, NULL, NULL);
}

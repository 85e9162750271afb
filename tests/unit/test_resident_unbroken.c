/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

static bool node_is_managed, all_is_managed;

/* node "": whatever is said of the whole resource. */
static enum ovnha_result is_managed(const struct ovnha_provider *p, const char *node,
                                    bool *managed, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    *managed = node[0] ? node_is_managed : all_is_managed;
    return OVNHA_OK;
}

/* Its host kept its power, and nobody serves. */
static int set_up(void **state)
{
    struct resident *r = new_resident("a");

    *state = r;
    r->instance->facts.server[0].answered = true;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    r->instance->facts.lineage.candidacy = OVNHA_MAY;
    r->sync->unbroken = true;
    return 0;
}

static bool is_candidate(struct resident *r, bool node, bool all)
{
    node_is_managed = node;
    all_is_managed = all;
    r->sync->barred_due = 0;
    ovnha_resident_update_candidate(r);
    return r->sync->candidate;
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

    r->instance->marks_known = true;
    r->instance->facts.lineage.candidacy = OVNHA_MAY_NOT;
    ovnha_resident_update_candidate(r);
    assert_true(r->sync->ineligible);
    r->sync->needs_restart = true;
    ovnha_resident_update_candidate(r);
    assert_false(r->sync->ineligible);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(nobody_waits_for_a_node_in_maintenance, set_up,
                                        free_resident),
        cmocka_unit_test_setup_teardown(a_node_that_a_restart_recovers_is_not_ineligible,
                                        set_up, free_resident),
    };

    fake_provider.is_managed = is_managed;
    return cmocka_run_group_tests_name("resident_unbroken", tests, NULL, NULL);
}

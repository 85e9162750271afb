/* SPDX-License-Identifier: Apache-2.0 */
/* No action destroys a file unless it is kept or known to be the server's own. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/host/preserve/overwrite_rule.h"

#define FOR_EACH_RELATION(R)                                                             \
    for (enum ovnha_file_relation R = OVNHA_FILE_NO_SERVER; (R) <= OVNHA_FILE_MOVED;     \
         (R)++)

static bool has(enum ovnha_overwrite_action action, enum ovnha_file_relation relation,
                unsigned precautions)
{
    return (ovnha_overwrite_precautions(action, relation) & precautions) != 0;
}

static void test_only_a_stop_is_allowed_after_a_mount(void **state)
{
    (void)state;
    for (enum ovnha_overwrite_action action = 0; action <= OVNHA_OVERWRITE_REMOVE;
         action++) {
        assert_int_equal(has(action, OVNHA_FILE_MOVED, OVNHA_PRECAUTION_REFUSE),
                         action != OVNHA_OVERWRITE_STOP);
    }
}

static void test_a_rewrite_keeps_the_file_unless_it_is_the_servers_own(void **state)
{
    const unsigned safe = OVNHA_PRECAUTION_REFUSE | OVNHA_PRECAUTION_QUARANTINE;

    (void)state;
    FOR_EACH_RELATION(relation)
    {
        assert_int_equal(has(OVNHA_OVERWRITE_COMPACT, relation, safe),
                         relation != OVNHA_FILE_OWN);
        assert_int_equal(has(OVNHA_OVERWRITE_REPAIR, relation, safe),
                         relation != OVNHA_FILE_MISSING);
        assert_true(has(OVNHA_OVERWRITE_TRUNCATE, relation, safe));
        assert_true(has(OVNHA_OVERWRITE_REMOVE, relation, safe));
    }
    assert_true(has(OVNHA_OVERWRITE_WRITE, OVNHA_FILE_CHANGED, safe));
    assert_true(has(OVNHA_OVERWRITE_RESYNC, OVNHA_FILE_CHANGED, safe));
}

static void test_the_servers_data_is_kept(void **state)
{
    (void)state;
    FOR_EACH_RELATION(relation)
    {
        assert_true(has(OVNHA_OVERWRITE_RESYNC, relation,
                        OVNHA_PRECAUTION_REFUSE | OVNHA_PRECAUTION_PRESERVE));
        assert_false(has(OVNHA_OVERWRITE_STOP, relation, OVNHA_PRECAUTION_REFUSE));
        assert_int_equal(has(OVNHA_OVERWRITE_STOP, relation, OVNHA_PRECAUTION_PRESERVE),
                         relation >= OVNHA_FILE_OTHER);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_only_a_stop_is_allowed_after_a_mount),
        cmocka_unit_test(test_a_rewrite_keeps_the_file_unless_it_is_the_servers_own),
        cmocka_unit_test(test_the_servers_data_is_kept),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

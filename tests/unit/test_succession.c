/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a preserved file proves that its server has handed over. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/preserve/succession.h"

#define GENERATION "11111111-1111-4111-8111-111111111111"
#define BARRIER    "22222222-2222-4222-8222-222222222222"

static bool has_handed_over(const char *text, const char *barrier)
{
    static struct ovnha_context context;
    struct ovnha_aside_entry entry = {
        .mark = {.generation = GENERATION, .size = strlen(text)}};
    char root[] = "/tmp/ovnha-succession-XXXXXX";

    assert_non_null(mkdtemp(root));
    snprintf(context.paths.durable_dir, sizeof context.paths.durable_dir, "%s", root);
    snprintf(context.paths.state_dir, sizeof context.paths.state_dir, "%s", root);
    snprintf(entry.path, sizeof entry.path, "%s/nb.db", root);
    FILE *file = fopen(entry.path, "we");

    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    const bool has = ovnha_has_handed_over(&context, &entry, barrier);

    assert_int_equal(unlink(entry.path), 0);
    assert_int_equal(rmdir(root), 0);
    return has;
}

static void test_barrier_must_follow_the_marker(void **state)
{
    (void)state;
    assert_true(has_handed_over(GENERATION "\n" BARRIER "\n", BARRIER));
    assert_false(has_handed_over(BARRIER "\n" GENERATION "\n", BARRIER));
    assert_false(has_handed_over(GENERATION "\n" BARRIER "\n", ""));
}

static void test_file_without_the_marker_proves_nothing(void **state)
{
    (void)state;
    assert_false(has_handed_over("{}\n" BARRIER "\n", BARRIER));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_barrier_must_follow_the_marker),
        cmocka_unit_test(test_file_without_the_marker_proves_nothing),
    };

    return cmocka_run_group_tests_name("succession", tests, NULL, NULL);
}

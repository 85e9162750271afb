/* SPDX-License-Identifier: Apache-2.0 */
/* Tests which instances give way when clone-max is below the number of nodes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "agent/cluster/relocation.h"

/* Each letter is a node. */
static const struct test_case {
    const char *in_sync, *voters, *placed, *spare;
    const char *targets; /* for each placed node; '-' if its instance stays */
} cases[] = {
    {"ab", "abc", "abc", "de", "---"},   /* the spare nodes have nothing to add */
    {"ab", "abc", "cde", "", "---"},     /* the needed nodes are offline */
    {"ab", "abc", "cde", "ab", "-ab"},   /* the voter stays */
    {"ab", "abc", "edc", "ab", "ba-"},   /* the order of the list does not matter */
    {"a", "abc", "cde", "fa", "-a-"},    /* one instance for one needed node */
    {"a", "abc", "def", "cba", "acb"},   /* the data first, then the voters */
    {"a", "abcd", "bcd", "a", "a--"},    /* a voter gives way to the data */
    {"a", "abcd", "abc", "d", "---"},    /* but not to another voter */
    {"abcd", "abcd", "abc", "d", "---"}, /* a node with the data never gives way */
};

static size_t split(const char *letters, char names[OVNHA_NODES_MAX][OVNHA_NODE_SIZE])
{
    size_t n = 0;

    for (; letters[n]; n++) {
        snprintf(names[n], OVNHA_NODE_SIZE, "%c", letters[n]);
    }
    return n;
}

static void test_least_useful_instances_give_way(void **state)
{
    (void)state;
    for (size_t c = 0; c < sizeof cases / sizeof cases[0]; c++) {
        char names[OVNHA_NODES_MAX][OVNHA_NODE_SIZE], targets[OVNHA_NODES_MAX + 1] = "";
        struct ovnha_repl_state record = {0};
        struct ovnha_placement live = {.known = true};

        for (size_t i = split(cases[c].in_sync, names); i-- > 0;) {
            ovnha_repl_join(&record, names[i], "");
        }
        for (size_t i = split(cases[c].voters, names); i-- > 0;) {
            ovnha_voters_put(&record.voters, names[i], names[i]);
        }
        live.n_placed = split(cases[c].placed, live.placed);
        live.clone_max = live.n_placed;
        live.n_spare = split(cases[c].spare, live.spare);
        for (size_t i = 0; i < live.n_placed; i++) {
            const char *target = ovnha_relocation_target(&live, &record, live.placed[i]);

            targets[i] = *(target ? target : "-");
        }
        assert_string_equal(targets, cases[c].targets);
        /* Pacemaker is already stopping an instance that is not placed. */
        assert_null(ovnha_relocation_target(&live, &record, "z"));
    }
}

static void test_pending_removal_gives_way_to_the_data(void **state)
{
    const struct ovnha_placement live = {.clone_max = 2,
                                         .n_placed = 2,
                                         .placed = {"b", "c"},
                                         .n_spare = 1,
                                         .spare = {"a"}};
    struct ovnha_repl_state record = {0};

    (void)state;
    ovnha_repl_join(&record, "a", "");
    for (size_t i = 0; i < live.n_placed; i++) {
        ovnha_repl_join(&record, live.placed[i], "token");
        ovnha_repl_leave(&record, live.placed[i]);
    }
    assert_int_equal(record.leaving.n, 2);
    assert_non_null(ovnha_relocation_target(&live, &record, "b"));
    assert_null(ovnha_relocation_target(&live, &record, "c"));
}

/* Pacemaker has an instance left over, and still puts none on node a. */
static void test_no_instance_moves_in_vain(void **state)
{
    const struct ovnha_placement live = {.clone_max = 3,
                                         .n_placed = 2,
                                         .placed = {"b", "c"},
                                         .n_spare = 1,
                                         .spare = {"a"}};
    struct ovnha_repl_state record = {0};

    (void)state;
    ovnha_repl_join(&record, "a", "");
    assert_null(ovnha_relocation_target(&live, &record, "b"));
}

/* node3 is in standby, node4 is offline, and the resource has failed on node5.  The
 * operation history has more instances than clone-max allows. */
static void test_spare_nodes_can_run_an_instance(void **state)
{
    const char *source = getenv("OVNHA_SRCDIR");
    static char text[16384];
    struct ovnha_placement live;
    char path[4096];

    (void)state;
    snprintf(path, sizeof path, "%s/tests/data/placement/spare.xml",
             source ? source : ".");
    FILE *file = fopen(path, "r");

    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    fclose(file);
    assert_true(ovnha_placement_read(text, "ovndb", &live));
    assert_int_equal(live.clone_max, 1);
    assert_int_equal(live.n_placed, 1);
    assert_string_equal(live.placed[0], "node1");
    assert_int_equal(live.n_spare, 1);
    assert_string_equal(live.spare[0], "node2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_least_useful_instances_give_way),
        cmocka_unit_test(test_pending_removal_gives_way_to_the_data),
        cmocka_unit_test(test_no_instance_moves_in_vain),
        cmocka_unit_test(test_spare_nodes_can_run_an_instance),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

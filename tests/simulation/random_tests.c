/* SPDX-License-Identifier: Apache-2.0 */
/* The random tests.  A test's name and a seed identify one sequence (failed-seeds). */
#include "stories.h"

#include <stdio.h>
#include <stdlib.h>

struct random_test {
    void (*run)(unsigned seed, unsigned variations);
    unsigned variations;
    unsigned n_seeds; /* by default */
};

static unsigned read_number(const char *variable, unsigned fallback)
{
    const char *text = getenv(variable);

    return text ? (unsigned)strtoul(text, NULL, 10) : fallback;
}

static void run_seeds(void **state)
{
    const struct random_test *test = *state;
    const unsigned first = read_number("OVNHA_TEST_SEED", 1);
    const unsigned n =
        read_number("OVNHA_TEST_ORDERS", getenv("OVNHA_TEST_SEED") ? 1 : test->n_seeds);

    for (unsigned i = 0; i < n; i++) {
        printf("# seed %u\n", first + i);
        test->run(first + i, test->variations);
    }
}

#define RANDOM_TEST(test, ...)                                                           \
    {                                                                                    \
        .name = #test, .test_func = run_seeds, .initial_state = &(struct random_test)    \
        {                                                                                \
            __VA_ARGS__                                                                  \
        }                                                                                \
    }

/* The tests without a mode in their name run on the product's defaults. */
static const struct CMUnitTest orders[] = {
    RANDOM_TEST(test_any_order, run_any_order, 0, 6),
    RANDOM_TEST(test_any_northbound_order, run_any_order, NORTHBOUND_ONLY, 2),
    RANDOM_TEST(test_any_nondurable_order, run_any_order, NONDURABLE, 2),
    RANDOM_TEST(test_any_asynchronous_order, run_any_order, WITHOUT_GATES, 3),
    RANDOM_TEST(test_any_directory_faults, run_any_order, WITH_DIRECTORY_FAULTS, 2),
    RANDOM_TEST(test_any_northbound_directory_faults, run_any_order,
                NORTHBOUND_ONLY | WITH_DIRECTORY_FAULTS, 1),
    RANDOM_TEST(test_any_asynchronous_directory_faults, run_any_order,
                WITHOUT_GATES | WITH_DIRECTORY_FAULTS, 1),
    RANDOM_TEST(test_any_witness_order, run_any_witness_order, 0, 3),
    RANDOM_TEST(test_any_northbound_witness_order, run_any_witness_order, NORTHBOUND_ONLY,
                1),
    RANDOM_TEST(test_any_nondurable_witness_order, run_any_witness_order, NONDURABLE, 1),
};

static const struct CMUnitTest lasting[] = {
    RANDOM_TEST(test_any_lasting_faults, run_any_lasting_faults, 0, 4),
    RANDOM_TEST(test_any_northbound_lasting_faults, run_any_lasting_faults,
                NORTHBOUND_ONLY, 1),
    RANDOM_TEST(test_any_nondurable_lasting_faults, run_any_lasting_faults, NONDURABLE,
                2),
    RANDOM_TEST(test_any_lasting_directory_faults, run_any_lasting_faults,
                WITH_DIRECTORY_FAULTS, 2),
    RANDOM_TEST(test_any_nondurable_lasting_directory_faults, run_any_lasting_faults,
                NONDURABLE | WITH_DIRECTORY_FAULTS, 1),
};

static const struct CMUnitTest commands[] = {
    RANDOM_TEST(test_any_commands, run_any_commands, 0, 20),
    RANDOM_TEST(test_any_northbound_commands, run_any_commands, NORTHBOUND_ONLY, 2),
    RANDOM_TEST(test_any_nondurable_commands, run_any_commands, NONDURABLE, 12),
    RANDOM_TEST(test_any_commands_with_a_fault, run_any_commands, WITH_A_FAULT, 8),
    RANDOM_TEST(test_any_northbound_commands_with_a_fault, run_any_commands,
                NORTHBOUND_ONLY | WITH_A_FAULT, 2),
    RANDOM_TEST(test_any_nondurable_commands_with_a_fault, run_any_commands,
                NONDURABLE | WITH_A_FAULT, 6),
};

static const struct CMUnitTest choices[] = {
    RANDOM_TEST(test_any_disputes, run_any_disputes, 0, 3),
    RANDOM_TEST(test_any_northbound_disputes, run_any_disputes, NORTHBOUND_ONLY, 1),
    RANDOM_TEST(test_any_nondurable_disputes, run_any_disputes, NONDURABLE, 2),
};

const struct stories order_tests = {orders, sizeof orders / sizeof orders[0]};
const struct stories lasting_tests = {lasting, sizeof lasting / sizeof lasting[0]};
const struct stories administrator_tests = {commands,
                                            sizeof commands / sizeof commands[0]};
const struct stories choice_tests = {choices, sizeof choices / sizeof choices[0]};

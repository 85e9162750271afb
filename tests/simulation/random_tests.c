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

static const struct CMUnitTest orders[] = {
    RANDOM_TEST(test_any_order, run_any_order, 0, 6),
    RANDOM_TEST(test_any_synchronous_order, run_any_order, WITH_GATE, 6),
    RANDOM_TEST(test_any_durable_order, run_any_order, DURABLE, 3),
    RANDOM_TEST(test_any_directory_faults, run_any_order, WITH_DIRECTORY_FAULTS, 2),
    RANDOM_TEST(test_any_durable_directory_faults, run_any_order,
                DURABLE | WITH_DIRECTORY_FAULTS, 1),
    RANDOM_TEST(test_any_witness_order, run_any_witness_order, 0, 4),
    RANDOM_TEST(test_any_durable_witness_order, run_any_witness_order, DURABLE, 2),
};

static const struct CMUnitTest lasting[] = {
    RANDOM_TEST(test_any_lasting_faults, run_any_lasting_faults, 0, 6),
    RANDOM_TEST(test_any_durable_lasting_faults, run_any_lasting_faults, DURABLE, 2),
    RANDOM_TEST(test_any_lasting_directory_faults, run_any_lasting_faults,
                WITH_DIRECTORY_FAULTS, 2),
};

static const struct CMUnitTest commands[] = {
    RANDOM_TEST(test_any_commands, run_any_commands, 0, 36),
    RANDOM_TEST(test_any_commands_with_a_fault, run_any_commands, WITH_A_FAULT, 12),
    RANDOM_TEST(test_any_durable_commands, run_any_commands, DURABLE, 4),
    RANDOM_TEST(test_any_durable_commands_with_a_fault, run_any_commands,
                DURABLE | WITH_A_FAULT, 4),
};

static const struct CMUnitTest choices[] = {
    RANDOM_TEST(test_any_disputes, run_any_disputes, 0, 4),
    RANDOM_TEST(test_any_durable_disputes, run_any_disputes, DURABLE, 2),
};

const struct stories order_tests = {orders, sizeof orders / sizeof orders[0]};
const struct stories lasting_tests = {lasting, sizeof lasting / sizeof lasting[0]};
const struct stories administrator_tests = {commands,
                                            sizeof commands / sizeof commands[0]};
const struct stories choice_tests = {choices, sizeof choices / sizeof choices[0]};

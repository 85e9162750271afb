/* SPDX-License-Identifier: Apache-2.0 */
/* Two or three resident helpers in memory: stories, and whatever comes in any order. */
#include "stories.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

static const struct {
    const char *name;
    const struct stories *stories;
} groups[] = {
    {"order", &order_tests},
    {"lasting", &lasting_tests},
    {"host", &host_stories},
    {"server", &server_stories},
    {"busy", &busy_stories},
    {"record", &record_stories},
    {"person", &person_stories},
    {"northd", &northd_stories},
    {"attempt", &attempt_stories},
    {"lag", &lag_stories},
    {"history", &history_stories},
    {"journal", &journal_stories},
    {"synchronous", &synchronous_stories},
    {"power", &power_stories},
    {"durable", &durable_stories},
    {"vote", &vote_stories},
    {"pair", &pair_tests},
    {"promotion", &promotion_stories},
    {"client", &client_stories},
    {"move", &move_stories},
    {"command", &command_stories},
    {"administrator", &administrator_tests},
    {"slow_disk", &slow_disk_stories},
    {"reload", &reload_stories},
    {"return", &return_stories},
    {"address", &address_stories},
    {"evidence", &evidence_stories},
    {"false_fencing", &false_fencing_stories},
    {"survivor", &survivor_stories},
    {"withdrawal", &withdrawal_stories},
    {"witness", &witness_stories},
    {"cable", &cable_stories},
    {"exclusion", &exclusion_stories},
    {"dispute", &dispute_stories},
    {"choice", &choice_tests},
};

#define STORIES_MAX 1000

static void list_random_tests(void)
{
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        for (size_t k = 0; k < groups[i].stories->n; k++) {
            const char *name = groups[i].stories->story[k].name;

            if (strncmp(name, "test_any_", strlen("test_any_")) == 0) {
                puts(name);
            }
        }
    }
}

/* With --list, prints the groups, and with --list-random the tests that take a seed. */
int main(int argc, char **argv)
{
    if (argc > 1 && strcmp(argv[1], "--list-random") == 0) {
        list_random_tests();
        return 0;
    }
    const bool lists = argc > 1 && strcmp(argv[1], "--list") == 0;
    const char *group = getenv("OVNHA_TEST_GROUP");
    static struct CMUnitTest tests[STORIES_MAX];
    size_t n = 0;

    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        if (lists) {
            puts(groups[i].name);
        } else if (!group || strcmp(group, groups[i].name) == 0) {
            assert(n + groups[i].stories->n <= STORIES_MAX);
            memcpy(&tests[n], groups[i].stories->story,
                   groups[i].stories->n * sizeof tests[0]);
            n += groups[i].stories->n;
        }
    }
    if (lists) {
        return 0;
    }
    if (n == 0) {
        printf("Bail out! OVNHA_TEST_GROUP: no group '%s'; --list prints them\n", group);
        return 1;
    }
    if (getenv("OVNHA_TEST_ONLY")) {
        cmocka_set_test_filter(getenv("OVNHA_TEST_ONLY"));
    }
    return cmocka_run_group_tests_name("simulation", tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Two or three resident helpers in memory: stories, and whatever comes in any order. */
#include "stories.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include "commands.h"

static void move(void)
{
    struct host *active = promoted_host();

    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = &hosts[i] == active;
    }
}

static void stall_all_replicas(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].is_stuck = &hosts[i] != promoted_host();
    }
}

static void do_anything(void)
{
    struct host *host = &hosts[any_of((int)n_hosts)];

    switch (any_of(synchronous_mode ? 23 : 20)) {
    case 0:
        move();
        break;
    case 1:
        kill_helper(host);
        break;
    case 2:
        kill_server(host, (size_t)any_of(DATABASES));
        break;
    case 3:
        cut_off(host);
        break;
    case 4:
        heal();
        break;
    case 5:
        power_off(host);
        break;
    case 6:
        host->managed.is_standby = !host->managed.is_standby;
        break;
    case 7:
        host->has_full_disk = !host->has_full_disk;
        break;
    case 8:
        end_corosync(host);
        break;
    case 9:
        power_off_all();
        break;
    case 10:
        host->is_stuck = !host->is_stuck;
        break;
    case 11:
        host->has_silent_cib = !host->has_silent_cib;
        break;
    case 12:
        set_back_cib(host);
        break;
    case 13:
        silence_server(host, (size_t)any_of(DATABASES), any_of(2), 5000 * any_of(8));
        break;
    case 14:
        host->loses_worker = true;
        break;
    case 15:
        host->managed.is_left_alone = !host->managed.is_left_alone;
        break;
    case 16:
        disturb_view(host);
        break;
    case 20:
        kill_gate(promoted_host() ? promoted_host() : host);
        break;
    case 21:
        host->gate.is_hung = host->gate.pid != 0;
        break;
    case 22:
        stall_all_replicas();
        break;
    default:
        if (!host->is_on) {
            power_on(host);
        }
    }
}

static void run_any_order(unsigned seed, enum synchronous_mode mode)
{
    static const int pauses[] = {10, 100, 1000, 5000, 30000};

    begin(2 + seed % 2, seed);
    set_synchronous_mode(mode);
    has_fencing = n_hosts == 2 || any_of(3) > 0;
    power_on_all();
    pass(SETTLE_MS);
    for (int i = 0; i < 12; i++) {
        do_anything();
        pass(pauses[any_of(5)]);
        if (any_of(3) == 0) {
            rewrite_any_bookkeeping(&hosts[any_of((int)n_hosts)]);
            pass(pauses[any_of(4)]);
        }
    }
    heal();
    power_on_all();
    complete_cluster();
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = hosts[i].managed.is_standby = false;
        hosts[i].managed.is_left_alone = false;
        hosts[i].has_full_disk = hosts[i].is_stuck = hosts[i].has_silent_cib = false;
        restore_view(&hosts[i]);
    }
    assert_all_is_well();
    end_hosts();
}

struct seeds {
    unsigned first, end;
};

/* OVNHA_TEST_SEED repeats one. */
static struct seeds choose_seeds(unsigned usual)
{
    const char *given = getenv("OVNHA_TEST_SEED");
    const char *orders = getenv("OVNHA_TEST_ORDERS");
    const unsigned first = given ? (unsigned)strtoul(given, NULL, 10) : 1;
    const unsigned n = orders ? (unsigned)strtoul(orders, NULL, 10) : given ? 1 : usual;

    return (struct seeds){first, first + n};
}

static void run_orders(bool synchronous, unsigned usual)
{
    const struct seeds seeds = choose_seeds(usual);

    for (unsigned seed = seeds.first; seed < seeds.end; seed++) {
        printf("# seed %u\n", seed);
        run_any_order(seed, !synchronous    ? ASYNCHRONOUS
                            : seed % 3 == 0 ? STRICTLY_SYNCHRONOUS
                                            : SYNCHRONOUS);
    }
}

static void test_any_order(void **state)
{
    (void)state;
    run_orders(false, 6);
}

static void test_any_synchronous_order(void **state)
{
    (void)state;
    run_orders(true, 6);
}

static void test_any_commands(void **state)
{
    const struct seeds seeds = choose_seeds(36);

    (void)state;
    for (unsigned seed = seeds.first; seed < seeds.end; seed++) {
        printf("# seed %u\n", seed);
        run_any_commands(seed, false);
    }
}

static void test_any_commands_with_a_fault(void **state)
{
    const struct seeds seeds = choose_seeds(12);

    (void)state;
    for (unsigned seed = seeds.first; seed < seeds.end; seed++) {
        printf("# seed %u\n", seed);
        run_any_commands(seed, true);
    }
}

static void test_any_disputes(void **state)
{
    const struct seeds seeds = choose_seeds(4);

    (void)state;
    for (unsigned seed = seeds.first; seed < seeds.end; seed++) {
        printf("# seed %u\n", seed);
        run_any_disputes(seed);
    }
}

static void test_any_lasting_faults(void **state)
{
    const struct seeds seeds = choose_seeds(6);
    unsigned n_bad = 0;

    (void)state;
    for (unsigned seed = seeds.first; seed < seeds.end; seed++) {
        printf("# seed %u\n", seed);
        n_bad += !has_good_outcome(seed);
    }
    assert_int_equal(n_bad, 0);
}

static const struct CMUnitTest orders[] = {cmocka_unit_test(test_any_order),
                                           cmocka_unit_test(test_any_synchronous_order)};
static const struct CMUnitTest commands[] = {
    cmocka_unit_test(test_any_commands),
    cmocka_unit_test(test_any_commands_with_a_fault)};
static const struct CMUnitTest choices[] = {cmocka_unit_test(test_any_disputes)};
static const struct CMUnitTest lasting[] = {cmocka_unit_test(test_any_lasting_faults)};

static const struct {
    const char *name;
    const struct stories *stories;
} groups[] = {
    {"order", &(const struct stories){orders, sizeof orders / sizeof orders[0]}},
    {"lasting", &(const struct stories){lasting, 1}},
    {"host", &host_stories},
    {"server", &server_stories},
    {"busy", &busy_stories},
    {"record", &record_stories},
    {"person", &person_stories},
    {"northd", &northd_stories},
    {"attempt", &attempt_stories},
    {"lag", &lag_stories},
    {"history", &history_stories},
    {"synchronous", &synchronous_stories},
    {"power", &power_stories},
    {"promotion", &promotion_stories},
    {"client", &client_stories},
    {"move", &move_stories},
    {"command", &command_stories},
    {"administrator", &(const struct stories){commands, 2}},
    {"slow_disk", &slow_disk_stories},
    {"reload", &reload_stories},
    {"return", &return_stories},
    {"evidence", &evidence_stories},
    {"survivor", &survivor_stories},
    {"dispute", &dispute_stories},
    {"choice", &(const struct stories){choices, 1}},
};

#define STORIES_MAX 500

/* With --list, prints the groups. */
int main(int argc, char **argv)
{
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

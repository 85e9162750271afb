/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

enum { ACTIVE_ID = 1, OWN_ID = 2, MAX_LAG_MS = 5000 };

static struct ovnha_group group = {.self = OWN_ID};

MOCK(void, ovnha_sync_withdraw, struct resident *r, const char *attachment,
     const char *why)
{
    (void)r;
    (void)why;
    note("withdraws %s", attachment);
}

/* The attachment of replica b has ended, and one more heartbeat completes max_lag. */
static int set_up(void **state)
{
    struct resident *r = new_resident("b");
    struct resident_peer *active = ovnha_resident_add_peer(r, "a");

    *state = r;
    r->core->context.params.max_lag_ms = MAX_LAG_MS;
    r->peers->group = &group;
    ovnha_repl_attempt(&r->sync->record, "a", "g1");
    ovnha_repl_open(&r->sync->record);
    ovnha_repl_join(&r->sync->record, "b", "t1");
    r->membership->member[r->membership->n_members++] = ACTIVE_ID;
    r->membership->member[r->membership->n_members++] = OWN_ID;
    active->nodeid = ACTIVE_ID;
    active->state.present = true;
    active->beat.serves = true;
    active->beat.lag_ms = MAX_LAG_MS - BEAT_MS;
    ovnha_liveness_heard(&active->knowledge, false);
    return 0;
}

static int tear_down(void **state)
{
    struct resident *r = *state;

    r->peers->group = NULL;
    return free_resident(state);
}

static void hear_own_heartbeat(struct resident *r)
{
    json_t *message =
        json_pack("{s:{s:I,s:b,s:[],s:{}}}", "beat", "at", (json_int_t)ovnha_now(),
                  "serves", false, "streams", "late");

    assert_true(ovnha_resident_hear_beat(r, OWN_ID, message));
    json_decref(message);
}

static void a_heartbeat_counts_while_the_active_node_serves(void **state)
{
    hear_own_heartbeat(*state);
    assert_string_equal(story, "withdraws t1");
}

static void a_heartbeat_counts_after_the_active_daemon_has_exited(void **state)
{
    ovnha_resident_lose(*state, ACTIVE_ID, true);
    hear_own_heartbeat(*state);
    assert_string_equal(story, "withdraws t1");
}

/* The quorum service still lists the active node. */
static void no_heartbeat_counts_after_the_group_has_lost_the_active_node(void **state)
{
    ovnha_resident_lose(*state, ACTIVE_ID, false);
    hear_own_heartbeat(*state);
    assert_string_equal(story, "");
}

static void a_heartbeat_counts_again_when_the_active_node_returns(void **state)
{
    struct resident *r = *state;

    ovnha_resident_lose(r, ACTIVE_ID, false);
    ovnha_liveness_heard(&r->peers->peer[0].knowledge, false);
    hear_own_heartbeat(r);
    assert_string_equal(story, "withdraws t1");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_heartbeat_counts_while_the_active_node_serves),
        TEST(a_heartbeat_counts_after_the_active_daemon_has_exited),
        TEST(no_heartbeat_counts_after_the_group_has_lost_the_active_node),
        TEST(a_heartbeat_counts_again_when_the_active_node_returns),
    };

    return cmocka_run_group_tests_name("resident_withdrawal", tests, NULL, NULL);
}

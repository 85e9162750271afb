/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

enum { ACTIVE_ID = 1, OWN_ID = 2, MAX_LAG_MS = 5000 };

static struct ovnha_group group = {.self = OWN_ID};
static const struct ovnha_invocation invocation;

MOCK(void, ovnha_sync_withdraw, struct resident *r, const char *attachment,
     enum ovnha_withdrawal_cause cause)
{
    (void)r;
    note("withdraws %s %s", attachment, ovnha_withdrawal_name(cause));
}

/* The attachment of replica b has ended, and one more heartbeat completes max_lag. */
static int set_up(void **state)
{
    struct resident *r = new_resident("b");
    struct resident_peer *active = ovnha_resident_add_peer(r, "a");

    *state = r;
    r->core->context.params.max_lag_ms = MAX_LAG_MS;
    r->core->context.invocation = &invocation;
    r->peers->group = &group;
    ovnha_repl_attempt(&r->sync->record, "a", "g1");
    ovnha_repl_open(&r->sync->record);
    ovnha_repl_join(&r->sync->record, "b", "t1");
    r->membership->member[r->membership->n_members++] = ACTIVE_ID;
    r->membership->member[r->membership->n_members++] = OWN_ID;
    active->nodeid = ACTIVE_ID;
    active->state.present = true;
    active->beat.serves = active->beat.holds_role = true;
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

static void hear(struct resident *r, uint32_t nodeid, json_t *message)
{
    assert_true(ovnha_resident_hear_beat(r, nodeid, message));
    json_decref(message);
}

static void hear_own_heartbeat_of(struct resident *r, ovnha_msec at)
{
    hear(r, OWN_ID,
         json_pack("{s:{s:I,s:b,s:[],s:{}}}", "beat", "at", (json_int_t)at, "serves",
                   false, "streams", "late"));
}

static void hear_own_heartbeat(struct resident *r)
{
    hear_own_heartbeat_of(r, ovnha_now());
}

/* Takes the references to the objects "lag" and "late". */
static void hear_active_node(struct resident *r, json_t *lag, json_t *late)
{
    hear(r, ACTIVE_ID,
         json_pack("{s:{s:i,s:b,s:[],s:o,s:o}}", "beat", "at", 0, "serves", true,
                   "streams", "lag", lag, "late", late));
}

static void assert_withdraws_after(struct resident *r, int n_heartbeats)
{
    for (int i = 0; i < n_heartbeats; i++) {
        assert_string_equal(story, "");
        hear_own_heartbeat(r);
    }
    assert_string_equal(story, "withdraws t1 disconnected");
}

static void a_heartbeat_counts_while_the_active_node_serves(void **state)
{
    hear_own_heartbeat(*state);
    assert_string_equal(story, "withdraws t1 disconnected");
}

static void a_heartbeat_counts_after_the_active_daemon_has_exited(void **state)
{
    ovnha_resident_lose(*state, ACTIVE_ID, true);
    hear_own_heartbeat(*state);
    assert_string_equal(story, "withdraws t1 disconnected");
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
    assert_string_equal(story, "withdraws t1 disconnected");
}

/* During a restart in place, the other server may acknowledge writes. */
static void a_heartbeat_counts_while_the_active_node_only_measures(void **state)
{
    struct resident *r = *state;

    r->peers->peer[0].beat.serves = false;
    hear_own_heartbeat(r);
    r->peers->peer[0].beat.measures = true;
    assert_withdraws_after(r, 1);
}

static void no_heartbeat_counts_behind_gates(void **state)
{
    struct resident *r = *state;

    r->peers->peer[0].beat.gated = true;
    hear_own_heartbeat(r);
    assert_string_equal(story, "");
}

static void no_heartbeat_counts_after_the_active_node_has_left_corosync(void **state)
{
    struct resident *r = *state;

    r->membership->member[0] = OWN_ID;
    hear_own_heartbeat(r);
    assert_string_equal(story, "");
}

/* It was unmanaged when it left Corosync, and still answers. */
static void a_heartbeat_counts_beside_an_untracked_active_node(void **state)
{
    struct resident *r = *state;

    r->membership->member[0] = OWN_ID;
    r->peers->peer[0].beat.lag_ms = MAX_LAG_MS + 60000;
    r->decision->last.holder_untracked_at = ovnha_now() - 120000;
    hear_own_heartbeat(r); /* that probe shows nothing about the time since */
    r->decision->last.holder_untracked_at = ovnha_now();
    assert_withdraws_after(r, 1);
}

static void a_delayed_heartbeat_does_not_count(void **state)
{
    hear_own_heartbeat_of(*state, ovnha_now() - BEAT_MS);
    assert_string_equal(story, "");
}

static void no_heartbeat_counts_while_the_attachment_lasts(void **state)
{
    struct resident *r = *state;

    ovnha_instance_attachment_began(r, "t1", "a");
    hear_own_heartbeat(r);
    ovnha_instance_attachment_ended(r);
    ovnha_instance_attachment_began(r, "t2", "a");
    assert_withdraws_after(r, 1);
}

static void a_reported_lag_restarts_the_count(void **state)
{
    struct resident *r = *state;

    r->peers->peer[0].beat.lag_ms = 0;
    hear_own_heartbeat(r);
    hear_active_node(r, json_pack("{s:i}", "b", 2000), json_object());
    assert_withdraws_after(r, 3);
}

static void a_heartbeat_without_a_lag_does_not_restart_it(void **state)
{
    struct resident *r = *state;

    r->peers->peer[0].beat.lag_ms = 0;
    hear_own_heartbeat(r);
    hear_active_node(r, json_object(), json_object());
    assert_withdraws_after(r, 4);
}

static void the_count_has_a_minimum(void **state)
{
    struct resident *r = *state;

    r->core->context.params.max_lag_ms = 0;
    r->peers->peer[0].beat.lag_ms = 0;
    assert_withdraws_after(r, 3);
}

/* The active node may be unable to record its removal. */
static void a_replica_that_is_called_late_withdraws(void **state)
{
    struct resident *r = *state;

    ovnha_instance_attachment_began(r, "t1", "a");
    ovnha_instance_attachment_confirmed(r);
    hear_active_node(r, json_object(), json_pack("{s:s}", "b", "t0"));
    assert_string_equal(story, "");
    hear_active_node(r, json_object(), json_pack("{s:s}", "b", "t1"));
    assert_string_equal(story, "withdraws t1 late");
    assert_string_equal(ovnha_instance_attachment(r), "");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_heartbeat_counts_while_the_active_node_serves),
        TEST(a_heartbeat_counts_after_the_active_daemon_has_exited),
        TEST(no_heartbeat_counts_after_the_group_has_lost_the_active_node),
        TEST(a_heartbeat_counts_again_when_the_active_node_returns),
        TEST(a_heartbeat_counts_while_the_active_node_only_measures),
        TEST(no_heartbeat_counts_behind_gates),
        TEST(no_heartbeat_counts_after_the_active_node_has_left_corosync),
        TEST(a_heartbeat_counts_beside_an_untracked_active_node),
        TEST(a_delayed_heartbeat_does_not_count),
        TEST(no_heartbeat_counts_while_the_attachment_lasts),
        TEST(a_reported_lag_restarts_the_count),
        TEST(a_heartbeat_without_a_lag_does_not_restart_it),
        TEST(the_count_has_a_minimum),
        TEST(a_replica_that_is_called_late_withdraws),
    };

    return cmocka_run_group_tests_name("resident_withdrawal", tests, NULL, NULL);
}

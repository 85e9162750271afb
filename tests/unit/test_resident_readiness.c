/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what a node that is not ready reports, and when it refuses a promotion. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

static struct resident *r;
static bool has_successor;

MOCK(unsigned, ovnha_reachability_relay_impediment, const struct resident *resident)
{
    (void)resident;
    return OVNHA_LACKS_RELAY;
}

MOCK(enum resident_successor, ovnha_takeover_find, struct resident *resident,
     enum ovnha_impediment motive)
{
    (void)resident;
    (void)motive;
    return has_successor ? SUCCESSOR_FOUND : SUCCESSOR_NONE;
}

MOCK(void, ovnha_resident_attempt, struct resident *resident,
     struct ovnha_request *request)
{
    (void)resident;
    ovnha_request_reply(request, "");
}

static void add_voter(const char *node)
{
    struct resident_peer *peer = ovnha_resident_add_peer(r, node);

    peer->state.present = peer->votes = true;
}

/* Two of three voters are present.  No periodic check is due. */
static int set_up(void **state)
{
    r = *state = new_resident("a");
    r->takeover->readiness.tls_stamp = ovnha_readiness_tls_stamp(&r->context->params);
    r->takeover->readiness.due_at = OVNHA_NO_DEADLINE;
    r->sync->record.voters = (struct ovnha_voters){3, {{"a", ""}, {"b", ""}, {"c", ""}}};
    add_voter("b");
    has_successor = true;
    return 0;
}

static bool refuses_promotion(bool is_about_tls)
{
    static struct ovnha_operation operation = {.readiness.hindrance.text = "not ready"};
    struct ovnha_request request = {.answered = false};

    operation.readiness.is_about_tls = is_about_tls;
    r->pacemaker->job.operation = &operation;
    ovnha_pacemaker_attempt_if_ready(r, &request);
    assert_true(request.answered);
    return request.refused;
}

static void peers_learn_of_a_changed_cause(void **state)
{
    (void)state;
    ovnha_takeover_watch_readiness(r);
    ovnha_takeover_watch_readiness(r);
    assert_int_equal(ovnha_takeover_readiness(r), OVNHA_LACKS_RELAY);
    assert_int_equal(told, 1);
    r->storage->files.state_failure = (struct ovnha_err){.text = "I/O error"};
    ovnha_takeover_watch_readiness(r);
    assert_true(ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY);
    assert_int_equal(told, 2);
}

/* The files can be valid again while the servers still present the former certificate. */
static void an_expired_certificate_in_use_hinders(void **state)
{
    (void)state;
    r->instance->certificate.until = time(NULL) + 3600;
    ovnha_takeover_watch_readiness(r);
    assert_false(ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY);
    r->instance->certificate.until = time(NULL) - 1;
    ovnha_takeover_watch_readiness(r);
    assert_true(ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY);
}

static void a_refusal_for_tls_files_must_leave_enough_voters(void **state)
{
    (void)state;
    assert_false(refuses_promotion(true));
    add_voter("c");
    assert_true(refuses_promotion(true));
}

static void a_refusal_needs_a_successor(void **state)
{
    (void)state;
    assert_true(refuses_promotion(false));
    has_successor = false;
    assert_false(refuses_promotion(false));
}

static unsigned obstacles_in_cib(void)
{
    struct ovnha_role_facts facts = {.n_peers = 1, .peer = {{.name = "b"}}};

    ovnha_takeover_add_facts(r, &facts);
    return facts.peer[0].in_cib;
}

/* The peer may have been banned since the last read. */
static void an_unknown_view_disqualifies_a_successor(void **state)
{
    (void)state;
    assert_int_equal(obstacles_in_cib(), 0);
    r->viewer->view.is_known = false;
    assert_int_equal(obstacles_in_cib(), OVNHA_LACKS_FORECAST);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, free_resident)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(peers_learn_of_a_changed_cause),
        TEST(an_expired_certificate_in_use_hinders),
        TEST(a_refusal_for_tls_files_must_leave_enough_voters),
        TEST(a_refusal_needs_a_successor),
        TEST(an_unknown_view_disqualifies_a_successor),
    };

    return cmocka_run_group_tests_name("resident readiness", tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "tests/lib/neighbours.h"

/* Node b is to be promoted, of three; a was the active of generation g1, and is gone. */
static struct resident *r;
static struct ovnha_repl_state *c_record;   /* which c keeps */
static const struct ovnha_repl_state *made; /* what was made last; else g1 */
static bool says_complete;              /* that it has all of the generation before */

MOCK(enum ovnha_result, ovnha_resident_write_complete, struct resident *resident,
     struct ovnha_err *err)
{
    (void)resident;
    (void)err;
    says_complete = true;
    return OVNHA_OK;
}

MOCK(void, ovnha_storage_publish_inheritance, struct resident *resident,
     const char *generation, bool has_all_confirmed)
{
    (void)resident;
    (void)generation;
    (void)has_all_confirmed;
}

/*
 * What there is at first.
 */

static struct ovnha_repl_state g1(void)
{
    struct ovnha_repl_state record = {.revision = 0};

    ovnha_repl_attempt(&record, "a", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "b", "t1");
    ovnha_repl_join(&record, "c", "t2");
    return record;
}

MOCK(void, ovnha_resident_tell_beat, struct resident *resident)
{
    (void)resident;
}

static int set_up(void **state)
{
    *state = r = new_resident("b");
    says_complete = false;
    r->sync->record = r->viewer->view.record = g1();
    made = &r->viewer->view.record;
    r->instance->marks_known = true;
    ovnha_text_copy(r->instance->marks[0].generation, OVNHA_UUID_SIZE, "g1");
    ovnha_text_copy(r->instance->marks[0].attachment, OVNHA_UUID_SIZE, "t1");
    r->membership->configured.n = 3;
    for (size_t i = 0; i < 3; i++) {
        r->membership->configured.node[i].name[0] = "abc"[i];
    }
    ovnha_resident_add_peer(r, "c")->state.present = true;
    r->peers->peer[0].looked = true;
    c_record = &r->peers->peer[0].state.kept;
    *c_record = r->sync->record;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_resident_deallocate(r);
    return 0;
}

static void c_keeps(const struct ovnha_repl_state *record)
{
    *c_record = *record;
    ovnha_resident_check_promotion(r);
}

static void assert_refused(const struct ovnha_request *request, const char *why)
{
    assert_true(request->answered);
    assert_true(request->refused);
    assert_non_null(strstr(request->text, why));
}

static void begin(struct ovnha_request *request)
{
    *request = (struct ovnha_request){.answered = false};
    ovnha_resident_attempt(r, request);
}

/* An attempt that counts. */
static void succeed(struct ovnha_request *request)
{
    begin(request);
    c_keeps(made);
    assert_true(request->answered && !request->refused);
}

/*
 * Attempts.
 */

/* Made from the newest record, which this node could not obey for a promise of its own.
 */
static void test_an_attempt_is_made_from_the_newest_record(void **state)
{
    struct ovnha_request request;

    (void)state;
    ovnha_repl_leave(c_record, "a");
    begin(&request);
    assert_null(ovnha_members_find(&made->in_sync, "a"));
    assert_int_equal(made->revision, c_record->revision + 1);
}

/* A node that stores a later attempt counts for this one too. */
static void test_an_attempt_waits_while_a_later_one_is_saved(void **state)
{
    struct ovnha_request request;

    (void)state;
    begin(&request);
    r->sync->store.has_received = true;
    c_keeps(made);
    assert_false(request.answered);
}

/*
 * Opening.
 */

static void open_after_handover_of(const char *generation, bool wanted)
{
    struct ovnha_request request, open = {.answered = false};

    ovnha_text_copy(r->roles->handover.completed_in,
                    sizeof r->roles->handover.completed_in, generation);
    succeed(&request);
    ovnha_resident_open(r, &open);
    assert_int_equal(says_complete, wanted);
}

static void test_what_was_handed_over_is_complete(void **state)
{
    (void)state;
    open_after_handover_of("g1", true);
}

/* Nor is what an earlier generation handed over of any use for the last one. */
static void test_what_was_lost_is_not_complete(void **state)
{
    (void)state;
    open_after_handover_of("g0", false);
}

static void test_nothing_is_opened_when_the_cib_has_another(void **state)
{
    struct ovnha_request request, open = {.answered = false};

    (void)state;
    succeed(&request);
    r->viewer->view.record = g1();
    ovnha_repl_leave(&r->viewer->view.record, "b");
    ovnha_resident_open(r, &open);
    assert_refused(&open, "superseded this promotion");
}

static void test_an_older_record_in_the_cib_is_none(void **state)
{
    struct ovnha_request request, open = {.answered = false};

    (void)state;
    succeed(&request);
    r->viewer->view.record = g1();
    ovnha_resident_open(r, &open);
    assert_false(open.refused);
    assert_string_equal(made->generation.uuid, r->sync->record.generation.uuid);
    assert_string_not_equal(made->generation.uuid, "g1");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_an_attempt_is_made_from_the_newest_record),
        TEST(test_an_attempt_waits_while_a_later_one_is_saved),
        TEST(test_what_was_handed_over_is_complete),
        TEST(test_what_was_lost_is_not_complete),
        TEST(test_nothing_is_opened_when_the_cib_has_another),
        TEST(test_an_older_record_in_the_cib_is_none),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

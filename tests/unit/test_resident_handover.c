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

#include <ovnha/tail.h>
#include <ovnha/text.h>

#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "tests/lib/neighbours.h"

/* a is the active of one database, b is in sync with it. */
static const char *all_rows;
static struct resident *r;
static bool answers;       /* a's server; while it is busy it does not */
static unsigned n_written; /* barriers */
static unsigned n_summaries;
static enum ovnha_tristate is_summarized;
static struct ovnha_stream_position session; /* to b */
static enum { FORWARDING, BACKLOGGED, HUNG } gate;
static enum ovnha_result writing;
static struct ovnha_request at_barrier, at_handover;
static char file[] = "/tmp/ovnha-handover-XXXXXX";

static void look_at_server(struct resident *resident)
{
    resident->instance->facts.server[0].answered = answers;
    resident->instance->looked_at++;
}

MOCK(enum ovnha_result, ovnha_resident_write_barrier, struct resident *resident,
     struct ovnha_err *err)
{
    FILE *stream = fopen(file, n_written++ ? "w" : "a");
    char json[256], comment[OVNHA_TAIL_COMMENT_SIZE];

    assert_non_null(stream);
    ovnha_tail_comment(resident->roles->handover.barrier, comment);
    snprintf(json, sizeof json,
             "{\"_comment\":\"%s\",\"NB_Global\":{\"u\":{\"x\":\"%s\"}}}\n", comment,
             resident->roles->handover.barrier);
    fprintf(stream, "OVSDB JSON %zu %040d\n%s", strlen(json), 0, json);
    fclose(stream);
    return writing == OVNHA_OK ? OVNHA_OK : ovnha_fail(err, writing, "no answer");
}

MOCK(enum ovnha_tristate, ovnha_instance_summarize, struct resident *resident,
     struct ovnha_summary_reader *reader, const char *key, const struct ovnha_tails *tails)
{
    (void)resident;
    (void)key;
    (void)tails;
    n_summaries++;
    ovnha_text_copy(reader->summary.digest[0].exact, OVNHA_TAIL_DIGEST_SIZE, all_rows);
    return is_summarized;
}

MOCK(enum ovnha_result, ovnha_stream_look, const char *stream, bool other_end,
     struct ovnha_stream_position *position, struct ovnha_err *err)
{
    (void)stream;
    (void)other_end;
    (void)err;
    *position = session;
    return OVNHA_OK;
}

MOCK(bool, ovnha_replica_gate_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    (void)i;
    return true;
}

MOCK(enum ovnha_result, ovnha_gate_ask_status, const struct ovnha_context *context,
     size_t i, json_t **status, ovnha_msec deadline)
{
    (void)context;
    (void)i;
    (void)deadline;
    if (gate == HUNG) {
        *status = NULL;
        return OVNHA_ERR_TIMEOUT;
    }
    *status = json_pack("{s:[{s:i,s:s,s:i,s:s,s:i,s:b}]}", "replicas", "id", 7,
                        "peer_address", "b", "peer_port", 1, "local_address", "a",
                        "local_port", 2, "backlogged", gate == BACKLOGGED);
    return OVNHA_OK;
}

static int set_up(void **state)
{
    const int fd = mkstemp(file);

    if (fd < 0) {
        return -1;
    }
    close(fd);
    answers = true;
    n_written = n_summaries = 0;
    session = (struct ovnha_stream_position){.found = false};
    gate = FORWARDING;
    writing = OVNHA_OK;
    all_rows = "all rows";
    is_summarized = OVNHA_YES;
    memset(&at_barrier, 0, sizeof at_barrier);
    memset(&at_handover, 0, sizeof at_handover);
    *state = r = new_resident("a");
    begin_serving(r);
    r->pacemaker->job.recorded_by = ovnha_now() + 600000;
    ovnha_text_copy(r->core->context.paths.file[0], sizeof r->core->context.paths.file[0],
                    file);
    ovnha_repl_join(&r->sync->record, "b", "t1");
    ovnha_resident_add_peer(r, "b")->state.present = true;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_resident_tails_clear(&r->roles->handover.tails);
    ovnha_resident_deallocate(r);
    unlink(file);
    ovnha_text_copy(file + sizeof file - 7, 7, "XXXXXX");
    return 0;
}

static void look(void)
{
    ovnha_resident_look(r);
    ovnha_resident_check_handover(r);
}

static void b_holds_the_barrier(void)
{
    ovnha_text_copy(r->peers->peer[0].barrier_seen, OVNHA_UUID_SIZE,
                    r->roles->handover.barrier);
    look();
}

/* The barrier is held, and then nobody can write any more. */
static void up_to_read_only(void)
{
    ovnha_resident_raise_barrier(r, &at_barrier);
    b_holds_the_barrier();
    assert_string_equal(story, "answered held");
    story[0] = '\0';
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
}

static void b_is_complete(void)
{
    ovnha_text_copy(r->peers->peer[0].completed, OVNHA_UUID_SIZE,
                    r->roles->handover.barrier);
    look();
}

static void assert_b_is_left_out(void)
{
    assert_string_equal(story, "record; answered");
    assert_string_equal(r->sync->record.leaving.member[0].node, "b");
}

static void c_has_attached(void)
{
    ovnha_resident_add_peer(r, "c")->state.present = true;
    ovnha_text_copy(r->peers->peer[1].state.attachment, OVNHA_UUID_SIZE, "t2");
}

/* Right after a promotion: Pacemaker may have chosen c already. */
static void who_joins_now_is_waited_for(void **state)
{
    (void)state;
    c_has_attached();
    ovnha_resident_raise_barrier(r, &at_barrier);
    r->roles->handover.barrier_ends_at += 60000; /* this moment, however long it takes */
    b_holds_the_barrier();
    assert_string_equal(story, "");
    ovnha_repl_join(&r->sync->record, "c", "t2");
    ovnha_text_copy(r->peers->peer[1].barrier_seen, OVNHA_UUID_SIZE,
                    r->roles->handover.barrier);
    look();
    assert_string_equal(story, "answered held");
}

static void but_only_for_a_moment(void **state)
{
    (void)state;
    c_has_attached();
    ovnha_resident_raise_barrier(r, &at_barrier);
    b_holds_the_barrier();
    r->roles->handover.barrier_ends_at -= 500;
    look();
    assert_string_equal(story, "answered held");
}

/* Clients write a megabyte before b has each barrier. */
static void a_long_tail_gets_another_barrier(void **state)
{
    (void)state;
    ovnha_resident_raise_barrier(r, &at_barrier);
    for (unsigned n = 1; n <= 3; n++) {
        assert_string_equal(story, "");
        assert_int_equal(n_written, n);
        assert_int_equal(truncate(file, (off_t)n * 1000000), 0);
        b_holds_the_barrier();
    }
    assert_string_equal(story, "answered held");
}

static void who_is_complete_stays(void **state)
{
    (void)state;
    up_to_read_only();
    ovnha_resident_hand_over(r, &at_handover);
    assert_string_equal(story, "");
    b_is_complete();
    assert_string_equal(story, "answered");
    assert_string_equal(r->roles->handover.completed_in, "g1");
}

/* An earlier switchover was given up, and clients have written since. */
static void the_proof_of_an_earlier_barrier_does_not_count(void **state)
{
    (void)state;
    ovnha_text_copy(r->peers->peer[0].completed, OVNHA_UUID_SIZE, "earlier");
    up_to_read_only();
    ovnha_resident_hand_over(r, &at_handover);
    assert_string_equal(story, "");
    r->roles->handover.hand_over_at = ovnha_now();
    at_handover.hung_up = true;
    look();
    assert_b_is_left_out();
}

/* Here that would keep the barrier from being found; forty megabytes would take time. */
static void what_came_before_the_barrier_is_not_read(void **state)
{
    FILE *stream = fopen(file, "w");

    (void)state;
    assert_non_null(stream);
    fprintf(stream, "no record of a database");
    fclose(stream);
    up_to_read_only();
    ovnha_resident_hand_over(r, &at_handover);
    assert_true(r->roles->handover.tails.known);
}

/* It is shorter than it was before the barrier was written. */
static void a_file_that_was_compacted_is_read_as_a_whole(void **state)
{
    (void)state;
    up_to_read_only();
    r->roles->handover.barrier_from[0] = 1024 * 1024;
    ovnha_resident_hand_over(r, &at_handover);
    assert_true(r->roles->handover.tails.known);
}

/* Without a barrier nobody else could be promoted. */
static void a_busy_server_gets_its_barrier_later(void **state)
{
    (void)state;
    answers = false;
    ovnha_resident_raise_barrier(r, &at_barrier);
    look();
    assert_int_equal(n_written, 0);
    answers = true;
    writing = OVNHA_ERR_TIMEOUT;
    look();
    writing = OVNHA_OK;
    look();
    assert_string_equal(story, "");
    b_holds_the_barrier();
    assert_int_equal(n_written, 2);
    assert_string_equal(story, "answered held");
}

static void what_cannot_be_written_is_no_barrier(void **state)
{
    (void)state;
    writing = OVNHA_ERR_REFUSED;
    ovnha_resident_raise_barrier(r, &at_barrier);
    assert_string_equal(story, "refused: no answer");
}

/* As on a full disk. */
static void without_one_all_rows_are_compared(void **state)
{
    struct ovnha_summary_reader reader = {.is_current = false};

    (void)state;
    writing = OVNHA_ERR_REFUSED;
    ovnha_resident_raise_barrier(r, &at_barrier);
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    ovnha_resident_hand_over(r, &at_handover);
    assert_true(r->roles->handover.tails.known);
    assert_true(ovnha_resident_tails_are_all(&r->roles->handover.tails));
    assert_int_equal(ovnha_resident_holds_tails(r, &reader, "", &r->roles->handover.tails),
                     OVNHA_YES);
    all_rows = "a row more";
    assert_int_equal(ovnha_resident_holds_tails(r, &reader, "", &r->roles->handover.tails),
                     OVNHA_NO);
    story[0] = '\0';
    b_is_complete();
    assert_string_equal(story, "answered");
}

static void look_often(void)
{
    for (int i = 0; i < 5; i++) {
        look();
    }
}

/* The database is large, the disk is full, and b has read 900 of 1000 bytes. */
static void hand_over_without_barrier(void)
{
    struct resident_peer *b = &r->peers->peer[0];

    assert_int_equal(truncate(file, 100000000), 0);
    ovnha_text_copy(b->state.attachment, OVNHA_UUID_SIZE, "t1");
    b->beat.stream[0] = (struct resident_stream){.name = "b 1 a 2", .read = 900};
    session = (struct ovnha_stream_position){.found = true, .sent = 1000};
    writing = OVNHA_ERR_REFUSED;
    ovnha_resident_raise_barrier(r, &at_barrier);
    story[0] = '\0';
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    ovnha_resident_hand_over(r, &at_handover);
}

static void the_session_spares_all_rows(void **state)
{
    (void)state;
    hand_over_without_barrier();
    look_often();
    assert_string_equal(story, "");
    session.sent += 50; /* an inactivity probe */
    r->peers->peer[0].beat.stream[0].read = 1000;
    look();
    assert_string_equal(story, "answered");
    assert_int_equal(n_summaries, 0);
    assert_string_equal(r->roles->handover.completed_in, "g1");
    assert_non_null(
        json_object_get(json_object_get(ovnha_roles_drained(r), "attachments"), "b"));
}

static void the_server_may_still_hold_updates(void **state)
{
    (void)state;
    hand_over_without_barrier();
    r->peers->peer[0].beat.stream[0].read = 1000;
    session.backlogged = true;
    look_often();
    session.backlogged = false;
    answers = false;
    look_often();
    answers = true;
    for (int i = 0; i < 5; i++) {
        r->peers->peer[0].beat.stream[0].read = session.sent += 100;
        look();
        look();
    }
    assert_string_equal(story, "");
    look();
    assert_string_equal(story, "answered");
}

static void the_gate_may_still_hold_updates(void **state)
{
    (void)state;
    hand_over_without_barrier();
    r->peers->peer[0].beat.stream[0].read = 1000;
    gate = BACKLOGGED;
    look_often();
    gate = HUNG;
    look_often();
    assert_string_equal(story, "");
    gate = FORWARDING;
    look_often();
    assert_string_equal(story, "answered");
}

static void another_attachment_proves_nothing(void **state)
{
    (void)state;
    hand_over_without_barrier();
    ovnha_text_copy(r->peers->peer[0].state.attachment, OVNHA_UUID_SIZE, "t2");
    r->peers->peer[0].beat.stream[0].read = 1000;
    look_often();
    r->roles->handover.hand_over_at = 0;
    look();
    assert_b_is_left_out();
}

static void the_wait_lasts_as_long_as_progress(void **state)
{
    (void)state;
    hand_over_without_barrier();
    r->roles->handover.hand_over_at = 0;
    r->peers->peer[0].beat.stream[0].read++;
    look();
    r->roles->handover.hand_over_at = 0;
    r->peers->peer[0].beat.busy_at = ovnha_now();
    look();
    assert_int_equal(n_summaries, 0);
    r->peers->peer[0].beat.busy_at = 0;
    r->roles->handover.hand_over_at = 0;
    look();
    assert_true(r->roles->handover.tails.known);
    assert_string_equal(story, "");
    r->roles->handover.hand_over_at = 0;
    look();
    assert_b_is_left_out();
}

/* The server of b has read everything, but skipped a row. */
static void a_digest_overrules_the_session(void **state)
{
    struct resident_peer *b = &r->peers->peer[0];

    (void)state;
    ovnha_text_copy(b->state.attachment, OVNHA_UUID_SIZE, "t1");
    b->beat.stream[0] = (struct resident_stream){.name = "b 1 a 2", .read = 1000};
    session = (struct ovnha_stream_position){.found = true, .sent = 1000};
    up_to_read_only();
    is_summarized = OVNHA_UNKNOWN;
    ovnha_resident_hand_over(r, &at_handover);
    look_often();
    is_summarized = OVNHA_YES;
    look_often();
    r->roles->handover.hand_over_at = 0;
    look();
    assert_b_is_left_out();
    assert_int_equal(
        json_object_size(json_object_get(ovnha_roles_drained(r), "attachments")), 0);
}

static void a_late_session_ends_the_reading_of_all_rows(void **state)
{
    (void)state;
    is_summarized = OVNHA_UNKNOWN;
    hand_over_without_barrier();
    r->roles->handover.hand_over_at = 0;
    look_often();
    assert_int_not_equal(n_summaries, 0);
    assert_false(ovnha_roles_tails(r)->known);
    r->peers->peer[0].beat.stream[0].read = 1000;
    look();
    assert_string_equal(story, "answered");
    assert_null(r->storage->final_state.proof);
}

static void all_rows_are_read_for_the_final_state_if_no_node_follows(void **state)
{
    json_t *environment =
        json_pack("{s:s}", "OCF_RESKEY_CRM_meta_notify_promote_uname", " ");

    (void)state;
    r->pacemaker->job.environment = environment;
    is_summarized = OVNHA_UNKNOWN;
    hand_over_without_barrier();
    r->peers->peer[0].beat.stream[0].read = 1000;
    look_often();
    r->roles->handover.hand_over_at = 0;
    look();
    assert_string_equal(story, "");
    is_summarized = OVNHA_YES;
    look();
    r->pacemaker->job.environment = NULL;
    json_decref(environment);
    assert_string_equal(story, "answered"); /* and b stays in sync */
    const json_t *tails = json_object_get(r->storage->final_state.proof, "tails");

    assert_string_equal(json_string_value(json_array_get(json_array_get(tails, 0), 1)),
                        all_rows);
}

static void no_rows_are_read_for_an_absent_replica(void **state)
{
    (void)state;
    r->peers->peer[0].state.present = false;
    hand_over_without_barrier();
    session.found = false;
    look();
    assert_int_equal(n_summaries, 0);
    assert_b_is_left_out();
}

static void progress_leaves_time_to_record(void **state)
{
    const ovnha_msec deadline = r->pacemaker->job.recorded_by;

    (void)state;
    hand_over_without_barrier();
    r->peers->peer[0].beat.busy_at = deadline;
    look();
    assert_int_equal(r->roles->handover.hand_over_at, deadline - 10000);
}

static void a_short_step_still_waits(void **state)
{
    const ovnha_msec before = ovnha_now();

    (void)state;
    r->pacemaker->job.recorded_by = before + 8000;
    hand_over_without_barrier();
    r->peers->peer[0].beat.busy_at = before + 8000;
    look();
    assert_in_range(r->roles->handover.hand_over_at, before + 4000, ovnha_now() + 4000);
}

static void drop_message(struct ovnha_group *group, json_t *message)
{
    (void)group;
    json_decref(message);
}

static uint64_t position_with(enum ovnha_sync_link link, uint64_t read)
{
    r->instance->facts.server[0].sync.link = link;
    r->peers->beat.sample[0] = (struct resident_stream){.name = "b 1 a 2", .read = read};
    r->peers->beat.sampled = true;
    r->peers->beat.due = 0;
    ovnha_resident_beat(r);
    return ovnha_peers_own_stream(r, 0)->read;
}

/* Here a is the replica. */
static void attach_as_replica(void)
{
    fake_provider.group_try_send = drop_message;
    r->base->woken = true; /* this daemon has no timer */
    r->core->context.params.settings = r->instance->facts.settings;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    r->instance->facts.memory.role = OVNHA_ROLE_BACKUP;
    ovnha_instance_attachment_began(r, "t1", "b");
    assert_int_equal(position_with(OVNHA_LINK_REPLICATING, 900), 900);
}

static void discarded_updates_are_not_reported_as_read(void **state)
{
    (void)state;
    attach_as_replica();
    assert_int_equal(position_with(OVNHA_LINK_CONNECTING, 1000), 900);
}

/* It may not have committed what it has read. */
static void the_position_of_a_silent_server_does_not_advance(void **state)
{
    (void)state;
    attach_as_replica();
    r->instance->facts.server[0].answered = false;
    assert_int_equal(position_with(OVNHA_LINK_REPLICATING, 1000), 900);
}

/* The server has reconnected between two looks, so its status shows no change. */
static void a_new_connection_ends_the_attachment(void **state)
{
    (void)state;
    attach_as_replica();
    assert_string_equal(ovnha_instance_attachment(r), "t1");
    r->peers->beat.sample[0] = (struct resident_stream){.name = "b 3 a 2"};
    r->peers->beat.due = 0;
    ovnha_resident_beat(r);
    assert_string_equal(ovnha_instance_attachment(r), "");
}

static void nor_has_who_does_not_serve_one(void **state)
{
    (void)state;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    ovnha_resident_raise_barrier(r, &at_barrier);
    assert_string_equal(story, "refused: this node is not active");
}

/* Were it refused, the record would go on naming who lacks what came last. */
static void a_busy_server_hands_over_later(void **state)
{
    (void)state;
    up_to_read_only();
    answers = false;
    ovnha_resident_hand_over(r, &at_handover);
    look();
    assert_string_equal(story, "");
    answers = true;
    look();
    assert_true(r->roles->handover.tails.known);
    b_is_complete();
    assert_string_equal(story, "answered");
}

static void one_that_stays_silent_leaves_all_out(void **state)
{
    (void)state;
    up_to_read_only();
    answers = false;
    ovnha_resident_hand_over(r, &at_handover);
    r->roles->handover.hand_over_at = 0;
    look();
    assert_string_equal(story, "");
    r->instance->facts.server[0].stalled = OVNHA_HUNG;
    r->roles->handover.hand_over_at = 0;
    look();
    assert_b_is_left_out();
}

static void so_does_one_that_nobody_waits_for(void **state)
{
    (void)state;
    up_to_read_only();
    ovnha_resident_hand_over(r, &at_handover);
    at_handover.hung_up = true;
    look();
    assert_b_is_left_out();
}

static void but_not_for_ever(void **state)
{
    (void)state;
    up_to_read_only();
    ovnha_resident_hand_over(r, &at_handover);
    recording = OVNHA_ERR_UNAVAILABLE;
    r->roles->handover.hand_over_at = ovnha_now() - 60000;
    look();
    assert_string_equal(story, "refused: not recorded");
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(who_joins_now_is_waited_for),
        TEST(but_only_for_a_moment),
        TEST(a_long_tail_gets_another_barrier),
        TEST(who_is_complete_stays),
        TEST(the_proof_of_an_earlier_barrier_does_not_count),
        TEST(what_came_before_the_barrier_is_not_read),
        TEST(a_file_that_was_compacted_is_read_as_a_whole),
        TEST(a_busy_server_gets_its_barrier_later),
        TEST(what_cannot_be_written_is_no_barrier),
        TEST(without_one_all_rows_are_compared),
        TEST(the_session_spares_all_rows),
        TEST(the_server_may_still_hold_updates),
        TEST(the_gate_may_still_hold_updates),
        TEST(another_attachment_proves_nothing),
        TEST(the_wait_lasts_as_long_as_progress),
        TEST(a_digest_overrules_the_session),
        TEST(a_late_session_ends_the_reading_of_all_rows),
        TEST(all_rows_are_read_for_the_final_state_if_no_node_follows),
        TEST(no_rows_are_read_for_an_absent_replica),
        TEST(progress_leaves_time_to_record),
        TEST(a_short_step_still_waits),
        TEST(discarded_updates_are_not_reported_as_read),
        TEST(the_position_of_a_silent_server_does_not_advance),
        TEST(a_new_connection_ends_the_attachment),
        TEST(nor_has_who_does_not_serve_one),
        TEST(a_busy_server_hands_over_later),
        TEST(one_that_stays_silent_leaves_all_out),
        TEST(so_does_one_that_nobody_waits_for),
        TEST(but_not_for_ever),
    };

    on_look = look_at_server;
    return cmocka_run_group_tests_name("resident_handover", tests, NULL, NULL);
}

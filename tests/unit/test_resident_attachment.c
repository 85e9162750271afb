/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what the daemon of a replica concludes from its two servers: when an attachment
 * begins, is confirmed and ends, and what a stop leaves. */
#include "tests/lib/lone_daemon.h"

#include <ovnha/marks.h>
#include <ovnha/text.h>

#include "agent/host/operation/gather.h"

static struct ovnha_copy_marks marks[2]; /* in the databases */
static bool is_unreadable;               /* the first database */

/*
 * The servers.  A test sets their facts itself.
 */

MOCK(void, ovnha_gather_local, const struct ovnha_context *context,
     enum ovnha_action action, struct ovnha_facts *facts)
{
    (void)context;
    (void)action;
    (void)facts;
}

MOCK(enum ovnha_result, ovnha_resident_transact, struct resident *resident, size_t i,
     json_t *operations, json_t **results, struct ovnha_err *err)
{
    (void)resident;
    (void)err;
    json_decref(operations);
    *results = json_integer((json_int_t)i);
    return is_unreadable && i == 0 ? OVNHA_ERR_TIMEOUT : OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_marks_read, const struct ovnha_database *database,
     const char *resource, const char *node, json_t *results,
     struct ovnha_copy_marks *found, struct ovnha_err *err)
{
    (void)database;
    (void)resource;
    (void)node;
    (void)err;
    *found = marks[json_integer_value(results)];
    return OVNHA_OK;
}

MOCK(void, ovnha_divergence_read_logs, struct resident *resident)
{
    (void)resident;
}

MOCK(void, ovnha_instance_read_schemas, struct resident *resident)
{
    (void)resident;
}

MOCK(void, ovnha_instance_update_content, struct resident *resident)
{
    (void)resident;
}

MOCK(void, ovnha_storage_check_open_files, struct resident *resident)
{
    (void)resident;
}

static struct ovnha_server_facts *server(size_t i)
{
    return &r->instance->facts.server[i];
}

static void follow(const char *node)
{
    struct ovnha_facts *facts = &r->instance->facts;

    memset(marks, 0, sizeof marks);
    is_unreadable = false;
    facts->settings.n_dbs = 2;
    facts->settings.db[1].database = &ovnha_databases[1];
    facts->memory.role = OVNHA_ROLE_BACKUP;
    ovnha_text_copy(facts->memory.promoted, sizeof facts->memory.promoted, node);
    server(0)->sync.link = OVNHA_LINK_REPLICATING;
    *server(1) = *server(0);
    ovnha_resident_look(r);
}

static void receive_token(size_t i)
{
    ovnha_text_copy(marks[i].attachment, OVNHA_UUID_SIZE, ovnha_instance_attachment(r));
    ovnha_resident_look(r);
}

static bool is_attached(void)
{
    ovnha_resident_look(r);
    return json_string_length(json_object_get(sent, "attachment")) > 0;
}

static bool is_confirmed(void)
{
    ovnha_resident_look(r);
    return json_string_length(json_object_get(sent, "confirmed")) > 0;
}

/*
 * The attachment.
 */

static void the_token_must_be_in_every_database(void **state)
{
    (void)state;
    follow("a");
    assert_true(is_attached());
    assert_false(is_confirmed());
    receive_token(0);
    assert_false(is_confirmed());
    receive_token(1);
    assert_true(is_confirmed());
}

static void a_database_that_cannot_be_read_has_no_token(void **state)
{
    (void)state;
    follow("a");
    receive_token(0);
    is_unreadable = true;
    receive_token(1);
    assert_false(is_confirmed());
}

static void a_former_active_node_gives_no_attachment(void **state)
{
    (void)state;
    follow("c");
    assert_false(is_attached());
}

static void a_new_session_needs_a_new_token(void **state)
{
    (void)state;
    follow("a");
    receive_token(0);
    receive_token(1);
    server(1)->sync.link = OVNHA_LINK_CONNECTING;
    assert_false(is_attached());
    server(1)->sync.link = OVNHA_LINK_REPLICATING;
    assert_true(is_attached());
    assert_false(is_confirmed());
}

/* A server still reports a session that the kernel no longer has. */
static void the_attachment_ends_with_a_connection(void **state)
{
    (void)state;
    follow("a");
    r->peers->beat.sessionless = true;
    assert_false(is_attached());
}

static void a_busy_server_ends_no_attachment(void **state)
{
    (void)state;
    follow("a");
    server(1)->answered = false;
    assert_true(is_attached());
}

/* A resync empties the databases, so its kept power no longer shows that it has a write.
 */
static void a_resync_of_an_unlisted_replica_ends_its_claims(void **state)
{
    (void)state;
    become_current();
    ovnha_instance_attachment_ended(r);
    follow("a");
    assert_true(ovnha_sync_is_unbroken(r));

    ovnha_repl_leave(&site, "b");
    hear_state("a", &site, "{'serving':true}");
    ovnha_instance_attachment_ended(r);
    assert_true(is_attached());
    assert_int_equal(claims_when_sent, 0);
}

/*
 * The barrier of a switchover.
 */

static const char *receive_barrier(size_t i)
{
    ovnha_text_copy(marks[i].barrier, OVNHA_UUID_SIZE, "last");
    ovnha_resident_look(r);
    return json_string_value(json_object_get(sent, "barrier-seen"));
}

static void the_barrier_must_be_in_every_database(void **state)
{
    (void)state;
    follow("a");
    assert_string_equal(receive_barrier(0), "");
    assert_string_equal(receive_barrier(1), "last");
}

/* The server may have skipped rows without being able to say so. */
static void the_barrier_does_not_count_after_a_failed_check_of_the_log(void **state)
{
    (void)state;
    follow("a");
    r->instance->log_check[1].has_failed = true;
    receive_barrier(0);
    assert_string_equal(receive_barrier(1), "");
}

/*
 * The end of the daemon.
 */

void qb_loop_stop(qb_loop_t *l)
{
    (void)l;
}

MOCK(bool, ovnha_control_server_is_found, const struct ovnha_control_server *control)
{
    (void)control;
    return true;
}

MOCK(void, ovnha_request_reply, struct ovnha_request *request, const char *text)
{
    (void)request;
    (void)text;
}

MOCK(void, ovnha_resident_beat, struct resident *resident)
{
    (void)resident;
}

static void ask_to_exit(enum ovnha_presence presence)
{
    static char request;

    become_current();
    hear_heartbeat("a", "{'serves':true}");
    server(0)->presence = presence;
    server(0)->answered = presence == OVNHA_PRESENCE_RUNNING;
    r->core->exit.keeps_feeders = true;
    ovnha_resident_begin_exit(r, (struct ovnha_request *)&request, 0);
}

static void a_stop_is_reported_after_the_listing_is_gone(void **state)
{
    (void)state;
    ask_to_exit(OVNHA_PRESENCE_ABSENT);
    assert_true(json_is_true(json_object_get(sent, "leaving")));
    assert_false(claims_when_sent & OVNHA_CLAIM_LISTING);
}

/* Clients continue to write, while the replication state still lists it. */
static void a_replica_withdraws_if_its_stop_is_not_recorded(void **state)
{
    (void)state;
    ask_to_exit(OVNHA_PRESENCE_ABSENT);
    assert_false(ovnha_sync_has_withdrawn(r));
    host.now = r->core->exit.at;
    ovnha_resident_check_exit(r);
    assert_true(json_is_true(json_object_get(sent, "stopped")));
    reboot_host();
    assert_true(ovnha_sync_has_withdrawn(r));
}

/* The other nodes would count it as off, and continue without its vote. */
static void no_stop_is_reported_while_a_server_runs(void **state)
{
    (void)state;
    ask_to_exit(OVNHA_PRESENCE_RUNNING);
    assert_null(r->core->exit.request);
    assert_true(json_is_false(json_object_get(sent, "leaving")));
    assert_true(json_is_false(json_object_get(sent, "stopped")));
    assert_true(stored_claims() & OVNHA_CLAIM_LISTING);
}

static void the_listing_ends_with_corosync(void **state)
{
    (void)state;
    become_current();
    ovnha_membership_corosync_lost(r);
    ovnha_resident_stop_without_corosync(r);
    assert_false(stored_claims() & OVNHA_CLAIM_LISTING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DAEMON_TEST(the_token_must_be_in_every_database),
        DAEMON_TEST(a_database_that_cannot_be_read_has_no_token),
        DAEMON_TEST(a_former_active_node_gives_no_attachment),
        DAEMON_TEST(a_new_session_needs_a_new_token),
        DAEMON_TEST(the_attachment_ends_with_a_connection),
        DAEMON_TEST(a_busy_server_ends_no_attachment),
        DAEMON_TEST(a_resync_of_an_unlisted_replica_ends_its_claims),
        DAEMON_TEST(the_barrier_must_be_in_every_database),
        DAEMON_TEST(the_barrier_does_not_count_after_a_failed_check_of_the_log),
        DAEMON_TEST(a_stop_is_reported_after_the_listing_is_gone),
        DAEMON_TEST(a_replica_withdraws_if_its_stop_is_not_recorded),
        DAEMON_TEST(no_stop_is_reported_while_a_server_runs),
        DAEMON_TEST(the_listing_ends_with_corosync),
    };

    return cmocka_run_group_tests_name("resident_attachment", tests, NULL, NULL);
}

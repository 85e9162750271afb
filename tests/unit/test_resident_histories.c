/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what the daemon tells protocol/dispute, and what it does with the outcome. */
#include "tests/lib/lone_daemon.h"

#include <stdio.h>

#include "agent/host/database/file_notes.h"

#define CHOSEN_AT_MS 5000

static void promote(struct ovnha_repl_state *record, const char *node, const char *uuid)
{
    ovnha_repl_attempt(record, node, uuid);
    ovnha_repl_open(record);
    ovnha_repl_settle(record);
}

/* c comes from a cluster that has had more promotions. */
static struct ovnha_repl_state make_foreign(void)
{
    struct ovnha_repl_state foreign = {.revision = 0};

    ovnha_voters_put(&foreign.voters, "c", "id-c");
    promote(&foreign, "c", "f1");
    promote(&foreign, "c", "f2");
    return foreign;
}

/* An administrator has run accept-loss on c while it was alone. */
static struct ovnha_repl_state make_chosen(void)
{
    struct ovnha_promotion_facts facts = {
        .self = "c",
        .n_reports = 1,
        .report[0] = {.node = "c", .id = "id-c", .record = &site}};
    struct ovnha_repl_state chosen;

    ovnha_dispute_choose(&facts, "chosen", CHOSEN_AT_MS, &chosen);
    return chosen;
}

static void assert_generation(const char *uuid)
{
    assert_string_equal(ovnha_sync_record(r)->generation.uuid, uuid);
}

static void assert_barred(const char *expected)
{
    struct ovnha_barred_sources barred = {.all = false};
    char nodes[OVNHA_NODES_MAX + 1] = "";

    ovnha_sync_bar_sources(r, &barred);
    for (size_t i = 0; i < barred.n; i++) {
        nodes[i] = barred.node[i][0];
    }
    assert_string_equal(nodes, expected);
}

/*
 * Another cluster.
 */

static void a_foreign_node_changes_nothing(void **state)
{
    const struct ovnha_repl_state foreign = make_foreign();

    (void)state;
    become_current();
    hear_state("c", &foreign, "{'kept-power':true,'unbroken':true}");
    assert_generation("g1");
    assert_int_equal(ovnha_sync_standing(r), OVNHA_STANDING_CURRENT);
    assert_true(ovnha_resident_peer(r, "c")->state.blank);
    assert_barred("c");
}

/* After c has rebooted, b's kept power would show its history as the last one served. */
static void a_node_that_sees_another_history_served_claims_nothing(void **state)
{
    const struct ovnha_repl_state foreign = make_foreign();

    (void)state;
    become_current();
    lose_daemon("a", false);
    hear_state("c", &foreign, "{'serving':true}");
    assert_generation("g1");
    assert_int_equal(stored_claims(), 0);
    hear_state("c", &foreign, "{}");
    ovnha_sync_update_judgement(r);
    assert_int_equal(ovnha_sync_judgement(r)->dispute.outcome, OVNHA_DISPUTE_UNDECIDED);
}

static void a_serving_node_keeps_its_history(void **state)
{
    (void)state;
    promote(&site, "b", "g2");
    restart_with(&site);
    make_server_active();
    ovnha_sync_update_standing(r);
    const struct ovnha_repl_state chosen = make_chosen();

    hear_state("c", &chosen, "{}");
    assert_generation("g2");
    assert_int_equal(ovnha_sync_standing(r), OVNHA_STANDING_CURRENT);
}

/*
 * A choice.
 */

static void a_discarded_node_takes_the_chosen_state_and_a_new_id(void **state)
{
    const struct ovnha_repl_state chosen = make_chosen();

    (void)state;
    hear_state("c", &chosen, "{}");
    assert_generation("chosen");
    assert_string_not_equal(ovnha_membership_voter_id(r), "id-b");
    ovnha_sync_review_peers(r);
    assert_barred("a");
}

static void a_voter_of_the_chosen_state_keeps_its_id(void **state)
{
    struct ovnha_repl_state chosen = make_chosen();

    (void)state;
    ovnha_voters_put(&chosen.voters, "b", "id-b");
    hear_state("c", &chosen, "{}");
    assert_generation("chosen");
    assert_string_equal(ovnha_membership_voter_id(r), "id-b");
}

static void assert_choice_is_refused(void)
{
    const struct ovnha_repl_state chosen = make_chosen();

    hear_state("c", &chosen, "{}");
    assert_generation("g1");
    assert_int_equal(ovnha_resident_peer(r, "c")->report.relation,
                     OVNHA_RELATION_CONFLICT);
    assert_string_equal(ovnha_membership_voter_id(r), "id-b");
}

static void a_choice_is_refused_while_the_site_serves(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    assert_choice_is_refused();
    assert_barred("c");
}

static void a_choice_is_refused_after_a_write_on_another_node(void **state)
{
    (void)state;
    hear_state("a", &site, "{'written-at':5001}");
    assert_choice_is_refused();
}

static void a_choice_is_refused_after_a_write_on_this_node(void **state)
{
    (void)state;
    host.written_ms = CHOSEN_AT_MS + 1;
    assert_choice_is_refused();
}

static void restart_with_note(int64_t date, int64_t written)
{
    const char *const name = "nb";
    const struct ovnha_file_note note = {.first = "first", .last = "last", .date = date};
    const struct ovnha_file_identity identity = {.written = written};

    assert_int_equal(
        ovnha_file_notes_write(r->context->paths.files, &name, &note, &identity, 1, NULL),
        OVNHA_OK);
    restart_daemon();
}

static void a_choice_is_refused_after_a_write_that_was_noted(void **state)
{
    (void)state;
    restart_with_note(CHOSEN_AT_MS + 1, CHOSEN_AT_MS + 1);
    assert_choice_is_refused();
}

static json_int_t reported_write(void)
{
    ovnha_resident_tell(r);
    return json_integer_value(json_object_get(sent, "written-at"));
}

static void the_last_write_is_reported_from_the_start(void **state)
{
    (void)state;
    restart_with_note(9000, 7000); /* the file was compacted after its last write */
    assert_int_equal(reported_write(), 7000);
    host.written_ms = 8000;
    assert_int_equal(reported_write(), 8000);
    host.written_ms = 0;
    restart_with_note(9000, 0); /* as versions before 1.4.0 note it */
    assert_int_equal(reported_write(), 9000);
    restart_with_note(OVNHA_CONTINUITY_NEVER, 0);
    assert_int_equal(reported_write(), 0);
}

static void a_choice_counts_when_the_discarded_site_no_longer_serves(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    assert_choice_is_refused();
    lose_daemon("a", false);
    ovnha_sync_review_peers(r);
    assert_generation("chosen");
}

static void a_choice_is_not_taken_from_a_lost_node(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    assert_choice_is_refused();
    lose_daemon("c", false);
    ovnha_sync_review_peers(r);
    assert_generation("g1");
}

/*
 * One history.
 */

/* b's disk has run in a test cluster, while a has served alone. */
static void a_clone_stores_an_identity_of_its_own(void **state)
{
    (void)state;
    promote(&site, "a", "g2");
    struct ovnha_repl_state clone = site;

    promote(&clone, "b", "test");
    restart_with(&clone);
    hear_state("a", &site, "{'serving':true,'kept-power':true}");
    restart_daemon();
    assert_int_equal(ovnha_history_relate(ovnha_sync_record(r), &site),
                     OVNHA_RELATION_CONFLICT);
}

static void a_state_from_an_earlier_version_keeps_the_identity(void **state)
{
    (void)state;
    promote(&site, "a", "g2");
    restart_with(&site);
    ovnha_repl_join(&site, "c", "tc");
    site.history = (struct ovnha_history){.origin = OVNHA_ORIGIN_UPGRADE};
    hear_state("a", &site, "{'serving':true}");
    assert_true(ovnha_repl_same(ovnha_sync_record(r), &site));
    assert_string_equal(ovnha_sync_record(r)->history.id, "g1");
}

/* It may have lost a newer state than that of any replica. */
static void a_node_without_a_state_takes_only_that_of_the_active_node(void **state)
{
    (void)state;
    assert_int_equal(remove(r->context->paths.record), 0);
    restart_daemon();
    assert_barred("");
    hear_state("a", &site, "{}");
    hear_state("c", &site, "{'serving':true}");
    assert_generation("");
    hear_state("a", &site, "{'serving':true}");
    assert_generation("g1");
}

static void an_older_revision_does_not_replace_one_that_is_being_saved(void **state)
{
    (void)state;
    ovnha_repl_leave(&site, "c");
    const struct ovnha_repl_state older = site;

    ovnha_repl_leave(&site, "b");
    host.disk = DISK_STALLS;
    hear_state("a", &site, "{'serving':true}");
    hear_state("c", &older, "{}");
    host.disk = DISK_WORKS;
    ovnha_sync_continue_storing(r, 0);
    assert_true(ovnha_repl_same(ovnha_sync_record(r), &site));
}

static void a_later_revision_follows_one_that_is_being_saved(void **state)
{
    (void)state;
    host.disk = DISK_STALLS;
    ovnha_repl_leave(&site, "c");
    hear_state("a", &site, "{'serving':true}");
    ovnha_repl_leave(&site, "b");
    hear_state("a", &site, "{'serving':true}");
    host.disk = DISK_WORKS;

    /* The result of the running write would pass for that of an own revision. */
    assert_int_not_equal(ovnha_sync_store(r, &site, NULL), OVNHA_OK);
    ovnha_sync_continue_storing(r, 0);
    assert_true(ovnha_repl_same(ovnha_sync_record(r), &site));
}

static void a_revision_that_was_not_saved_is_not_reported(void **state)
{
    const struct ovnha_repl_state saved = site;

    (void)state;
    assert_true(ovnha_resident_can_vote(r));
    ovnha_repl_leave(&site, "c");
    host.disk = DISK_FAILS;
    hear_state("a", &site, "{'serving':true}");
    assert_true(ovnha_repl_same(ovnha_sync_record(r), &saved));
    assert_false(ovnha_resident_can_vote(r));
}

/*
 * The CIB.
 */

static void put_into_cib(struct ovnha_repl_state record)
{
    cib.record = record;
    read_cib();
    ovnha_sync_obey_shared(r);
}

static bool may_replace_cib(void)
{
    return ovnha_sync_may_replace_shared(r, ovnha_sync_record(r));
}

static void only_the_own_history_is_taken_from_the_cib(void **state)
{
    (void)state;
    put_into_cib(make_foreign());
    assert_generation("g1");
    put_into_cib(make_chosen()); /* the configuration of a test cluster was pushed */
    assert_generation("g1");
    promote(&site, "c", "g2");
    put_into_cib(site);
    assert_generation("g2");
}

static void a_newer_state_in_the_cib_is_not_replaced(void **state)
{
    const struct ovnha_repl_state foreign = make_foreign();

    (void)state;
    read_cib();
    assert_true(may_replace_cib());
    assert_false(ovnha_sync_may_replace_shared(r, &foreign));
    ovnha_repl_leave(&cib.record, "c");
    read_cib();
    assert_false(may_replace_cib());
}

/* b may itself be the node that came from elsewhere. */
static void a_foreign_cib_is_replaced_only_by_a_node_that_knows_better(void **state)
{
    (void)state;
    put_into_cib(make_foreign());
    assert_false(may_replace_cib());
    become_current();
    assert_true(may_replace_cib());
}

static void an_unheard_node_is_a_source_only_if_the_cib_speaks_for_it(void **state)
{
    (void)state;
    read_cib();
    assert_barred("ac"); /* the daemon has not joined the group */
    ovnha_peers_expect_reports(r, 1000);
    assert_barred("ac");
    host.now += 1000;
    assert_barred("");
    put_into_cib(make_foreign());
    assert_barred("ac");
    hear_state("a", &site, "{}");
    assert_barred("c");
    lose_daemon("a", false);
    assert_barred("ac");
}

static void an_unread_cib_speaks_for_no_node(void **state)
{
    (void)state;
    ovnha_peers_expect_reports(r, 0);
    assert_barred("ac");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DAEMON_TEST(a_foreign_node_changes_nothing),
        DAEMON_TEST(a_node_that_sees_another_history_served_claims_nothing),
        DAEMON_TEST(a_serving_node_keeps_its_history),
        DAEMON_TEST(a_discarded_node_takes_the_chosen_state_and_a_new_id),
        DAEMON_TEST(a_voter_of_the_chosen_state_keeps_its_id),
        DAEMON_TEST(a_choice_is_refused_while_the_site_serves),
        DAEMON_TEST(a_choice_is_refused_after_a_write_on_another_node),
        DAEMON_TEST(a_choice_is_refused_after_a_write_on_this_node),
        DAEMON_TEST(a_choice_is_refused_after_a_write_that_was_noted),
        DAEMON_TEST(the_last_write_is_reported_from_the_start),
        DAEMON_TEST(a_choice_counts_when_the_discarded_site_no_longer_serves),
        DAEMON_TEST(a_choice_is_not_taken_from_a_lost_node),
        DAEMON_TEST(a_clone_stores_an_identity_of_its_own),
        DAEMON_TEST(a_state_from_an_earlier_version_keeps_the_identity),
        DAEMON_TEST(a_node_without_a_state_takes_only_that_of_the_active_node),
        DAEMON_TEST(an_older_revision_does_not_replace_one_that_is_being_saved),
        DAEMON_TEST(a_later_revision_follows_one_that_is_being_saved),
        DAEMON_TEST(a_revision_that_was_not_saved_is_not_reported),
        DAEMON_TEST(only_the_own_history_is_taken_from_the_cib),
        DAEMON_TEST(a_newer_state_in_the_cib_is_not_replaced),
        DAEMON_TEST(a_foreign_cib_is_replaced_only_by_a_node_that_knows_better),
        DAEMON_TEST(an_unheard_node_is_a_source_only_if_the_cib_speaks_for_it),
        DAEMON_TEST(an_unread_cib_speaks_for_no_node),
    };

    return cmocka_run_group_tests_name("resident_histories", tests, NULL, NULL);
}

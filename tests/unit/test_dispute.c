/* SPDX-License-Identifier: Apache-2.0 */
/* Which history continues when the nodes and the CIB have several. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "libovnha/protocol/promotion.h"

#define CHOSEN_AT 1000

enum { A, B, C, N_NODES };

static const char *const names[N_NODES] = {"a", "b", "c"};

/* Before each test, a and b have the site's history, in which only a is in sync. */
static struct ovnha_repl_state kept[N_NODES];
static struct ovnha_promotion_facts reports;
static struct ovnha_promotion_facts facts; /* as the last node has resolved them */

static void promote_after(struct ovnha_repl_state *record, int node, const char *uuid,
                          const char *barrier)
{
    ovnha_repl_attempt(record, names[node], uuid);
    ovnha_history_add_ancestor(record, barrier);
    ovnha_repl_open(record);
    ovnha_repl_settle(record);
}

static void promote(struct ovnha_repl_state *record, int node, const char *uuid)
{
    promote_after(record, node, uuid, "");
}

static void start(struct ovnha_repl_state *record, int active, const char *cluster)
{
    memset(record, 0, sizeof *record);
    for (int node = A; node <= B; node++) {
        char id[OVNHA_UUID_SIZE];

        snprintf(id, sizeof id, "%s-%s", cluster, names[node]);
        ovnha_voters_put(&record->voters, names[node], id);
    }
    promote(record, active, cluster);
}

static void make_b_foreign(void)
{
    start(&kept[B], B, "test");
    promote(&kept[B], B, "t2");
    reports.report[B].id = "test-b";
}

static void accept_loss_alone(int node, const char *uuid)
{
    struct ovnha_repl_state chosen;

    memset(&facts, 0, sizeof facts);
    ovnha_text_copy(facts.self, sizeof facts.self, names[node]);
    facts.report[facts.n_reports++] = reports.report[node];
    ovnha_dispute_choose(&facts, uuid, CHOSEN_AT, &chosen);
    kept[node] = chosen;
}

/* a is chosen after b has opened more generations. */
static void discard_b(void)
{
    promote(&kept[B], B, "g2");
    promote(&kept[B], B, "g3");
    accept_loss_alone(A, "chosen");
    reports.shared = kept[B];
}

/* Returns the name of the verdict's reason.  The node has the marks that its state
 * expects.
 */
static const char *decide(int node)
{
    struct ovnha_candidacy_verdict verdict;

    facts = reports;
    ovnha_text_copy(facts.self, sizeof facts.self, names[node]);
    ovnha_text_copy(facts.marks[0].generation, OVNHA_UUID_SIZE,
                    kept[node].generation.uuid);
    ovnha_dispute_resolve(&facts);
    const enum ovnha_reason code = ovnha_promotion_decide(&facts, &verdict);

    assert_int_equal(verdict.candidacy == OVNHA_MAY, code == OVNHA_REASON_IN_SYNC);
    return ovnha_reason_name(code);
}

static const char *relation_of(int node)
{
    return ovnha_relation_name(facts.report[node].relation);
}

static int set_up(void **state)
{
    static const char *const ids[N_NODES] = {"site-a", "site-b", "site-c"};

    (void)state;
    reports = (struct ovnha_promotion_facts){.quorate = OVNHA_YES,
                                             .n_configured = 2,
                                             .n_reports = 2,
                                             .marks_known = true,
                                             .n_dbs = 1};
    for (int node = A; node < N_NODES; node++) {
        start(&kept[node], A, "site");
        reports.report[node].id = ids[node];
        reports.report[node].record = &kept[node];
        ovnha_text_copy(reports.report[node].node, OVNHA_NODE_SIZE, names[node]);
        ovnha_text_copy(reports.configured[node], OVNHA_NODE_SIZE, names[node]);
    }
    reports.shared = kept[A];
    return 0;
}

static void a_foreign_node_never_stops_a_serving_one(void **state)
{
    (void)state;
    make_b_foreign();
    reports.report[A].serves = true;
    reports.report[B].kept_power = true;
    reports.shared = kept[B];
    assert_string_equal(decide(A), "in-sync");
    assert_string_equal(relation_of(B), "foreign");
    assert_true(facts.dispute.replaces_shared);
    assert_int_equal(ovnha_promotion_counter(&facts), 1);
    assert_string_equal(decide(B), "other-history");
    assert_false(facts.dispute.replaces_shared);
}

static void without_service_only_the_side_that_served_here_continues(void **state)
{
    (void)state;
    make_b_foreign();
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");

    reports.report[A].kept_power = true;
    assert_string_equal(decide(A), "in-sync");
    assert_string_equal(decide(B), "histories-differ");

    reports.report[B].kept_power = true;
    assert_string_equal(decide(A), "histories-differ");

    /* It was moved here without a boot. */
    reports.report[A].kept_power = false;
    assert_string_equal(decide(B), "histories-differ");
}

static void a_lone_foreign_node_waits_for_the_history_in_the_cib(void **state)
{
    (void)state;
    make_b_foreign();
    reports.report[0] = reports.report[B];
    reports.n_reports = 1;
    assert_string_equal(decide(B), "awaits-nodes");
    assert_string_equal(facts.dispute.node, "a");
    assert_false(facts.dispute.replaces_shared);
}

static void a_foreign_node_that_replaces_the_only_voter_waits_for_another(void **state)
{
    (void)state;
    ovnha_voters_remove(&reports.shared.voters, "a");
    make_b_foreign();
    reports.report[0] = reports.report[B];
    reports.n_reports = 1;
    assert_string_equal(decide(B), "awaits-nodes");
    assert_string_equal(facts.dispute.node, "a");
    assert_false(facts.dispute.replaces_shared);

    /* A state in format 1 names no voters. */
    reports.shared.voters.n = 0;
    assert_string_equal(decide(B), "awaits-nodes");

    ovnha_text_copy(reports.configured[0], OVNHA_NODE_SIZE, "b");
    reports.n_configured = 1;
    assert_string_equal(decide(B), "in-sync");
}

static void a_foreign_cib_counts_until_its_voters_disprove_it(void **state)
{
    (void)state;
    start(&reports.shared, B, "test");
    assert_string_equal(decide(A), "in-sync");
    assert_true(facts.dispute.replaces_shared);

    /* The volume of b may be unmounted. */
    memset(&kept[B], 0, sizeof kept[B]);
    assert_string_equal(decide(A), "awaits-nodes");
    reports.standing = OVNHA_STANDING_CURRENT;
    assert_string_equal(decide(A), "in-sync");
}

static void a_discarded_node_takes_the_chosen_state(void **state)
{
    (void)state;
    discard_b();
    reports.report[B].written_at_ms = CHOSEN_AT;
    assert_string_equal(decide(A), "in-sync");
    assert_true(facts.dispute.replaces_shared);
    assert_string_equal(decide(B), "not-in-sync");
    assert_string_equal(relation_of(A), "supersedes");
}

static void a_history_that_was_written_after_the_choice_needs_another(void **state)
{
    (void)state;
    discard_b();
    reports.report[B].written_at_ms = CHOSEN_AT + 1;
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");
    assert_string_equal(relation_of(A), "conflict");

    /* A clock that is ahead does not undo that choice. */
    struct ovnha_repl_state chosen;

    ovnha_text_copy(reports.self, sizeof reports.self, "a");
    ovnha_dispute_choose(&reports, "chosen-again", CHOSEN_AT, &chosen);
    assert_int_equal(chosen.voters.n, 1);
    assert_true(chosen.generation.counter > kept[B].generation.counter);
    kept[A] = chosen;
    assert_string_equal(decide(B), "not-in-sync");
    assert_string_equal(decide(A), "in-sync");
}

static void a_choice_stops_a_serving_node_only_if_it_is_served_too(void **state)
{
    (void)state;
    discard_b();
    reports.report[B].serves = true;
    assert_string_equal(decide(B), "in-sync");
    assert_string_equal(relation_of(A), "conflict");
    assert_string_equal(decide(A), "other-history");
    assert_true(facts.dispute.has_forked);

    /* The conflict remains when b fails, although no client has written since. */
    const struct ovnha_repl_state chosen = kept[A];

    ovnha_history_fork(&kept[A]);
    reports.report[B].serves = false;
    assert_string_equal(decide(B), "histories-differ");

    kept[A] = chosen;
    reports.report[B].serves = true;
    reports.report[A].serves = true;
    reports.report[B].written_at_ms = CHOSEN_AT + 1;
    assert_string_equal(decide(B), "not-in-sync");
    assert_string_equal(relation_of(A), "supersedes");
}

static void two_choices_wait_for_a_third(void **state)
{
    (void)state;
    accept_loss_alone(A, "chosen-a");
    accept_loss_alone(B, "chosen-b");
    reports.shared = kept[A];
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");
    reports.report[A].serves = true;
    assert_string_equal(decide(B), "other-history");
    assert_string_equal(relation_of(A), "conflict");
}

static void a_later_generation_from_cloned_disks_is_a_conflict(void **state)
{
    (void)state;
    promote(&kept[B], B, "clone");
    reports.report[A].kept_power = true;
    assert_string_equal(decide(A), "in-sync");
    assert_string_equal(relation_of(B), "conflict");
    assert_false(facts.dispute.has_forked);
    assert_string_equal(decide(B), "histories-differ");
    assert_true(facts.dispute.has_forked);

    reports.report[B].serves = true;
    assert_string_equal(decide(A), "not-in-sync");
    assert_string_equal(relation_of(B), "same");
}

static void a_clone_lacks_the_barrier_with_which_the_site_stopped(void **state)
{
    (void)state;
    ovnha_repl_join(&kept[A], "b", "token");
    ovnha_text_copy(reports.report[A].final_barrier, OVNHA_UUID_SIZE, "stopped-here");
    kept[B] = kept[A];
    promote_after(&kept[B], B, "g2", "stopped-here");
    promote(&kept[B], B, "g3");
    assert_string_equal(decide(B), "in-sync");

    kept[B] = kept[A];
    promote_after(&kept[B], B, "clone", "earlier");
    promote(&kept[B], B, "clone-2");
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");
    assert_true(facts.dispute.has_forked);
}

static void a_barrier_that_a_listed_node_has_missed_exposes_no_clone(void **state)
{
    (void)state;
    ovnha_repl_join(&kept[A], "b", "token");
    ovnha_text_copy(reports.report[A].final_barrier, OVNHA_UUID_SIZE, "stopped-here");
    reports.report[A].was_barrier_missed = true;
    kept[B] = kept[A];
    promote_after(&kept[B], B, "g2", "earlier");
    assert_string_equal(decide(B), "in-sync");
    assert_false(facts.dispute.has_forked);
}

static void a_clone_lacks_the_later_generations_of_the_site(void **state)
{
    (void)state;
    promote(&kept[A], A, "g2");
    promote(&kept[B], B, "clone");
    promote(&kept[B], B, "clone-2");
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");

    /* Either of them may be the clone, so neither gives up its identity. */
    assert_false(facts.dispute.has_forked);
}

static void a_serving_site_exposes_a_clone_from_an_earlier_version(void **state)
{
    (void)state;
    promote(&kept[B], B, "clone");
    memset(&kept[B].history, 0, sizeof kept[B].history);
    reports.report[A].kept_power = true;
    assert_string_equal(decide(A), "not-in-sync");
    reports.report[A].serves = true;
    assert_string_equal(decide(A), "in-sync");
    assert_string_equal(decide(B), "other-history");
}

static void a_fork_stays_a_conflict_when_its_proof_has_ended(void **state)
{
    (void)state;
    promote(&kept[B], B, "clone");
    ovnha_history_fork(&kept[B]);
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(relation_of(B), "conflict");

    /* The site has not had a promotion since its upgrade. */
    memset(&kept[A].history, 0, sizeof kept[A].history);
    reports.report[A].kept_power = true;
    assert_string_equal(decide(B), "histories-differ");
    assert_false(facts.dispute.has_forked);
}

static void a_node_of_another_history_is_no_voter(void **state)
{
    (void)state;
    ovnha_voters_put(&kept[A].voters, "c", "site-c");
    ovnha_repl_join(&kept[A], "c", "token");
    make_b_foreign();
    reports.shared = kept[A];
    reports.report[A].kept_power = true;
    reports.standing = OVNHA_STANDING_CURRENT;
    assert_string_equal(decide(A), "awaits-voters");
}

/* b was active, and lost its voter ID before the admission of a was settled. */
static void a_node_with_a_new_id_is_no_voter(void **state)
{
    (void)state;
    ovnha_voters_put(&kept[A].before, "b", "site-b");
    kept[B] = reports.shared = kept[A];
    ovnha_repl_join(&kept[A], "b", "token");
    reports.report[B].id = "new-b";
    reports.standing = OVNHA_STANDING_CURRENT;
    assert_string_equal(decide(A), "awaits-voters");
}

static void a_later_generation_counts_unless_every_named_node_denies_it(void **state)
{
    (void)state;
    promote(&kept[B], B, "g2");
    /* The disk of a may have been reverted. */
    assert_string_equal(decide(A), "not-in-sync");

    reports.report[A].kept_power = true;
    ovnha_repl_join(&kept[A], "c", "token");
    assert_string_equal(decide(A), "not-in-sync");

    kept[C] = kept[A];
    reports.report[C].kept_power = true;
    reports.n_reports = N_NODES;
    (void)decide(A);
    assert_string_equal(relation_of(B), "conflict");

    ovnha_repl_attempt(&kept[C], "c", "g3");
    (void)decide(A);
    assert_string_equal(relation_of(B), "conflict");

    /* b may have been promoted since. */
    ovnha_repl_join(&kept[C], "b", "token");
    assert_string_equal(decide(A), "not-in-sync");
}

/* Until its removal is committed, c can still be promoted. */
static void a_node_that_is_leaving_must_deny_a_later_generation_too(void **state)
{
    (void)state;
    promote(&kept[B], B, "g2");
    reports.report[A].kept_power = true;
    ovnha_repl_join(&kept[A], "c", "token");
    ovnha_repl_leave(&kept[A], "c");
    (void)decide(A);
    assert_int_equal(facts.report[B].relation, OVNHA_RELATION_SAME);

    ovnha_repl_settle(&kept[A]);
    (void)decide(A);
    assert_string_equal(relation_of(B), "conflict");
}

static void a_node_without_a_state_belongs_to_the_served_history(void **state)
{
    (void)state;
    make_b_foreign();
    memset(&kept[C], 0, sizeof kept[C]);
    reports.n_reports = N_NODES;
    assert_string_equal(decide(C), "histories-differ");
    reports.report[A].serves = true;
    assert_string_equal(decide(C), "not-in-sync");
    assert_string_equal(relation_of(A), "same");
    assert_string_equal(relation_of(B), "foreign");
}

/* The cluster is new, and b has come from a test cluster in which it was the only voter.
 */
static void rebuild_with_foreign_b(void)
{
    make_b_foreign();
    ovnha_voters_remove(&kept[B].voters, "a");
    memset(&reports.shared, 0, sizeof reports.shared);
}

static void a_new_cluster_does_not_overwrite_data_without_a_state(void **state)
{
    (void)state;
    rebuild_with_foreign_b();
    memset(&kept[A], 0, sizeof kept[A]);
    assert_string_equal(decide(B), "in-sync");

    reports.report[A].populated = true;
    assert_string_equal(decide(A), "histories-differ");
    assert_string_equal(decide(B), "histories-differ");

    reports.shared = kept[B];
    assert_string_equal(decide(B), "in-sync");
}

static void a_new_cluster_recognizes_the_data_of_its_history(void **state)
{
    char *marker = reports.report[A].marker;

    (void)state;
    rebuild_with_foreign_b();
    reports.report[A].populated = true;
    ovnha_text_copy(marker, OVNHA_UUID_SIZE, kept[A].generation.uuid);
    memset(&kept[A], 0, sizeof kept[A]);
    assert_string_equal(decide(B), "histories-differ");

    ovnha_text_copy(marker, OVNHA_UUID_SIZE, kept[B].generation.uuid);
    assert_string_equal(decide(B), "in-sync");

    ovnha_text_copy(marker, OVNHA_UUID_SIZE, kept[B].history.id);
    assert_string_equal(decide(B), "in-sync");

    ovnha_text_copy(marker, OVNHA_UUID_SIZE, "01234567-89ab");
    kept[B].history.ancestor[0] = (struct ovnha_ancestor){.generation = "01234567"};
    kept[B].history.n_ancestors = 1;
    assert_string_equal(decide(B), "in-sync");

    /* b was cloned before that generation ended. */
    ovnha_text_copy(reports.report[A].last_barrier, OVNHA_UUID_SIZE, "89abcdef-0123");
    assert_string_equal(decide(B), "histories-differ");

    ovnha_text_copy(kept[B].history.ancestor[0].barrier, OVNHA_SHORT_UUID_SIZE,
                    "89abcdef");
    assert_string_equal(decide(B), "in-sync");
}

static void a_new_cluster_waits_for_a_node_with_an_invalid_state(void **state)
{
    (void)state;
    rebuild_with_foreign_b();
    memset(&kept[A], 0, sizeof kept[A]);
    ovnha_text_copy(reports.report[A].unreadable, OVNHA_UNREADABLE_SIZE, "record.json");
    assert_string_equal(decide(B), "awaits-nodes");
}

static void a_new_cluster_waits_for_a_second_node(void **state)
{
    (void)state;
    rebuild_with_foreign_b();
    reports.report[0] = reports.report[B];
    reports.n_reports = 1;
    assert_string_equal(decide(B), "awaits-nodes");
    assert_string_equal(facts.dispute.node, "a");

    reports.report[0].serves = true;
    assert_string_equal(decide(B), "in-sync");
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_foreign_node_never_stops_a_serving_one),
        TEST(without_service_only_the_side_that_served_here_continues),
        TEST(a_lone_foreign_node_waits_for_the_history_in_the_cib),
        TEST(a_foreign_node_that_replaces_the_only_voter_waits_for_another),
        TEST(a_foreign_cib_counts_until_its_voters_disprove_it),
        TEST(a_discarded_node_takes_the_chosen_state),
        TEST(a_history_that_was_written_after_the_choice_needs_another),
        TEST(a_choice_stops_a_serving_node_only_if_it_is_served_too),
        TEST(two_choices_wait_for_a_third),
        TEST(a_later_generation_from_cloned_disks_is_a_conflict),
        TEST(a_clone_lacks_the_barrier_with_which_the_site_stopped),
        TEST(a_barrier_that_a_listed_node_has_missed_exposes_no_clone),
        TEST(a_clone_lacks_the_later_generations_of_the_site),
        TEST(a_serving_site_exposes_a_clone_from_an_earlier_version),
        TEST(a_fork_stays_a_conflict_when_its_proof_has_ended),
        TEST(a_node_of_another_history_is_no_voter),
        TEST(a_node_with_a_new_id_is_no_voter),
        TEST(a_later_generation_counts_unless_every_named_node_denies_it),
        TEST(a_node_that_is_leaving_must_deny_a_later_generation_too),
        TEST(a_node_without_a_state_belongs_to_the_served_history),
        TEST(a_new_cluster_does_not_overwrite_data_without_a_state),
        TEST(a_new_cluster_recognizes_the_data_of_its_history),
        TEST(a_new_cluster_waits_for_a_node_with_an_invalid_state),
        TEST(a_new_cluster_waits_for_a_second_node),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

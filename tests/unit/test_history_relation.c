/* SPDX-License-Identifier: Apache-2.0 */
/* How two replication states relate, and how their histories are stored. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "libovnha/protocol/history_text.h"
#include "libovnha/protocol/reinit_request.h"

static struct ovnha_repl_state site, other;

static void promote(struct ovnha_repl_state *record, const char *node, const char *uuid)
{
    ovnha_repl_attempt(record, node, uuid);
    ovnha_repl_open(record);
}

/* A cluster of the nodes a and b, whose voter IDs begin with `name`. */
static void start(struct ovnha_repl_state *record, const char *name)
{
    char id[OVNHA_UUID_SIZE];

    memset(record, 0, sizeof *record);
    snprintf(id, sizeof id, "%s-a", name);
    ovnha_voters_put(&record->voters, "a", id);
    snprintf(id, sizeof id, "%s-b", name);
    ovnha_voters_put(&record->voters, "b", id);
    promote(record, "a", name);
}

static void accept_loss(struct ovnha_repl_state *record, const char *node,
                        const char *absent, const char *uuid)
{
    struct ovnha_history chosen = {.origin = OVNHA_ORIGIN_ACCEPT_LOSS,
                                   .chosen_at_ms = 1234};

    ovnha_text_copy(chosen.id, sizeof chosen.id, uuid);
    ovnha_history_supersede(&chosen, record);
    promote(record, node, uuid);
    ovnha_voters_remove(&record->voters, absent);
    record->history = chosen;
}

/* As an earlier version passes it on. */
static void drop_identity(struct ovnha_repl_state *record)
{
    memset(&record->history, 0, sizeof record->history);
}

static void expect(enum ovnha_relation relation, enum ovnha_relation reverse)
{
    assert_string_equal(ovnha_relation_name(ovnha_history_relate(&site, &other)),
                        ovnha_relation_name(relation));
    assert_string_equal(ovnha_relation_name(ovnha_history_relate(&other, &site)),
                        ovnha_relation_name(reverse));
}

static void expect_mutual(enum ovnha_relation relation)
{
    expect(relation, relation);
}

static int set_up(void **state)
{
    (void)state;
    start(&site, "site");
    other = site;
    return 0;
}

static void a_promotion_continues_the_history_of_the_first_start(void **state)
{
    (void)state;
    promote(&other, "b", "g2");
    memset(&other.voters, 0, sizeof other.voters);
    ovnha_voters_put(&other.voters, "c", "site-c");
    assert_string_equal(ovnha_history_id(&other), "site");
    assert_int_equal(other.history.origin, OVNHA_ORIGIN_FIRST_START);
    expect_mutual(OVNHA_RELATION_SAME);
    assert_true(ovnha_repl_supersedes(&other, &site, false));
}

static void a_higher_number_of_another_cluster_supersedes_nothing(void **state)
{
    (void)state;
    start(&other, "test");
    promote(&other, "b", "t2");
    expect_mutual(OVNHA_RELATION_FOREIGN);
    assert_false(ovnha_repl_supersedes(&other, &site, true));

    /* A machine has moved between the clusters with its voter ID. */
    ovnha_voters_put(&other.voters, "b", "site-b");
    expect_mutual(OVNHA_RELATION_FOREIGN);
}

static void a_choice_supersedes_a_history_with_a_higher_number(void **state)
{
    (void)state;
    promote(&other, "b", "g2");
    promote(&other, "b", "g3");
    promote(&other, "b", "g4");
    accept_loss(&site, "a", "b", "chosen");
    expect(OVNHA_RELATION_SUPERSEDES, OVNHA_RELATION_SUPERSEDED);
    assert_true(ovnha_repl_supersedes(&site, &other, false));
    assert_false(ovnha_repl_supersedes(&other, &site, true));

    accept_loss(&site, "a", "b", "chosen-again");
    expect(OVNHA_RELATION_SUPERSEDES, OVNHA_RELATION_SUPERSEDED);
}

static void two_choices_conflict(void **state)
{
    (void)state;
    accept_loss(&site, "a", "b", "chosen-a");
    accept_loss(&other, "b", "a", "chosen-b");
    expect_mutual(OVNHA_RELATION_CONFLICT);
    accept_loss(&other, "b", "a", "chosen-b-again");
    expect_mutual(OVNHA_RELATION_CONFLICT);
    assert_false(ovnha_repl_supersedes(&other, &site, true));
}

static void a_history_that_no_longer_fits_is_not_overwritten(void **state)
{
    (void)state;
    for (int i = 0; i <= OVNHA_SUPERSEDED_MAX; i++) {
        char uuid[OVNHA_UUID_SIZE];

        snprintf(uuid, sizeof uuid, "chosen-%d", i);
        accept_loss(&site, "a", "b", uuid);
    }
    assert_int_equal(site.history.n_superseded, OVNHA_SUPERSEDED_MAX);
    expect_mutual(OVNHA_RELATION_FOREIGN);
}

static void an_upgraded_site_takes_its_generation_as_its_identity(void **state)
{
    (void)state;
    promote(&site, "a", "g2");
    drop_identity(&site);
    assert_string_equal(ovnha_history_id(&site), "g2");
    promote(&site, "b", "g3");
    assert_string_equal(ovnha_history_id(&site), "g2");
    assert_int_equal(site.history.origin, OVNHA_ORIGIN_UPGRADE);
    expect_mutual(OVNHA_RELATION_SAME);

    start(&other, "test");
    drop_identity(&other);
    expect_mutual(OVNHA_RELATION_FOREIGN);
}

static void a_choice_supersedes_what_an_earlier_version_did_meanwhile(void **state)
{
    (void)state;
    promote(&other, "b", "g2");
    drop_identity(&other);
    accept_loss(&site, "a", "b", "chosen");
    expect(OVNHA_RELATION_SUPERSEDES, OVNHA_RELATION_SUPERSEDED);
}

static void an_earlier_version_continues_a_chosen_history(void **state)
{
    (void)state;
    accept_loss(&site, "a", "b", "chosen");
    ovnha_voters_put(&site.voters, "b", "site-b");
    other = site;
    promote(&other, "b", "g3");
    drop_identity(&other);
    expect_mutual(OVNHA_RELATION_SAME);

    ovnha_history_inherit(&other, &site);
    assert_string_equal(ovnha_history_id(&other), "chosen");
    assert_int_equal(other.history.n_superseded, 1);
}

static void a_foreign_state_inherits_no_identity(void **state)
{
    (void)state;
    start(&other, "test");
    drop_identity(&other);
    ovnha_history_inherit(&other, &site);
    assert_string_equal(other.history.id, "");
}

static void only_the_last_ancestors_are_known(void **state)
{
    (void)state;
    for (int i = 0; i < OVNHA_ANCESTORS_MAX; i++) {
        ovnha_history_add_ancestor(&other, "earlier");
        promote(&other, "b", "clone");
    }
    assert_true(ovnha_history_lacks_barrier(&other, &site, "final"));
    assert_false(ovnha_history_lacks_barrier(&other, &site, "earlier"));
    assert_false(ovnha_history_lacks_barrier(&other, &site, ""));

    ovnha_history_add_ancestor(&other, "earlier");
    assert_int_equal(other.history.n_ancestors, OVNHA_ANCESTORS_MAX);
    assert_false(ovnha_history_lacks_barrier(&other, &site, "final"));
}

static void the_text_of_a_state_keeps_its_history(void **state)
{
    (void)state;
    accept_loss(&site, "a", "b", "chosen");
    ovnha_history_add_ancestor(&site, "0123456789");
    char *text = ovnha_repl_format(&site);

    assert_non_null(strstr(text,
                           "\"history\":{"
                           "\"ancestors\":[[2,\"chosen\",\"01234567\"]],"
                           "\"chosen-at\":1234,\"format\":1,\"id\":\"chosen\","
                           "\"origin\":\"accept-loss\",\"supersedes\":[\"site\"]}"));
    assert_int_equal(ovnha_repl_parse(text, &other, NULL), OVNHA_OK);
    assert_memory_equal(&other.history, &site.history, sizeof site.history);

    strstr(text, "accept-loss")[0] = 'x';
    assert_int_equal(ovnha_repl_parse(text, &other, NULL), OVNHA_ERR_PROTOCOL);

    /* A later format must not prevent a downgrade. */
    strstr(text, "\"format\":1,\"id\"")[strlen("\"format\":")] = '2';
    assert_int_equal(ovnha_repl_parse(text, &other, NULL), OVNHA_OK);
    assert_string_equal(other.history.id, "");
    free(text);
}

static void the_property_in_the_cib_counts_for_its_generation(void **state)
{
    (void)state;
    char *shared = ovnha_repl_format_shared(&site);
    char *property = ovnha_history_format_property(&site);

    assert_null(strstr(shared, "history"));
    assert_int_equal(ovnha_repl_parse(shared, &other, NULL), OVNHA_OK);
    ovnha_history_parse_property(property, &other);
    assert_string_equal(other.history.id, "site");

    promote(&other, "b", "g2");
    drop_identity(&other);
    ovnha_history_parse_property(property, &other);
    ovnha_history_parse_property("{", &other);
    ovnha_history_parse_property(NULL, &other);
    assert_string_equal(other.history.id, "");
    free(shared);
    free(property);
}

static void reinit_keeps_only_a_state_that_the_active_node_continues(void **state)
{
    (void)state;
    assert_false(ovnha_reinit_discards_state(&other, &site));
    promote(&site, "a", "g2");
    assert_false(ovnha_reinit_discards_state(&other, &site));
    promote(&other, "b", "fork");
    assert_true(ovnha_reinit_discards_state(&other, &site));
    start(&other, "test");
    assert_true(ovnha_reinit_discards_state(&other, &site));
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_promotion_continues_the_history_of_the_first_start),
        TEST(a_higher_number_of_another_cluster_supersedes_nothing),
        TEST(a_choice_supersedes_a_history_with_a_higher_number),
        TEST(two_choices_conflict),
        TEST(a_history_that_no_longer_fits_is_not_overwritten),
        TEST(an_upgraded_site_takes_its_generation_as_its_identity),
        TEST(a_choice_supersedes_what_an_earlier_version_did_meanwhile),
        TEST(an_earlier_version_continues_a_chosen_history),
        TEST(a_foreign_state_inherits_no_identity),
        TEST(only_the_last_ancestors_are_known),
        TEST(the_text_of_a_state_keeps_its_history),
        TEST(the_property_in_the_cib_counts_for_its_generation),
        TEST(reinit_keeps_only_a_state_that_the_active_node_continues),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

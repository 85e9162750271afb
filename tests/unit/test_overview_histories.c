/* SPDX-License-Identifier: Apache-2.0 */
/* `ovnha status` with different histories, and the commands that it advises. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/copies/stakes.h"
#include "cli/status/histories.h"
#include "cli/view/best_copy.h"
#include "cli/view/waiting.h"
#include "libovnha/rules/stagnation.h"
#include "tests/unit/overview_text.h"

#define NOBODY_SERVES                                                                    \
    "node1 unpromoted; node1 follows; node1 no-score; node2 no-score; node3 no-score"

#define SITE "\"id\":\"6a0d2ab2\",\"origin\":\"first-start\",\"written-at\":1795279000000"
#define OTHER "\"id\":\"0badc0de\",\"origin\":\"accept-loss\",\"chosen-at\":1700000000000"

static struct ovnha_overview o;
static struct ovnha_findings findings;
static char page[16384];

static struct ovnha_overview_node *node(const char *name)
{
    return ovnha_overview_node(&o, name);
}

/* `members` are those of the daemon's "history". */
static void report(const char *name, const char *members)
{
    char text[1024];

    snprintf(text, sizeof text, "{%s}", members);

    json_t *history = json_loads(text, 0, NULL);

    assert_non_null(history);
    ovnha_take_history(&o, node(name), history);
    json_decref(history);
}

static void begin(const char *changes)
{
    all_is_well(&o);
    change(&o, changes);
}

/* node3 has another history than node1 and node2, of which node1 is in sync. */
static void begin_with_rival(const char *changes, const char *relation)
{
    char text[512];

    begin(changes);
    snprintf(text, sizeof text,
             SITE ",\"in-sync\":true,\"switches\":40,\"routers\":2,"
                  "\"peers\":{\"node2\":\"same\",\"node3\":\"%s\"}",
             relation);
    report("node1", text);
    snprintf(text, sizeof text, SITE ",\"peers\":{\"node1\":\"same\",\"node3\":\"%s\"}",
             relation);
    report("node2", text);
    report("node3", OTHER ",\"in-sync\":true,\"switches\":1,\"routers\":0");
    if (!node("node1")->serving) {
        for (size_t i = 0; i < o.n_nodes; i++) {
            o.node[i].reason_code = OVNHA_REASON_HISTORIES_DIFFER;
        }
    }
}

static void judge(void)
{
    FILE *out = fmemopen(page, sizeof page, "w");

    ovnha_overview_complete(&o);
    ovnha_overview_judge(&o, &findings);
    ovnha_overview_print(out, &o, &findings, false, true);
    fclose(out);
}

static void shows(const char *text)
{
    if (!strstr(page, text)) {
        fail_msg("'%s' is not in:\n%s", text, page);
    }
}

static void omits(const char *text)
{
    if (strstr(page, text)) {
        fail_msg("'%s' is in:\n%s", text, page);
    }
}

static void omits_useless_advice(void)
{
    omits("wait up to");
    omits("overdue");
    omits("doctor");
    omits("cleanup");
    omits("ovnha switchover");
}

static void test_a_foreign_node_needs_reinit(void **state)
{
    (void)state;
    begin_with_rival("in-sync node1 node2; node3 disconnected", "foreign");
    judge();
    assert_int_equal(findings.worst, OVNHA_WARNING);
    assert_int_equal(findings.n, 1);
    assert_string_equal(findings.finding[0].code, "other-history");
    shows("node3 does not replicate, because it has the databases of another cluster\n"
          "next step    to discard its history: ovnha reinit node3\n");
    shows("history      6a0d2ab2: the site's, being served\n"
          "             on node1, node2: last served at 2026-11-21 16:36:40; "
          "holds 40 logical switches, 2 logical routers, 2.5 MB\n"
          "history      0badc0de: another cluster's; chosen by accept-loss at "
          "2023-11-14 22:13:20\n");
    shows("ovnha ban --force\n               2. on node3: ovnha accept-loss\n");
    omits_useless_advice();
}

static void test_a_held_node_is_not_the_listed_one_of_its_name(void **state)
{
    (void)state;
    begin_with_rival("", "conflict");
    judge();
    assert_false(node("node3")->in_sync);
    shows("1 of 2 replicas in sync");
    shows("its history conflicts with the site's");
}

static void test_reinit_names_the_history_that_it_discards(void **state)
{
    struct ovnha_findings notes = {.n = 0};

    (void)state;
    begin_with_rival("", "foreign");
    judge();
    ovnha_find_discarded_history(&o, "node2", &notes);
    assert_int_equal(notes.n, 0);
    ovnha_find_discarded_history(&o, "node3", &notes);
    assert_string_equal(notes.finding[0].text,
                        "the history of node3, which is another cluster's, will be "
                        "discarded: it last served at an unknown time; holds 1 "
                        "logical switch, 0 logical routers, 2.5 MB");
}

static void test_json_has_each_history(void **state)
{
    (void)state;
    begin_with_rival("", "foreign");
    judge();

    json_t *json = ovnha_overview_to_json(&o, &findings);
    char *text = json_dumps(
        json_object_get(json_array_get(json_object_get(json, "nodes"), 2), "history"),
        JSON_COMPACT);

    assert_string_equal(text, "{\"id\":\"0badc0de\",\"state\":\"held\",\"foreign\":true,"
                              "\"origin\":\"accept-loss\",\"chosen_at\":1700000000,"
                              "\"written_at\":null,\"logical_switches\":1,"
                              "\"logical_routers\":0}");
    free(text);
    json_decref(json);
}

static void test_a_daemon_without_histories_can_be_foreign(void **state)
{
    (void)state;
    begin_with_rival("", "foreign");
    report("node3", "");
    judge();
    shows("history      unnamed: another cluster's\n");
    shows("ovnha reinit node3");
}

static void test_a_superseded_node_needs_no_command(void **state)
{
    (void)state;
    begin_with_rival("in-sync node1 node2", "superseded");
    judge();
    assert_int_equal(findings.n, 1);
    assert_string_equal(findings.finding[0].code, "not-in-sync");
}

static void test_the_administrator_chooses_while_nobody_serves(void **state)
{
    (void)state;
    begin_with_rival(NOBODY_SERVES "; in-sync node3", "foreign");
    judge();
    assert_int_equal(findings.worst, OVNHA_CRITICAL);
    assert_int_equal(findings.n, 1);
    assert_string_equal(findings.finding[0].code, "histories-differ");
    shows("the databases of node1, node2 and of node3 belong to different clusters\n"
          "next step    run on the node whose history you want to keep (node1 or node3): "
          "ovnha accept-loss\n");
    omits("reinit");
    omits("\nin sync");
    omits("\ngeneration");
    omits_useless_advice();
}

static void test_the_last_active_node_stands_for_its_history(void **state)
{
    (void)state;
    begin_with_rival(NOBODY_SERVES, "foreign");
    report("node2", SITE ",\"in-sync\":true,\"was-active\":true,"
                         "\"peers\":{\"node1\":\"same\",\"node3\":\"foreign\"}");
    judge();
    shows("(node2 or node3): ovnha accept-loss");
}

static void test_the_preview_of_accept_loss_names_what_it_discards(void **state)
{
    static const struct ovnha_role_changes changes;

    (void)state;
    begin_with_rival(NOBODY_SERVES, "foreign");
    node("node1")->synchronous.durable = true;
    judge();

    FILE *out = fmemopen(page, sizeof page, "w");

    ovnha_print_stakes(out, &o, &changes);
    fclose(out);
    shows("Every history other than 6a0d2ab2 will be DISCARDED");
    omits("No acknowledged write");
    omits("Last known to serve");
}

static void test_copies_are_compared_only_within_a_history(void **state)
{
    (void)state;
    begin_with_rival(NOBODY_SERVES "; in-sync node3", "foreign");
    node("node1")->history.is_in_sync = false;
    judge();
    assert_null(ovnha_find_better_copy(&o, "node1"));
    assert_null(ovnha_find_best_copy(&o));

    node("node1")->history.is_in_sync = true;
    assert_ptr_equal(ovnha_find_better_copy(&o, "node2"), node("node1"));
}

static void test_a_banned_history_leaves_the_choice(void **state)
{
    (void)state;
    begin_with_rival("node1 unpromoted; node1 follows; node1 banned; node2 banned",
                     "conflict");
    node("node1")->reason_code = OVNHA_REASON_IN_SYNC;
    judge();
    shows("have conflicting histories");
    shows("(node1 or node3): ovnha accept-loss");
}

static void test_a_failover_is_no_time_to_choose(void **state)
{
    (void)state;
    begin_with_rival("node1 promoting; node1 follows", "foreign");
    node("node1")->reason_code = OVNHA_REASON_IN_SYNC;
    judge();
    assert_false(ovnha_findings_include(&findings, OVNHA_FINDING_HISTORIES_DIFFER));
    shows("node3 cannot be reinitialized now (there is no healthy active node");
}

static void test_only_the_cib_has_another_history(void **state)
{
    static const char *const cases[][2] = {
        {"node2 offline", "pcs cluster start node2;"},
        {"node2 standby", "ovnha unstandby node2;"},
        {"node2 stopped", "let the resource start on node2"},
        {"node2 follows", "mount the volumes"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        begin(NOBODY_SERVES "; node3 offline; awaits node2");
        change(&o, cases[i][0]);
        report("node1", OTHER ",\"in-sync\":true,\"cib\":{" SITE
                              ",\"relation\":\"foreign\",\"awaited\":\"node2\"}");
        node("node1")->reason_code = OVNHA_REASON_AWAITS_NODES;
        judge();
        shows("the CIB names another history than that of node1, and node2 may have it");
        shows(cases[i][1]);
        shows("instead, run on node1: ovnha accept-loss");
        shows("history      6a0d2ab2: in the CIB");
        omits("best remaining data");
        omits_useless_advice();
    }
}

static void take_reply(const char *dispute_key, const char *value)
{
    struct ovnha_repl_state own = {.revision = 0};

    ovnha_repl_attempt(&own, "node3", "0badc0de-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&own);

    char *text = ovnha_repl_format(&own);
    json_t *reply =
        json_pack("{s:s,s:{s:s}}", "record", text, "dispute", dispute_key, value);

    assert_true(ovnha_cli_take_daemon_record(&o.cluster, reply));
    json_decref(reply);
    free(text);
}

static void test_a_disputed_state_is_not_the_sites(void **state)
{
    (void)state;
    begin("in-sync node1 node2");

    char *of_site = ovnha_repl_format(&o.cluster.record);

    begin("");
    take_reply("other", "");
    assert_string_equal(o.cluster.record.active, "node1");
    assert_int_equal(o.cluster.record.in_sync.n, 3);
    take_reply("site-record", of_site);
    assert_string_equal(o.cluster.record.active, "node1");
    assert_int_equal(o.cluster.record.in_sync.n, 2);
    free(of_site);
}

/*
 * Advice that would be refused.
 */

static void test_accept_loss_is_advised_where_the_daemon_accepts(void **state)
{
    (void)state;
    begin(NOBODY_SERVES "; in-sync node3; node3 offline; awaits node3");
    COPY(node("node1")->loss_objection, "its servers are not running");
    judge();
    shows("lost permanently, run on node2: ovnha accept-loss");

    COPY(node("node2")->loss_objection, "its servers are not running");
    judge();
    shows("; node1 cannot accept a loss now (its servers are not running)\n");
    omits("ovnha accept-loss");
}

static void test_accept_loss_is_not_advised_beside_a_better_copy(void **state)
{
    (void)state;
    begin(NOBODY_SERVES "; in-sync node3; node3 standby; awaits node3");
    judge();
    assert_non_null(ovnha_find_better_copy(&o, "node1"));
    shows("ovnha unstandby node3; no node can accept a loss until the resource runs on "
          "node3");
    omits("ovnha accept-loss");
}

static void test_reinit_is_not_advised_while_it_is_refused(void **state)
{
    (void)state;
    begin("in-sync node1 node2; maintenance-mode");
    judge();
    shows("node3 cannot be reinitialized now (the cluster is in maintenance mode");
    omits("ovnha reinit");

    begin(NOBODY_SERVES "; in-sync node1 node2");
    judge();
    omits("ovnha reinit");
}

/* node3 is out of sync, and its next step is to reinitialize it. */
static void begin_with_odd_name(const char *changes)
{
    begin(changes);
    COPY(node("node3")->name, "db;3");
    judge();
}

static void test_a_name_is_one_word_of_a_command(void **state)
{
    (void)state;
    begin_with_odd_name("in-sync node1 node2");
    shows("another node is active: ovnha reinit 'db;3'\n");
}

static void test_a_refusal_replaces_the_whole_step(void **state)
{
    (void)state;
    begin_with_odd_name("in-sync node1 node2; maintenance-mode");
    shows("finds on db;3; db;3 cannot be reinitialized now (the cluster is in");
    omits("ovnha reinit");
}

static void test_a_quoted_text_is_not_taken_for_a_command(void **state)
{
    static const char *const troubles[] = {
        "replace /etc/a: ovnha reinit b; then wait",
        "replace /etc/a: ovnha accept-loss; then wait",
    };

    (void)state;
    for (size_t i = 0; i < sizeof troubles / sizeof troubles[0]; i++) {
        char step[128];

        begin("maintenance-mode");
        for (size_t k = 0; k < o.n_nodes; k++) {
            COPY(o.node[k].loss_objection, "another node is active");
        }
        COPY(node("node3")->gave_way, "ssl:192.0.2.10:6641: handshake failed");
        snprintf(node("node3")->tls_trouble, OVNHA_ERR_SIZE, "%s", troubles[i]);
        node("node3")->has_unfit_tls = true;
        judge();
        snprintf(step, sizeof step, "next step    on node3, %s\n", troubles[i]);
        shows(step);
    }
}

static void test_a_full_remedy_is_cut_off(void **state)
{
    (void)state;
    findings = (struct ovnha_findings){};
    ovnha_say(&findings, OVNHA_WARNING, "a problem");
    ovnha_advise(&findings, "%*s", (int)(4 * OVNHA_REMEDY_TEXT), "");
    ovnha_run(&findings, OVNHA_RESTART_INSTANCE, "ovndb", "node1");
    ovnha_then(&findings, "more");
    assert_int_equal(strlen(ovnha_finding_next(&findings.finding[0]).text),
                     OVNHA_REMEDY_TEXT - 1);
}

/*
 * Deadlines.
 */

/* The CIB has just changed, and an operation has just run. */
static void report_waits(const char *name, int promotion_s, int resync_s)
{
    json_t *waits = json_pack("{s:i,s:i}", "promotion-ms", promotion_s * 1000,
                              "resync-ms", resync_s * 1000);

    o.cluster.progress_at = o.cluster.now / 1000;
    ovnha_take_waits(&o.cluster, node(name), waits);
    json_decref(waits);
}

static void test_activity_does_not_restart_a_deadline(void **state)
{
    (void)state;
    begin(NOBODY_SERVES);
    report_waits("node1", 1, 0);
    report_waits("node2", 45, 0);
    judge();
    shows("wait up to 15 s for the promotion");

    change(&o, "node1 promoting");
    report_waits("node2", 120, 0);
    judge();
    shows("the end of the transition is overdue");

    begin("in-sync node1 node2");
    report_waits("node3", 0, 100);
    judge();
    shows("wait up to 20 s for the resync");
}

static void test_only_a_new_step_is_progress(void **state)
{
    struct ovnha_stagnation wait = {.is_waiting = false};

    (void)state;
    ovnha_stagnation_observe(&wait, true, 2, 10);
    ovnha_stagnation_observe(&wait, true, 1, 20);
    ovnha_stagnation_observe(&wait, true, 2, 30);
    assert_int_equal(wait.since, 10);
    ovnha_stagnation_observe(&wait, true, 3, 40);
    assert_int_equal(wait.since, 40);
    ovnha_stagnation_observe(&wait, false, 3, 50);
    ovnha_stagnation_observe(&wait, true, 1, 60);
    assert_int_equal(wait.since, 60);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_foreign_node_needs_reinit),
        cmocka_unit_test(test_a_held_node_is_not_the_listed_one_of_its_name),
        cmocka_unit_test(test_reinit_names_the_history_that_it_discards),
        cmocka_unit_test(test_json_has_each_history),
        cmocka_unit_test(test_a_daemon_without_histories_can_be_foreign),
        cmocka_unit_test(test_a_superseded_node_needs_no_command),
        cmocka_unit_test(test_the_administrator_chooses_while_nobody_serves),
        cmocka_unit_test(test_the_last_active_node_stands_for_its_history),
        cmocka_unit_test(test_the_preview_of_accept_loss_names_what_it_discards),
        cmocka_unit_test(test_copies_are_compared_only_within_a_history),
        cmocka_unit_test(test_a_banned_history_leaves_the_choice),
        cmocka_unit_test(test_a_failover_is_no_time_to_choose),
        cmocka_unit_test(test_only_the_cib_has_another_history),
        cmocka_unit_test(test_a_disputed_state_is_not_the_sites),
        cmocka_unit_test(test_accept_loss_is_advised_where_the_daemon_accepts),
        cmocka_unit_test(test_accept_loss_is_not_advised_beside_a_better_copy),
        cmocka_unit_test(test_reinit_is_not_advised_while_it_is_refused),
        cmocka_unit_test(test_a_name_is_one_word_of_a_command),
        cmocka_unit_test(test_a_refusal_replaces_the_whole_step),
        cmocka_unit_test(test_a_quoted_text_is_not_taken_for_a_command),
        cmocka_unit_test(test_a_full_remedy_is_cut_off),
        cmocka_unit_test(test_activity_does_not_restart_a_deadline),
        cmocka_unit_test(test_only_a_new_step_is_progress),
    };

    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests(tests, NULL, NULL);
}

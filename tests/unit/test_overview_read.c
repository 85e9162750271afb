/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "agent/host/preserve/conversion_check.h"
#include "cli/base/text_codes.h"
#include "cli/view/overview.h"
#include "tests/unit/pacemaker_data.h"

static struct ovnha_overview *o;

static int set_up(void **state)
{
    (void)state;
    o = calloc(1, sizeof *o);
    return o ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_overview_free(o);
    return 0;
}

static void take_cluster(const char *name)
{
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err;

    assert_int_equal(pacemaker_data(name, name, NULL, &cluster, &err), OVNHA_OK);
    ovnha_overview_take_cluster(o, &cluster);
}

#define RECORD                                                                           \
    "{\\\"format\\\":1,\\\"generation\\\":\\\"6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11\\\"," \
    "\\\"counter\\\":7,\\\"revision\\\":3,\\\"active\\\":\\\"node3\\\",\\\"in-sync\\\":" \
    "{\\\"node1\\\":\\\"\\\",\\\"node3\\\":\\\"\\\"},\\\"leaving\\\":{},\\\"attempt\\\"" \
    ":\\\"\\\",\\\"attempt-counter\\\":0,\\\"attempt-node\\\":\\\"\\\"}"

#define JUDGED                                                                           \
    "\"record\":\"" RECORD "\",\"candidacy\":\"may be promoted\",\"reason\":\"is in "    \
    "sync\",\"serving\":false,\"node\":\"node1\",\"awaited\":[\"node9\","                \
    "\"node9\"],"                                                                        \
    "\"banned\":{\"node2\":\"ban-2\"},"                                                  \
    "\"nodes\":{\"node1\":true,\"node2\":true,\"node3\":true,\"node4\":false,"           \
    "\"node5\":true}"

#define DB(stream, more)                                                                 \
    "{\"name\":\"nb\",\"presence\":\"running\",\"answered\":true,\"state\":\"backup\","  \
    "\"bytes\":1000,\"sessions\":2,\"file\":{\"synced\":900,\"trouble\":\"\","           \
    "\"unflushed-ms\":30000},"                                                           \
    "\"stream\":\"" stream "\"," more "\"link\":\"replicating\"}"

/* node1 asks: node2 says nothing, node4 has no helper, node5 was not asked. */
static const char report[] =
    "{\"format\":1,\"version\":\"9.9\",\"resource\":\"ovndb\",\"judged\":{" JUDGED "},"
    "\"nodes\":{"
    "\"node1\":{\"version\":\"9.9\",\"copy\":\"backup\",\"serving\":false,\"databases\":[" DB(
        "s1",
        "\"read\":5000,") "],\"change\":{\"at\":5,\"why\":\"long ago\"}},"
                          "\"node2\":null,"
                          "\"node3\":{\"version\":\"9.8\",\"copy\":\"active\","
                          "\"serving\":true,\"northd\":{\"managed\":true,\"status\":"
                          "\"active\",\"costly\":false},\"databases\":[],\"replicas\":"
                          "[{\"node\":\"node1\",\"database\":\"nb\",\"stream\":\"s1\","
                          "\"sent\":5300,\"late-ms\":1500}],"
                          "\"change\":{\"at\":1795279714,\"why\":\"node1 was lost\"}}}}";

static void take_report(const char *text)
{
    struct ovnha_err err = {""};

    if (ovnha_overview_take_report(o, text, &err) != OVNHA_OK) {
        fail_msg("%s", err.text);
    }
    ovnha_overview_complete(o);
}

static const struct ovnha_overview_node *node(const char *name)
{
    const struct ovnha_overview_node *found = ovnha_overview_node(o, name);

    assert_non_null(found);
    return found;
}

static void test_Pacemaker(void **state)
{
    (void)state;
    take_cluster("plain");
    ovnha_overview_complete(o);
    assert_true(o->cluster_known && o->cluster.quorate && o->guarded &&
                o->cluster.record_known);
    assert_string_equal(o->resource, "ovndb");
    assert_string_equal(o->top, "ovndb-clone");
    assert_string_equal(o->vip, "vip");
    assert_string_equal(o->vip_address, "10.77.0.100");
    assert_string_equal(o->vip_node, "node3");
    assert_int_equal(o->n_nodes, 3);
    assert_string_equal(ovnha_cli_cluster_promoted(&o->cluster)->name, "node3");
    assert_string_equal(node("node3")->seen->score, "100");
    assert_int_equal(node("node1")->seen->role, OVNHA_CLI_UNPROMOTED);
    assert_true(node("node1")->in_sync && node("node2")->in_sync);
    assert_int_equal(node("node1")->heard, OVNHA_HEARD_NOTHING);
    assert_int_equal(o->wanted, -1);
}

static void test_what_Pacemaker_knows_of_trouble(void **state)
{
    (void)state;
    take_cluster("away");
    assert_true(node("node2")->seen->standby);
    assert_true(node("node3")->seen->maintenance);
    ovnha_cli_cluster_free(&o->cluster);
    memset(o, 0, sizeof *o);
    take_cluster("lost");
    assert_false(node("node3")->seen->online);
    ovnha_cli_cluster_free(&o->cluster);
    memset(o, 0, sizeof *o);
    take_cluster("busy");
    assert_true(o->cluster.n_failures > 0);
    assert_string_equal(o->cluster.failure[0].resource, "ovndb");
}

static void test_one_that_is_joining_is_in_no_standby(void **state)
{
    static const char no[] = "pending=\"false\"", yes[] = "pending=\"true\" ";
    char *mon = pacemaker_text("away", "crm_mon"), *cib = pacemaker_text("away", "cib");
    struct ovnha_cli_cluster cluster;

    (void)state;
    for (char *at = strstr(mon, no); at; at = strstr(at, no)) {
        memcpy(at, yes, sizeof yes - 1);
    }
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, NULL), OVNHA_OK);
    ovnha_overview_take_cluster(o, &cluster);
    assert_true(node("node2")->seen->pending);
    assert_false(node("node2")->seen->standby);
    free(mon);
    free(cib);
}

static void test_a_report(void **state)
{
    (void)state;
    take_report(report);
    assert_true(o->helper_known);
    assert_string_equal(o->self, "node1");
    assert_string_equal(o->reason, "is in sync");
    assert_int_equal(o->cluster.record.generation.counter, 7);
    assert_int_equal(o->n_awaited, 1); /* named twice */
    assert_int_equal(node("node1")->heard, OVNHA_HEARD_ALL);
    assert_int_equal(node("node2")->heard, OVNHA_HEARD_SILENT);
    assert_int_equal(node("node4")->heard, OVNHA_HEARD_ABSENT);
    assert_int_equal(node("node5")->heard, OVNHA_HEARD_PRESENT);
    assert_true(node("node1")->in_sync && !node("node2")->in_sync);
    assert_string_equal(node("node2")->banned, "ban-2");
    assert_string_equal(node("node3")->northd, "active");
    assert_string_equal(node("node3")->version, "9.8");
}

/* Pacemaker has not noticed yet that the host of the promoted node is gone. */
static void test_a_node_that_has_left_corosync_is_unreachable(void **state)
{
    (void)state;
    take_cluster("plain");
    take_report("{\"judged\":{" JUDGED "},\"nodes\":{},\"unreachable\":[\"node3\",7]}");
    assert_true(!node("node3")->seen->online && node("node3")->seen->unclean);
    assert_true(node("node2")->seen->online && !node("node2")->seen->unclean);
}

/* What the active has sent, less what the replica says it has read. */
static void test_deciding_rows_are_optional(void **state)
{
    (void)state;
    take_report("{\"format\":1,\"resource\":\"ovndb\",\"judged\":{" JUDGED "},"
                "\"nodes\":{\"node3\":{\"version\":\"1.2.0\"},\"node1\":{"
                "\"standing-cause\":\"late\",\"decision\":{"
                "\"verdict\":{\"condition\":\"power\","
                "\"row\":\"promotable\",\"reason\":\"is in sync\"},"
                "\"score\":{\"row\":\"mistaken\",\"value\":\"-INFINITY\"},"
                "\"publication\":{\"row\":\"due\"},"
                "\"response\":{\"row\":\"stalled\",\"operation\":\"promote\"}}}}}");
    const struct ovnha_overview_decision *decision = &node("node1")->decision;

    assert_string_equal(decision->verdict.name, "promotable");
    assert_string_equal(decision->verdict.reason, "is in sync");
    assert_string_equal(decision->condition, "power");
    assert_string_equal(node("node1")->standing_cause, "late");
    assert_string_equal(decision->score.name, "mistaken");
    assert_string_equal(decision->score_value, "-INFINITY");
    assert_string_equal(decision->publication.name, "due");
    assert_string_equal(decision->response.name, "stalled");
    assert_string_equal(decision->operation, "promote");
    assert_int_equal(node("node3")->heard, OVNHA_HEARD_ALL);
    assert_string_equal(node("node3")->decision.score.name, "");
}

static void test_lag(void **state)
{
    const struct ovnha_overview_db *db;

    (void)state;
    take_report(report);
    assert_int_equal(node("node1")->n_dbs, 1);
    db = &node("node1")->db[0];
    assert_int_equal(db->lag_bytes, 300);
    assert_int_equal(db->lag_ms, 1500);
    assert_int_equal(db->bytes, 1000);
    assert_int_equal(db->synced_bytes, 900);
    assert_int_equal(db->unflushed_ms, 30000);
    assert_int_equal(db->pid, -1); /* it does not say */
}

/* Of another session the two numbers have nothing in common. */
static void test_lag_of_another_session_is_not_known(void **state)
{
    char *text = strdup(report), *stream = strstr(text, "\"s1\"");

    (void)state;
    stream[2] = '2';
    take_report(text);
    assert_int_equal(node("node1")->db[0].lag_bytes, -1);
    free(text);
}

static void test_the_last_change_is_of_the_active(void **state)
{
    (void)state;
    take_report(report);
    assert_string_equal(o->changed_to, "node3");
    assert_string_equal(o->changed_why, "node1 was lost");
    assert_int_equal(o->changed_at, 1795279714);
}

static void test_an_unsupported_version_is_named(void **state)
{
    (void)state;
    take_report("{\"judged\":{" JUDGED "},\"unsupported\":{\"node4\":\"1.3.0\"}}");
    assert_true(node("node4")->is_unsupported);
    assert_string_equal(node("node4")->version, "1.3.0");
    assert_false(node("node2")->is_unsupported);
}

static void test_a_judgement_without_answers(void **state)
{
    (void)state;
    take_report("{" JUDGED "}");
    assert_true(o->helper_known);
    assert_int_equal(node("node2")->heard, OVNHA_HEARD_PRESENT);
    assert_true(node("node1")->in_sync);
}

/* The helper's record is newer than what Pacemaker has; its nodes are the same. */
static void test_both(void **state)
{
    (void)state;
    take_cluster("plain");
    take_report(report);
    assert_int_equal(o->cluster.record.generation.counter, 7);
    assert_int_equal(o->n_nodes, 5);
    assert_true(node("node3")->in_cluster && node("node3")->serving);
    assert_false(node("node4")->in_cluster);
}

static void test_an_invalid_record_file_does_not_hide_the_cib(void **state)
{
    const struct ovnha_repl_state none = {.revision = 0};
    char *record = ovnha_repl_format_brief(&none);
    json_t *judged = json_pack("{s:s}", "record", record);
    char *text = json_dumps(judged, 0);

    (void)state;
    take_cluster("plain");
    take_report(text);
    assert_string_equal(o->cluster.record.active, "node3");
    assert_true(node("node1")->in_sync);
    free(text);
    json_decref(judged);
    free(record);
}

static void test_nonsense_is_refused(void **state)
{
    static const char *const texts[] = {
        "", "{}", "[]", "no", "{\"judged\":{}}", "{\"judged\":{\"record\":\"{}\"}}"};
    struct ovnha_err err;

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_int_equal(ovnha_overview_take_report(o, texts[i], &err),
                         OVNHA_ERR_PROTOCOL);
        assert_false(o->helper_known);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void test_the_code_decides_whatever_the_text(void **state)
{
    (void)state;
    take_report("{\"judged\":{" JUDGED ",\"reason-code\":\"split-brain\"},\"nodes\":{"
                "\"node1\":{\"reason\":\"reworded\",\"reason-code\":\"diverged\"},"
                "\"node3\":{\"reason\":\"is new\",\"reason-code\":\"from-later\"}}}");
    assert_int_equal(o->reason_code, OVNHA_REASON_SPLIT_BRAIN);
    assert_int_equal(ovnha_overview_node(o, "node1")->reason_code, OVNHA_REASON_DIVERGED);
    assert_int_equal(ovnha_overview_node(o, "node3")->reason_code, OVNHA_REASON_NONE);
    for (int i = 0; i < OVNHA_N_REASONS; i++) {
        assert_int_equal(ovnha_reason_parse(ovnha_reason_name((enum ovnha_reason)i)), i);
    }
}

static void test_a_switchover_takes_the_daemons_in_sync_set(void **state)
{
    json_t *reply = json_loads("{" JUDGED "}", 0, NULL);

    (void)state;
    assert_true(ovnha_cli_take_daemon_record(&o->cluster, reply));
    assert_false(ovnha_cli_take_daemon_record(&o->cluster, NULL)); /* no daemon */
    assert_int_equal(o->cluster.record.in_sync.n, 2);
    json_decref(reply);
}

static void test_exit_reasons_and_refusals_have_codes(void **state)
{
    (void)state;
    assert_int_equal(ovnha_exit_cause(OVNHA_PACKAGE_MISMATCH ": nb would lose rows"),
                     OVNHA_EXIT_PACKAGE_MISMATCH);
    assert_int_equal(ovnha_exit_cause("nb has died (stale pidfile)"), OVNHA_EXIT_CRASH);
    assert_int_equal(ovnha_exit_cause("the file system of /x has failed: I/O error"),
                     OVNHA_EXIT_FAILED_DISK);
    assert_int_equal(ovnha_exit_cause("nb is hung"), OVNHA_EXIT_OTHER);
    assert_false(ovnha_refusal_is_busy("ovnha/verify was refused: unknown command"));
    assert_string_equal(ovnha_refusal_detail("ovnha/judge was refused: no"), "no");
    assert_null(ovnha_refusal_detail("the connection was refused: no"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_Pacemaker),
        TEST(test_what_Pacemaker_knows_of_trouble),
        TEST(test_one_that_is_joining_is_in_no_standby),
        TEST(test_a_report),
        TEST(test_a_node_that_has_left_corosync_is_unreachable),
        TEST(test_deciding_rows_are_optional),
        TEST(test_lag),
        TEST(test_lag_of_another_session_is_not_known),
        TEST(test_the_last_change_is_of_the_active),
        TEST(test_an_unsupported_version_is_named),
        TEST(test_a_judgement_without_answers),
        TEST(test_both),
        TEST(test_a_switchover_takes_the_daemons_in_sync_set),
        TEST(test_the_code_decides_whatever_the_text),
        TEST(test_exit_reasons_and_refusals_have_codes),
        TEST(test_an_invalid_record_file_does_not_hide_the_cib),
        TEST(test_nonsense_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

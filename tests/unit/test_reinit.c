/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cli/view/reinit_check.h"
#include "libovnha/protocol/reinit_request.h"

static struct ovnha_cli_node nodes[3];
static struct ovnha_cli_resource db;
static struct ovnha_cli_cluster cluster;
static struct ovnha_findings findings;

/* Node "a" is the active, and "b" and "c" are in sync. */
static int healthy(void **state)
{
    static const char *const names[] = {"a", "b", "c"};

    (void)state;
    db = (struct ovnha_cli_resource){
        .id = "ovndb", .top = "ovndb-clone", .group = "", .managed = true};
    cluster = (struct ovnha_cli_cluster){
        .quorate = true,
        .n_nodes = 3,
        .node = nodes,
        .db = &db,
        .record_known = true,
        .record = {.generation = {"g", 1}, .revision = 1, .active = "a"}};
    for (size_t i = 0; i < 3; i++) {
        nodes[i] = (struct ovnha_cli_node){.name = names[i],
                                           .online = true,
                                           .managed = true,
                                           .role = i == 0 ? OVNHA_CLI_PROMOTED
                                                          : OVNHA_CLI_UNPROMOTED,
                                           .pending_op = "",
                                           .score = "50"};
        ovnha_repl_join(&cluster.record, names[i], "");
    }
    return 0;
}

static enum ovnha_severity check(size_t node)
{
    memset(&findings, 0, sizeof findings);
    ovnha_reinit_check(&cluster, &nodes[node], &findings);
    return findings.worst;
}

/* Takes `answer`. */
static enum ovnha_severity check_files(json_t *answer)
{
    memset(&findings, 0, sizeof findings);
    ovnha_reinit_check_files(&cluster, &nodes[1], answer, &findings);
    json_decref(answer);
    return findings.worst;
}

static void a_replica_may_be_rebuilt_also_after_a_failed_start(void **state)
{
    (void)state;
    assert_int_equal(check(1), OVNHA_FINE);
    nodes[1].role = OVNHA_CLI_STOPPED;
    nodes[1].failcount = OVNHA_CLI_INFINITE;
    assert_int_equal(check(1), OVNHA_FINE);
}

static void the_active_is_refused(void **state)
{
    (void)state;
    assert_int_equal(check(0), OVNHA_CRITICAL);
    assert_string_equal(findings.finding[0].text, "a is the active node");
}

static void assert_only_good_copy(void **state)
{
    assert_int_equal(check(1), OVNHA_CRITICAL);
    assert_non_null(
        strstr(findings.finding[0].text, "b may have the only intact databases"));
    healthy(state);
}

static void it_is_refused_without_a_healthy_active(void **state)
{
    nodes[0].role = OVNHA_CLI_UNPROMOTED;
    assert_only_good_copy(state);
    nodes[2].role = OVNHA_CLI_PROMOTED;
    assert_only_good_copy(state);
    nodes[0].failed = true;
    assert_only_good_copy(state);
    nodes[0].pending_op = "Demoting";
    assert_only_good_copy(state);
    nodes[0].score = "-INFINITY";
    assert_only_good_copy(state);
    memcpy(cluster.record.active, "b", 2);
    assert_only_good_copy(state);
    memcpy(cluster.record.attempt_node, "b", 2);
    assert_only_good_copy(state);
}

static void it_is_refused_where_pacemaker_would_not_act(void **state)
{
    cluster.quorate = false;
    assert_int_equal(check(1), OVNHA_CRITICAL);
    healthy(state);
    cluster.maintenance_mode = true;
    assert_int_equal(check(1), OVNHA_CRITICAL);
    healthy(state);
    nodes[1].online = false;
    assert_int_equal(check(1), OVNHA_CRITICAL);
}

static void the_last_replica_gets_a_warning(void **state)
{
    (void)state;
    ovnha_repl_leave(&cluster.record, "c");
    assert_int_equal(check(1), OVNHA_WARNING);
    assert_int_equal(check(2), OVNHA_FINE);
}

static void the_files_of_the_active_must_be_intact(void **state)
{
    (void)state;
    assert_int_equal(
        check_files(json_pack("{s:b,s:{s:{}}}", "serving", true, "databases", "nb")),
        OVNHA_FINE);
    assert_int_equal(
        check_files(json_pack("{s:b,s:{s:{}}}", "serving", false, "databases", "nb")),
        OVNHA_CRITICAL);
    assert_int_equal(
        check_files(json_pack("{s:b,s:{s:{s:s}}}", "serving", true, "databases", "nb",
                              "problem", "checksum mismatch")),
        OVNHA_CRITICAL);
}

static void unchecked_files_refuse_the_last_replica(void **state)
{
    (void)state;
    assert_int_equal(check_files(NULL), OVNHA_WARNING);
    ovnha_repl_leave(&cluster.record, "c");
    assert_int_equal(check_files(NULL), OVNHA_CRITICAL);
}

static void standby_and_other_bans_are_obstacles(void **state)
{
    static struct ovnha_cli_ban ban = {"own", "ovndb-clone", "b", false, true};

    (void)state;
    cluster.n_bans = 1;
    cluster.ban = &ban;
    assert_null(ovnha_reinit_obstacle(&cluster, &nodes[1], "own"));
    assert_non_null(ovnha_reinit_obstacle(&cluster, &nodes[1], "other"));
    assert_null(ovnha_reinit_obstacle(&cluster, &nodes[2], "other"));
    nodes[2].standby = true;
    assert_non_null(ovnha_reinit_obstacle(&cluster, &nodes[2], "other"));
}

static void a_start_keeps_files_that_may_be_needed(void **state)
{
    struct ovnha_repl_state *record = &cluster.record;

    (void)state;
    assert_non_null(ovnha_reinit_objection("b", "a", record));
    ovnha_repl_leave(record, "b");
    assert_null(ovnha_reinit_objection("b", "a", record));
    assert_null(ovnha_reinit_objection("b", "a", NULL));
    assert_non_null(ovnha_reinit_objection("b", "", NULL));
    assert_non_null(ovnha_reinit_objection("b", "b", NULL));
    assert_non_null(ovnha_reinit_objection("b", "c", record));
    memcpy(record->attempt_node, "c", 2);
    assert_non_null(ovnha_reinit_objection("b", "a", record));
}

#define TEST(name) cmocka_unit_test_setup(name, healthy)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_replica_may_be_rebuilt_also_after_a_failed_start),
        TEST(the_active_is_refused),
        TEST(it_is_refused_without_a_healthy_active),
        TEST(it_is_refused_where_pacemaker_would_not_act),
        TEST(the_last_replica_gets_a_warning),
        TEST(the_files_of_the_active_must_be_intact),
        TEST(unchecked_files_refuse_the_last_replica),
        TEST(standby_and_other_bans_are_obstacles),
        TEST(a_start_keeps_files_that_may_be_needed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

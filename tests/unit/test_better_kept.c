/* SPDX-License-Identifier: Apache-2.0 */
/* The kept files that the preview of `ovnha accept-loss` names. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/state/file_summary.h"
#include "cli/copies/better_kept.h"
#include "libovnha/ovsdb/db_log.h"

#define LIVE "/var/lib/ovn/ovnnb_db.db"
#define NOW  1700000000

static struct ovnha_overview overview;
static json_t *report;
static char *printed;

static int set_up(void **state)
{
    (void)state;
    overview = (struct ovnha_overview){
        .resource = "ovndb", .top = "ovndb-clone", .self = "node1", .n_nodes = 2};
    for (size_t i = 0; i < overview.n_nodes; i++) {
        snprintf(overview.node[i].name, OVNHA_NODE_SIZE, "node%zu", i + 1);
        overview.node[i].n_dbs = 1;
        overview.node[i].db[0] =
            (struct ovnha_overview_db){.name = "nb", .answered = true};
    }
    report = json_pack("{s:{}}", "nodes");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    json_decref(report);
    free(printed);
    printed = NULL;
    return 0;
}

static json_t *file(const char *path, int64_t data, int64_t written_at)
{
    struct ovnha_file_summary summary = {
        .size = data + 100, .data = data, .written_at = written_at};

    ovnha_text_copy(summary.path, sizeof summary.path, path);
    return ovnha_file_summary_to_json(&summary);
}

static void answer(const char *node, json_t *live, json_t *best)
{
    json_object_set_new(
        json_object_get(report, "nodes"), node,
        json_pack("{s:{s:{s:o,s:o*}}}", "kept", "nb", "live", live, "best", best));
}

static const char *preview(void)
{
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_print_better_kept(out, &overview, report);
    fclose(out);
    return printed;
}

static void assert_printed(const char *part)
{
    if (!strstr(preview(), part)) {
        fail_msg("\"%s\" is not in:\n%s", part, printed);
    }
}

static void test_any_data_is_better_than_an_empty_database(void **state)
{
    (void)state;
    answer("node1", file(LIVE, 0, 0), file("/kept/a b.db", 300, NOW));
    assert_printed("files of node1 instead, run there:\n"
                   "    pcs resource disable --wait ovndb-clone\n"
                   "    cp --backup=numbered '/kept/a b.db' " LIVE "\n"
                   "    pcs resource enable --wait ovndb-clone\n");
    assert_printed("||\n        ovnha accept-loss --resource ovndb --yes\n");
}

static void test_only_a_clear_difference_counts(void **state)
{
    static const struct {
        int64_t data, written_at;
        bool is_named;
    } kept[] = {{0, 0, false},           {10000, NOW + 1, false}, {10000, NOW + 2, true},
                {99000, NOW - 9, false}, {100000, NOW - 9, true}, {2000, NOW + 9, false}};

    (void)state;
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        answer("node1", file(LIVE, 10000, NOW),
               file("/kept/1", kept[i].data, kept[i].written_at));
        assert_int_equal(strstr(preview(), "/kept/1") != NULL, kept[i].is_named);
    }
}

static void test_the_best_node_gets_the_commands(void **state)
{
    (void)state;
    answer("node1", file(LIVE, 0, 0), file("/kept/1", 9000, NOW + 1));
    answer("node2", file(LIVE, 0, 0), file("/kept/2", 9000, NOW));
    assert_printed("numbered /kept/1 ");
    strcpy(overview.cluster.record.active, "node2");
    assert_printed("numbered /kept/2 ");
    assert_printed("        /kept/1\n");
    answer("node1", file(LIVE, 0, 0), file("/kept/1", 9000, NOW + 60));
    assert_printed("numbered /kept/1 ");
}

static void test_a_node_is_not_told_to_replace_a_better_database(void **state)
{
    (void)state;
    answer("node1", file(LIVE, 0, 0), NULL);
    answer("node2", file(LIVE, 9000, NOW), file("/kept/2", 9000, NOW - 60));
    assert_string_equal(preview(), "");
}

static void test_a_node_in_sync_ignores_its_larger_old_files(void **state)
{
    (void)state;
    overview.node[0].in_sync = true;
    overview.node[0].reason_code = OVNHA_REASON_AWAITS_NODES;
    answer("node1", file(LIVE, 9000, NOW), file("/kept/1", 900000, NOW - 60));
    assert_string_equal(preview(), "");
    answer("node1", file(LIVE, 900, NOW), file("/kept/1", 900000, NOW - 60));
    assert_printed("/kept/1");
}

static void test_an_older_daemon_reports_nothing_to_compare(void **state)
{
    (void)state;
    answer("node2", file(LIVE, 0, 0), file("/kept/2", 9000, NOW));
    assert_string_equal(preview(), "");
}

static off_t append(int fd, json_t *record)
{
    assert_true(ovnha_db_log_write(fd, record));
    json_decref(record);
    return lseek(fd, 0, SEEK_END);
}

static void test_a_marked_file_ends_at_its_mark(void **state)
{
    char path[] = "/tmp/ovnha-summary.XXXXXX", command[64];
    const int fd = mkstemp(path);
    struct ovnha_file_summary empty, marked, whole;

    (void)state;
    const off_t schema = append(fd, json_pack("{s:s}", "name", "OVN_Northbound"));

    ovnha_file_summarize(path, 0, INT32_MAX, &empty);
    const off_t mark = append(fd, json_pack("{s:I}", "_date", NOW * 1000LL));

    append(fd, json_pack("{s:I,s:o}", "_date", (NOW + 9) * 1000LL, "large",
                         json_sprintf("%100000d", 0)));
    ovnha_file_summarize(path, mark, INT32_MAX, &marked);
    ovnha_file_summarize(path, 0, INT32_MAX, &whole);
    close(fd);
    unlink(path);
    assert_int_equal(empty.data, 0);
    assert_int_equal(marked.data, mark - schema);
    assert_int_equal(marked.written_at, NOW);
    assert_int_equal(whole.written_at, NOW + 9);
    answer("node1", file(LIVE, 0, 0), ovnha_file_summary_to_json(&marked));
    snprintf(command, sizeof command, "    truncate -s %lld " LIVE "\n", (long long)mark);
    assert_printed(command);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_any_data_is_better_than_an_empty_database),
        TEST(test_only_a_clear_difference_counts),
        TEST(test_the_best_node_gets_the_commands),
        TEST(test_a_node_is_not_told_to_replace_a_better_database),
        TEST(test_a_node_in_sync_ignores_its_larger_old_files),
        TEST(test_an_older_daemon_reports_nothing_to_compare),
        TEST(test_a_marked_file_ends_at_its_mark),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The start of a wait that no daemon times, by Pacemaker's old versions of the CIB. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/view/waiting.h"
#include "libovnha/protocol/repl_state.h"
#include "tests/unit/pacemaker_data.h"

#define FIRST  "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11"
#define SECOND "7b1e3bc3-7a3e-4c1f-9a5f-0d4b2d1f7c11"

#define LATER_S      1000 /* than the last operation in the CIB */
#define VERSIONS_MAX 8

static struct ovnha_overview *all;
static struct ovnha_overview_node *node1;
static char directory[64], paths[VERSIONS_MAX][PATH_MAX];
static size_t n_versions;
static int64_t now;

/* node1 has an earlier daemon, is out of sync, and lacks synchronous mode. */
static int set_up(void **state)
{
    char *cib = pacemaker_text("plain", "cib");
    char *mon = pacemaker_text("plain", "crm_mon");
    xmlDoc *document = ovnha_xml_parse(cib);
    struct ovnha_cli_cluster cluster;

    (void)state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-waiting-XXXXXX");
    assert_non_null(mkdtemp(directory));
    all = calloc(1, sizeof *all);
    assert_non_null(all);
    assert_int_equal(ovnha_cli_cluster_parse(mon, cib, NULL, &cluster, NULL), OVNHA_OK);
    now = ovnha_cli_last_operation(xmlDocGetRootElement(document)) + LATER_S;
    cluster.now = now * 1000;
    ovnha_overview_take_cluster(all, &cluster);
    all->n_synchronous = 1;
    node1 = ovnha_overview_node(all, "node1");
    node1->heard = OVNHA_HEARD_ALL;
    node1->in_sync = false;
    snprintf(node1->reason, sizeof node1->reason, "is resyncing");
    xmlFreeDoc(document);
    free(cib);
    free(mon);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    while (n_versions > 0) {
        unlink(paths[--n_versions]);
    }
    ovnha_overview_free(all);
    return rmdir(directory);
}

static void store_text(const char *name, int age_s, const char *text)
{
    const struct timespec times[2] = {{.tv_sec = now - age_s}, {.tv_sec = now - age_s}};
    char *path = paths[n_versions++];

    snprintf(path, PATH_MAX, "%s/%s", directory, name);
    FILE *file = fopen(path, "we");

    assert_non_null(file);
    fputs(text, file);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(utimensat(AT_FDCWD, path, times, 0), 0);
}

/* node3 is active, and `replica` is in sync. */
static void store(const char *name, int age_s, const char *mode, const char *generation,
                  const char *replica)
{
    struct ovnha_repl_state state = {0};
    char text[4096];

    ovnha_repl_attempt(&state, "node3", generation);
    ovnha_repl_open(&state);
    ovnha_repl_join(&state, replica, "token");
    char *record = ovnha_repl_format(&state);

    snprintf(text, sizeof text,
             "<cib><configuration><crm_config><cluster_property_set id='s'>"
             "<nvpair id='r' name='ovnha-ovndb-record' value='%s'/>"
             "<nvpair id='u' name='unrelated' value='%d'/>"
             "</cluster_property_set></crm_config><resources><clone id='c'>"
             "<primitive id='ovndb'><instance_attributes id='a'>"
             "<nvpair id='m' name='synchronous' value='%s'/></instance_attributes>"
             "</primitive></clone></resources></configuration></cib>",
             record, age_s, mode);
    store_text(name, age_s, text);
    free(record);
}

static void assert_ages(int mode_s, int resync_s)
{
    ovnha_date_waits(all, directory);
    assert_int_equal(now - node1->awaits_mode_since, mode_s);
    assert_int_equal(now - node1->awaits_resync_since, resync_s);
}

static void other_changes_restart_no_wait(void **state)
{
    (void)state;
    store("cib-98.raw", 110, "", FIRST, "node1");
    store("cib-99.raw", 100, "", FIRST, "node2");
    store("cib-0.raw", 50, "nb", FIRST, "node2");
    store("cib-1.raw", 20, "nb", FIRST, "node4");
    store("cib.xml", 1, "nb", FIRST, "node2");
    assert_ages(50, 100);
}

static void a_generation_restarts_only_the_resync(void **state)
{
    (void)state;
    store("cib-1.raw", 300, "nb", FIRST, "node2");
    store("cib-2.raw", 30, "nb", SECOND, "node2");
    store("cib.xml", 1, "nb", SECOND, "node2");
    assert_ages(300, 30);
}

static void an_earlier_wait_does_not_count(void **state)
{
    (void)state;
    store("cib-1.raw", 50, "nb", FIRST, "node2");
    store("cib-2.raw", 40, "", FIRST, "node1");
    store("cib.xml", 10, "nb", FIRST, "node2");
    assert_ages(10, 10);
}

static void a_damaged_version_is_skipped(void **state)
{
    (void)state;
    store("cib-1.raw", 50, "nb", FIRST, "node2");
    store_text("cib-2.raw", 40, "<cib");
    store("cib.xml", 10, "nb", FIRST, "node2");
    assert_ages(50, 50);
}

static void a_resync_begins_no_earlier_than_the_instance(void **state)
{
    (void)state;
    store("cib.xml", 100 * LATER_S, "nb", FIRST, "node2");
    ovnha_date_waits(all, directory);
    assert_in_range(now - node1->awaits_resync_since, LATER_S, 2 * LATER_S);
}

static void the_time_of_a_daemon_is_kept(void **state)
{
    (void)state;
    store("cib.xml", 10, "nb", FIRST, "node2");
    node1->awaits_resync_since = now - 70;
    assert_ages(10, 70);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(other_changes_restart_no_wait),
        TEST(a_generation_restarts_only_the_resync),
        TEST(an_earlier_wait_does_not_count),
        TEST(a_damaged_version_is_skipped),
        TEST(a_resync_begins_no_earlier_than_the_instance),
        TEST(the_time_of_a_daemon_is_kept),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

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
#include "tests/unit/pacemaker_data.h"

#define LATER_S      1000 /* than the last operation in the CIB */
#define VERSIONS_MAX 8

static struct ovnha_overview *all;
static struct ovnha_overview_node *node1;
static char directory[64], paths[VERSIONS_MAX][PATH_MAX];
static size_t n_versions;
static int64_t now;

/* node1 lacks synchronous mode. */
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

static void store(const char *name, int age_s, const char *mode)
{
    char text[4096];

    snprintf(text, sizeof text,
             "<cib><configuration><crm_config><cluster_property_set id='s'>"
             "<nvpair id='u' name='unrelated' value='%d'/>"
             "</cluster_property_set></crm_config><resources><clone id='c'>"
             "<primitive id='ovndb'><instance_attributes id='a'>"
             "<nvpair id='m' name='synchronous' value='%s'/></instance_attributes>"
             "</primitive></clone></resources></configuration></cib>",
             age_s, mode);
    store_text(name, age_s, text);
}

static void assert_age(int mode_s)
{
    ovnha_date_waits(all, directory);
    assert_int_equal(now - node1->awaits_mode_since, mode_s);
}

static void other_changes_restart_no_wait(void **state)
{
    (void)state;
    store("cib-98.raw", 110, "");
    store("cib-99.raw", 100, "");
    store("cib-0.raw", 50, "nb");
    store("cib-1.raw", 20, "nb");
    store("cib.xml", 1, "nb");
    assert_age(50);
}

static void an_earlier_wait_does_not_count(void **state)
{
    (void)state;
    store("cib-1.raw", 50, "nb");
    store("cib-2.raw", 40, "");
    store("cib.xml", 10, "nb");
    assert_age(10);
}

static void a_damaged_version_is_skipped(void **state)
{
    (void)state;
    store("cib-1.raw", 50, "nb");
    store_text("cib-2.raw", 40, "<cib");
    store("cib.xml", 10, "nb");
    assert_age(50);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(other_changes_restart_no_wait),
        TEST(an_earlier_wait_does_not_count),
        TEST(a_damaged_version_is_skipped),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Preflight and the judgement of a move, by the cases in switchover.cases:
 *
 *   = TITLE
 *   a cluster in words (cluster_words.h)
 *   --                    and what it is later
 *   ? move [NODE] | leave NODE | redundancy NODE | judge NODE | sync NODE | events
 *     | restart | awaited NODE | server NODE (who is said to serve without it)
 *   > what comes out, line by line: of a preflight, what is not fine
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/move/move.h"
#include "cli/move/preflight.h"
#include "cli/move/restart_check.h"
#include "tests/unit/cluster_words.h"

#define NOW 1795280320000 /* 2026-11-21 16:58:40 UTC */

struct text {
    char bytes[8192];
};

static void add(struct text *text, const char *line)
{
    const size_t length = strlen(text->bytes);

    snprintf(text->bytes + length, sizeof text->bytes - length, "> %s\n", line);
}

/* Of a struct text, in the place of ovnha_cli_tell(). */
__attribute__((format(printf, 2, 3))) static void add_event(struct ovnha_cli_work *to,
                                                            const char *format, ...)
{
    char line[400];
    va_list args;

    va_start(args, format);
    vsnprintf(line, sizeof line, format, args);
    va_end(args);
    add((struct text *)to, line);
}

static void add_findings(struct text *out, const struct ovnha_findings *findings)
{
    char line[5 * OVNHA_FINDING_TEXT];

    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];
        const struct ovnha_next next = ovnha_finding_next(one);

        snprintf(line, sizeof line, "%s: %s%s%s", ovnha_severities[one->severity].move,
                 one->text, next.text[0] ? " | " : "", next.text);
        if (one->severity != OVNHA_FINE) {
            add(out, line);
        }
    }
}

static struct ovnha_restart_queue queue_all(const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_restart_queue queue = {0};

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (ovnha_cli_role_runs(cluster->node[i].role)) {
            ovnha_restart_add(&queue, cluster, cluster->node[i].name);
        }
    }
    return queue;
}

/* The findings, and then the nodes in their order. */
static void ask_restart(const struct ovnha_cli_cluster *cluster, struct text *out)
{
    struct ovnha_restart_queue queue = queue_all(cluster);
    struct ovnha_findings findings = {0};
    const struct ovnha_cli_node *node;

    if (ovnha_restart_can_stop(&queue, cluster, &findings)) {
        ovnha_restart_check(&queue, cluster, &findings);
    }
    add_findings(out, &findings);
    while ((node = ovnha_restart_next(&queue, cluster, cluster))) {
        add(out, node->name);
        ovnha_restart_remove(&queue, cluster, node->name);
    }
}

static void ask_awaited(const struct ovnha_cli_cluster *before,
                        const struct ovnha_cli_cluster *stopped, const char *node,
                        struct text *out)
{
    const struct ovnha_restart_queue queue = queue_all(before);
    const char *awaited[OVNHA_NODES_MAX];
    const size_t n = ovnha_restart_awaited(&queue, before, stopped, node, awaited);

    for (size_t i = 0; i < n; i++) {
        add(out, awaited[i]);
    }
}

static void ask(const struct world *first, const struct world *later, char *question,
                struct text *out)
{
    struct ovnha_cli_cluster cluster = first->cluster;
    char *rest = NULL, why[300], line[400];
    const char *what = strtok_r(question + 1, " \n", &rest);
    const char *node = strtok_r(NULL, " \n", &rest);
    static const char *const states[] = {"moving", "moved", "strayed"};

    cluster.now = NOW;
    if (strcmp(what, "move") == 0) {
        struct ovnha_cli_preflight preflight;

        ovnha_cli_preflight(&cluster, node, &preflight);
        snprintf(line, sizeof line, "%s to %s",
                 preflight.from[0] ? preflight.from : "nobody",
                 preflight.to[0] ? preflight.to : "nobody");
        add(out, line);
        add_findings(out, &preflight.findings);
    } else if (strcmp(what, "leave") == 0) {
        struct ovnha_findings findings = {0};

        ovnha_cli_preflight_leave(&cluster, node, &findings);
        add_findings(out, &findings);
    } else if (strcmp(what, "server") == 0) {
        struct ovnha_findings findings = {0};

        ovnha_cli_preflight_leave(&cluster, node, &findings);
        for (size_t i = 0; i < findings.n; i++) {
            if (strstr(findings.finding[i].text, "can serve clients")) {
                add(out, findings.finding[i].text);
            }
        }
    } else if (strcmp(what, "redundancy") == 0) {
        struct ovnha_findings findings = {0};

        ovnha_cli_preflight_redundancy(&cluster, node, &findings);
        add_findings(out, &findings);
    } else if (strcmp(what, "restart") == 0) {
        ask_restart(&cluster, out);
    } else if (strcmp(what, "awaited") == 0) {
        ask_awaited(&cluster, &later->cluster, node, out);
    } else if (strcmp(what, "sync") == 0) {
        add(out, ovnha_cli_cannot_sync(&first->cluster, &later->cluster, node, why)
                     ? why
                     : "wait");
    } else if (strcmp(what, "judge") == 0) {
        const enum ovnha_cli_move_state state =
            ovnha_cli_move_judge(&first->cluster, &later->cluster, node, why);

        snprintf(line, sizeof line, "%s%s%s", states[state], why[0] ? ": " : "", why);
        add(out, line);
    } else {
        assert_string_equal(what, "events");
        ovnha_cli_move_events(&first->cluster, &later->cluster, add_event,
                              (struct ovnha_cli_work *)out);
    }
}

struct reader {
    struct world world[2];
    size_t at; /* in which of them lines are said now */
    struct text expected, got;
    char title[200];
    size_t n_cases, n_wrong;
};

static void end_case(struct reader *r)
{
    if (r->title[0]) {
        r->n_cases++;
        print_message("# %s\n", r->title);
    }
    if (strcmp(r->expected.bytes, r->got.bytes) != 0) {
        print_error("%s\nexpected:\n%sgot:\n%s", r->title, r->expected.bytes,
                    r->got.bytes);
        r->n_wrong++;
    }
    r->expected.bytes[0] = r->got.bytes[0] = '\0';
    r->at = 0;
    world_begin(&r->world[0]);
    world_begin(&r->world[1]);
}

/* The line has to stay: worlds point into it. */
static void read_line(struct reader *r, char *line)
{
    if (line[0] == '=') {
        end_case(r);
        snprintf(r->title, sizeof r->title, "%s", line + 2);
    } else if (line[0] == '>') {
        snprintf(r->expected.bytes + strlen(r->expected.bytes),
                 sizeof r->expected.bytes - strlen(r->expected.bytes), "%s\n", line);
    } else if (line[0] == '?') {
        ask(&r->world[0], &r->world[1], line, &r->got);
    } else if (strcmp(line, "--") == 0) {
        r->at = 1;
    } else if (line[0] && line[0] != '#' && !world_line(&r->world[r->at], line)) {
        fail_msg("not understood: %s", line);
    }
}

static void test_cases(void **state)
{
    static struct reader r;
    static char text[65536];
    const char *srcdir = getenv("OVNHA_SRCDIR");
    char path[4096], *rest = NULL;

    (void)state;
    snprintf(path, sizeof path, "%s/tests/unit/switchover.cases", srcdir ? srcdir : ".");
    FILE *file = fopen(path, "r");

    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    fclose(file);
    end_case(&r);
    for (char *line = strtok_r(text, "\n", &rest); line;
         line = strtok_r(NULL, "\n", &rest)) {
        read_line(&r, line);
    }
    end_case(&r);
    assert_true(r.n_cases > 40);
    assert_int_equal(r.n_wrong, 0);
}

static void test_the_constraint(void **state)
{
    struct world w;
    struct ovnha_cli_move_ids ids;
    char xml[OVNHA_CLI_MOVE_XML_SIZE], xpath[OVNHA_CLI_MOVE_XPATH_SIZE];

    (void)state;
    world_begin(&w);
    assert_true(ovnha_cli_constraint_ids(&w.cluster, OVNHA_CLI_TO_MOVE, "node2-4711", &ids));
    assert_string_equal(ids.constraint, "ovnha-move-ovndb-clone");
    assert_true(
        ovnha_cli_move_xml(&w.cluster, &ids, "node1", "2026-11-21 16:58:40Z", xml));
    assert_string_equal(
        xml,
        "<rsc_location id=\"ovnha-move-ovndb-clone\" rsc=\"ovndb-clone\" "
        "role=\"Promoted\"><rule id=\"ovnha-move-ovndb-clone-by-node2-4711\" "
        "score=\"INFINITY\" boolean-op=\"and\"><expression id=\"ovnha-move-ovndb-clone-node\" "
        "attribute=\"#uname\" operation=\"eq\" value=\"node1\" type=\"string\"/>"
        "<expression id=\"ovnha-move-ovndb-clone-score\" attribute=\"master-ovndb\" "
        "operation=\"gte\" value=\"0\" type=\"integer\"/>"
        "<date_expression id=\"ovnha-move-ovndb-clone-until\" operation=\"lt\" "
        "end=\"2026-11-21 16:58:40Z\"/></rule></rsc_location>");
    ovnha_cli_move_xpath(ids.constraint, ids.rule, xpath);
    assert_string_equal(xpath, "//rsc_location[@id='ovnha-move-ovndb-clone' and "
                               "rule/@id='ovnha-move-ovndb-clone-by-node2-4711']");
    w.cluster.schema = "pacemaker-3.2";
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "role=\"Master\""));
    w.cluster.schema = "pacemaker-4.0";
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "role=\"Promoted\""));
    w.resource[0].top_kind = "bundle";
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "role=\"Promoted\" score="));
    assert_false(ovnha_cli_move_xml(&w.cluster, &ids, "node'1", "x", xml));
    assert_false(ovnha_cli_constraint_ids(&w.cluster, OVNHA_CLI_TO_MOVE, "node'1", &ids));
    w.resource[0].top = "";
    assert_true(ovnha_cli_constraint_ids(&w.cluster, OVNHA_CLI_TO_MOVE, "node2-4711", &ids));
    assert_string_equal(ids.constraint, "ovnha-move-ovndb");
}

/* As many guides have it: all nodes are preferred with INFINITY. */
static void test_the_constraint_where_all_are_preferred(void **state)
{
    struct ovnha_cli_location preferred[] = {
        {.resource = "ovndb-clone", .node = "node1", .score = "INFINITY", .expires = ""},
        {.resource = "ovndb-clone", .node = "node2", .score = "100", .expires = ""},
    };
    struct world w;
    struct ovnha_cli_move_ids ids;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    (void)state;
    world_begin(&w);
    w.cluster.location = preferred;
    w.cluster.n_locations = 2;
    assert_true(ovnha_cli_constraint_ids(&w.cluster, OVNHA_CLI_TO_MOVE, "node2-4711", &ids));
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "score=\"INFINITY\""));
    preferred[1].score = "+INFINITY";
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "<rule id=\"ovnha-move-ovndb-clone-by-node2-4711\" "
                                "role=\"Promoted\" score=\"-INFINITY\""));
    assert_non_null(strstr(xml, "operation=\"ne\" value=\"node1\""));
}

/* A rule of a bundle is about its containers, and has the role itself. */
static void test_the_constraint_of_a_bundle(void **state)
{
    struct world w;
    struct ovnha_cli_move_ids ids;
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    (void)state;
    world_begin(&w);
    w.resource[0].top = "ovndb-bundle";
    w.resource[0].top_kind = "bundle";
    w.node[0] = (struct ovnha_cli_node){.name = "node1", .container = "ovndb-bundle-2"};
    w.cluster.n_nodes = 1;
    assert_true(ovnha_cli_constraint_ids(&w.cluster, OVNHA_CLI_TO_MOVE, "node2-4711", &ids));
    assert_true(ovnha_cli_move_xml(&w.cluster, &ids, "node1", "x", xml));
    assert_non_null(strstr(xml, "rsc=\"ovndb-bundle\" role=\"Promoted\""));
    assert_non_null(strstr(xml, "-by-node2-4711\" role=\"Promoted\" score=\"INFINITY\""));
    assert_non_null(strstr(xml, "operation=\"eq\" value=\"ovndb-bundle-2\""));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cases),
        cmocka_unit_test(test_the_constraint),
        cmocka_unit_test(test_the_constraint_where_all_are_preferred),
        cmocka_unit_test(test_the_constraint_of_a_bundle),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

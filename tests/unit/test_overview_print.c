/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/overview_text.h"

static struct ovnha_overview *overview;
static struct ovnha_findings *findings;
static char *printed;

static int set_up(void **state)
{
    (void)state;
    overview = calloc(1, sizeof *overview);
    findings = calloc(1, sizeof *findings);
    setenv("TZ", "UTC", 1);
    return overview && findings ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    free(overview);
    free(findings);
    free(printed);
    printed = NULL;
    return 0;
}

static void look(const char *changes)
{
    all_is_well(overview);
    change(overview, changes);
    ovnha_overview_judge(overview, findings);
}

static const char *print(bool colour)
{
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_overview_print(out, overview, findings, colour, false);
    fclose(out);
    return printed;
}

static const char *print_all(void)
{
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_overview_print(out, overview, findings, false, true);
    fclose(out);
    return printed;
}

static const char *print_metrics(void)
{
    size_t size;

    free(printed);
    FILE *out = open_memstream(&printed, &size);

    ovnha_overview_print_metrics(out, overview, findings, true);
    fclose(out);
    return printed;
}

/*
 * Text.
 */

#define PLACE(code) "manual       " OVNHA_DOC_DIR "/doc/troubleshooting.md#" code "\n"

#define HEALTHY                                                                          \
    "OK: ovndb is active on node1, 2 of 2 replicas in sync\n"                            \
    "\n"                                                                                 \
    "NODE   ROLE        SYNC     LAG     NORTHD  SCORE\n"                                \
    "node1  Promoted    in sync  -       active  100\n"                                  \
    "node2  Unpromoted  in sync  4.1 kB  paused  50\n"                                   \
    "node3  Unpromoted  in sync  4.1 kB  paused  50\n"                                   \
    "\n"                                                                                 \
    "quorum       yes, DC node1\n"                                                       \
    "generation   6a0d2ab2, number 1, started by node1\n"                                \
    "in sync      node1 node2 node3\n"                                                   \
    "vip          10.77.0.100 on node1 (vip)\n"                                          \
    "last change  2026-11-21 16:48:34: node1 was promoted: switchover from node2\n"      \
    "this node    is active and is in sync with generation 6a0d2ab2\n"

static void assert_has(const char *text, const char *part)
{
    if (!strstr(text, part)) {
        fail_msg("no '%s' in:\n%s", part, text);
    }
}

static void test_all_is_well(void **state)
{
    (void)state;
    look("");
    assert_string_equal(print(false), HEALTHY);
    assert_string_equal(
        print_all(), HEALTHY
        "\n"
        "node1\n"
        "  nb          active, 1.2 MB, 3 sessions, clients ptcp:6641:10.77.0.100, "
        "replicas ptcp:6643:10.77.0.1\n"
        "  sb          active, 1.2 MB, 3 sessions, clients ptcp:6642:10.77.0.100, "
        "replicas ptcp:6644:10.77.0.1\n"
        "node2\n"
        "  nb          backup of tcp:10.77.0.1:6643, replicating, 2.0 kB behind, 1.2 MB, "
        "3 sessions\n"
        "  sb          backup of tcp:10.77.0.1:6644, replicating, 2.0 kB behind, 1.2 MB, "
        "3 sessions\n"
        "node3\n"
        "  nb          backup of tcp:10.77.0.1:6643, replicating, 2.0 kB behind, 1.2 MB, "
        "3 sessions\n"
        "  sb          backup of tcp:10.77.0.1:6644, replicating, 2.0 kB behind, 1.2 MB, "
        "3 sessions\n");
}

#define HOLDER_STAYS "leaves the role to node1, which Pacemaker cannot demote"

/* node1 has a daemon that reports no rows. */
static void look_at_rows(const char *changes)
{
    look(changes);
    overview->node[1].decision = overview->node[2].decision =
        (struct ovnha_overview_decision){
            .verdict = {"promotable", "is in sync"},
            .service = {"not-active", "is not active"},
            .score = {"replica", "is in sync"},
            .score_value = "50",
            .publication = {"not-due", "the score is unchanged"},
            .response = {"as-ordered", "runs as Pacemaker ordered"},
            .operation = "monitor"};
    overview->node[2].decision.response.name[0] = '\0';
}

static void test_only_all_shows_the_rows_of_healthy_nodes(void **state)
{
    (void)state;
    look_at_rows("");
    assert_string_equal(print(false), HEALTHY);
    assert_has(print_all(), "replicas ptcp:6644:10.77.0.1\nnode2\n");
    assert_has(printed, "3 sessions\n"
                        "  verdict     is in sync [promotable]\n"
                        "  service     is not active [not-active]\n"
                        "  score       50: is in sync [replica]\n"
                        "  publication the score is unchanged [not-due]\n"
                        "  response    monitor: runs as Pacemaker ordered [as-ordered]\n"
                        "node3\n");
    assert_null(strstr(strstr(printed, "\nnode3\n"), "response"));
}

static void test_a_lowered_score_has_its_reason(void **state)
{
    struct ovnha_overview_decision *decision = &overview->node[1].decision;

    (void)state;
    look_at_rows("node2 no-score; node3 not-ready");
    decision->score = (struct ovnha_overview_row){"holder-stays", HOLDER_STAYS};
    COPY(decision->score_value, "-INFINITY");
    overview->node[2].decision.score = (struct ovnha_overview_row){"not-ready", "is not ready"};
    COPY(overview->node[2].decision.score_value, "10");
    assert_has(print(false),
               "paused  10\n\n"
               "score        -INFINITY on node2: " HOLDER_STAYS " [holder-stays]\n"
               "score        10 on node3: is not ready [not-ready]\n\n");

    json_t *json = ovnha_overview_to_json(overview, findings);
    const char *row, *reason, *value;

    assert_int_equal(json_unpack(json, "{s:[{s:{s:{s:n}}},{s:{s:{s:s,s:s,s:s}}}]}", "nodes",
                                 "decision", "score", "row", "decision", "score", "row",
                                 &row, "reason", &reason, "value", &value),
                     0);
    assert_string_equal(row, "holder-stays");
    assert_string_equal(reason, HOLDER_STAYS);
    assert_string_equal(value, "-INFINITY");
    json_decref(json);
}

static void test_a_refusal_names_its_condition_and_cause(void **state)
{
    struct ovnha_overview_node *node;

    (void)state;
    look_at_rows("node2 no-score");
    node = &overview->node[1];
    node->decision.verdict = (struct ovnha_overview_row){"replication", "may lack writes"};
    node->decision.score = (struct ovnha_overview_row){"not-promotable", "may lack writes"};
    COPY(node->decision.condition, "not-withdrawn");
    COPY(node->standing, "behind");
    COPY(node->standing_cause, "late");
    assert_has(print(false), "on node2: may lack writes [not-promotable: not-withdrawn]\n");
    assert_has(print_all(), "  standing    behind [late]\n"
                            "  verdict     may lack writes [replication: not-withdrawn]\n");
    assert_has(printed, "  publication the score is unchanged [not-due]\n");
}

static void test_a_score_that_Pacemaker_lacks_has_its_publication(void **state)
{
    (void)state;
    look_at_rows("node2 no-score");
    overview->node[1].decision.publication = (struct ovnha_overview_row){"due", "is being sent"};
    assert_has(print(false), "\nscore        50 on node2: is in sync [replica]\n"
                             "publication  Pacemaker has -INFINITY: is being sent [due]\n");
    look("node2 no-score");
    assert_null(strstr(print_all(), "\nscore "));
}

static void test_a_bad_night(void **state)
{
    (void)state;
    look("in-sync node2; node1 unclean; node2 promoted; node2/nb backup; node2/sb hung; "
         "node3 silent; vip nowhere; node2 failed");
    overview->changed_to[0] = '\0';
    assert_string_equal(
        print(false),
        "CRITICAL: ovndb is promoted on node2, but not all of its databases accept "
        "writes; 6 problems\n"
        "\n"
        "NODE   ROLE        SYNC         LAG     NORTHD  SCORE  NOTES\n"
        "node1  unclean     out of sync  -       -       -\n"
        "node2  Promoted    in sync      4.1 kB  paused  50     failed\n"
        "node3  Unpromoted  out of sync  -       paused  50     "
        "ovnha daemon not responding\n"
        "\n"
        "CRITICAL     the virtual IP 10.77.0.100 is not running on any node: clients "
        "are not served\n"
        "next step    wait up to 120 s for fencing (pcs stonith history); if it does not "
        "come, power node1 off, verify that it is off, and run: pcs stonith confirm node1\n"
        PLACE("vip-down")
        "\n"
        "CRITICAL     node2 is promoted in Pacemaker, but its nb server is in backup "
        "mode\n"
        "impact       ovn-northd is paused on the active node node2: Northbound changes "
        "are not applied\n"
        "next step    the next monitor recovers the instance; to find the cause: ovnha "
        "timeline\n"
        PLACE("not-active")
        "\n"
        "CRITICAL     the sb server on node2 is hung\n"
        "next step    wait up to 120 s for fencing (pcs stonith history); if it does not come, "
        "power node1 off, verify that it is off, and run: pcs stonith confirm node1\n"
        PLACE("server-silent")
        "\n"
        "WARNING      node1 is unreachable and is being fenced\n"
        "impact       only node2 is in sync: no failover is possible\n"
        "next step    wait up to 120 s for fencing (pcs stonith history); if it does not come, "
        "power node1 off, verify that it is off, and run: pcs stonith confirm node1\n"
        PLACE("unclean")
        "\n"
        "WARNING      ovndb has failed 2 times on node2\n"
        "next step    fix the cause, then: pcs resource cleanup ovndb\n"
        "with crmsh   crm resource cleanup ovndb\n"
        PLACE("failcount")
        "\n"
        "WARNING      the ovnha daemon on node3 is not responding\n"
        "next step    the ovnha daemon pauses while Corosync detects a lost node; if "
        "this lasts a minute, check the load and disk of node3: vmstat 1\n"
        PLACE("silent-helper")
        "\n"
        "quorum       yes, DC node1\n"
        "generation   6a0d2ab2, number 1, started by node1\n"
        "in sync      node2\n"
        "vip          10.77.0.100 is stopped (vip)\n"
        "this node    is active and is in sync with generation 6a0d2ab2\n"
        "not shown    3 related findings: ovnha status --all\n");
    assert_has(print_all(), "  sb          not responding, 1.2 MB, 3 sessions\n");
}

static void test_what_Pacemaker_alone_knows(void **state)
{
    (void)state;
    look("no-helper; as-member");
    overview->changed_to[0] = '\0';
    COPY(overview->helper_trouble, "only root can query the ovnha daemon");
    ovnha_overview_judge(overview, findings);
    assert_string_equal(
        print_all(),
        "OK: ovndb is active on node1, 2 of 2 replicas in sync\n"
        "\n"
        "NODE   ROLE        SYNC     LAG  NORTHD  SCORE\n"
        "node1  Promoted    in sync  -    -       100\n"
        "node2  Unpromoted  in sync  -    -       50\n"
        "node3  Unpromoted  in sync  -    -       50\n"
        "\n"
        "note         only Pacemaker's view is shown: only root can query the ovnha "
        "daemon\n"
        PLACE("not-asked")
        "\n"
        "quorum       yes, DC node1\n"
        "generation   6a0d2ab2, number 1, started by node1\n"
        "in sync      node1 node2 node3\n"
        "vip          10.77.0.100 on node1 (vip)\n");
}

static void test_one_that_is_joining(void **state)
{
    (void)state;
    look("in-sync node1 node2; node3 joining");
    const char *text = print(false);

    assert_has(text, "\nnode3  joining     out of sync  -       -       -\n");
    assert_has(text, "WARNING      node3 is a Corosync member, but its Pacemaker is stopped");
    assert_has(text, ": pcs cluster start node3\n");
}

static void test_verdicts(void **state)
{
    static const char *const cases[][2] = {
        {"in-sync node1 node2; node3 offline",
         "WARNING: ovndb is active on node1, 1 of 2 replicas in sync; 1 problem\n"},
        {"node3 lost", /* not yet removed from the in-sync set */
         "WARNING: ovndb is active on node1, 1 of 2 replicas in sync; 1 problem\n"},
        {"in-sync node1 node2; node3 excluded",
         "OK: ovndb is active on node1, 1 of 1 replica in sync\n"},
        {"in-sync node1 node2; node3 stopped; wanted 2",
         "OK: ovndb is active on node1, 1 of 1 replica in sync\n"},
        {"in-sync node1; node2 excluded; node3 excluded",
         "WARNING: ovndb is active on node1, no replicas; 1 problem\n"},
        {"unguarded", "OK: ovndb is active on node1, 2 of 2 replicas running\n"},
        {"no-cluster",
         "UNKNOWN: ovndb is active on node1, 2 of 2 replicas in sync; 1 problem\n"},
        {"node1 lost", "CRITICAL: ovndb has no active node; 1 problem\n"},
        {"node1 offline; node2 offline; no-quorum",
         "CRITICAL: ovndb has no reachable active node; 1 problem\n"},
        {"node2 promoted", "CRITICAL: ovndb is promoted on 2 nodes; 1 problem\n"},
        {"node1/sb busy",
         "WARNING: ovndb is active on node1, 2 of 2 replicas in sync; 1 problem\n"},
        {"node1/sb unwritable", "CRITICAL: ovndb is promoted on node1, but not all of "
                                "its databases accept writes; 1 problem\n"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        look(cases[i][0]);
        if (strncmp(print(false), cases[i][1], strlen(cases[i][1])) != 0) {
            fail_msg("%s:\n%s", cases[i][0], printed);
        }
    }
}

#define LOST_HOST "in-sync node1; node1 offline; awaits node1"

static void test_a_lost_host_is_reported_once(void **state)
{
    (void)state;
    look(LOST_HOST);
    COPY(overview->self, "node2");
    ovnha_overview_judge(overview, findings);
    assert_int_equal(findings->n, 5);
    assert_has(print(false),
               "paused  50\n"
               "\n"
               "CRITICAL     no node is promoted: node2 is waiting for node1\n"
               "next step    pcs cluster start node1; if a host is unreachable, first "
               "boot it or repair its network; if "
               "the node is lost permanently: ovnha accept-loss\n"
               PLACE("nobody-promoted")
               "\n"
               "quorum  ");
    assert_has(printed, "not shown    4 related findings: ovnha status --all\n");
}

static void test_all_shows_every_finding(void **state)
{
    (void)state;
    look(LOST_HOST);
    print_all();
    for (size_t i = 0; i < findings->n; i++) {
        assert_has(printed, findings->finding[i].text);
        assert_has(printed, ovnha_remedy_render(&findings->finding[i].remedy).advice);

        char place[sizeof PLACE("") + 64];

        snprintf(place, sizeof place, PLACE("%s"), findings->finding[i].code);
        assert_has(printed, place);
    }
    assert_null(strstr(printed, "not shown"));
}

#define MAINTENANCE                                                                      \
    "maintenance-mode; node1 unmanaged; node2 unmanaged; node3 unmanaged; "

/* The cause, and the command. */
static void test_situations_name_cause_and_command(void **state)
{
    static const char *const cases[][3] = {
        {"node2 promoted; node2 serves", "CRITICAL     split brain: 2 nodes are promoted",
         "clients must not use: pcs cluster stop --force;"},
        {"node1 unpromoted; node1 follows; reason detected a split brain (the nodes' "
         "databases have conflicting histories): run 'ovnha accept-loss'",
         "CRITICAL     no node is promoted: node1 detected a split brain",
         "choose the data to keep: ovnha accept-loss\n" PLACE("nobody-promoted")},
        {"node2/nb damaged",
         "WARNING      /var/lib/ovn/ovnnb_db.db on node2 is damaged at offset 4096",
         "ovnha verify\n" PLACE("file-damaged")},
        {"in-sync node1; node1 unpromoted; node1 follows; node1/nb damaged",
         "CRITICAL     /var/lib/ovn/ovnnb_db.db on node1 is damaged at offset 4096 (bad "
         "checksum); clients are not served\nimpact       no node is promoted\n",
         "if there is none: ovnha accept-loss\n" PLACE("file-damaged")},
        {"node1 certificate 2026-11-21 16:53:20Z; node3 certificate 2026-11-21 16:53:20Z",
         "WARNING      a TLS certificate on node1 expired at 2026-11-21 16:53:20Z: new "
         "connections to that node fail\nalso on      node3\n",
         "run on node1: ovnha doctor; see \"Expired certificate\""},
        {"node1 certificate 2026-11-21 16:53:21Z",
         "a TLS certificate on node1 is valid only until 2026-11-21 16:53:21Z",
         "run on node1: ovnha doctor; see \"Expired certificate\""},
        {"members 3; in-sync node1 node2; node3 offline",
         "WARNING      node3 is offline\nimpact       no failover is possible if node1 "
         "fails: only 1 of 3 database nodes would remain",
         "lost permanently: pcs cluster node remove node3 --skip-offline --force\n"},
        {"members 2; in-sync node1 node2; node3 offline; votes-left 1",
         "WARNING      node3 is offline\nimpact       no failover is possible if node1 "
         "fails: quorum needs 2 votes, and only 1 would remain",
         "node3"},
        {MAINTENANCE "node1 offline", "CRITICAL     the cluster is in maintenance mode",
         "see \"Manual promotion during maintenance\" in doc/troubleshooting.md; "
         "otherwise let Pacemaker restore the service: pcs property set"},
        {MAINTENANCE "node1 follows",
         "CRITICAL     node1 is promoted in Pacemaker, but its nb server is in backup "
         "mode\nalso on      node1 (sb)\n",
         "crm_resource --resource ovndb --force-promote --force\n" PLACE("not-active")},
        {MAINTENANCE "node1 follows; node2 serves",
         "impact       node2 is not promoted in Pacemaker, but its nb server is in "
         "active mode\nnext step    after a manual promotion",
         "crm_resource --refresh --resource ovndb-clone;"},
        {MAINTENANCE "vip node2", "but node1 is promoted: clients are not served\n",
         "on node2: crm_resource --resource vip --force-stop; then on node1: "
         "crm_resource --resource vip --force-start;"},
        {"node1 offline; node2 promoting", "node1 is offline; clients are not served\n",
         "the pending action (crm_mon -1)\nafterwards   pcs"},
        {"members 4; in-sync node1 node2; node3 offline", "only 1 of 4 database nodes",
         "next step    node4 has left the cluster; it counts while"},
        {"in-sync node1; node1 standby; awaits node1", "CRITICAL     node1 is in standby",
         "to return the node to service: ovnha unstandby node1\n" PLACE("standby") "\n"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        look(cases[i][0]);
        assert_has(print(false), cases[i][1]);
        assert_has(printed, cases[i][2]);
    }
}

static const char *print_again(void)
{
    ovnha_overview_judge(overview, findings);
    return print(false);
}

static void test_an_unfenced_node_may_be_active(void **state)
{
    (void)state;
    look("no-fencing; members 2; in-sync node1; node2 offline");
    assert_null(strstr(print(false), "not fenced")); /* alone, it has no quorum */
    overview->n_nodes = overview->cluster.n_nodes = 2;
    assert_has(print_again(), "WARNING      node2 was not fenced and may still be");
    assert_has(printed, "next step    run on node2: ovnha status;");
    assert_string_equal(findings->finding[0].code, "not-fenced");
    change(overview, "members 1"); /* a clean stop */
    assert_null(strstr(print_again(), "not fenced"));
}

static void test_a_crash_that_revealed_damage(void **state)
{
    struct ovnha_cli_failure failure = {"ovndb", "node2", "monitor",
                                        "nb has died (stale pidfile)",
                                        "Sat Nov 21 16:48:33 2026", .in_bundle = false};
    struct ovnha_overview_damage *damage = &overview->node[1].db[0].damage;

    (void)state;
    look("node2/nb damaged");
    damage->repaired = true;
    COPY(damage->preserved, "/q/ovnnb_db.20261121T164835Z.db");
    overview->cluster.failure = &failure;
    overview->cluster.n_failures = 1;
    assert_has(print_again(), "; 1 problem\n");
    assert_has(printed, "repaired by a resync from the active node\nrelated      monitor");
    assert_has(printed, "writes that reached no replica may exist only in /q/");
    assert_has(printed, "ovnha salvage --done /q/ovnnb_db.20261121T164835Z.db; crm_resource");
    failure.when = "2026-11-21 16:48:46Z"; /* after the damage was found */
    assert_has(print_again(), "; 2 problems\n");
    assert_has(printed, "has been repaired\n");
}

static void test_a_failing_repair_is_not_called_automatic(void **state)
{
    (void)state;
    look("node2/nb damaged");
    assert_has(print(false), "the repair is automatic");
    COPY(overview->node[1].db[0].damage.repair_error, "the disk is full");
    assert_has(print_again(), "the repair has failed: the disk is full");
    assert_null(strstr(printed, "automatic"));
}

static void test_a_replaced_file_is_not_called_damaged(void **state)
{
    (void)state;
    look("node2/nb damaged");
    overview->node[1].db[0].damage.replaced = true;
    assert_has(print_again(), "on node2 was replaced while its server was running\n");
    overview->node[1].db[0].damage.repaired = true;
    assert_has(print_again(), "was running and has been repaired\n");
    assert_null(strstr(printed, "offset"));
    assert_null(strstr(printed, "check the disk"));
}

static void test_a_node_without_its_volume_is_not_in_sync(void **state)
{
    (void)state;
    look("");
    overview->node[1].unverified = true;
    assert_has(print(false), "  unverified  ");
    assert_has(printed, "1 of 2 replicas in sync");
}

static void test_no_reinit_right_after_a_promotion(void **state)
{
    (void)state;
    look("in-sync node1 node2");
    assert_has(print(false), "ovnha reinit node3");
    overview->node[2].awaits_resync_since = overview->cluster.now / 1000 - 5;
    assert_has(print_again(), "wait up to 115 s for the resync; if it does not come");
    overview->node[2].awaits_resync_since -= 115;
    assert_has(print_again(), "next step    the resync is overdue; fix");
}

static void assert_colour_changes_no_word(void)
{
    char *coloured = strdup(print(true));
    size_t n = 0;

    for (const char *c = coloured; *c; c++) {
        if (*c == '\033') {
            c += strcspn(c, "m");
        } else {
            coloured[n++] = *c;
        }
    }
    coloured[n] = '\0';
    assert_string_equal(coloured, print(false));
    assert_null(strchr(printed, '\033'));
    free(coloured);
}

/* From 1 to 32 nodes; the last name is as long as a name can be. */
static void test_columns_are_aligned(void **state)
{
    static const char *const titles[] = {"ROLE", "SYNC", "LAG", "NORTHD", "SCORE"};

    (void)state;
    look("");
    overview->n_nodes = 0;
    for (size_t n = 1; n <= OVNHA_NODES_MAX; n++) {
        char name[OVNHA_NODE_SIZE];

        snprintf(name, sizeof name, "n%0*zu", n == OVNHA_NODES_MAX ? 254 : (int)n, n);
        say_node(overview, name, n == 1);
        overview->node[n - 1].in_sync = n % 3;
        overview->node[n - 1].db[0].lag_ms = (int64_t)n * 500;
        ovnha_overview_judge(overview, findings);
        assert_colour_changes_no_word();
        assert_null(strstr(printed, " \n"));

        const char *header = strstr(printed, "\nNODE ") + 1, *row = header;

        for (size_t i = 0; i < n; i++) {
            row = strchr(row, '\n') + 1;
            assert_memory_equal(row, overview->node[i].name,
                                strlen(overview->node[i].name));
            for (size_t t = 0; t < sizeof titles / sizeof titles[0]; t++) {
                const char *cell = row + (strstr(header, titles[t]) - header);

                assert_true(cell[-2] == ' ' && cell[-1] == ' ' && cell[0] != ' ');
            }
        }
    }
}

/* Nothing else changes, and every colour ends on its line. */
static void test_colour_changes_no_word(void **state)
{
    (void)state;
    look("in-sync node1 node2; node3 offline; vip nowhere");
    const char *coloured = print(true);

    assert_non_null(strstr(coloured, "\n\033[31mCRITICAL\033[0m     the virtual IP"));
    assert_non_null(strstr(coloured, "\nnode3  \033[31moffline\033[0m     \033[33mout"));
    assert_colour_changes_no_word();
}

/*
 * JSON.
 */

static void test_what_is_not_known_is_null(void **state)
{
    json_t *json, *node;

    (void)state;
    look("no-cluster; no-helper");
    overview->cluster.record_known = false;
    overview->node[1].in_cluster = false;
    json = ovnha_overview_to_json(overview, findings);
    assert_int_equal(json_integer_value(json_object_get(json, "code")), 3);
    assert_string_equal(
        json_string_value(json_object_get(
            json_array_get(json_object_get(json, "findings"), 0), "manual")),
        OVNHA_DOC_DIR "/doc/troubleshooting.md#no-cluster");
    assert_true(json_is_null(json_object_get(json, "cluster")));
    assert_true(json_is_null(json_object_get(json, "record")));
    node = json_array_get(json_object_get(json, "nodes"), 1);
    assert_true(json_is_null(json_object_get(node, "online")));
    assert_true(json_is_null(json_object_get(node, "in_sync")));
    assert_true(json_is_null(json_object_get(node, "version")));
    json_decref(json);
}

/*
 * Metrics.
 */

static bool has_sample(const char *text, const char *sample)
{
    const char *found = strstr(text, sample);

    return found && (found == text || found[-1] == '\n');
}

static void assert_sample(const char *sample)
{
    if (!has_sample(printed, sample)) {
        fail_msg("no '%s' in:\n%s", sample, printed);
    }
}

static void test_metrics(void **state)
{
    (void)state;
    look("in-sync node1 node2; node3 offline");
    print_metrics();
    assert_sample("ovnha_status{resource=\"ovndb\"} 1\n");
    assert_sample("ovnha_in_sync_nodes{resource=\"ovndb\"} 2\n");
    assert_sample("ovnha_last_promotion_timestamp_seconds{resource=\"ovndb\"} "
                  "1795279714\n");
    assert_sample("ovnha_findings{resource=\"ovndb\",severity=\"WARNING\"} 1\n");
    assert_sample("ovnha_node_promoted{resource=\"ovndb\",node=\"node1\"} 1\n");
    assert_sample("ovnha_node_promoted{resource=\"ovndb\",node=\"node2\"} 0\n");
    assert_sample("ovnha_node_in_sync{resource=\"ovndb\",node=\"node3\"} 0\n");
    assert_sample("ovnha_node_info{resource=\"ovndb\",node=\"node2\",version=\"0.1.0\"} "
                  "1\n");
    assert_sample("ovnha_database_file_bytes{resource=\"ovndb\",node=\"node1\",database="
                  "\"nb\"} 1234567\n");
    assert_sample("ovnha_database_lag_seconds{resource=\"ovndb\",node=\"node2\",database="
                  "\"sb\"} 0\n");
    assert_sample("ovnha_database_compactions_total{resource=\"ovndb\",node=\"node2\","
                  "database=\"sb\"} 1\n");
    assert_string_equal(printed + strlen(printed) - 6, "# EOF\n");
}

static void test_the_newest_backup_counts(void **state)
{
    (void)state;
    look("");
    assert_false(has_sample(print_metrics(), "ovnha_last_backup_timestamp_seconds{"));
    look("node1 backup 1795279000; node2 backup 1795279714; node3 backup -1");
    print_metrics();
    assert_sample("ovnha_last_backup_timestamp_seconds{resource=\"ovndb\"} 1795279714\n");
    assert_has(print(false), "last backup  2026-11-21 16:48:34 on node2\n");
}

static void test_maintenance_is_no_failure(void **state)
{
    static const struct {
        const char *changes;
        int can_fail_over, n_planned, n_failed;
    } cases[] = {
        {"members 3", 1, 0, 0},
        {"members 2; in-sync node1 node2; node3 standby", 1, 1, 0},
        {"members 2; in-sync node1 node2; node3 offline", 1, 1, 0}, /* a clean stop */
        {"members 2; in-sync node1 node2; node3 offline; votes-left 1", 0, 1, 0},
        {"members 2; in-sync node1 node2; node3 offline; votes-left 2", 1, 1, 0},
        {"members 3; votes-left 0; ignored-quorum", 1, 0, 0},
        {"members 3; in-sync node1 node2; node3 offline", 0, 0, 1},
        {"members 3; in-sync node1 node2", 1, 0, 1},
        {"members 2; in-sync node1; node3 standby", 0, 1, 1},
        {"members 1; in-sync node1; node2 standby; node3 standby", 0, 2, 0},
        {"members 2; in-sync node1 node2; node3 excluded", 1, 0, 0},
        {"members 2; in-sync node1 node2; node3 stopped; wanted 2", 1, 0, 0},
        {"members 2; in-sync node1 node2; node3 given-up", 1, 0, 1},
        {"maintenance-mode", 0, 3, 0},
        {"members 3; maintenance-mode; node3 lost", 0, 2, 1},
        {"node2 banned; node3 banned", 0, 0, 0},
        {"unguarded; node2 offline; node3 stopped", 0, 0, 2},
    };
    char sample[256];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *const names[] = {"failover_possible", "maintenance_nodes",
                                     "failed_nodes"};
        const int values[] = {cases[i].can_fail_over, cases[i].n_planned,
                              cases[i].n_failed};

        look(cases[i].changes);
        print_metrics();
        for (size_t k = 0; k < 3; k++) {
            snprintf(sample, sizeof sample, "ovnha_%s{resource=\"ovndb\"} %d\n", names[k],
                     values[k]);
            if (!has_sample(printed, sample)) {
                fail_msg("%s: no %s", cases[i].changes, sample);
            }
        }
    }
}

/* Not as zero. */
static void test_what_is_not_known_has_no_sample(void **state)
{
    (void)state;
    look("node3 offline; node1/nb hung");
    print_metrics();
    assert_null(strstr(printed, "nan\n"));
    assert_null(strstr(printed, "-1\n"));
    assert_false(
        has_sample(printed, "ovnha_database_up{resource=\"ovndb\",node=\"node3"));
    assert_false(has_sample(printed, "ovnha_database_lag_bytes{resource=\"ovndb\",node="
                                     "\"node1"));
    assert_false(has_sample(printed, "ovnha_database_active{resource=\"ovndb\",node="
                                     "\"node1\",database=\"nb"));
    assert_sample("ovnha_database_up{resource=\"ovndb\",node=\"node1\",database=\"nb\"} "
                  "0\n");
    look("no-cluster");
    print_metrics();
    assert_false(has_sample(printed, "ovnha_quorate{"));
    assert_sample("ovnha_pacemaker_up{resource=\"ovndb\"} 0\n");
}

static void test_labels_are_escaped(void **state)
{
    (void)state;
    look("");
    COPY(overview->resource, "a\"b\\c");
    print_metrics();
    assert_sample("ovnha_status{resource=\"a\\\"b\\\\c\"} 0\n");
}

/*
 * What is written about metrics: all names there are, and no other.
 */

static char *read_text(const char *name)
{
    const char *srcdir = getenv("OVNHA_SRCDIR");
    char path[4096], *text = calloc(1, 65536);

    snprintf(path, sizeof path, "%s/doc/%s", srcdir ? srcdir : ".", name);
    FILE *file = fopen(path, "r");

    assert_non_null(file);
    assert_true(fread(text, 1, 65535, file) > 0);
    fclose(file);
    return text;
}

#define KEYS_MAX 256

struct keys {
    size_t n;
    char *key[KEYS_MAX];
};

static bool has(const struct keys *keys, const char *key)
{
    for (size_t i = 0; i < keys->n; i++) {
        if (strcmp(keys->key[i], key) == 0) {
            return true;
        }
    }
    return false;
}

static void add(struct keys *keys, const char *key)
{
    if (!has(keys, key)) {
        assert_true(keys->n < KEYS_MAX);
        keys->key[keys->n++] = strdup(key);
    }
}

static void clear(struct keys *keys)
{
    for (size_t i = 0; i < keys->n; i++) {
        free(keys->key[i]);
    }
}

/* Words that begin as our metrics do. */
static void collect_names(struct keys *keys, const char *text)
{
    for (const char *at = strstr(text, "ovnha_"); at; at = strstr(at + 1, "ovnha_")) {
        char name[128];

        if (at == text || strchr(" (`\"\n", at[-1])) {
            snprintf(name, sizeof name, "%.*s",
                     (int)strspn(at, "abcdefghijklmnopqrstuvwxyz_"), at);
            add(keys, name);
        }
    }
}

static void collect_samples(struct keys *keys, const char *text)
{
    for (const char *line = text; line && *line; line = strchr(line, '\n') + 1) {
        char name[128];

        if (sscanf(line, "%127[a-z_]{", name) == 1) {
            add(keys, name);
        }
    }
}

static void assert_all_in(const struct keys *names, const struct keys *there,
                          const char *what)
{
    for (size_t i = 0; i < names->n; i++) {
        if (!has(there, names->key[i])) {
            fail_msg("%s: %s", what, names->key[i]);
        }
    }
}

static void test_recovery_agrees_with_the_verdict(void **state)
{
    (void)state;
    look("in-sync node1");
    overview->changed_northd_ms = 400;
    overview->changed_in_sync_ms = 1000;
    assert_has(print(false), "0 of 2 replicas in sync");
    assert_has(print(false), "\nrecovery     ovn-northd caught up after 0.4 s\n");
}

static void test_what_is_written_about_metrics(void **state)
{
    struct keys there = {0}, described = {0}, queried = {0};
    char *document = read_text("monitoring.md"),
         *board = read_text("metrics-dashboard.json");
    json_t *json = json_loads(board, 0, NULL);

    (void)state;
    look("synchronous; node1 backup 1");
    seen(&overview->node[0])->votes = (struct ovnha_votes){2, 2, 1, true};
    ovnha_findings_add(findings, OVNHA_FINE, OVNHA_FINDING_UNCHECKED, "", "a note");
    overview->changed_duration_ms = 557;
    overview->changed_northd_ms = 14800;
    overview->changed_in_sync_ms = 28600;
    assert_has(print_all(), "(duration 0.6 s)\nrecovery     a replica in sync after "
                            "28.6 s, ovn-northd caught up after 14.8 s\n");
    collect_samples(&there, print_metrics());
    assert_true(there.n > 25);
    collect_names(&described, document);
    collect_names(&queried, board);
    assert_all_in(&described, &there, "doc/monitoring.md has what is not there");
    assert_true(queried.n > 10);
    assert_all_in(&queried, &there, "the dashboard asks for what is not there");
    assert_non_null(json_object_get(json, "panels"));
    json_decref(json);
    clear(&there);
    clear(&described);
    clear(&queried);
    free(document);
    free(board);
}

/* In the order that OpenMetrics wants: a family's samples after its type, together. */
static void test_families_are_whole(void **state)
{
    struct keys families = {0};
    char family[128] = "", name[128];

    (void)state;
    look("node3 offline");
    for (const char *line = print_metrics(); *line; line = strchr(line, '\n') + 1) {
        if (sscanf(line, "# TYPE %127s", name) == 1) {
            assert_false(has(&families, name));
            add(&families, name);
            snprintf(family, sizeof family, "%s", name);
        } else if (sscanf(line, "# HELP %127s", name) == 1) {
            assert_string_equal(name, family);
        } else if (strncmp(line, "# EOF\n", 6) != 0) {
            assert_int_equal(strncmp(line, family, strlen(family)), 0);
        }
    }
    clear(&families);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_all_is_well),
        TEST(test_only_all_shows_the_rows_of_healthy_nodes),
        TEST(test_a_lowered_score_has_its_reason),
        TEST(test_a_refusal_names_its_condition_and_cause),
        TEST(test_a_score_that_Pacemaker_lacks_has_its_publication),
        TEST(test_a_bad_night),
        TEST(test_what_Pacemaker_alone_knows),
        TEST(test_one_that_is_joining),
        TEST(test_verdicts),
        TEST(test_a_lost_host_is_reported_once),
        TEST(test_all_shows_every_finding),
        TEST(test_situations_name_cause_and_command),
        TEST(test_an_unfenced_node_may_be_active),
        TEST(test_a_crash_that_revealed_damage),
        TEST(test_no_reinit_right_after_a_promotion),
        TEST(test_a_failing_repair_is_not_called_automatic),
        TEST(test_a_replaced_file_is_not_called_damaged),
        TEST(test_a_node_without_its_volume_is_not_in_sync),
        TEST(test_columns_are_aligned),
        TEST(test_colour_changes_no_word),
        TEST(test_what_is_not_known_is_null),
        TEST(test_metrics),
        TEST(test_the_newest_backup_counts),
        TEST(test_maintenance_is_no_failure),
        TEST(test_what_is_not_known_has_no_sample),
        TEST(test_labels_are_escaped),
        TEST(test_recovery_agrees_with_the_verdict),
        TEST(test_what_is_written_about_metrics),
        TEST(test_families_are_whole),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

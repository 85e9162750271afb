/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/overview_text.h"

/* What is changed of three nodes on which all is well; what is found then, worst first;
 * and the exit code. */
static const struct {
    const char *title, *changes, *found;
    int code;
} cases[] = {
    {"all is well", "", "", 0},
    {"of two, one is in sync", "in-sync node1 node2", "WARNING not-in-sync node3\n", 1},
    {"only one is in sync", "in-sync node1",
     "WARNING one-in-sync\nWARNING not-in-sync node2\nWARNING not-in-sync node3\n", 1},
    {"... and the others are off", "in-sync node1; node2 offline; node3 offline",
     "WARNING one-in-sync\nWARNING offline node2\nWARNING offline node3\n", 1},
    {"a member is off, and the next loss would be one too many",
     "members 3; in-sync node1 node2; node3 offline",
     "WARNING no-successor\nWARNING offline node3\n", 1},
    {"all three are there", "members 3", "", 0},
    {"one of two is in sync, and barred", "in-sync node1 node2; node2 banned",
     "WARNING no-successor\nWARNING not-in-sync node3\nOK banned node2\n", 1},
    {"the only other one in sync is no node of the cluster any more",
     "in-sync node1; removed node4",
     "WARNING no-successor\nWARNING not-in-sync node2\nWARNING not-in-sync node3\n", 1},
    {"the last choice can take over", "node2 not-ready; node3 not-ready",
     "WARNING not-ready node2\nWARNING not-ready node3\n", 1},
    {"no replica could serve", "node2 unfit; node3 unfit",
     "WARNING no-successor\nWARNING not-ready node2\nWARNING not-ready node3\n", 1},
    {"sb_cfg stays behind", "node1 changes-wait", "WARNING northd-stalled node1\n", 1},
    {"ovn-northd cannot commit", "node1 commits-fail", "CRITICAL northd-stalled node1\n",
     2},
    {"both others are in standby", "node2 standby; node3 standby",
     "WARNING no-successor\nWARNING standby node2\nWARNING standby node3\n", 1},
    {"one of them is", "node2 standby", "WARNING standby node2\n", 1},
    {"a replica loses power", "in-sync node1 node2; node3 offline",
     "WARNING offline node3\n", 1},
    {"... and is to be fenced", "in-sync node1 node2; node3 unclean",
     "WARNING unclean node3\n", 1},
    {"... which takes a moment", "in-sync node1 node2; node3 lost",
     "WARNING unclean node3\n", 1},
    {"the active is to be fenced", "in-sync node1 node2 node3; node1 lost",
     "CRITICAL unclean node1\n", 2},
    {"... and nobody fences it", "in-sync node1 node2 node3; node1 lost; no-device",
     "CRITICAL unclean node1\nOK no-fencing\n", 2},
    {"fencing is switched off", "no-fencing", "OK no-fencing\n", 0},
    {"quorum is lost", "node2 offline; node3 offline; no-quorum; node1 unpromoted",
     "CRITICAL no-quorum\nCRITICAL nobody-promoted\nWARNING not-backup node1\n"
     "WARNING not-backup node1\nWARNING offline node2\nWARNING offline node3\n",
     2},
    {"... which two nodes go on without",
     "node2 offline; ignored-quorum; in-sync node1 node3",
     "WARNING offline node2\nOK quorum-ignored\n", 1},
    {"no node is promoted, and one is awaited",
     "node1 offline; awaits node1; in-sync node1",
     "CRITICAL nobody-promoted\nWARNING one-in-sync\nWARNING offline node1\n"
     "WARNING not-in-sync node2\nWARNING not-in-sync node3\n",
     2},
    {"one is being promoted", "node1 offline; node2 promoting",
     "CRITICAL role-moves\nWARNING offline node1\n", 2},
    {"two are promoted", "node2 promoted",
     "CRITICAL several-promoted\nCRITICAL not-active node2\nCRITICAL not-active node2\n"
     "CRITICAL northd node2\n",
     2},
    {"the first start", "no-record; node1 unpromoted; node1/nb backup; node1/sb backup",
     "CRITICAL nobody-promoted\nWARNING no-generation\n", 2},
    {"the address is nowhere", "vip nowhere", "CRITICAL vip-down\n", 2},
    {"the address is elsewhere", "vip node3", "CRITICAL vip-elsewhere node3\n", 2},
    {"there is no address", "no-vip", "", 0},
    {"a server of the active is dead", "node1/nb absent",
     "CRITICAL server-absent node1\n", 2},
    {"a server of the active hangs", "node1/sb hung", "CRITICAL server-silent node1\n",
     2},
    {"a server of the active is busy", "node1/sb busy", "WARNING server-busy node1\n", 1},
    {"the active does not listen", "node1/sb closed", "CRITICAL not-listening node1\n",
     2},
    {"the active is read-only", "node1/nb backup", "CRITICAL not-active node1\n", 2},
    {"a server of a replica is dead", "node2/nb absent", "WARNING server-absent node2\n",
     1},
    {"a server of a replica hangs", "node2/nb hung", "WARNING server-silent node2\n", 1},
    {"a replica is writable", "node2/nb active", "WARNING not-backup node2\n", 1},
    {"a replica has no session", "node2/nb connecting", "WARNING not-replicating node2\n",
     1},
    {"a replica stands still", "node2/nb late", "WARNING lag node2\n", 1},
    {"a disk is full", "node2/nb full", "WARNING file node2\n", 1},
    {"northd is dead", "node1 northd absent", "CRITICAL northd node1\n", 2},
    {"another northd has the lock", "node1 northd standby", "WARNING other-northd node1\n",
     1},
    {"northd cannot ask for the lock", "node1 northd standby; node1/sb hung",
     "CRITICAL server-silent node1\n", 2},
    {"northd computes", "node1 northd unknown", "", 0},
    {"northd does not wait hot", "node2 northd absent", "", 0},
    {"something is set aside", "node3 aside", "WARNING set-aside node3\n", 1},
    {"a certificate ends", "node3 certificate 2026-12-01", "WARNING certificate node3\n",
     1},
    {"all are banned", "node1 banned; node2 banned; node3 banned",
     "WARNING all-banned\nOK banned node1\nOK banned node2\nOK banned node3\n", 1},
    {"... and nobody is promoted",
     "node1 banned; node2 banned; node3 banned; node1 unpromoted; node1/nb backup; "
     "node1/sb backup",
     "CRITICAL all-banned\nOK banned node1\nOK banned node2\nOK banned node3\n", 2},
    {"... for which two reasons there are",
     "in-sync node1; node1 banned; node1 offline; awaits node1",
     "CRITICAL all-banned\nCRITICAL nobody-promoted\nWARNING one-in-sync\n"
     "WARNING offline node1\nWARNING not-in-sync node2\nWARNING not-in-sync node3\n"
     "OK banned node1\n",
     2},
    {"one is banned", "node1 banned", "OK banned node1\n", 0},
    {"a node is in standby", "in-sync node1 node2; node3 standby",
     "WARNING standby node3\n", 1},
    {"a node is booting", "in-sync node1 node2; node3 joining", "WARNING joining node3\n",
     1},
    {"a node is in maintenance", "node3 maintenance", "WARNING maintenance node3\n", 1},
    {"the resource is unmanaged", "node3 unmanaged", "WARNING unmanaged node3\n", 1},
    {"the cluster is in maintenance",
     "maintenance-mode; node1 unmanaged; node2 unmanaged; node3 unmanaged",
     "WARNING maintenance-mode\n", 1},
    {"somebody has disabled it",
     "node1 stopped; node2 stopped; node3 stopped; target-role Stopped; vip nowhere",
     "CRITICAL target-role\nWARNING stopped node1\nWARNING stopped node2\nWARNING stopped node3\n",
     2},
    {"the active's disk is full", "node1/nb unwritable", "CRITICAL disk node1\n", 2},
    {"many files are open", "node1/nb files=799", "", 0},
    {"near the file limit", "node1/nb files=800", "WARNING open-files node1\n", 1},
    {"the active at its file limit", "node1/nb files=1000", "CRITICAL open-files node1\n",
     2},
    {"a replica at its file limit", "node2/sb files=1000", "WARNING open-files node2\n",
     1},
    {"a replica's disk is full", "node2/sb unwritable", "WARNING disk node2\n", 1},
    {"a stop has failed", "node3 blocked", "CRITICAL blocked node3\n", 2},
    {"a monitor has failed", "node3 failed; failure node3",
     "WARNING failcount node3\nWARNING failed-action node3\n", 1},
    {"no start is tried again", "in-sync node1 node2; node3 given-up; failure node3",
     "WARNING failcount node3\nWARNING failed-action node3\n", 1},
    {"it does not run where it should", "in-sync node1 node2; node3 stopped",
     "WARNING stopped node3\n", 1},
    {"... where it should not", "in-sync node1 node2; node3 excluded", "", 0},
    {"... and enough others do", "in-sync node1 node2; node3 stopped; wanted 2", "", 0},
    {"containers on all hosts", "bundle 3", "OK not-guarded\n", 0},
    {"... on all that are there", "bundle 3; node2 offline",
     "WARNING offline node2\nOK not-guarded\n", 1},
    {"a container is missing", "bundle 2; node2 stopped; node3 stopped",
     "WARNING stopped\nOK not-guarded\n", 1},
    {"a helper does not answer", "node2 silent", "WARNING silent-helper node2\n", 1},
    {"a helper is gone", "node2 without-helper", "WARNING no-helper node2\n", 1},
    {"an unsupported version", "node2 older", "CRITICAL unsupported-version node2\n", 2},
    {"there is no coordinator", "no-dc", "WARNING no-dc\n", 1},
    {"a member of haclient asks", "no-helper; as-member", "OK not-asked\n", 0},
    {"one that is no member of the resource asks", "no-helper; elsewhere",
     "OK not-asked\n", 0},
    {"it is in standby",
     "no-helper; in-sync node2 node3; node1 standby; node2 promoted; vip node2",
     "WARNING standby node1\nOK not-asked\n", 1},
    {"the helper here is dead", "no-helper", "WARNING not-asked node1\n", 1},
    {"the helper here is dead, and one in sync", "no-helper; as-member; in-sync node1",
     "WARNING one-in-sync\nWARNING not-in-sync node2\nWARNING not-in-sync node3\n"
     "OK not-asked\n",
     1},
    {"there are no helpers", "unguarded", "OK not-guarded\n", 0},
    {"Pacemaker does not answer", "no-cluster", "UNKNOWN no-cluster\n", 3},
    {"Pacemaker does not answer, and one in sync",
     "no-cluster; in-sync node1; node2 offline; node3 offline",
     "WARNING one-in-sync\nWARNING offline node2\nWARNING offline node3\n"
     "UNKNOWN no-cluster\n",
     1},
    {"nobody answers", "no-cluster; no-helper", "UNKNOWN no-cluster\nUNKNOWN not-asked\n",
     3},
};

static void found_in(const struct ovnha_overview *o,
                     struct ovnha_findings *findings, char *text, size_t size)
{
    size_t length = 0;

    ovnha_overview_judge(o, findings);
    text[0] = '\0';
    for (size_t i = 0; i < findings->n && length < size; i++) {
        const struct ovnha_finding *one = &findings->finding[i];

        length += (size_t)snprintf(text + length, size - length, "%s %s%s%s\n",
                                   ovnha_severities[one->severity].status, one->code,
                                   one->node[0] ? " " : "", one->node);
    }
}

static void test_cases(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);
    char text[2048];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        all_is_well(o);
        change(o, cases[i].changes);
        found_in(o, findings, text, sizeof text);
        if (strcmp(text, cases[i].found) != 0 ||
            ovnha_severities[findings->worst].code != cases[i].code) {
            fail_msg("%s: it finds, for %d instead of %d:\n%s", cases[i].title,
                     ovnha_severities[findings->worst].code, cases[i].code, text);
        }
    }
    free(findings);
    free(o);
}

/* Whoever is called at night reads this. */
static void test_every_finding_reads_well(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        all_is_well(o);
        change(o, cases[i].changes);
        ovnha_overview_judge(o, findings);
        for (size_t f = 0; f < findings->n; f++) {
            const char *text = findings->finding[f].text;

            assert_true(strlen(text) > 10);
            assert_null(strstr(text, "  "));
            assert_int_not_equal(text[strlen(text) - 1], ' ');
            assert_int_not_equal(text[strlen(text) - 1], '.');
        }
    }
    free(findings);
    free(o);
}

static void test_a_local_source_is_not_named(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    all_is_well(o);
    change(o, "node2/nb connecting");
    COPY(o->node[1].db[0].source, "unix:/run/ovnha/nobody:0");
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[0].text,
                        "the nb server on node2 is not replicating from the active node");
    free(findings);
    free(o);
}

static void test_who_is_awaited_is_the_next_step(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    all_is_well(o);
    change(o, "node3 offline; node1 unpromoted; awaits node3");
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[0].text,
                        "no node is promoted: node1 is waiting for node3");
    assert_string_equal(ovnha_finding_next(&findings->finding[0]).text,
                        "pcs cluster start node3; if a host is unreachable, first boot it "
                        "or repair its network; if the "
                        "node is lost permanently: ovnha accept-loss");

    /* It runs, but has lost its member ID or its record. */
    memset(o, 0, sizeof *o);
    all_is_well(o);
    change(o, "node1 unpromoted; awaits node3");
    strcpy(o->reason, "its record is invalid");
    o->reason_code = OVNHA_REASON_STATE_INVALID;
    memset(findings, 0, sizeof *findings);
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[0].text,
                        "no node is promoted: node1: its record is invalid");
    assert_non_null(strstr(ovnha_finding_next(&findings->finding[0]).text,
                           "that the promotion waits for"));
    free(findings);
    free(o);
}

static void found_at(bool last, const char *changes, const char *text, const char *next)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    all_is_well(o);
    change(o, changes);
    ovnha_overview_judge(o, findings);
    const struct ovnha_finding *one =
        &findings->finding[last ? findings->n - 1 : 0];

    assert_string_equal(one->text, text);
    assert_string_equal(ovnha_finding_next(one).text, next);
    free(findings);
    free(o);
}

static void found_first(const char *changes, const char *text, const char *next)
{
    found_at(false, changes, text, next);
}

static void found_last(const char *changes, const char *text, const char *next)
{
    found_at(true, changes, text, next);
}

static void test_the_cause_comes_first(void **state)
{
    static const char barred[] =
        "constraints ban every in-sync node from promotion";

    (void)state;
    found_first("node1 unpromoted; node1 moved-away; node2 moved-away; node3 banned",
                barred,
                "remove at least one ban: pcs constraint delete "
                "cli-ban-ovndb-clone-on-node, or: crm configure delete "
                "cli-ban-ovndb-clone-on-node");
    found_first("node1 unpromoted; node1 banned; node2 banned; node3 banned", barred,
                "remove at least one ban: pcs constraint delete ban-1, or: crm "
                "configure delete ban-1");
    found_first(
        "no-reason; failed-start node3; node1 given-up; node2 given-up; node3 "
        "given-up",
        "no node is promoted: start failed on node3: nb is dead",
        "fix the cause, then: pcs resource cleanup ovndb, or: crm resource cleanup "
        "ovndb");
    found_first("no-reason; failure node3; node1 unpromoted", "no node is promoted",
                "wait up to 60 s for the promotion; if it does not come, fix what 'ovnha doctor' and "
                "'crm_mon -1 -Arf' show, and run: crm_resource --cleanup --resource ovndb");
    found_first(
        "node3 given-up",
        "ovndb cannot run on node3 until its failures are cleaned up",
        "fix the cause, then: pcs resource cleanup ovndb, or: crm resource cleanup "
        "ovndb");
}

static void test_an_awaited_node_that_is_online_needs_no_boot(void **state)
{
    static const char waits[] = "no node is promoted: node1 is waiting for node3";

    (void)state;
    found_first("node1 unpromoted; node3 without-helper; awaits node3", waits,
                "wait up to 120 s for the recovery of the instance; if it does not come, fix its "
                "failure on node3 (crm_mon -1 -rf), and run: crm_resource --cleanup "
                "--resource ovndb; to continue without its writes: ovnha accept-loss");
    found_first("node1 unpromoted; node3 standby; awaits node3", waits,
                "end the standby: ovnha unstandby node3; to continue without its writes: "
                "ovnha accept-loss");
    found_first("node1 unpromoted; node3 banned; awaits node3", waits,
                "remove the ban of node3, which may have the latest writes: pcs "
                "constraint delete ban-1, or: crm configure delete ban-1");
}

/* As one that keeps the role from a host far away. */
static void test_what_is_barred_on_purpose_stays_so(void **state)
{
    (void)state;
    found_last("node3 banned",
               "constraint ban-1 bans ovndb from being promoted on node3", "");
    found_last("node3 excluded; node3 banned",
               "constraint ban-1 bans ovndb from running on node3", "");
    found_last("node3 moved-away",
               "constraint cli-ban-ovndb-clone-on-node bans ovndb from being promoted "
               "on node3",
               "pcs constraint delete cli-ban-ovndb-clone-on-node, or: crm configure "
               "delete cli-ban-ovndb-clone-on-node");
}

static void test_northd_is_started_where_it_is_managed(void **state)
{
    static const char absent[] =
        "ovn-northd is not running on the active node node1: Northbound changes are not "
        "applied";

    (void)state;
    found_first("node1 northd absent", absent,
                "ovn-northd is restarted within seconds; otherwise, on node1: tail "
                "/var/log/ovn/ovn-northd.log");
    found_first("node1 northd absent; node1 unmanaged", absent,
                "let Pacemaker restore the service with node1: pcs resource manage "
                "ovndb-clone, or: crm resource manage ovndb-clone");
}

static void test_a_dead_daemon_has_a_next_step(void **state)
{
    static const char here[] = "the ovnha daemon on node1 is not running: nobody listens";
    static const char there[] = "the ovnha daemon on node2 is unreachable";

    (void)state;
    found_first("no-helper; absent", here,
                "the next monitor restarts the ovnha daemon; if this lasts a minute, run on "
                "node1: journalctl -e -u pacemaker -u 'ovnha-*.scope'");
    found_first("no-helper; absent; maintenance-mode", here,
                "no monitor restarts the ovnha daemon during maintenance; to end it: pcs "
                "property set maintenance-mode=false, or: crm configure property "
                "maintenance-mode=false");
    found_last("node2 without-helper; node2 maintenance", there,
               "no monitor restarts the ovnha daemon during maintenance; to end it: pcs "
               "node unmaintenance node2, or: crm node ready node2");
}

static void test_a_lost_node_without_fencing_needs_no_confirmation(void **state)
{
    (void)state;
    found_first("no-fencing; node1 lost",
                "node1 is unreachable, and Pacemaker has not reacted yet",
                "wait up to 60 s for Pacemaker's reaction; if it does not come, boot node1, or "
                "repair its network");
}

static void test_where_more_is_known(void **state)
{
    static const char here[] =
        "only Pacemaker's view is shown: ovndb is not running on this node";

    (void)state;
    found_first("no-helper; elsewhere", here,
                "for details, run on node1, the active node: ovnha status");
    found_last("no-helper; elsewhere; node1 lost", here,
               "for details, run on node2: ovnha status");
    found_last("no-helper; elsewhere; node1 lost; node2 lost; node3 stopped", here, "");
}

/* What a person does before a fencing has failed may cost data. */
static void test_who_is_fenced_is_waited_for(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    all_is_well(o);
    change(o, "in-sync node1 node2; node3 lost");
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[0].text,
                        "node3 is unreachable and is being fenced");
    assert_string_equal(ovnha_finding_next(&findings->finding[0]).text,
                        "wait up to 120 s for fencing (pcs stonith history); if it does not come, "
                        "power node3 off, verify that it is off, and run: pcs stonith "
                        "confirm node3");
    change(o, "no-quorum");
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[1].text,
                        "node3 is unreachable and cannot be fenced without quorum");
    assert_string_equal(ovnha_finding_next(&findings->finding[1]).text, "");
    free(findings);
    free(o);
    found_first("maintenance-mode; in-sync node1 node2; node3 lost",
                "node3 is unreachable and is not fenced in maintenance mode",
                "let Pacemaker fence it: pcs property set maintenance-mode=false, or: "
                "crm configure property maintenance-mode=false");
}

static void test_advice_fits_what_prevents_a_failover(void **state)
{
    (void)state;
    found_first("members 3; in-sync node1 node2; node3 offline",
                "no failover is possible if node1 fails: only 1 of 3 database nodes "
                "would remain, but a promotion needs 2; missing: node3",
                "start the missing database nodes; if one is lost permanently: "
                "pcs cluster node remove NODE --skip-offline --force");
    found_first("in-sync node1 node2; node2 banned",
                "no failover is possible if node1 fails: constraint ban-1 bans ovndb "
                "from being promoted on node2",
                "make a replica eligible for promotion; for the state of each node: "
                "ovnha status --all");
}

static void test_singular_and_plural(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    all_is_well(o);
    seen(&o->node[1])->failcount = o->node[1].set_aside = 1;
    seen(&o->node[2])->failcount = o->node[2].set_aside = 2;
    ovnha_overview_judge(o, findings);
    assert_string_equal(findings->finding[0].text, "ovndb has failed 1 time on node2");
    assert_non_null(strstr(findings->finding[1].text, "has 1 preserved database with"));
    assert_string_equal(findings->finding[2].text, "ovndb has failed 2 times on node3");
    assert_non_null(strstr(findings->finding[3].text, "has 2 preserved databases with"));
    o->node[1].in_doubt = o->node[2].in_doubt = 1;
    ovnha_overview_judge(o, findings);
    assert_non_null(strstr(findings->finding[1].text, "with changes in doubt"));
    assert_non_null(strstr(findings->finding[3].text, "were lost, and others"));
    free(findings);
    free(o);
}

/* Thirty nodes in trouble are too many findings, and no overflow. */
static void test_too_many_findings_are_cut(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);

    (void)state;
    all_is_well(o);
    for (size_t i = 3; i < OVNHA_NODES_MAX; i++) {
        char name[16];

        snprintf(name, sizeof name, "node%zu", i + 1);
        say_node(o, name, false);
        seen(&o->node[i])->blocked = true;
        change_db(&o->node[i].db[0], "absent");
        change_db(&o->node[i].db[1], "full");
    }
    ovnha_overview_judge(o, findings);
    assert_int_equal(findings->n, OVNHA_FINDINGS_MAX);
    assert_int_equal(findings->worst, OVNHA_CRITICAL);
    free(findings);
    free(o);
}

static void test_an_overload_names_the_clients(void **state)
{
    struct ovnha_overview *o = calloc(1, sizeof *o);
    struct ovnha_findings *findings = calloc(1, sizeof *findings);
    struct ovnha_overview_db *sb = &o->node[0].db[1];

    (void)state;
    all_is_well(o);
    change_db(sb, "busy");
    sb->waiting_clients = 200;
    ovnha_overview_judge(o, findings);
    assert_int_equal(findings->worst, OVNHA_WARNING);
    assert_non_null(strstr(findings->finding[0].text, "is overloaded by 200 clients"));
    assert_non_null(
        strstr(ovnha_remedy_render(&findings->finding[0].remedy).advice, "use relays"));

    sb->progress_age_ms = 60000;
    ovnha_overview_judge(o, findings);
    assert_null(strstr(findings->finding[0].text, "overloaded"));
    free(findings);
    free(o);
}

static void test_the_next_step_fits_the_failure(void **state)
{
    static const char expiry[] =
        "fix the cause; the failures then expire by themselves (failure-timeout=10min); "
        "only if you cannot wait: pcs resource cleanup ovndb, or: crm resource cleanup "
        "ovndb";

    (void)state;
    found_first("node1/nb files=3000",
                "the nb server on node1 uses 3000 of 1000 file descriptors and accepts no "
                "more clients",
                "on node1: prlimit --pid 100 --nofile=6000:");
    found_first("vip node3; vip-failed-to-stop",
                "the virtual IP 10.77.0.100 is on node3, but node1 is promoted: clients "
                "are not served",
                "vip failed to stop on node3 (timed out): fix the cause, then: pcs "
                "resource cleanup vip, or: crm resource cleanup vip");
    found_first("in-sync node1 node2; node3 given-up; failure-timeout",
                "ovndb cannot run on node3 until its failures expire", expiry);
    found_first("failure node3; failure-timeout",
                "monitor of ovndb failed on node3 (then): nb is dead", expiry);
}

static void test_a_full_disk_of_the_active_node_needs_no_reinit(void **state)
{
    (void)state;
    found_last("in-sync node1 node2; node1/nb unwritable", "node3 is out of sync",
               "it cannot get in sync while the active node cannot write, so do not "
               "reinitialize it; fix the active node's disk");
}

static void test_a_hung_disk_needs_no_space(void **state)
{
    (void)state;
    found_last("node2/sb hung-disk", "the sb server on node2 cannot write: ",
               "on node2, find the disk's error with dmesg; see \"Hung or slow disk\" in "
               "doc/troubleshooting.md");
}

/* node3 was stopped when the active node2 was lost, so half of the voters remain. */
static void test_a_replica_that_waits_for_an_unfenced_node(void **state)
{
    static struct ovnha_overview o;
    static struct ovnha_findings findings;
    size_t i = 0;

    (void)state;
    all_is_well(&o);
    change(&o, "no-fencing; members 2; in-sync node1 node2; node2 offline");
    ovnha_repl_leave(&o.cluster.record, "node2");
    change(&o, "node3 reason is waiting for node2, which may have newer data");
    o.node[2].reason_code = OVNHA_REASON_AWAITS_NODES;
    ovnha_overview_judge(&o, &findings);
    while (i + 1 < findings.n && strcmp(findings.finding[i].node, "node3") != 0) {
        i++;
    }
    assert_string_equal(ovnha_finding_next(&findings.finding[i]).text,
                        "no replica can get in sync until node2 returns or is known to be "
                        "off: start that node; or verify that it is powered off, then: "
                        "pcs stonith confirm node2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cases),
        cmocka_unit_test(test_every_finding_reads_well),
        cmocka_unit_test(test_a_local_source_is_not_named),
        cmocka_unit_test(test_who_is_awaited_is_the_next_step),
        cmocka_unit_test(test_the_next_step_fits_the_failure),
        cmocka_unit_test(test_a_full_disk_of_the_active_node_needs_no_reinit),
        cmocka_unit_test(test_a_hung_disk_needs_no_space),
        cmocka_unit_test(test_a_replica_that_waits_for_an_unfenced_node),
        cmocka_unit_test(test_the_cause_comes_first),
        cmocka_unit_test(test_an_awaited_node_that_is_online_needs_no_boot),
        cmocka_unit_test(test_what_is_barred_on_purpose_stays_so),
        cmocka_unit_test(test_northd_is_started_where_it_is_managed),
        cmocka_unit_test(test_a_dead_daemon_has_a_next_step),
        cmocka_unit_test(test_a_lost_node_without_fencing_needs_no_confirmation),
        cmocka_unit_test(test_where_more_is_known),
        cmocka_unit_test(test_who_is_fenced_is_waited_for),
        cmocka_unit_test(test_advice_fits_what_prevents_a_failover),
        cmocka_unit_test(test_singular_and_plural),
        cmocka_unit_test(test_an_overload_names_the_clients),
        cmocka_unit_test(test_too_many_findings_are_cut),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

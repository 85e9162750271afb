/* SPDX-License-Identifier: Apache-2.0 */
/* Which findings `ovnha status` shows as root causes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/status/fold.h"
#include "cli/view/judge.h"
#include "tests/unit/overview_text.h"

#define NO_ACTIVE    "node1 unpromoted; node1 follows; "
#define DISCONNECTED "node2 disconnected; node3 disconnected; "
#define UNMANAGED    "node1 unmanaged; node2 unmanaged; node3 unmanaged; "
#define MAINTENANCE  "maintenance-mode; " UNMANAGED
#define DIVERGED     "reason has diverged: run 'ovnha reinit'"
#define SPLIT        "reason detected a split brain: run 'ovnha accept-loss'"
#define EXPIRED      "certificate 2026-01-01 00:00:00Z"
#define VALID        "certificate 2026-12-01 00:00:00Z"

/* Changes to a healthy cluster, and the root causes with the number of folded findings.
 */
static const struct {
    const char *changes, *shown;
} cases[] = {
    {"", ""},

    /* A lost host. */
    {"members 3; in-sync node1 node2; node3 offline", "WARNING offline node3 +1\n"},
    {"in-sync node1; node1 offline; awaits node1", "CRITICAL nobody-promoted +4\n"},
    {"in-sync node1; node1 unclean; awaits node1", "CRITICAL unclean node1 +4\n"},
    {"node1 lost; no-dc; vip nowhere; " DISCONNECTED, "CRITICAL unclean node1 +6\n"},
    {"node1 without-helper; " DISCONNECTED, "WARNING no-helper node1 +4\n"},
    {"node1 offline; node2 promoting", "CRITICAL offline node1 +1\n"},
    {"node1 unclean", "CRITICAL unclean node1 +1\n"},
    {"node2 silent; node3 silent", "WARNING silent-helper node2 +1\n"},

    /* Independent causes beside it. */
    {"in-sync node1; node2 offline; node3 offline",
     "WARNING offline node2 +1\nWARNING offline node3 +0\n"},
    {"in-sync node1; node1 offline; awaits node1; node3 offline",
     "CRITICAL nobody-promoted +3\nWARNING offline node3 +0\n"},
    {"in-sync node1; node1 offline; awaits node1; node3 " DIVERGED,
     "CRITICAL nobody-promoted +3\nWARNING not-in-sync node3 +0\n"},
    {"in-sync node1 node2; node3 offline; node2 banned",
     "WARNING no-successor +0\nWARNING offline node3 +0\nOK banned node2 +0\n"},
    {"members 4; in-sync node1 node2; node3 offline",
     "WARNING no-successor +0\nWARNING offline node3 +0\n"},
    {"node1 without-helper; node2 disconnected",
     "WARNING no-helper node1 +0\nWARNING not-replicating node2 +1\n"},
    {"node3 lost; vip nowhere", "CRITICAL vip-down +0\nWARNING unclean node3 +0\n"},
    {"node3 offline; node1 promoting",
     "CRITICAL role-moves +0\nWARNING offline node3 +0\n"},
    {NO_ACTIVE "awaits node3; node3 failed",
     "CRITICAL nobody-promoted +0\nWARNING failcount node3 +0\n"},

    /* The virtual IP has not left the former active node. */
    {"vip node3; vip-failed-to-stop", "CRITICAL failed-action node3 +1\n"},

    /* Two servers of one node that need different repairs. */
    {"node3/nb absent; node3/sb foreign",
     "WARNING server-absent node3 +0\nWARNING server-absent node3 +0\n"},

    /* No quorum. */
    {NO_ACTIVE "no-quorum; no-dc; node2 offline; node3 unclean",
     "CRITICAL no-quorum +4\n"},
    {"no-quorum; node1 unpromoted; node2 offline; node3 offline",
     "CRITICAL no-quorum +3\nWARNING not-backup node1 +1\n"},

    /* Split brain. */
    {"node2 promoted", "CRITICAL several-promoted +3\n"},
    {"node2 promoted; node1 northd absent",
     "CRITICAL several-promoted +3\nCRITICAL northd node1 +0\n"},
    {NO_ACTIVE "in-sync node1; " SPLIT, "CRITICAL nobody-promoted +3\n"},
    {NO_ACTIVE MAINTENANCE SPLIT,
     "CRITICAL nobody-promoted +0\nWARNING maintenance-mode +0\n"},

    /* A damaged file. */
    {"in-sync node1 node2; node3/nb damaged; node3/nb absent",
     "WARNING file-damaged node3 +2\n"},
    {"node3/nb damaged; node3/sb absent",
     "WARNING server-absent node3 +0\nWARNING file-damaged node3 +0\n"},
    {NO_ACTIVE "in-sync node1; node1/nb damaged", "CRITICAL file-damaged node1 +4\n"},
    {NO_ACTIVE "node1/nb damaged",
     "CRITICAL nobody-promoted +0\nWARNING file-damaged node1 +0\n"},

    /* Standby, bans and the target role. */
    {"node2 standby; node3 standby",
     "WARNING standby node2 +1\nWARNING standby node3 +0\n"},
    {"in-sync node1; node1 standby; awaits node1", "CRITICAL standby node1 +4\n"},
    {NO_ACTIVE "node1 banned; node2 banned; node3 banned", "CRITICAL all-banned +3\n"},
    {"node1 stopped; node2 stopped; node3 stopped; target-role Stopped",
     "CRITICAL target-role +3\n"},

    /* Without a fencing device, Pacemaker starts nothing, but stops nothing either. */
    {"node1 stopped; node2 stopped; node3 stopped; no-device",
     "CRITICAL no-fencing +4\n"},
    {NO_ACTIVE "no-device", "CRITICAL nobody-promoted +0\nOK no-fencing +0\n"},
    {"node1 stopped; node2 stopped; node3 stopped; no-fencing",
     "CRITICAL nobody-promoted +0\nWARNING stopped node1 +0\nWARNING stopped node2 +0\n"
     "WARNING stopped node3 +0\nOK no-fencing +0\n"},

    /* Maintenance, and each step of a manual promotion. */
    {UNMANAGED, "WARNING unmanaged node1 +3\n"},
    {MAINTENANCE "node1 offline",
     "CRITICAL maintenance-mode +1\nWARNING offline node1 +0\n"},
    {MAINTENANCE NO_ACTIVE "reason its databases cannot be read",
     "CRITICAL nobody-promoted +0\nWARNING maintenance-mode +0\n"},
    {MAINTENANCE "node1 follows; " DISCONNECTED,
     "CRITICAL not-active node1 +6\nWARNING maintenance-mode +0\n"},
    {MAINTENANCE "node1 follows; node2 serves",
     "CRITICAL not-active node1 +4\nWARNING maintenance-mode +0\n"},
    {MAINTENANCE NO_ACTIVE "node2 serves",
     "CRITICAL not-backup node2 +2\nWARNING maintenance-mode +0\n"},
    {MAINTENANCE NO_ACTIVE "node2 serves; node2 promoted",
     "CRITICAL vip-elsewhere node1 +0\nWARNING maintenance-mode +0\n"},
    {"node1 follows; node2 serves",
     "CRITICAL not-active node1 +2\nWARNING not-backup node2 +1\n"},

    /* Certificates. */
    {"in-sync node1; node1 " EXPIRED "; " DISCONNECTED, "WARNING certificate node1 +7\n"},
    {"node1 " VALID "; node2 disconnected",
     "WARNING certificate node1 +0\nWARNING not-replicating node2 +1\n"},
    {"node3 " EXPIRED "; node2 disconnected",
     "WARNING not-replicating node2 +1\nWARNING certificate node3 +0\n"},
    {"node1 " VALID "; node2 " VALID "; node3 " EXPIRED,
     "WARNING certificate node1 +1\nWARNING certificate node3 +0\n"},
    {"node2 tls-unfit; node2 disconnected", "WARNING tls-files node2 +2\n"},
    {"node1 tls-unfit; node2 disconnected", "WARNING tls-files node1 +2\n"},
    {"node3 tls-unfit; node2 disconnected",
     "WARNING not-replicating node2 +1\nWARNING tls-files node3 +0\n"},
    {"node1 tls-old; node2 disconnected",
     "WARNING tls-files node1 +0\nWARNING not-replicating node2 +1\n"},
    {"node1 tls-old; node2 tls-old; node3 tls-unfit",
     "WARNING tls-files node1 +1\nWARNING tls-files node3 +0\n"},

    /* Servers and disks. */
    {"node1/nb absent; node2/nb connecting; node3/nb connecting",
     "CRITICAL server-absent node1 +2\n"},
    {"node1/nb absent; node2/sb connecting; node3/sb connecting",
     "CRITICAL server-absent node1 +0\nWARNING not-replicating node2 +0\n"
     "WARNING not-replicating node3 +0\n"},
    {"in-sync node1 node3; node2/nb unwritable; node2/sb unwritable; node2/nb late",
     "WARNING disk node2 +3\n"},
    {"in-sync node1 node3; node2/nb unwritable; node2 " DIVERGED,
     "WARNING disk node2 +0\nWARNING not-in-sync node2 +0\n"},
    {"in-sync node1 node3; node2/nb frozen; node2/nb hung; node2/sb absent",
     "WARNING file node2 +3\n"},
    {"node2/nb frozen; node2/sb absent",
     "WARNING file node2 +0\nWARNING server-absent node2 +0\n"},
    {"node2/nb frozen; node2/nb hung; node3/nb hung",
     "WARNING file node2 +1\nWARNING server-silent node3 +0\n"},

    /* Failed actions. */
    {"node3 failed; failure node3", "WARNING failed-action node3 +1\n"},
    {"node2 failed; failure node3",
     "WARNING failcount node2 +0\nWARNING failed-action node3 +0\n"},
    {NO_ACTIVE "in-sync node1 node2; node3 given-up; failed-start node3",
     "CRITICAL failed-action node3 +2\n"},
    {NO_ACTIVE "failure node3",
     "CRITICAL nobody-promoted +0\nWARNING failed-action node3 +0\n"},
};

#define N_CASES (sizeof cases / sizeof cases[0])

static struct ovnha_overview overview;
static struct ovnha_findings findings;
static struct ovnha_folding folding;

static const char *shown(void)
{
    static char text[4096];

    ovnha_overview_judge(&overview, &findings);
    ovnha_fold(&overview, &findings, &folding);
    text[0] = '\0';
    for (size_t c = 0; c < folding.n_causes; c++) {
        const size_t root = folding.cause[c], used = strlen(text);
        const struct ovnha_finding *one = &findings.finding[root];
        size_t n = 0;

        for (size_t i = 0; i < findings.n; i++) {
            n += i != root && folding.root[i] == root;
        }
        snprintf(text + used, sizeof text - used, "%s %s%s%s +%zu\n",
                 ovnha_severities[folding.severity[root]].status, one->code,
                 one->node[0] ? " " : "", one->node, n);
    }
    return text;
}

/* change() stops at an empty part, so a case may end with "; ". */
static void apply(const char *changes)
{
    char copy[512];
    const size_t length = strlen(changes);

    snprintf(copy, sizeof copy, "%.*s",
             (int)(length - (length > 0 && changes[length - 1] == ' ')), changes);
    change(&overview, copy);
}

static void test_cases(void **state)
{
    size_t n_wrong = 0;

    (void)state;
    for (size_t i = 0; i < N_CASES; i++) {
        all_is_well(&overview);
        apply(cases[i].changes);
        if (strcmp(shown(), cases[i].shown) != 0) {
            print_error("%s:\n%s", cases[i].changes, shown());
            n_wrong++;
        }
    }
    assert_int_equal(n_wrong, 0);
}

#define END_MAINTENANCE "pcs property set maintenance-mode=false"
#define IF_RUNNING                                                                       \
    "if node1 is running, restore its network and start its cluster; if not, let "       \
    "Pacemaker replace it: "
#define ONLY_NODE2 "in-sync node1 node2; node3 no-score; "
#define WITHDRAWN  "reason may lack writes: it was cut off from the active node"
#define ONE_VOTER                                                                        \
    NO_ACTIVE "node1 no-score; awaits node2; awaits node3; reason is waiting for voters; "

/* Outages, and a part of the next step that is printed first. */
static const struct {
    const char *changes, *step;
} outages[] = {
    {MAINTENANCE "node1 left", IF_RUNNING END_MAINTENANCE},
    {MAINTENANCE "node1 offline; holder-untracked", IF_RUNNING END_MAINTENANCE},
    {"node1 maintenance; node1 offline; holder-untracked",
     IF_RUNNING "pcs node unmaintenance node1"},
    {"node1 offline; holder-untracked", "start the cluster on node1"},
    {"node1 offline; node1 may-run; holder-untracked",
     "pcs stonith confirm node1 (it may"},
    {"awaits node1; node1 offline; node1 may-run; holder-untracked",
     "pcs stonith confirm node1"},
    {"synchronous; node1 holds-writes; node2 offline; node2 may-run",
     "pcs stonith confirm node2"},
    {"awaits node1; node1 offline; node1 may-run; node2 no-score; node3 no-score",
     "pcs cluster start node1; " OVNHA_IF_UNREACHABLE},
    {MAINTENANCE "node1 lost", "let Pacemaker fence it: " END_MAINTENANCE},
    {MAINTENANCE NO_ACTIVE, "restore the service: " END_MAINTENANCE},
    {MAINTENANCE NO_ACTIVE SPLIT, "ovnha accept-loss"},
    {MAINTENANCE "node1/nb absent", "restore the service: " END_MAINTENANCE},
    {MAINTENANCE "node1 northd absent", "restore the service: " END_MAINTENANCE},
    {"node1 maintenance; node1/nb absent", "pcs node unmaintenance node1"},
    {"node2 maintenance; node1/nb absent", "tail /var/log/ovn"},
    {ONLY_NODE2 "node1 offline; node2 maintenance", "pcs node unmaintenance node2"},
    {ONLY_NODE2 "node1 offline; node2 standby", "ovnha unstandby node2"},
    {ONLY_NODE2 "node1 offline; node2 banned", "pcs constraint delete ban-1"},
    {"in-sync node1; node3 no-score; node1 offline; node2 banned",
     "pcs constraint delete ban-1"},
    {"awaits node1; node1 stopped; node1 maintenance; node2 no-score; node3 no-score",
     "pcs node unmaintenance node1"},
    {ONE_VOTER "node2 standby; node3 offline", "ovnha unstandby node2"},
    {ONE_VOTER "node3 standby; node2 offline; node2 may-run", "ovnha unstandby node3"},
    {ONE_VOTER "node2 offline; node3 offline", "pcs cluster start node2 node3"},
    {"node1 offline; node2 maintenance", "wait up to 60 s for the promotion"},
    {ONLY_NODE2 "node1 offline; node2 no-score; " WITHDRAWN, "pcs cluster start node1"},
    {"in-sync node1; node1 offline; node2 standby; node3 standby; no-reason",
     "pcs cluster start node1"},
    {"synchronous; node1 holds-writes; node2 lost; node2 fencing-failed",
     "pcs stonith confirm node2"},
    {"vip node2; node2 maintenance", "pcs node unmaintenance node2"},
    {"vip nowhere; node3 lost; node3 fencing-failed", "pcs stonith confirm node3"},
    {"synchronous; node1 holds-writes; node2 joining", "pcs cluster start node2"},
    {"synchronous; node1 holds-writes; node2 maintenance",
     "pcs node unmaintenance node2"},
    {"synchronous; strict; in-sync node1; node1 not-asked; node2 stopped; node3 stopped",
     "synchronous_strict=no"},
};

static void test_first_step_ends_the_outage(void **state)
{
    size_t n_wrong = 0;

    (void)state;
    for (size_t i = 0; i < sizeof outages / sizeof outages[0]; i++) {
        all_is_well(&overview);
        apply(outages[i].changes);
        shown();
        const struct ovnha_next next =
            ovnha_finding_next(&findings.finding[folding.remedy[folding.cause[0]]]);

        if (findings.worst != OVNHA_CRITICAL || !strstr(next.text, outages[i].step)) {
            print_error("%s:\n%s\n", outages[i].changes, next.text);
            n_wrong++;
        }
    }
    assert_int_equal(n_wrong, 0);
}

static void test_pacemaker_fences_only_with_a_managed_resource(void **state)
{
    (void)state;
    all_is_well(&overview);
    apply(UNMANAGED "node1 maintenance; node1 lost");
    struct ovnha_cli_resource db = *overview.cluster.db;

    db.managed = false;
    overview.cluster.db = &db;
    overview.cluster.n_resources = 0;
    shown();
    assert_string_equal(ovnha_remedy_render(&findings.finding[0].remedy).pcs,
                        "pcs node unmaintenance node1");
}

static void test_failed_actions(void **state)
{
    static struct ovnha_cli_failure failures[] = {
        {"ovndb", "node2", "start", "no such user", "then", .in_bundle = false},
        {"ovndb", "node3", "start", "no such user", "later", .in_bundle = false},
        {"ovndb", "node1", "start", "disk full", "then", .in_bundle = false},
        {"ovndb", "node1", "stop", "timed out", "then", .in_bundle = false},
        {"vip", "node1", "start", "no such interface", "then", .in_bundle = false},
    };

    (void)state;
    all_is_well(&overview);
    apply("node1 blocked; vip nowhere");
    overview.cluster.failure = failures;
    overview.cluster.n_failures = sizeof failures / sizeof failures[0];
    assert_string_equal(shown(), "CRITICAL blocked node1 +1\n"
                                 "CRITICAL failed-action node1 +1\n"
                                 "WARNING failed-action node2 +1\n"
                                 "WARNING failed-action node1 +0\n");
    assert_ptr_equal(findings.finding[folding.cause[1]].failure, &failures[4]);
}

/* For any two situations at once: each finding is under a root cause that is shown, and
 * with at least its own severity. */
static void test_no_finding_or_severity_is_lost(void **state)
{
    (void)state;
    for (size_t k = 0; k < N_CASES * N_CASES; k++) {
        all_is_well(&overview);
        apply(cases[k / N_CASES].changes);
        apply(cases[k % N_CASES].changes);
        shown();
        for (size_t i = 0; i < findings.n; i++) {
            const size_t root = folding.root[i];
            size_t n = 0;

            for (size_t c = 0; c < folding.n_causes; c++) {
                n += folding.cause[c] == root;
            }
            assert_int_equal(n, 1);
            assert_true(folding.severity[root] >= findings.finding[i].severity);
        }
        assert_true(findings.n == 0 ||
                    folding.severity[folding.cause[0]] == findings.worst);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_cases),
        cmocka_unit_test(test_first_step_ends_the_outage),
        cmocka_unit_test(test_pacemaker_fences_only_with_a_managed_resource),
        cmocka_unit_test(test_failed_actions),
        cmocka_unit_test(test_no_finding_or_severity_is_lost),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* How `ovnha` reads a bundle, translates its paths, and checks it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "cli/base/container.h"
#include "cli/copies/scratch.h"
#include "cli/doctor/doctor.h"
#include "cli/move/move.h"
#include "cli/view/bundle.h"
#include "cli/view/judge.h"
#include "tests/unit/pacemaker_data.h"

#define CAPABILITIES " --cap-add=NET_RAW --cap-add=NET_ADMIN --cap-add=SYS_PTRACE"
#define RUN_MAPPING  "source-dir=\"/run/ovnha\" target-dir=\"/run/ovnha\" options=\"rw\""
#define DATA_MAPPING "source-dir=\"/var/lib/ovn\" target-dir=\"/var/lib/ovn\""
#define TRIPLEO      "source-dir=\"/var/lib/openvswitch/ovn\" target-dir=\"/etc/ovn\""
#define ORDER                                                                            \
    "<rsc_order id=\"o\" first=\"proxy-clone\" then=\"ovndb-bundle\" kind=\"Optional\"/>"
#define PROXY_OP "<op id=\"m\" name=\"monitor\" interval=\"10s\"/>"
#define PROXY                                                                            \
    "<primitive id=\"proxy\" class=\"ocf\" provider=\"ovnha\" type=\"cluster-proxy\">"   \
    "<instance_attributes id=\"i\"><nvpair id=\"r\" name=\"resource\" value=\"ovndb\"/>" \
    "</instance_attributes><operations>" PROXY_OP "</operations></primitive>"
#define PROXY_CLONE "<clone id=\"proxy-clone\">" PROXY "</clone>"
#define CLONE_META(NAME, VALUE)                                                          \
    "<meta_attributes id=\"c\"><nvpair id=\"x\" name=\"" NAME "\" value=\"" VALUE        \
    "\"/></meta_attributes></clone>"
#define PROXY_ON(NODE)                                                                   \
    "<resource id=\"proxy\" role=\"Started\" active=\"true\" managed=\"true\">"          \
    "<node name=\"" NODE "\"/></resource>"
#define NO_STATUS "<pacemaker-result/>"

static char cib[65536], mon[65536];
static struct ovnha_overview *all;
static struct ovnha_findings findings;

static void replace(char *text, const char *from, const char *to)
{
    char *at = strstr(text, from);

    assert_non_null(at);
    memmove(at + strlen(to), at + strlen(from), strlen(at + strlen(from)) + 1);
    for (size_t i = 0; to[i]; i++) {
        at[i] = to[i];
    }
}

static void load_unguarded(void)
{
    char *configuration = pacemaker_text("bundle", "cib");
    char *status = pacemaker_text("bundle", "crm_mon");

    memcpy(cib, configuration, sizeof cib);
    memcpy(mon, status, sizeof mon);
    free(configuration);
    free(status);
}

static void load_guarded(void)
{
    load_unguarded();
    replace(cib, "journald", "journald --stop-signal=9" CAPABILITIES);
    replace(cib, "<storage>", "<storage><storage-mapping id=\"run\" " RUN_MAPPING "/>");
    replace(cib, "</resources>", PROXY_CLONE "</resources>");
    replace(cib, "<constraints>", "<constraints>" ORDER);
    replace(mon, "</resources>",
            PROXY_ON("node1") PROXY_ON("node2") PROXY_ON("node3") "</resources>");
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_overview_free(all);
    all = NULL;
    return 0;
}

static const struct ovnha_cli_cluster *parse(const char *status)
{
    struct ovnha_cli_cluster cluster;

    (void)tear_down(NULL);
    all = calloc(1, sizeof *all);
    assert_non_null(all);
    assert_int_equal(ovnha_cli_cluster_parse(status, cib, NULL, &cluster, NULL),
                     OVNHA_OK);
    ovnha_overview_take_cluster(all, &cluster);
    return &all->cluster;
}

/* Returns an empty finding if there is none. */
static const struct ovnha_finding *find(const char *code)
{
    static struct ovnha_finding none;

    for (size_t i = 0; i < findings.n; i++) {
        if (strcmp(findings.finding[i].code, code) == 0) {
            return &findings.finding[i];
        }
    }
    return &none;
}

/* Runs the doctor, and returns its findings about the bundle. */
/* Every site without TLS gets this note, which test_cli_security.sh covers. */
static void drop_plain_ports(void)
{
    size_t n = 0;

    for (size_t i = 0; i < findings.n; i++) {
        if (strcmp(findings.finding[i].code, "plain-ports") != 0) {
            findings.finding[n++] = findings.finding[i];
        }
    }
    findings.n = n;
}

static const char *examine(void)
{
    static const struct ovnha_overview_node self;
    const struct ovnha_doctor_facts facts = {
        .all = all, .cluster = &all->cluster, .self = &self};
    static char text[1024];

    ovnha_doctor_examine(&facts, &findings);
    drop_plain_ports();
    text[0] = '\0';
    for (size_t i = 0; i < findings.n; i++) {
        const struct ovnha_finding *one = &findings.finding[i];

        if (strcmp(one->code, "fencing") != 0 &&
            strcmp(one->code, "synchronous-probes") != 0) {
            snprintf(text + strlen(text), sizeof text - strlen(text), "%s %s; ",
                     ovnha_severities[one->severity].doctor, one->code);
        }
    }
    return text;
}

static void assert_contains(const char *text, const char *part)
{
    if (!strstr(text, part)) {
        fail_msg("no '%s' in '%s'", part, text);
    }
}

static const struct mistake {
    const char *from, *to;
    const char *expected;
    const char *pcs; /* a part of the last finding's command */
} mistakes[] = {
    {"", "", "", ""},
    {"value=\"ovndb\"", "value=\"other\"",
     "critical bundle-guard; critical bundle-proxy; ",
     "pcs resource create ovndb-proxy ocf:ovnha:cluster-proxy resource=ovndb "},
    {PROXY_CLONE, PROXY, "critical bundle-proxy; warning bundle-order; ", ""},
    {"</clone>", CLONE_META("target-role", "Stopped"), "critical bundle-proxy; ",
     "pcs resource enable proxy-clone"},
    {"</clone>", CLONE_META("clone-max", "2"), "critical bundle-proxy; ",
     "pcs resource meta proxy-clone clone-max="},
    {PROXY_OP, "", "warning bundle-proxy; ", "pcs resource op add proxy monitor"},
    {ORDER, "", "warning bundle-order; ",
     "pcs constraint order start proxy-clone then start ovndb-bundle kind=Optional"},
    {" kind=\"Optional\"", "", "warning bundle-order; ", "pcs constraint delete o && "},
    {"target-dir=\"/run/ovnha\"", "target-dir=\"/run/ovnha2\"",
     "critical bundle-guard; critical bundle-mounts; ",
     "pcs resource bundle update ovndb-bundle storage-map add id=ovndb-bundle-run-ovnha "
     "source-dir=/run/ovnha target-dir=/run/ovnha options=rw"},
    {RUN_MAPPING, "source-dir=\"/var/run/ovnha/\" target-dir=\"/var/run/ovnha/\"", "",
     ""},
    {"source-dir=\"/var/lib/ovnha\"", "source-dir=\"/srv/ovnha\"",
     "critical bundle-mounts; ", "storage-map remove ovndb-notes && "},
    {DATA_MAPPING " options=\"rw\"", TRIPLEO " options=\"ro,z\"",
     "critical bundle-mounts; ",
     "source-dir=/var/lib/openvswitch/ovn target-dir=/etc/ovn options=rw"},
    {DATA_MAPPING, TRIPLEO, "", ""},
    {"<storage>",
     "<storage><storage-mapping id=\"s\" source-dir=\"/run/ovn-bundle\" "
     "target-dir=\"/run/ovn\"/>",
     "warning bundle-mounts; ", "source-dir=/run/ovn target-dir=/run/ovn "},
    {"<storage>",
     "<storage><storage-mapping id=\"s\" source-dir=\"/var/run/ovn/\" "
     "target-dir=\"/run/ovn\"/>",
     "", ""},
    {"source-dir=\"/var/lib/ovn\"", "source-dir-root=\"/var/lib/ovn\"",
     "critical bundle-mounts; ", "source-dir=/var/lib/ovn target-dir=/var/lib/ovn"},
    {CAPABILITIES, " --cap-add=NET_ADMIN", "warning bundle-capabilities; ",
     "container options='--log-driver=journald --stop-signal=9 "
     "--cap-add=NET_ADMIN --cap-add=NET_RAW "
     "--cap-add=SYS_PTRACE'"},
    {CAPABILITIES, " --cap-add cap_net_raw,NET_ADMIN --cap-add=SYS_PTRACE", "", ""},
    {CAPABILITIES, " --privileged", "", ""},
    {CAPABILITIES, " --privileged=false -v --cap-add", "warning bundle-capabilities; ",
     ""},
    {" --stop-signal=9", "", "info bundle-options; ",
     "SYS_PTRACE --stop-signal=SIGKILL'"},
    {"journald", "journald --pid host", "critical bundle-options; ", ""},
    {PROXY_OP, "<op id=\"m\" name=\"monitor\" interval=\"60s\"/>",
     "warning bundle-proxy; ", "interval=10s"},
    {" network=\"host\"", "", "critical bundle-network; ",
     "pcs resource bundle update ovndb-bundle container network=host"},
    {"value=\"host\"", "value=\"\"", "critical bundle-attributes; ",
     "pcs resource meta ovndb container-attribute-target=host"},
    {"replicas=\"3\"", "replicas=\"3\" replicas-per-host=\"2\"",
     "critical bundle-replicas; ", "container replicas-per-host=1"},
    {" promoted-max=\"1\"", "", "critical bundle-replicas; ", "container promoted-max=1"},
    {"promoted-max=", "masters=", "", ""},
    {"</bundle>",
     "<meta_attributes id='b'><nvpair id='n' name='notify' value='false'/>"
     "<nvpair id='p' name='promoted-max' value='2'/></meta_attributes></bundle>",
     "", ""},
    {"name=\"notify\"", "name=\"x\"", "warning notify; ",
     "pcs resource bundle update ovndb-bundle meta notify=true"},
};

static void test_doctor_finds_each_mistake(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof mistakes / sizeof mistakes[0]; i++) {
        load_guarded();
        replace(cib, mistakes[i].from, mistakes[i].to);
        parse(NO_STATUS);
        assert_string_equal(examine(), mistakes[i].expected);
        const struct ovnha_finding *last = &findings.finding[findings.n - 1];

        last -= last == find("synchronous-probes");
        assert_contains(ovnha_remedy_render(&last->remedy).pcs, mistakes[i].pcs);
    }
}

static void test_unguarded_bundle_is_critical(void **state)
{
    (void)state;
    load_unguarded();
    assert_false(ovnha_cli_is_guarded(parse(mon)));
    assert_string_equal(examine(), "critical bundle-guard; ");
    ovnha_overview_judge(all, &findings);
    assert_int_equal(findings.worst, OVNHA_CRITICAL);
    assert_contains(ovnha_remedy_render(&find("unguarded-bundle")->remedy).advice,
                    "add the cluster proxy");
    assert_contains(ovnha_remedy_render(&find("unguarded-bundle")->remedy).advice,
                    "guard=no");

    replace(cib, "name=\"manage_northd\" value=\"yes\"", "name=\"guard\" value=\"no\"");
    parse(mon);
    assert_string_equal(examine(), "");
    ovnha_overview_judge(all, &findings);
    assert_int_equal(findings.worst, OVNHA_FINE);
}

static void test_stopped_proxy(void **state)
{
    (void)state;
    load_guarded();
    assert_true(ovnha_cli_is_guarded(parse(mon)));
    ovnha_overview_judge(all, &findings);
    assert_int_equal(findings.worst, OVNHA_FINE);

    replace(mon, PROXY_ON("node2"), "");
    parse(mon);
    ovnha_overview_judge(all, &findings);
    assert_string_equal(find("no-proxy")->node, "node2");
    assert_int_equal(find("no-proxy")->severity, OVNHA_CRITICAL);
}

static void test_container_failure_is_reported(void **state)
{
    (void)state;
    load_guarded();
    replace(mon, "</resources>",
            "</resources><failures><failure op_key=\"ovndb-bundle-podman-0_start_0\" "
            "node=\"node1\" task=\"start\" exitreason=\"no image\"/></failures>");
    parse(mon);
    ovnha_overview_judge(all, &findings);
    assert_contains(find("recorded-failure")->text,
                    "start of ovndb-bundle-podman-0 on node1");
    assert_string_equal(
        ovnha_remedy_render(&find("recorded-failure")->remedy).pcs,
        "crm_resource --cleanup --force --resource ovndb-bundle-podman-0");
    assert_false(ovnha_cli_is_connection_failure(&all->service_failure[0]));

    replace(mon, "podman-0_start", "0_start");
    parse(mon);
    ovnha_overview_judge(all, &findings);
    assert_contains(ovnha_remedy_render(&find("recorded-failure")->remedy).advice,
                    "can restart the container");
}

static void fail_start(const char *reason)
{
    char failure[512];

    snprintf(failure, sizeof failure,
             "</resources><failures><failure op_key=\"ovndb_start_0\" task=\"start\" "
             "node=\"ovndb-bundle-2\" exitreason=\"%s\"/></failures>",
             reason);
    replace(mon, "</resources>", failure);
    parse(mon);
    ovnha_overview_judge(all, &findings);
}

static void test_cleanup_names_the_guest(void **state)
{
    static const char command[] =
        "crm_resource --cleanup --force --resource ovndb --node ovndb-bundle-2";

    (void)state;
    load_guarded();
    fail_start("no proxy");
    assert_string_equal(ovnha_remedy_render(&find("failed-action")->remedy).pcs, command);

    struct ovnha_cli_node host =
        *ovnha_cli_cluster_node(&all->cluster, find("failed-action")->node);

    host.failcount = 1;
    assert_true(ovnha_find_failures(&findings, OVNHA_WARNING, &all->cluster, &host));
    assert_string_equal(ovnha_remedy_render(&find("failcount")->remedy).pcs, command);
}

static void test_failed_start_gets_the_mount_command(void **state)
{
    (void)state;
    load_guarded();
    replace(cib, "target-dir=\"/var/lib/ovnha\"", "target-dir=\"/srv\"");
    fail_start("a guarded bundle needs the host's /var/lib/ovnha");
    assert_contains(ovnha_remedy_render(&find("failed-action")->remedy).pcs,
                    "source-dir=/var/lib/ovnha target-dir=/var/lib/ovnha options=rw");

    replace(cib, "target-dir=\"/srv\"", "target-dir=\"/var/lib/ovnha\"");
    parse(mon);
    ovnha_overview_judge(all, &findings);
    assert_contains(ovnha_remedy_render(&find("failed-action")->remedy).pcs, "--cleanup");
}

static void test_disabled_proxy_is_one_finding(void **state)
{
    (void)state;
    load_guarded();
    replace(cib, "</clone>", CLONE_META("target-role", "Stopped"));
    replace(mon, PROXY_ON("node1") PROXY_ON("node2") PROXY_ON("node3"), "");
    parse(mon);
    ovnha_overview_judge(all, &findings);
    assert_string_equal(ovnha_remedy_render(&find("no-proxy")->remedy).pcs,
                        "pcs resource enable proxy-clone");
    assert_int_equal(find("no-proxy")->severity, OVNHA_CRITICAL);
    for (size_t i = 0; i < findings.n; i++) {
        assert_true(strcmp(findings.finding[i].code, "no-proxy") != 0 ||
                    &findings.finding[i] == find("no-proxy"));
    }
}

static void test_refusal_names_no_internal_command(void **state)
{
    struct ovnha_err err = {"ovnha/judge was refused: no proxy"};

    (void)state;
    ovnha_overview_explain_refusal(&err);
    assert_string_equal(err.text, "the ovnha daemon cannot report its state: no proxy");
}

static void test_daemon_reports_what_is_missing(void **state)
{
    (void)state;
    load_guarded();
    replace(cib, CAPABILITIES, "");
    char *record = ovnha_repl_format(&parse(mon)->record);
    json_t *report = json_pack(
        "{s:{s:s},s:{s:{s:{s:[s],s:[s]}}}}", "judged", "record", record, "nodes", "node3",
        "container", "missing-capabilities", "NET_RAW", "missing-mounts", "/var/run/ovn");
    char *text = json_dumps(report, 0);

    assert_int_equal(ovnha_overview_take_report(all, text, NULL), OVNHA_OK);
    free(text);
    free(record);
    json_decref(report);
    ovnha_overview_judge(all, &findings);
    assert_string_equal(
        ovnha_remedy_render(&find("missing-capability")->remedy).pcs,
        "pcs resource bundle update ovndb-bundle container "
        "options='--log-driver=journald --stop-signal=9 --cap-add=NET_RAW'");
    assert_contains(ovnha_remedy_render(&find("missing-capability")->remedy).advice,
                    "restart all containers");
    assert_contains(ovnha_remedy_render(&find("missing-mount")->remedy).advice,
                    "restart all containers");
    assert_contains(ovnha_remedy_render(&find("missing-mount")->remedy).pcs,
                    "target-dir=/var/run/ovn ");
    assert_string_equal(examine(),
                        "warning bundle-capabilities; warning bundle-capabilities; ");
}

static const char *on_host(const char *node, const char *path)
{
    static char host[PATH_MAX];

    return ovnha_cli_host_path(&all->cluster, node, path, host) ? host : "none";
}

static void test_paths_follow_the_mappings(void **state)
{
    (void)state;
    load_guarded();
    replace(cib, "journald", "journald -v /srv/pki:/etc/ovn/pki:ro");
    replace(cib, DATA_MAPPING,
            TRIPLEO "/><storage-mapping source-dir=\"/var/lib/openvswitch/ovn\" "
                    "target-dir=\"/run/ovn\"");
    replace(cib, "source-dir=\"/var/log/ovn\"", "source-dir-root=\"/var/log/replicas\"");
    parse(mon);
    assert_string_equal(ovnha_cli_database_directory(&all->cluster), "/etc/ovn");
    assert_string_equal(on_host("", "/etc/ovn/a.db"), "/var/lib/openvswitch/ovn/a.db");
    assert_string_equal(on_host("", "/var/run/ovn"), "/var/lib/openvswitch/ovn");
    assert_string_equal(on_host("", "/etc/ovn/pki/key.pem"), "/srv/pki/key.pem");
    assert_string_equal(on_host("", "/etc/ovn2/a.db"), "none");
    assert_string_equal(on_host("node2", "/var/log/ovn/a"),
                        "/var/log/replicas/ovndb-bundle-1/a");
    assert_string_equal(on_host("", "/var/log/ovn/a"), "none");
}

static void test_ban_names_the_guest(void **state)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];

    (void)state;
    load_guarded();
    assert_true(ovnha_cli_guest_ban_xml(parse(mon), "node2", xml));
    assert_contains(xml, "id=\"cli-ban-ovndb-bundle-on-node2\"");
    assert_contains(xml, "node=\"ovndb-bundle-1\"");
}

/* This process stands in for a container whose root is "/". */
static void test_links_stay_in_the_container(void **state)
{
    char directory[] = "/tmp/ovnha-links-XXXXXX", absolute[64], relative[64], loop[64];
    char path[128], local[PATH_MAX], expected[128];

    (void)state;
    assert_non_null(mkdtemp(directory));
    snprintf(absolute, sizeof absolute, "%s/absolute", directory);
    snprintf(relative, sizeof relative, "%s/relative", directory);
    snprintf(loop, sizeof loop, "%s/loop", directory);
    assert_int_equal(symlink("/missing/run", absolute), 0);
    assert_int_equal(symlink("./absolute/../../../lib0", relative), 0);
    assert_int_equal(symlink("loop", loop), 0);

    snprintf(path, sizeof path, "%s//ovn", absolute);
    ovnha_cli_container_path(getpid(), path, local);
    snprintf(expected, sizeof expected, "/proc/%d/root/missing/run/ovn", (int)getpid());
    assert_string_equal(local, expected);

    ovnha_cli_container_path(getpid(), relative, local);
    snprintf(expected, sizeof expected, "/proc/%d/root/lib0", (int)getpid());
    assert_string_equal(local, expected);

    ovnha_cli_container_path(getpid(), loop, local);
    assert_contains(local, loop);
    assert_int_equal(
        unlink(absolute) | unlink(relative) | unlink(loop) | rmdir(directory), 0);
}

/* The container can change the scratch directory at any time. */
static void test_scratch_follows_no_link(void **state)
{
    char top[] = "/tmp/ovnha-scratch-XXXXXX", path[PATH_MAX];
    struct ovnha_cli_scratch scratch = {0};
    struct stat status;

    (void)state;
    assert_non_null(mkdtemp(top));
    assert_int_equal(chdir(top) | mkdir("db", 0700) | mkdir("host", 0700), 0);
    assert_int_equal(symlink("host", "linked") | mknod("host/file", 0600, 0), 0);
    assert_int_equal(setenv("OVNHA_DURABLE_DIR", top, 1), 0);
    assert_int_not_equal(ovnha_cli_scratch_open(&scratch, getpid(), "linked", "a", NULL),
                         OVNHA_OK);
    assert_int_equal(ovnha_cli_scratch_open(&scratch, getpid(), "db", "a", NULL),
                     OVNHA_OK);

    assert_int_equal(symlinkat("../../host/file", scratch.fd, "copy"), 0);
    assert_int_not_equal(ovnha_cli_scratch_copy(&scratch, "/etc/passwd", "copy", NULL),
                         OVNHA_OK);
    assert_int_not_equal(ovnha_cli_scratch_hold(&scratch, "copy", path, NULL), OVNHA_OK);

    memcpy(path, scratch.path, sizeof path);
    assert_int_equal(rename(path, "moved") | symlink("../host", path), 0);
    ovnha_cli_scratch_close(&scratch);
    assert_int_equal(stat("host/file", &status), 0);
    assert_int_equal(status.st_size, 0);
    assert_int_equal(unlink(path) | unlink("linked") | unlink("host/file"), 0);
    assert_int_equal(rmdir("moved") | rmdir("host") | rmdir("db") | rmdir(top), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(test_doctor_finds_each_mistake, tear_down),
        cmocka_unit_test_teardown(test_unguarded_bundle_is_critical, tear_down),
        cmocka_unit_test_teardown(test_stopped_proxy, tear_down),
        cmocka_unit_test_teardown(test_container_failure_is_reported, tear_down),
        cmocka_unit_test_teardown(test_cleanup_names_the_guest, tear_down),
        cmocka_unit_test_teardown(test_failed_start_gets_the_mount_command, tear_down),
        cmocka_unit_test_teardown(test_disabled_proxy_is_one_finding, tear_down),
        cmocka_unit_test(test_refusal_names_no_internal_command),
        cmocka_unit_test_teardown(test_daemon_reports_what_is_missing, tear_down),
        cmocka_unit_test_teardown(test_paths_follow_the_mappings, tear_down),
        cmocka_unit_test_teardown(test_ban_names_the_guest, tear_down),
        cmocka_unit_test(test_links_stay_in_the_container),
        cmocka_unit_test(test_scratch_follows_no_link),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

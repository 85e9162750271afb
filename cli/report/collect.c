/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the files of a report.  Any source may be missing or hung. */
#include "collect.h"

#include <errno.h>
#include <glob.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <glib.h>

#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "cli/base/common.h"
#include "cli/base/container_exec.h"
#include "cli/timeline/sources.h"
#include "cli/view/bundle.h"
#include "cli/view/relay.h"
#include "filter.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/spool.h"
#include "libovnha/base/subprocess.h"
#include "local_logs.h"

#define MIB ((off_t)1024 * 1024)

#define CLUSTER_LOG_LIMIT (16 * MIB)
#define OVN_LOG_LIMIT     (4 * MIB)
#define OVN_LOGS_MAX      16
#define OUTPUT_LIMIT      (4 * MIB)
#define CIB_LIMIT         (16 * MIB)

#define KILL_MS    500
#define TOOL_MS    10000
#define COMMAND_MS 30000 /* ovnha waits up to 25 s for Pacemaker and its daemon */

#define SELF      "/proc/self/exe"
#define SAVED_CIB "/var/lib/pacemaker/cib/cib.xml"

struct report {
    const struct ovnha_report_order *order;
    FILE *index;
    bool is_complete; /* every write has succeeded */
    bool has_live_cib;
    struct ovnha_cli_cluster cluster; /* `db` is NULL if it is unknown */
    const char *resource;             /* or NULL */
};

/*
 * Files of the report.
 */

/* `remark` is "" if all is well. */
static void list(struct report *r, const char *name, const char *remark)
{
    fprintf(r->index, "%s%s", name, remark[0] ? ": " : "");
    ovnha_filter_own_line(r->index, remark);
    fflush(r->index);
}

static FILE *create(struct report *r, const char *name)
{
    char path[PATH_MAX];

    snprintf(path, sizeof path, "%s/%s", r->order->directory, name);
    FILE *file = fopen(path, "wxe");

    r->is_complete = r->is_complete && file;
    return file;
}

static void finish(struct report *r, FILE *file, const char *name, const char *remark)
{
    const bool has_failed = ferror(file);

    r->is_complete = fclose(file) == 0 && !has_failed && r->is_complete;
    list(r, name, remark);
}

typedef void line_filter(FILE *out, const char *line);

/* For a program whose input is already filtered, or that prints no configuration. */
static void include_line(FILE *out, const char *line)
{
    ovnha_filter_write(out, line, strlen(line));
}

static void copy_lines(FILE *from, FILE *to, line_filter *filter)
{
    OVNHA_AUTO_FREE char *line = NULL;
    size_t size = 0;

    while (ftello(to) < OUTPUT_LIMIT && getline(&line, &size, from) > 0) {
        line[strcspn(line, "\n")] = '\0';
        filter(to, line);
    }
}

/* JSON is ovnha's own, and remains valid. */
static void copy(struct report *r, FILE *from, const char *name, line_filter *filter,
                 const char *remark)
{
    json_auto_t *json = strstr(name, ".json") ? json_loadf(from, 0, NULL) : NULL;
    FILE *to = create(r, name);

    if (to && json) {
        ovnha_filter_own_json(json);
        ovnha_cli_json_print(to, json_incref(json));
    } else if (to && fseeko(from, 0, SEEK_SET) == 0) {
        copy_lines(from, to, filter);
    } else if (to) {
        r->is_complete = false;
    }
    if (to) {
        finish(r, to, name, remark);
    }
}

static void add_file(struct report *r, const char *name, const char *path,
                     line_filter *filter)
{
    FILE *from = fopen(path, "re");
    struct ovnha_err err;

    if (!from) {
        (void)ovnha_fail_errno(&err, errno, "missing: cannot read %s", path);
        list(r, name, err.text);
        return;
    }
    copy(r, from, name, filter, "");
    fclose(from);
}

/*
 * Programs.
 */

static bool may_continue(const struct report *r, struct ovnha_err *err)
{
    struct pollfd stop = {.fd = r->order->stop_fd, .events = POLLIN};

    if (ovnha_deadline_passed(r->order->deadline, ovnha_now()) || poll(&stop, 1, 0) > 0) {
        (void)ovnha_fail(err, OVNHA_ERR_TIMEOUT, "missing: the time limit was reached");
        return false;
    }
    return true;
}

static ovnha_msec deadline_in(const struct report *r, int ms)
{
    const ovnha_msec own = ovnha_deadline_after(ovnha_now(), ms);

    return MIN(own, r->order->deadline);
}

/* Appends the program's output, whatever its exit code.  Sets `err` unless that is 0. */
static void run(struct report *r, const char *const *argv, int ms, FILE *spool,
                struct ovnha_err *err)
{
    const struct ovnha_spawn spawn = {.argv = argv, .stop_fd = r->order->stop_fd};

    if (may_continue(r, err) &&
        ovnha_spawn_to_file(&spawn, spool, deadline_in(r, ms), err) != OVNHA_OK &&
        strncmp(err->text, SELF, strlen(SELF)) == 0) {
        const struct ovnha_err raw = *err;

        (void)ovnha_fail(err, OVNHA_ERR_REFUSED, "ovnha%s", raw.text + strlen(SELF));
    }
    /* The tools that ovnha runs have their own process groups, and survive its end. */
    (void)ovnha_subprocess_end_all(KILL_MS);
}

/* Closes `spool`. */
static void add_spool(struct report *r, const char *name, FILE *spool,
                      line_filter *filter, struct ovnha_err *err)
{
    if (ovnha_spool_rewind(spool, err) == OVNHA_OK) {
        copy(r, spool, name, filter, err->text);
    } else {
        r->is_complete = false;
    }
    fclose(spool);
}

static FILE *open_spool(struct report *r)
{
    FILE *spool = NULL;

    r->is_complete = ovnha_spool_open(&spool, NULL) == OVNHA_OK && r->is_complete;
    return spool;
}

static void add_output(struct report *r, const char *name, const char *const *argv,
                       int ms, line_filter *filter)
{
    struct ovnha_err err = {""};
    FILE *spool = open_spool(r);

    if (spool) {
        run(r, argv, ms, spool, &err);
        add_spool(r, name, spool, filter, &err);
    }
}

/* `option` is NULL, or an option of the ovnha `command`. */
static void add_command(struct report *r, const char *name, const char *command,
                        const char *option)
{
    const char *argv[6] = {SELF, command};
    size_t n = 2;

    if (r->resource) {
        argv[n++] = "--resource";
        argv[n++] = r->resource;
    }
    argv[n] = option;
    add_output(r, name, argv, COMMAND_MS, ovnha_filter_own_line);
}

static void write_version(struct report *r, FILE *spool, pid_t container,
                          const char *const *argv)
{
    struct ovnha_cli_command command;
    struct ovnha_err err = {""};

    fprintf(spool, "\n%s%s:\n", argv[0], container ? " in the container" : "");
    run(r, ovnha_cli_container_command(container, argv, &command), TOOL_MS, spool, &err);
    fprintf(spool, "%s%s", err.text, err.text[0] ? "\n" : "");
}

static void add_versions(struct report *r)
{
    static const char *const programs[][3] = {{"ovsdb-server", "--version"},
                                              {"ovn-northd", "--version"},
                                              {"pacemakerd", "--version"},
                                              {"corosync", "-v"},
                                              {"uname", "-srvm"},
                                              {"cat", "/etc/os-release"}};
    const pid_t container = r->cluster.db ? ovnha_cli_local_container(&r->cluster) : 0;
    struct ovnha_err err = {""};
    FILE *spool = open_spool(r);

    if (!spool) {
        return;
    }
    fprintf(spool, "ovnha %s\n", PACKAGE_VERSION);
    for (size_t i = 0; i < sizeof programs / sizeof programs[0]; i++) {
        write_version(r, spool, 0, programs[i]);
    }
    for (size_t i = 0; i < 2 && container; i++) { /* OVN's */
        write_version(r, spool, container, programs[i]);
    }
    add_spool(r, "versions.txt", spool, include_line, &err);
}

/*
 * The CIB.  It comes first, because it names the resource.
 */

static xmlDoc *query_cib(struct report *r, struct ovnha_err *err)
{
    static const char *const argv[] = {"cibadmin", "--query", NULL};
    const struct ovnha_spawn spawn = {.argv = argv, .stop_fd = r->order->stop_fd};
    OVNHA_AUTO_FREE char *text = nullptr;

    if (ovnha_spawn_capture(&spawn, &text, CIB_LIMIT, deadline_in(r, TOOL_MS), err) !=
        OVNHA_OK) {
        return nullptr;
    }
    xmlDoc *cib = ovnha_xml_parse(text);

    if (!cib) {
        ovnha_fail(err, OVNHA_ERR_PROTOCOL, "cibadmin printed invalid XML");
    }
    return cib;
}

static void learn_resource(struct report *r, xmlDoc *cib)
{
    struct ovnha_err err;

    if (ovnha_cli_cluster_of_cib(cib, r->resource, &r->cluster, &err) == OVNHA_OK) {
        r->resource = r->cluster.db->id;
    } else {
        ovnha_cli_cluster_free(&r->cluster);
        r->cluster = (struct ovnha_cli_cluster){0};
    }
}

static void add_cib(struct report *r)
{
    struct ovnha_err err = {""};
    xmlDoc *cib = query_cib(r, &err);

    r->has_live_cib = cib != nullptr;
    if (!cib) {
        struct ovnha_err cause;

        cib = ovnha_xml_read(SAVED_CIB, &cause);
        if (cib) {
            ovnha_err_wrap(&err, "the saved configuration, without the status");
        } else {
            ovnha_err_wrap(&err, "missing: %s; the query failed too", cause.text);
        }
    }
    if (!cib) {
        list(r, "cib.xml", err.text);
        return;
    }
    learn_resource(r, cib);
    FILE *file = create(r, "cib.xml");

    if (file) {
        ovnha_filter_cib(file, cib);
        finish(r, file, "cib.xml", err.text);
    }
    xmlFreeDoc(cib);
}

/*
 * Logs.
 */

/* Empties `logs`. */
static void add_log(struct report *r, const char *name, struct ovnha_log_set *logs)
{
    FILE *to = logs->texts ? create(r, name) : NULL;

    if (to) {
        ovnha_log_set_copy(logs, to);
        finish(r, to, name, logs->is_cut ? "only the latest part is included" : "");
    } else {
        list(r, name, "missing: there is no such log, or it cannot be read");
    }
    ovnha_log_set_clear(logs);
}

#define OVN_LOGS "/{ovsdb-server,ovn-northd}*.log"

/* The logs of the local instance, on the host. */
static bool find_ovn_logs(const struct report *r, glob_t *found)
{
    char local[PATH_MAX];
    const char *set =
        r->cluster.db ? ovnha_cli_pairs_get(&r->cluster.db->params, "ovn_logdir") : NULL;
    const char *path = set && set[0] == '/' ? set : "/var/log/ovn";

    if (!r->cluster.db || !ovnha_cli_in_bundle(&r->cluster)) {
        return ovnha_glob_prefix(path, OVN_LOGS, GLOB_BRACE, found);
    }
    ovnha_cli_local_path(&r->cluster, path, local);
    if (local[0]) {
        return ovnha_glob_prefix(local, OVN_LOGS, GLOB_BRACE, found);
    }
    /* Without a container or a mount of its own, it is in Pacemaker's mount at /var/log.
     */
    snprintf(local, sizeof local, "/%.200s-[0-9]*/%.200s" OVN_LOGS, r->cluster.bundle.id,
             strrchr(path, '/') + 1);
    return ovnha_glob_prefix(OVNHA_BUNDLE_LOGS, local, GLOB_BRACE, found);
}

static void add_ovn_logs(struct report *r)
{
    char name[NAME_MAX + 1];
    glob_t found = {0};

    if (!find_ovn_logs(r, &found)) {
        list(r, "ovsdb-server-*.log",
             "missing: there is no such log, or it cannot be read");
    }
    for (size_t i = 0; i < found.gl_pathc && i < OVN_LOGS_MAX; i++) {
        struct ovnha_log_set logs = {.limit = OVN_LOG_LIMIT};
        const char *base = strrchr(found.gl_pathv[i], '/') + 1;
        size_t n_same = 0;

        for (size_t k = 0; k < i; k++) {
            n_same += strcmp(strrchr(found.gl_pathv[k], '/') + 1, base) == 0;
        }
        snprintf(name, sizeof name, n_same ? "%.200s.%zu" : "%.200s", base, n_same);
        ovnha_log_set_add_rotated(&logs, found.gl_pathv[i]);
        add_log(r, name, &logs);
    }
    globfree(&found);
}

/* Each relay has its own ovn_logdir, and runs outside a bundle. */
static void add_relay_logs(struct report *r)
{
    for (size_t i = 0; i < r->cluster.n_resources; i++) {
        const struct ovnha_cli_resource *relay = &r->cluster.resource[i];
        const char *set = ovnha_cli_pairs_get(&relay->params, "ovn_logdir");
        struct ovnha_log_set logs = {.limit = OVN_LOG_LIMIT};
        char name[NAME_MAX + 1], path[PATH_MAX];

        if (ovnha_cli_is_relay(relay)) {
            snprintf(name, sizeof name, "relay-%.200s.log", relay->id);
            snprintf(path, sizeof path, "%.2000s/%s",
                     set && set[0] == '/' ? set : "/var/log/ovn", name);
            ovnha_log_set_add_rotated(&logs, path);
            add_log(r, name, &logs);
        }
    }
}

static void add_logs(struct report *r)
{
    const struct ovnha_log_set empty = {.limit = CLUSTER_LOG_LIMIT};
    struct ovnha_log_set logs = empty;

    ovnha_add_pacemaker_log(&logs);
    add_log(r, "pacemaker.log", &logs);
    logs = empty;
    ovnha_add_corosync_log(&logs);
    add_log(r, "corosync.log", &logs);
    if (r->cluster.bundle.id) {
        logs = (struct ovnha_log_set){.limit = OVN_LOG_LIMIT};
        ovnha_add_container_logs(&logs, r->cluster.bundle.id);
        add_log(r, "containers.log", &logs);
    }
    add_ovn_logs(r);
    add_relay_logs(r);
}

static void add_system_journal(struct report *r)
{
    struct ovnha_log_set logs = {.limit = CLUSTER_LOG_LIMIT};
    struct ovnha_err err;

    if (may_continue(r, &err)) {
        ovnha_log_set_add_journal(&logs);
        add_log(r, "journal.log", &logs);
    } else {
        list(r, "journal.log", err.text);
    }
}

/*
 * Everything.  What needs no running cluster comes first.
 */

static void filter_events(const struct ovnha_journal *from, struct ovnha_journal *to)
{
    ovnha_text_copy(to->resource, sizeof to->resource, from->resource);
    for (size_t i = 0; i < from->n; i++) {
        json_auto_t *event = json_loads(from->entry[i].line, 0, nullptr);

        ovnha_filter_own_json(event);
        (void)ovnha_journal_add(to, event);
    }
}

/* `ovnha timeline` reads this file, which includes the role history. */
static void add_journal(struct report *r)
{
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal journal = {};
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal filtered = {};
    struct ovnha_err err;

    ovnha_text_copy(journal.resource, sizeof journal.resource,
                    r->resource ? r->resource : "");
    if (ovnha_journal_add_local(&journal, &err) != OVNHA_OK) {
        ovnha_err_wrap(&err, "missing");
        list(r, OVNHA_JOURNAL_FILE, err.text);
        return;
    }
    FILE *to = create(r, OVNHA_JOURNAL_FILE);

    if (to) {
        filter_events(&journal, &filtered);
        ovnha_journal_print(&filtered, to);
        finish(r, to, OVNHA_JOURNAL_FILE,
               journal.n_damaged ? "damaged lines are left out" : "");
    }
}

static void add_local_state(struct report *r)
{
    char resource[OVNHA_NODE_SIZE] = "", path[OVNHA_PATH_SIZE];

    if (r->resource || ovnha_cli_find_resources(OVNHA_STATE_RECORD, resource) == 1) {
        add_file(r, "record.json",
                 ovnha_cli_state_path(r->resource ? r->resource : resource,
                                      OVNHA_STATE_RECORD, path),
                 ovnha_filter_own_line);
    }
    add_file(r, "corosync.conf", OVNHA_COROSYNC_CONF, ovnha_filter_corosync_line);
    add_journal(r);
    add_command(r, "history.txt", "history", NULL);
    add_command(r, "timeline.txt", "timeline", "--all");
    add_command(r, "kept.txt", "kept", NULL);
}

static void add_cluster_state(struct report *r)
{
    setenv("OVNHA_OWN_REASONS_ONLY", "1", 1);
    add_command(r, "status.txt", "status", "--all");
    add_command(r, "doctor.txt", "doctor", r->has_live_cib ? NULL : "--cib=" SAVED_CIB);
    add_command(r, "status.json", "status", "--json");
    add_output(r, "quorum.txt", (const char *const[]){"corosync-quorumtool", "-s", NULL},
               TOOL_MS, include_line);
    add_output(r, "links.txt", (const char *const[]){"corosync-cfgtool", "-s", NULL},
               TOOL_MS, include_line);
}

/* crm_mon quotes the CIB, so it reads the report's own copy. */
static void add_summary(struct report *r)
{
    g_autofree char *cib = g_build_filename(r->order->directory, "cib.xml", nullptr);

    if (r->has_live_cib) {
        add_output(r, "crm_mon.txt",
                   (const char *const[]){"crm_mon", "-1Arf", "--xml-file", cib, NULL},
                   TOOL_MS, include_line);
    }
}

bool ovnha_report_collect(const struct ovnha_report_order *order)
{
    struct report r = {.order = order, .is_complete = true, .resource = order->resource};

    r.index = create(&r, OVNHA_REPORT_INDEX);
    if (!r.index) {
        return false;
    }
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
    fputs("Whatever could be a password, a key or database contents is replaced with "
          "\"" OVNHA_OMITTED "\".\n"
          "A remark follows each file that is incomplete, or whose command found a "
          "problem.\n\n",
          r.index);
    add_cib(&r);
    add_logs(&r);
    add_local_state(&r);
    add_versions(&r);
    add_cluster_state(&r);
    add_system_journal(&r);
    add_summary(&r);
    ovnha_cli_cluster_free(&r.cluster);
    return fclose(r.index) == 0 && r.is_complete;
}

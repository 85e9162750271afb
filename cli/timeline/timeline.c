/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha timeline: the last failover, rebuilt from logs and from Pacemaker's history. */

#include "cli/base/common.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "cli/base/stamp.h"
#include "cli/view/vip.h"
#include "failover.h"
#include "local_logs.h"

#define CIB_LIMIT (256L * 1024 * 1024)

/* The command is often run because Pacemaker hangs. */
#define CIB_MS 10000

static bool add_given_logs(const struct ovnha_cli *cli, struct ovnha_log_set *logs)
{
    struct ovnha_err err;
    bool ok = true;

    for (size_t i = 0; i < cli->n_logs + cli->n_operands; i++) {
        const char *path = i < cli->n_logs ? cli->log[i] : cli->operand[i - cli->n_logs];

        if (ovnha_log_set_add_file(logs, path, &err) != OVNHA_OK) {
            fprintf(stderr, "ovnha: cannot read the log %s: %s\n", path, err.text);
            ok = false;
        }
    }
    return ok;
}

/* The journal has nothing below "notice", so it only covers the time before the detail
 * log begins. */
static void add_own_logs(struct ovnha_log_set *logs)
{
    const int64_t first = ovnha_add_pacemaker_log(logs);

    if (!ovnha_log_set_add_journal(logs, first) && first == INT64_MAX) {
        fprintf(stderr,
                "ovnha: cannot read Pacemaker's detail log or the journal, so only the "
                "CIB is used; run the command as root or as a member of haclient\n");
    }
    ovnha_add_corosync_log(logs);
}

/* NULL, and said why; xmlFreeDoc(). */
static xmlDoc *read_cib(const struct ovnha_cli *cli)
{
    static const char *const argv[] = {"cibadmin", "-Q", NULL};
    struct ovnha_err err;
    char *text = NULL;
    xmlDoc *cib = NULL;

    if (cli->cib) {
        cib = ovnha_xml_read(cli->cib, &err);
        if (!cib) {
            fprintf(stderr, "ovnha: %s\n", err.text);
        }
    } else if (ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &text, CIB_LIMIT,
                                   ovnha_deadline_after(ovnha_now(), CIB_MS),
                                   &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: cannot read the operation history from the CIB: %s\n",
                err.text);
    } else {
        cib = ovnha_xml_parse(text);
        free(text);
    }
    return cib;
}

/* The resource that was named, though the CIB may not have it any more, or the only one
 * that it has. */
static bool begin(const struct ovnha_cli *cli, xmlDoc *cib,
                  struct ovnha_events *events)
{
    struct ovnha_cli_cluster cluster = {0};
    struct ovnha_err err = {"no CIB is available: name the resource with --resource"};
    const bool known =
        cib && ovnha_cli_cluster_of_cib(cib, cli->resource, &cluster, &err) == OVNHA_OK;

    if (known || cli->resource) {
        ovnha_text_copy(events->resource, sizeof events->resource,
                        known ? cluster.db->id : cli->resource);
    } else {
        fprintf(stderr, "ovnha: %s\n", err.text);
    }
    events->is_synchronous = known && ovnha_cli_synchronous_databases(cluster.db) != 0;
    if (known && cluster.bundle.id) {
        ovnha_text_copy(events->bundle, sizeof events->bundle, cluster.bundle.id);
    }
    for (size_t i = 0; known && i < cluster.n_resources; i++) {
        if (ovnha_cli_is_vip(&cluster, &cluster.resource[i])) {
            ovnha_events_add_address(events, cluster.resource[i].id);
        }
    }
    ovnha_events_add_cib(events, cib);
    ovnha_cli_cluster_free(&cluster);
    return known || cli->resource;
}

static bool write_svg(const char *path, const struct ovnha_events *events,
                      const struct ovnha_failover *failover)
{
    FILE *file = fopen(path, "we");

    if (file) {
        ovnha_timeline_svg(file, events, failover);
    }
    if (!file || fclose(file) != 0) {
        fprintf(stderr, "ovnha: cannot write %s: %s\n", path, strerror(errno));
        return false;
    }
    return true;
}

static int print(const struct ovnha_cli *cli, const struct ovnha_events *events,
                 const struct ovnha_failover *failover, size_t n)
{
    json_t *list = json_array();

    for (size_t i = 0; i < n; i++) {
        if (cli->json) {
            json_array_append_new(list, ovnha_timeline_json(events, &failover[i]));
        } else {
            fputs(i ? "\n" : "", stdout);
            ovnha_timeline_text(stdout, events, &failover[i], cli->all);
        }
    }
    if (cli->json) {
        json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_TIMELINE);

        json_object_set_new(all, "resource", json_string(events->resource));
        json_object_set(all, "failovers", list);
        ovnha_cli_json_print(stdout, all);
    }
    json_decref(list);
    return cli->svg && !write_svg(cli->svg, events, &failover[n - 1]) ? EXIT_UNKNOWN
                                                                      : EXIT_OK;
}

/* All since then; without `since`, the last one. */
static int find_and_print(const struct ovnha_cli *cli, const struct ovnha_events *events,
                          int64_t since)
{
    struct ovnha_failover *list = calloc(events->n + 1, sizeof *list);
    struct ovnha_failover next;
    size_t n = 0;
    int code = EXIT_UNKNOWN;

    for (size_t from = 0; list && ovnha_failover_next(events, from, &next);
         from = next.last) {
        if (next.to >= since) {
            n = cli->since ? n : 0;
            list[n++] = next;
        }
    }
    if (list && n > 0) {
        code = print(cli, events, list, n);
    } else {
        fprintf(stderr, "ovnha: no promotion of %s was found%s\n", events->resource,
                cli->since ? " since the given time" : " in the logs or in the CIB");
    }
    free(list);
    return code;
}

static void add_event(void *events, char *line, time_t written)
{
    ovnha_events_add_line(events, line, written);
}

int ovnha_cli_timeline(const struct ovnha_cli *cli)
{
    struct ovnha_events events = {.n = 0};
    struct ovnha_log_set logs = {.n = 0};
    int64_t since = 0;
    int code = EXIT_UNKNOWN;
    struct ovnha_err err = {.text = "expected a time such as 2h, 09:30 or '2026-01-31 09:30'"};

    if (cli->since && !ovnha_stamp_read_since(cli->since, time(NULL), &since, &err)) {
        fprintf(stderr, "ovnha: invalid --since '%s': %s\n", cli->since, err.text);
        return EXIT_UNKNOWN;
    }
    xmlDoc *cib = read_cib(cli);
    if (begin(cli, cib, &events) && add_given_logs(cli, &logs)) {
        if (!cli->cib) {
            add_own_logs(&logs);
            ovnha_add_container_logs(&logs, events.bundle);
        }
        ovnha_log_set_visit(&logs, add_event, &events);
        ovnha_events_settle(&events);
        code = find_and_print(cli, &events, since);
    }
    ovnha_log_set_clear(&logs);
    free(events.event);
    xmlFreeDoc(cib);
    return code;
}

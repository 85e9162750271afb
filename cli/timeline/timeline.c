/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha timeline: the steps of incidents, from the journal. */

#include "cli/base/common.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <ovnha/text.h>

#include "agent/cib/xml.h"
#include "cli/base/stamp.h"
#include "cli/view/cluster.h"
#include "libovnha/base/proc.h"
#include "sources.h"
#include "timeline_print.h"

static enum ovnha_result name_resource_by_cib(const struct ovnha_cli *cli,
                                              struct ovnha_journal *journal,
                                              struct ovnha_err *err)
{
    struct ovnha_cli_cluster cluster = {0};
    xmlDoc *cib = ovnha_xml_read(cli->cib, err);

    if (!cib) {
        return OVNHA_ERR_INVALID;
    }
    const enum ovnha_result result =
        ovnha_cli_cluster_of_cib(cib, cli->resource, &cluster, err);

    if (result == OVNHA_OK) {
        ovnha_text_copy(journal->resource, sizeof journal->resource, cluster.db->id);
    }
    ovnha_cli_cluster_free(&cluster);
    xmlFreeDoc(cib);
    return result;
}

static enum ovnha_result read_journal(const struct ovnha_cli *cli,
                                      struct ovnha_journal *journal,
                                      struct ovnha_err *err)
{
    const size_t n_files = cli->n_logs + cli->n_operands;
    enum ovnha_result result =
        cli->cib ? name_resource_by_cib(cli, journal, err) : OVNHA_OK;

    if (result == OVNHA_OK && n_files == 0) {
        return ovnha_journal_add_local(journal, err);
    }
    for (size_t i = 0; i < n_files && result == OVNHA_OK; i++) {
        const char *path = i < cli->n_logs ? cli->log[i] : cli->operand[i - cli->n_logs];

        result = ovnha_journal_add_report(journal, path, err);
    }
    return result;
}

/* After "--svg *.tar.gz", the shell has made a report the name of the picture. */
static bool may_overwrite(const char *path)
{
    static const char start[] = "<svg ";
    char text[sizeof start];

    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR)) {
        return true;
    }
    return ovnha_read_beginning(path, text, sizeof text) == 0 || strcmp(text, start) == 0;
}

static bool write_svg(const char *path, const struct ovnha_incident *incident)
{
    FILE *file = fopen(path, "we");

    if (file) {
        ovnha_timeline_svg(file, incident);
    }
    if (!file || fclose(file) != 0) {
        fprintf(stderr, "ovnha: cannot write %s: %s\n", path, strerror(errno));
        return false;
    }
    return true;
}

static void print(const struct ovnha_cli *cli, const char *resource,
                  const GPtrArray *chosen)
{
    json_auto_t *list = json_array();

    for (size_t i = 0; i < chosen->len; i++) {
        if (cli->json) {
            json_array_append_new(list, ovnha_timeline_json(chosen->pdata[i], resource));
        } else {
            fputs(i ? "\n" : "", stdout);
            ovnha_timeline_text(stdout, chosen->pdata[i], cli->all);
        }
    }
    if (cli->json) {
        json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_TIMELINE);

        json_object_set_new(all, "resource", json_string(resource));
        json_object_set(all, "failovers", list);
        ovnha_cli_json_print(stdout, all);
    }
}

static bool lasts_until(const struct ovnha_incident *incident, int64_t since)
{
    const GPtrArray *events = incident->events;
    const struct ovnha_event *last =
        events->len ? events->pdata[events->len - 1] : nullptr;

    return incident->end >= since || (last && last->at >= since);
}

/* All incidents since then; without --since, the last one. */
static int show(const struct ovnha_cli *cli, const struct ovnha_journal *journal,
                int64_t since)
{
    [[gnu::cleanup(ovnha_chronicle_clear)]] struct ovnha_chronicle chronicle;
    g_autoptr(GPtrArray) chosen = g_ptr_array_new();

    ovnha_chronicle_init(&chronicle, journal);
    for (size_t i = 0; i < chronicle.incidents->len; i++) {
        struct ovnha_incident *incident = chronicle.incidents->pdata[i];

        if (cli->since ? lasts_until(incident, since)
                       : i + 1 == chronicle.incidents->len) {
            g_ptr_array_add(chosen, incident);
        }
    }
    if (chosen->len == 0) {
        (void)ovnha_journal_warn(journal);
        fprintf(stderr, "ovnha: the journal of %s has no incident%s\n", journal->resource,
                cli->since ? " since the given time" : "");
        return EXIT_UNKNOWN;
    }
    print(cli, journal->resource, chosen);
    if (cli->svg && !write_svg(cli->svg, chosen->pdata[chosen->len - 1])) {
        return EXIT_UNKNOWN;
    }
    return ovnha_journal_warn(journal);
}

int ovnha_cli_timeline(const struct ovnha_cli *cli)
{
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal journal = {};
    int64_t since = 0;
    struct ovnha_err err = {
        .text = "expected a time such as 2h, 09:30 or '2026-01-31 09:30'"};

    if (cli->since && !ovnha_stamp_read_since(cli->since, time(NULL), &since, &err)) {
        fprintf(stderr, "ovnha: invalid --since '%s': %s\n", cli->since, err.text);
        return EXIT_UNKNOWN;
    }
    if (cli->svg && !may_overwrite(cli->svg)) {
        fprintf(stderr,
                "ovnha: --svg would overwrite %s, which is no picture: name a new file\n",
                cli->svg);
        return EXIT_UNKNOWN;
    }
    if (cli->resource && !ovnha_cli_choose_resource(cli, journal.resource)) {
        return EXIT_UNKNOWN;
    }
    if (read_journal(cli, &journal, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return EXIT_UNKNOWN;
    }
    return show(cli, &journal, since);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha history: the incidents in this node's journal. */

#include "cli/base/common.h"

#include <stdio.h>
#include <string.h>

#include "cli/base/stamp.h"
#include "sources.h"
#include "timeline_print.h"

enum column { TIME, OUTAGE, CAUSE, GENERATION, FROM, TO, NORTHD, IN_SYNC, N_COLUMNS };

static void add_row(GPtrArray *cells, const char *const row[N_COLUMNS])
{
    for (size_t c = 0; c < N_COLUMNS; c++) {
        g_ptr_array_add(cells, g_strdup(row[c] ? row[c] : ""));
    }
}

/* Each further role change of an incident has a row of its own. */
static void add_incident(GPtrArray *cells, const struct ovnha_incident *incident)
{
    char at[OVNHA_STAMP_SIZE], text[N_COLUMNS][OVNHA_DURATION_SIZE];
    const char *row[N_COLUMNS] = {[TIME] = at,
                                  [OUTAGE] = ovnha_outage_text(incident, text[OUTAGE]),
                                  [CAUSE] = incident->cause};

    ovnha_stamp_local(incident->begin, at);
    if (incident->changes->len == 0) {
        add_row(cells, row);
    }
    for (size_t i = 0; i < incident->changes->len; i++) {
        const struct ovnha_role_change *change = incident->changes->pdata[i];

        snprintf(text[GENERATION], sizeof text[GENERATION], "%llu",
                 (unsigned long long)change->generation.counter);
        row[GENERATION] = text[GENERATION];
        row[FROM] = change->from[0] ? change->from : "-";
        row[TO] = change->to;
        row[NORTHD] = ovnha_duration_text(change->ms[OVNHA_TIME_NORTHD], text[NORTHD]);
        row[IN_SYNC] = ovnha_duration_text(change->ms[OVNHA_TIME_IN_SYNC], text[IN_SYNC]);
        add_row(cells, row);
        row[TIME] = row[OUTAGE] = row[CAUSE] = "";
    }
}

static void print_table(const GPtrArray *incidents)
{
    static const char *const titles[] = {"TIME", "OUTAGE", "CAUSE",  "GENERATION",
                                         "FROM", "TO",     "NORTHD", "IN-SYNC"};
    g_autoptr(GPtrArray) cells = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) line = g_string_new("");
    int width[N_COLUMNS] = {};

    add_row(cells, titles);
    for (size_t i = 0; i < incidents->len; i++) {
        add_incident(cells, incidents->pdata[i]);
    }
    for (size_t i = 0; i < cells->len; i++) {
        width[i % N_COLUMNS] = MAX(width[i % N_COLUMNS], (int)strlen(cells->pdata[i]));
    }
    for (size_t i = 0; i < cells->len; i++) {
        const size_t c = i % N_COLUMNS;
        const bool is_number = c == OUTAGE || c == GENERATION || c >= NORTHD;

        g_string_append_printf(line, "%*s  ", is_number ? width[c] : -width[c],
                               (const char *)cells->pdata[i]);
        if (c == N_COLUMNS - 1) {
            puts(g_strchomp(line->str));
            g_string_truncate(line, 0);
        }
    }
}

static void print_json(const struct ovnha_journal *journal,
                       const struct ovnha_chronicle *chronicle)
{
    json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_HISTORY);
    json_t *changes = json_array(), *incidents = json_array();

    for (size_t i = 0; i < chronicle->changes->len; i++) {
        json_array_append_new(changes,
                              ovnha_role_change_to_json(chronicle->changes->pdata[i]));
    }
    for (size_t i = 0; i < chronicle->incidents->len; i++) {
        json_array_append_new(incidents,
                              ovnha_incident_json(chronicle->incidents->pdata[i]));
    }
    json_object_set_new(all, "resource", json_string(journal->resource));
    json_object_set_new(all, "incidents", incidents);
    json_object_set_new(all, "changes", changes);
    json_object_set_new(all, "damaged_lines",
                        json_integer((json_int_t)journal->n_damaged));
    ovnha_cli_json_print(stdout, all);
}

int ovnha_cli_history(const struct ovnha_cli *cli)
{
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal journal = {};
    struct ovnha_chronicle chronicle;
    struct ovnha_err err;

    if (cli->resource && !ovnha_cli_choose_resource(cli, journal.resource)) {
        return EXIT_UNKNOWN;
    }
    if (ovnha_journal_add_local(&journal, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return EXIT_UNKNOWN;
    }
    ovnha_chronicle_init(&chronicle, &journal);
    if (cli->json) {
        print_json(&journal, &chronicle);
    } else if (chronicle.incidents->len > 0) {
        print_table(chronicle.incidents);
    } else {
        printf("This node has recorded no incidents of %s.\n", journal.resource);
    }
    ovnha_chronicle_clear(&chronicle);
    return ovnha_journal_warn(&journal);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The node table of `ovnha status`. */
#include "text.h"

#include <string.h>

#include <glib.h>

#include <ovnha/progress.h>
#include <ovnha/text.h>

enum column { NODE, ROLE, SYNC, LAG, NORTHD, SCORE, NOTES, N_COLUMNS };

#define GAP 2

struct cell {
    enum ovnha_style style;
    char text[OVNHA_NODE_SIZE];
};

struct row {
    struct cell cell[N_COLUMNS];
};

static struct cell cell(enum ovnha_style style, const char *text)
{
    struct cell made = {.style = style};

    ovnha_text_copy(made.text, sizeof made.text, text);
    return made;
}

static struct cell or_dash(const char *text)
{
    return cell(OVNHA_PLAIN, text[0] ? text : "-");
}

static struct cell role_of(const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;

    if (seen->unclean) {
        return cell(OVNHA_RED, "unclean");
    }
    if (seen->pending) {
        return cell(OVNHA_YELLOW, "joining");
    }
    if (node->in_cluster && !seen->online) {
        return cell(OVNHA_RED, "offline");
    }
    if (seen->pending_op[0]) {
        return cell(OVNHA_YELLOW, seen->pending_op);
    }
    if (seen->role != OVNHA_CLI_NOTHING) {
        return cell(seen->role == OVNHA_CLI_PROMOTED ? OVNHA_GREEN : OVNHA_PLAIN,
                    ovnha_cli_role_to_str(seen->role));
    }
    return cell(OVNHA_PLAIN, node->serving   ? "active"
                             : node->copy[0] ? node->copy
                                             : "unknown");
}

static struct cell sync_of(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node)
{
    if (node->history.state != OVNHA_HISTORY_OF_SITE) {
        return cell(OVNHA_YELLOW, node->history.state == OVNHA_HISTORY_HELD
                                      ? "other history"
                                      : "undecided");
    }
    if (!o->cluster.record_known || !ovnha_repl_exists(&o->cluster.record) ||
        (node->excluded && !node->in_sync)) {
        return or_dash("");
    }
    if (node->in_sync && node->unverified) {
        return cell(OVNHA_YELLOW, "unverified");
    }
    return node->in_sync ? cell(OVNHA_GREEN, "in sync")
                         : cell(OVNHA_YELLOW, "out of sync");
}

/* The backlog of all databases together, and the longest delay. */
static struct cell lag_of(const struct ovnha_overview_node *node)
{
    int64_t bytes = 0, ms = 0;
    struct cell lag;

    for (size_t i = 0; i < node->n_dbs; i++) {
        if (node->db[i].lag_bytes < 0) {
            return or_dash("");
        }
        bytes += node->db[i].lag_bytes;
        ms = node->db[i].lag_ms > ms ? node->db[i].lag_ms : ms;
    }
    if (node->n_dbs == 0) {
        return or_dash("");
    }
    lag = cell(ms >= OVNHA_PROGRESS_LIMIT_MS ? OVNHA_YELLOW : OVNHA_PLAIN,
               ovnha_text_size((double)bytes).text);
    if (ms >= 1000) {
        const size_t used = strlen(lag.text);

        snprintf(lag.text + used, sizeof lag.text - used, ", %lld s",
                 (long long)ms / 1000);
    }
    return lag;
}

static struct cell northd_of(const struct ovnha_overview_node *node)
{
    if (!node->manages_northd) {
        return or_dash("");
    }
    if (strcmp(node->northd, "absent") == 0) {
        return or_dash("stopped");
    }
    if (strcmp(node->northd, "active") == 0) {
        return cell(OVNHA_GREEN, "active");
    }
    return or_dash(strcmp(node->northd, "silent") == 0 ? "not responding" : node->northd);
}

static struct cell notes_of(const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;
    const struct {
        bool applies;
        const char *text;
    } notes[] = {
        {seen->standby, "standby"},
        {seen->maintenance, "maintenance"},
        {!seen->managed, "unmanaged"},
        {seen->failcount > 0, "failed"},
        {node->banned[0], "banned"},
        {node->restarting, "restarting a server"},
        {node->heard == OVNHA_HEARD_SILENT, "ovnha daemon not responding"},
        {node->is_unsupported, "ovnha daemon has another version"},
    };
    struct cell all = {.style = OVNHA_YELLOW};

    for (size_t i = 0; i < sizeof notes / sizeof notes[0]; i++) {
        const size_t used = strlen(all.text);

        if (notes[i].applies) {
            snprintf(all.text + used, sizeof all.text - used, "%s%s", used ? ", " : "",
                     notes[i].text);
        }
    }
    return all;
}

static struct row row_of(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node)
{
    return (struct row){{
        [NODE] = cell(OVNHA_PLAIN, node->name),
        [ROLE] = role_of(node),
        [SYNC] = sync_of(o, node),
        [LAG] = lag_of(node),
        [NORTHD] = northd_of(node),
        [SCORE] = or_dash(node->seen->score),
        [NOTES] = notes_of(node),
    }};
}

/* In characters of UTF-8. */
static size_t width_of(const struct cell *one)
{
    return (size_t)g_utf8_strlen(one->text, (gssize)strlen(one->text));
}

static void widen(size_t width[N_COLUMNS], const struct row *row)
{
    for (size_t i = 0; i < N_COLUMNS; i++) {
        const size_t needed = width_of(&row->cell[i]);

        width[i] = needed > width[i] ? needed : width[i];
    }
}

/* The padding is outside the colour codes, and no line ends with it. */
static void print_row(FILE *out, bool colour, const size_t width[N_COLUMNS],
                      const struct row *row)
{
    size_t padding = 0;

    for (size_t i = 0; i < N_COLUMNS; i++) {
        const struct cell *one = &row->cell[i];

        if (one->text[0]) {
            fprintf(out, "%*s", (int)padding, "");
            ovnha_text_put(out, colour, one->style, one->text);
            padding = 0;
        }
        padding += width[i] - width_of(one) + GAP;
    }
    fputc('\n', out);
}

void ovnha_print_node_table(FILE *out, bool colour, const struct ovnha_overview *o)
{
    static const char *const titles[N_COLUMNS] = {"NODE",   "ROLE",  "SYNC", "LAG",
                                                  "NORTHD", "SCORE", "NOTES"};
    size_t width[N_COLUMNS] = {0};
    struct row row;

    for (size_t i = 0; i < o->n_nodes; i++) {
        row = row_of(o, &o->node[i]);
        widen(width, &row);
    }
    for (size_t i = 0; i < N_COLUMNS; i++) {
        row.cell[i] = cell(OVNHA_BOLD, width[i] > 0 ? titles[i] : "");
    }
    widen(width, &row);
    fputc('\n', out);
    print_row(out, colour, width, &row);
    for (size_t i = 0; i < o->n_nodes; i++) {
        row = row_of(o, &o->node[i]);
        print_row(out, colour, width, &row);
    }
}

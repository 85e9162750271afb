/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha undo: prints the transactions of the window and the changes that revert them. */
#include "undo_show.h"

#include <stdlib.h>
#include <string.h>

#include "cli/base/stamp.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/printable.h"
#include "libovnha/base/shell_word.h"

/* The limits for one transaction in the text.  The list of changes and the JSON output
 * are complete. */
#define ROWS_SHOWN    20
#define COMMENT_SHOWN 200

static size_t count_listed(const struct ovnha_undo *undo, bool is_selected)
{
    size_t n = 0;

    for (size_t i = 0; i < undo->n_transactions; i++) {
        n += undo->transactions[i].is_listed &&
             undo->transactions[i].is_selected == is_selected;
    }
    return n;
}

size_t ovnha_undo_count_unplaced(const struct ovnha_undo_report *report)
{
    return report->request->n_ids == 0 ? count_listed(report->undo, false) : 0;
}

/*
 * Text.
 */

/* Clients choose comments and names, so both are quoted. */
static void print_quoted(json_t *text)
{
    OVNHA_AUTO_FREE char *quoted = json_dumps(text, JSON_ENCODE_ANY);

    if (quoted) {
        putchar(' ');
        ovnha_write_json_excerpt(quoted, COMMENT_SHOWN, stdout);
    }
}

static void print_rows(json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows) && i < ROWS_SHOWN; i++) {
        json_t *row = json_array_get(rows, i), *name = json_object_get(row, "name");

        printf("    %s %s", ovnha_json_string(row, "action"),
               ovnha_json_string(row, "table"));
        if (json_is_null(name)) {
            printf(" %s", ovnha_json_string(row, "uuid"));
        } else {
            print_quoted(name);
        }
        putchar('\n');
    }
    if (json_array_size(rows) > ROWS_SHOWN) {
        printf("    ... and %zu more\n", json_array_size(rows) - ROWS_SHOWN);
    }
}

static void print_transaction(const struct ovnha_undo_transaction *t)
{
    char when[OVNHA_STAMP_ZONED_SIZE];
    json_auto_t *comment = t->comment ? json_string(t->comment) : NULL;

    printf("%s  %s  %s", t->id, t->is_selected ? "revert" : "keep  ",
           ovnha_stamp_zoned(t->time, when));
    if (comment) {
        putchar(' ');
        print_quoted(comment);
    }
    if (t->is_merged) {
        printf("  merged: all changes since %s", ovnha_stamp_zoned(t->previous, when));
    }
    putchar('\n');
    print_rows(t->rows);
}

static size_t print_transactions(const struct ovnha_undo *undo)
{
    size_t n = 0;

    for (size_t i = 0; i < undo->n_transactions; i++) {
        if (undo->transactions[i].is_listed) {
            fputs(n++ == 0 ? "\nTransactions:\n" : "", stdout);
            print_transaction(&undo->transactions[i]);
        }
    }
    return n;
}

void ovnha_undo_print_command(FILE *out, const struct ovnha_undo_report *report)
{
    const struct ovnha_cli *cli = report->cli;
    char since[OVNHA_STAMP_ZONED_SIZE], until[OVNHA_STAMP_ZONED_SIZE];

    fprintf(out, "    ovnha undo%s%s --yes%s --since %s --until %s",
            cli->resource ? " --resource " : "",
            cli->resource ? OVNHA_SHELL(cli->resource) : "", cli->force ? " --force" : "",
            ovnha_stamp_iso(report->request->since, since),
            ovnha_stamp_iso(report->request->until, until));
    if (cli->table) {
        fprintf(out, " --table %s", OVNHA_SHELL(cli->table));
    }
    if (cli->action) {
        fprintf(out, " --action %s", OVNHA_SHELL(cli->action));
    }
    for (size_t i = 0; i < cli->n_operands; i++) {
        fprintf(out, " %s", OVNHA_SHELL(cli->operand[i]));
    }
    fputc('\n', out);
}

static void print_outcome(const struct ovnha_undo_report *report)
{
    const struct ovnha_salvage_summary *summary =
        ovnha_salvage_summary(report->undo->changes);

    if (ovnha_undo_count_unplaced(report) > 0 && report->request->diverged) {
        printf(
            "Transactions are kept because a resync may have discarded this node's writes.\n"
            "Run this command on another node, or select transactions by their IDs.\n");
    } else if (ovnha_undo_count_unplaced(report) > 0) {
        printf(
            "A merged transaction is kept because it may have changes from outside the\n"
            "window: this node did not see when they were made. Run this command on the\n"
            "node that was active at the time, widen the window, or select it by its ID.\n");
    }
    if (summary->skipped > 0 && !report->cli->force) {
        printf("Conflicts are skipped; --force applies those that can be applied.\n");
    }
    if (summary->to_apply == 0) {
        printf("Nothing to undo; changes skipped: %zu.\n", summary->skipped);
    } else if (report->cli->yes) {
        printf("Changes applied: %zu, skipped: %zu. The previous contents are in %s\n",
               summary->to_apply, summary->skipped, report->backup);
    } else {
        printf(
            "This is a preview. Changes to apply: %zu, skipped: %zu. Run this command, "
            "with IDs\nappended if only some transactions are to be reverted:\n",
            summary->to_apply, summary->skipped);
        ovnha_undo_print_command(stdout, report);
    }
}

void ovnha_undo_print_text(const struct ovnha_undo_report *report)
{
    const struct ovnha_salvage_summary *summary =
        ovnha_salvage_summary(report->undo->changes);
    const size_t n_listed = print_transactions(report->undo);

    if (n_listed == 0) {
        printf("\nNothing to undo: no client has %s in this window.\n",
               report->cli->table || report->cli->action ? "made such a change"
                                                         : "changed Northbound");
        return;
    }
    if (summary->to_apply + summary->skipped > 0) {
        printf("\nChanges that revert them (inserts: %zu, updates: %zu, deletions: %zu; "
               "conflicts: %zu):\n",
               summary->inserts, summary->updates, summary->deletions,
               summary->conflicts);
        ovnha_salvage_print_preview(report->undo->changes, stdout);
    }
    printf("\nTransactions selected: %zu of %zu.\n", count_listed(report->undo, true),
           n_listed);
    print_outcome(report);
}

/*
 * JSON.
 */

static json_t *time_to_json(int64_t at)
{
    char text[OVNHA_STAMP_ZONED_SIZE];

    return json_string(ovnha_stamp_iso(at, text));
}

static json_t *transactions_to_json(const struct ovnha_undo *undo)
{
    json_t *all = json_array();

    for (size_t i = 0; i < undo->n_transactions; i++) {
        const struct ovnha_undo_transaction *t = &undo->transactions[i];

        if (t->is_listed) {
            json_array_append_new(
                all,
                json_pack("{s:s,s:o,s:s?,s:o?,s:b,s:O}", "id", t->id, "time",
                          time_to_json(t->time), "comment", t->comment, "merged_since",
                          t->is_merged ? time_to_json(t->previous) : NULL, "selected",
                          t->is_selected, "rows", t->rows));
        }
    }
    return all;
}

void ovnha_undo_print_json(const struct ovnha_undo_report *report, const char *result,
                           const char *error)
{
    const struct ovnha_undo *undo = report->undo;
    const size_t applied =
        error || !report->cli->yes ? 0 : ovnha_salvage_summary(undo->changes)->to_apply;
    json_t *head = ovnha_cli_json_begin(OVNHA_SCHEMA_UNDO);
    json_t *more = json_pack(
        "{s:s,s:o,s:o,s:s,s:I,s:s?,s:o*,s:s*}", "resource", report->resource, "since",
        time_to_json(report->request->since), "until",
        time_to_json(report->request->until), "result", result, "applied",
        (json_int_t)applied, "backup", report->backup[0] ? report->backup : NULL,
        "earliest",
        undo->earliest > report->request->since ? time_to_json(undo->earliest) : NULL,
        "error", error);

    json_object_update(head, more);
    json_decref(more);
    if (error) {
        ovnha_cli_json_print(stdout, head);
        return;
    }
    json_object_set_new(head, "transactions", transactions_to_json(undo));
    ovnha_salvage_print_json(undo->changes, head, stdout);
    json_decref(head);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The overview for people: a screen. */

#include "cli/view/durability.h"
#include "cli/view/overview.h"

#include <stdlib.h>
#include <string.h>

#include "cli/base/stamp.h"
#include "cli/view/judge.h"
#include "cli/view/quorum_device.h"
#include "cli/view/quorum_promotion.h"
#include "decision.h"
#include "fold.h"
#include "histories.h"
#include "relays.h"
#include "text.h"
#include "values.h"

#define LABEL_WIDTH 12

struct page {
    FILE *out;
    bool colour;
    bool all; /* also the folded findings, the databases and the deciding rows */
    size_t n; /* values of what is printed now */
    struct ovnha_value value[OVNHA_VALUES_MAX];
};

static void put(const struct page *page, enum ovnha_style style, const char *text)
{
    ovnha_text_put(page->out, page->colour, style, text);
}

static void label(const struct page *page, const char *text)
{
    fprintf(page->out, "%-*s ", LABEL_WIDTH, text);
}

/*
 * Values, in lines that name them by their keys: "{vip.node}".  A line that names one
 * that is not known is left out, and so is a part of it in brackets.  Behind the key may
 * be how it is printed: # a size, @ a point in time, % seconds, ~ its first eight
 * characters.
 */

#define ENDS "#@%~}"

static const struct ovnha_datum *find(const struct page *page, const char *key)
{
    const size_t length = strcspn(key, ENDS);

    for (size_t i = 0; i < page->n; i++) {
        const char *one = page->value[i].key;

        if (one && strlen(one) == length && strncmp(one, key, length) == 0) {
            return &page->value[i].datum;
        }
    }
    abort(); /* a line of this file names what is not there */
}

static void put_value(const struct page *page, const char *key)
{
    const struct ovnha_datum *datum = find(page, key);
    const char how = key[strcspn(key, ENDS)];
    char text[OVNHA_STAMP_SIZE];

    if (datum->type == JSON_ARRAY) {
        for (size_t i = 0; i < datum->n; i++) {
            fprintf(page->out, "%s%s", i ? " " : "", datum->text + i * datum->apart);
        }
    } else if (how == '~') {
        fprintf(page->out, "%.8s", datum->text);
    } else if (datum->type == JSON_STRING) {
        fputs(datum->text, page->out);
    } else if (datum->type == JSON_TRUE || datum->type == JSON_FALSE) {
        put(page, datum->type == JSON_TRUE ? OVNHA_GREEN : OVNHA_RED,
            datum->type == JSON_TRUE ? "yes" : "no");
    } else if (how == '@') {
        ovnha_stamp_local((int64_t)datum->number * 1000, text);
        fputs(text, page->out);
    } else if (how == '%') {
        fprintf(page->out, "%.1f s", datum->number);
    } else if (how == '#') {
        fputs(ovnha_text_size(datum->number).text, page->out);
    } else {
        fprintf(page->out, "%.0f", datum->number);
    }
}

static void put_part(const struct page *page, const char *part, const char *end)
{
    for (const char *c = part; c < end; c++) {
        const struct ovnha_datum *datum = *c == '{' ? find(page, c + 1) : NULL;

        if (datum &&
            (datum->type == JSON_NULL || (datum->type == JSON_ARRAY && !datum->n))) {
            return;
        }
        c = *c == '[' ? strchr(c, ']') : c;
    }
    for (const char *c = part; c < end; c++) {
        if (*c == '[') {
            put_part(page, c + 1, strchr(c, ']'));
            c = strchr(c, ']');
        } else if (*c == '{') {
            put_value(page, c + 1);
            c = strchr(c, '}');
        } else {
            fputc(*c, page->out);
        }
    }
}

static void put_line(const struct page *page, const char *line)
{
    put_part(page, line, line + strlen(line));
}

/*
 * Databases.
 */

static void print_db(struct page *page, const struct ovnha_overview_db *db)
{
    const bool follows = db->source[0] && strcmp(db->state, "backup") == 0;

    page->n = ovnha_values_of_db(db, page->value);
    fprintf(page->out, "  %-11s ", db->name);
    if (strcmp(db->presence, "running") != 0) {
        put(page, OVNHA_RED,
            strcmp(db->presence, "absent") == 0 ? "not running" : db->presence);
    } else if (!db->answered) {
        put(page, OVNHA_RED,
            strcmp(db->stalled, "busy") == 0 ? "busy" : "not responding");
    } else {
        put_line(page, follows ? "{state} of {source}, {link}[, {lag_bytes#} behind]"
                               : "{state}");
    }
    put_line(page, db->sessions == 1 ? "[, {file_bytes#}][, {sessions} session]"
                                     : "[, {file_bytes#}][, {sessions} sessions]");
    put_line(page, "[, clients {clients}][, replicas {replicas}]");
    fputs(db->gate.configured ? ", synchronous\n" : "\n", page->out);
}

static void print_dbs(struct page *page, const struct ovnha_overview *o)
{
    const char *gap = "\n";

    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].n_dbs > 0) {
            fputs(gap, page->out);
            put(page, OVNHA_BOLD, o->node[i].name);
            fputc('\n', page->out);
            gap = "";
        }
        for (size_t d = 0; d < o->node[i].n_dbs; d++) {
            print_db(page, &o->node[i].db[d]);
        }
        ovnha_print_decision(page->out, &o->node[i]);
    }
}

/*
 * Root causes.
 */

static void print_labelled(const struct page *page, const char *name, const char *text)
{
    label(page, name);
    fprintf(page->out, "%s\n", text);
}

static void print_step(const struct page *page, const char *name,
                       const struct ovnha_finding *finding)
{
    const struct ovnha_remedy_text remedy = ovnha_remedy_render(&finding->remedy);

    if (remedy.advice[0] || remedy.pcs[0]) {
        label(page, name);
        fprintf(page->out, "%s%s%s\n", remedy.advice,
                remedy.advice[0] && remedy.pcs[0] ? ": " : "", remedy.pcs);
    }
    if (remedy.crm_differs) {
        print_labelled(page, "with crmsh", remedy.crm);
    }
}

static void print_place(const struct page *page, const struct ovnha_finding *finding)
{
    label(page, "manual");
    fprintf(page->out, "%s%s\n", OVNHA_MANUAL, finding->code);
}

/* The other nodes and databases that have the same finding. */
static void print_repetitions(const struct page *page,
                              const struct ovnha_findings *findings,
                              const struct ovnha_folding *folding, size_t root)
{
    size_t n = 0;

    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];

        if (i == root || folding->root[i] != root ||
            one->kind != findings->finding[root].kind) {
            continue;
        }
        if (n++ == 0) {
            label(page, "also on");
        }
        fprintf(page->out, "%s%s", n > 1 ? ", " : "", one->node);
        if (one->db) {
            fprintf(page->out, " (%s)", one->db);
        }
    }
    fputs(n > 0 ? "\n" : "", page->out);
}

static void print_impacts(const struct page *page, const struct ovnha_findings *findings,
                          const struct ovnha_folding *folding, size_t root)
{
    /* A crash reveals damage, but need not have caused it. */
    const char *failure =
        findings->finding[root].kind == OVNHA_FINDING_FILE_REPAIRED ? "related" : "cause";

    for (size_t i = 0; i < findings->n; i++) {
        if (folding->root[i] == root && folding->impact[i]) {
            print_labelled(page, findings->finding[i].failure ? failure : "impact",
                           folding->impact[i]);
        }
    }
}

static void print_cause(const struct page *page, const struct ovnha_findings *findings,
                        const struct ovnha_folding *folding, size_t root)
{
    const enum ovnha_severity severity = folding->severity[root];
    const char *title =
        severity == OVNHA_FINE ? "note" : ovnha_severities[severity].status;

    fputc('\n', page->out);
    put(page, severity == OVNHA_FINE ? OVNHA_PLAIN : ovnha_text_style(severity), title);
    fprintf(page->out, "%*s %s%s\n", LABEL_WIDTH - (int)strlen(title), "",
            findings->finding[root].text,
            folding->outage[root] ? "; clients are not served" : "");
    if (!page->all) {
        print_repetitions(page, findings, folding, root);
        print_impacts(page, findings, folding, root);
    }
    const struct ovnha_finding *remedy = &findings->finding[folding->remedy[root]];

    print_step(page, "next step", remedy);
    if (folding->remedy[root] != root &&
        !ovnha_remedy_same_commands(&remedy->remedy, &findings->finding[root].remedy)) {
        print_step(page, "afterwards", &findings->finding[root]);
    }
    print_place(page, &findings->finding[root]);
    for (size_t i = 0; i < findings->n && page->all; i++) {
        if (i != root && folding->root[i] == root) {
            print_labelled(page, "related", findings->finding[i].text);
            print_step(page, "next step", &findings->finding[i]);
            print_place(page, &findings->finding[i]);
        }
    }
}

/*
 * The whole page.
 */

static void print_witness(const struct page *page, const struct ovnha_overview *o)
{
    size_t n_votes = 0;

    if (!ovnha_has_quorum_device(&o->cluster)) {
        if (o->cluster_known && !o->may_ask && ovnha_cli_requires_quorum(o->cluster.db)) {
            print_labelled(page, "witness", "unknown without root");
        }
        return;
    }
    label(page, "witness");
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].seen->votes.has_device_vote) {
            fprintf(page->out, "%s %s", n_votes++ ? "" : "votes for", o->node[i].name);
        }
    }
    if (n_votes == 0) {
        put(page, OVNHA_RED, "does not vote");
    }
    fputc('\n', page->out);
}

static void print_summary(struct page *page, const struct ovnha_overview *o,
                          const struct ovnha_findings *findings)
{
    static const char *const options[2][2] = {{"", " (strict)"},
                                              {" (durable)", " (durable, strict)"}};
    char mode[128];

    snprintf(mode, sizeof mode,
             "synchronous  {synchronous.databases}%s[, writes await {synchronous.awaited}]\n",
             options[ovnha_overview_is_durable(o)][o->synchronous_strict]);
    const bool has_state = !ovnha_histories_are_undecided(o);
    const char *const lines[] = {
        has_state ? "generation   {record.generation~}, number {record.number}, started "
                    "by {record.active}\n"
                  : "",
        has_state ? "in sync      {record.in_sync}\n" : "",
        has_state ? "out of sync  {record.leaving} (pending removal from the in-sync set)\n"
                  : "",
        mode,
        "promotion    in progress on {record.attempt}\n",
        o->vip_node[0] ? "vip          {vip.address} on {vip.node} ({vip.resource})\n"
        : o->holder_untracked ? "vip          {vip.address} is on no online node ({vip.resource})\n"
                       : "vip          {vip.address} is stopped ({vip.resource})\n",
        NULL, /* the relays */
        "last change  {last_change.at@}: {last_change.node} was promoted[: "
        "{last_change.why}][ (duration {last_change.duration_seconds%})]\n",
        /* The active node's report can be newer than the in-sync set, or outdated. */
        o->cluster.record.in_sync.n > 1
            ? "recovery     a replica in sync after {last_change.in_sync_seconds%}"
              "[, ovn-northd caught up after {last_change.northd_seconds%}]\n"
            : "recovery     ovn-northd caught up after {last_change.northd_seconds%}\n",
        "last backup  {last_backup.at@} on {last_backup.node}\n",
        !o->serving ? "this node    {judgement.reason}\n"
        : ovnha_reason_lacks_subject(o->reason_code)
            ? "this node    is active and {judgement.reason}\n"
            : "this node    is active; {judgement.reason}\n",
    };

    page->n = ovnha_values_of_all(o, findings, page->value);
    fputc('\n', page->out);
    put_line(page, "quorum       {cluster.quorate}[, DC {cluster.coordinator}]\n");
    print_witness(page, o);
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        if (lines[i]) {
            put_line(page, lines[i]);
        } else {
            ovnha_print_relays(page->out, o);
        }
    }
}

void ovnha_overview_print(FILE *out, const struct ovnha_overview *o,
                          const struct ovnha_findings *findings, bool colour, bool all)
{
    struct page page = {.out = out, .colour = colour, .all = all};
    struct ovnha_folding folding;

    ovnha_fold(o, findings, &folding);
    ovnha_print_verdict(out, colour, o, findings->worst, folding.n_problems);
    ovnha_print_node_table(out, colour, o);
    ovnha_print_lowered_scores(out, o);
    for (size_t i = 0; i < folding.n_causes; i++) {
        print_cause(&page, findings, &folding, folding.cause[i]);
    }
    ovnha_print_histories(out, o);
    print_summary(&page, o, findings);

    const size_t n_folded = findings->n - folding.n_causes;

    if (all) {
        print_dbs(&page, o);
    } else if (n_folded > 0) {
        label(&page, "not shown");
        fprintf(out, "%zu related finding%s: ovnha status --all\n", n_folded,
                n_folded == 1 ? "" : "s");
    }
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The overview for Prometheus: OpenMetrics text.  What is not known has no sample, so
 * that an alert can ask for its absence; nothing is made up. */

#include "cli/view/overview.h"

#include <string.h>

#include <glib.h>

#include "values.h"

#define LABELS 7

/* Whose values they are: its labels, a name and a value each, and a NULL. */
struct subject {
    const char *label[LABELS];
    struct ovnha_value value[OVNHA_VALUES_MAX];
};

static void put_label(FILE *out, const char *name, const char *value)
{
    fprintf(out, "%s=\"", name);
    for (const char *c = value; *c; c++) {
        if (*c == '\\' || *c == '"') {
            fputc('\\', out);
        }
        fputs(*c == '\n' ? "\\n" : (char[]){*c, '\0'}, out);
    }
    fputc('"', out);
}

static void put_sample(FILE *out, const char *metric, const char *const labels[],
                       double value)
{
    fputs(metric, out);
    for (size_t i = 0; labels[i]; i += 2) {
        fputc(i == 0 ? '{' : ',', out);
        put_label(out, labels[i], labels[i + 1]);
    }
    fprintf(out, "} %.17g\n", value);
}

/* A counter's samples end in _total.  In OpenMetrics, its family does not. */
static void put_head(FILE *out, const char *metric, const char *help, bool is_openmetrics)
{
    const char *total = strstr(metric, "_total");
    const int length = (int)(total && is_openmetrics ? total - metric : (long)strlen(metric));

    fprintf(out, "# TYPE %.*s %s\n# HELP %.*s %s\n", length, metric,
            total ? "counter" : "gauge", length, metric, help);
}

/* Each family with the samples of all subjects.  `rows`: of one of them, or of none.  The
 * word of "..._info" is a label; of type info, it would be no Prometheus text any more,
 * which textfiles are. */
static void put_families(FILE *out, const struct ovnha_value *rows, size_t n_rows,
                         const struct subject *subjects, size_t n, bool is_openmetrics)
{
    for (size_t i = 0; i < n_rows; i++) {
        if (!rows[i].metric) {
            continue;
        }
        put_head(out, rows[i].metric, rows[i].help, is_openmetrics);
        for (size_t k = 0; k < n; k++) {
            const struct ovnha_datum *datum = &subjects[k].value[i].datum;
            const char *label[LABELS];

            memcpy(label, subjects[k].label, sizeof label);
            if (strstr(rows[i].metric, "_info")) {
                label[4] = rows[i].key;
                label[5] = datum->text;
            }
            if (datum->sampled) {
                put_sample(out, rows[i].metric, label, datum->number);
            }
        }
    }
}

static void put_findings(FILE *out, const struct ovnha_overview *o,
                         const struct ovnha_findings *findings)
{
    static const enum ovnha_severity severities[] = {OVNHA_CRITICAL, OVNHA_WARNING,
                                                     OVNHA_NOT_KNOWN};

    put_head(out, "ovnha_findings",
             "Number of problems and notes that ovnha status reports, by severity.",
             false);
    for (size_t s = 0; s < sizeof severities / sizeof severities[0]; s++) {
        const char *const labels[] = {"resource", o->resource, "severity",
                                      ovnha_severities[severities[s]].status, NULL};
        size_t n = 0;

        for (size_t i = 0; i < findings->n; i++) {
            n += findings->finding[i].severity == severities[s];
        }
        put_sample(out, "ovnha_findings", labels, (double)n);
    }
}

static bool has_same_labels(const struct ovnha_finding *a, const struct ovnha_finding *b)
{
    return a->kind == b->kind && a->severity == b->severity &&
           g_strcmp0(a->check, b->check) == 0;
}

static void put_codes(FILE *out, const struct ovnha_overview *o,
                      const struct ovnha_findings *findings)
{
    put_head(out, "ovnha_finding",
             "Number of findings with this code; check is that of ovnha doctor.", false);
    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];
        const char *const labels[] = {"resource", o->resource, "code", one->code,
                                      "severity", ovnha_severities[one->severity].status,
                                      one->check ? "check" : NULL, one->check, NULL};
        size_t n = 0, n_earlier = 0;

        for (size_t k = 0; k < findings->n; k++) {
            if (has_same_labels(one, &findings->finding[k])) {
                n++;
                n_earlier += k < i;
            }
        }
        if (n_earlier == 0) {
            put_sample(out, "ovnha_finding", labels, (double)n);
        }
    }
}

void ovnha_overview_print_metrics(FILE *out, const struct ovnha_overview *o,
                                  const struct ovnha_findings *findings,
                                  bool is_openmetrics)
{
    static const struct ovnha_cli_node not_seen;
    static const struct ovnha_overview_node no_node = {.seen = &not_seen};
    static const struct ovnha_overview_db no_db;
    static struct subject all, nodes[OVNHA_NODES_MAX],
        dbs[OVNHA_NODES_MAX * OVNHA_DB_MAX];
    struct ovnha_value rows[OVNHA_VALUES_MAX];
    size_t n_dbs = 0;

    all.label[0] = "resource";
    all.label[1] = o->resource;
    put_families(out, all.value, ovnha_values_of_all(o, findings, all.value), &all, 1,
                 is_openmetrics);
    put_findings(out, o, findings);
    put_codes(out, o, findings);
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        nodes[i] =
            (struct subject){.label = {"resource", o->resource, "node", node->name}};
        ovnha_values_of_node(o, node, nodes[i].value);
        for (size_t d = 0; d < node->n_dbs; d++, n_dbs++) {
            dbs[n_dbs] =
                (struct subject){.label = {"resource", o->resource, "node", node->name,
                                           "database", node->db[d].name}};
            ovnha_values_of_db(&node->db[d], dbs[n_dbs].value);
        }
    }
    put_families(out, rows, ovnha_values_of_node(o, &no_node, rows), nodes, o->n_nodes,
                 is_openmetrics);
    put_families(out, rows, ovnha_values_of_db(&no_db, rows), dbs, n_dbs, is_openmetrics);
    fputs("# EOF\n", out);
}

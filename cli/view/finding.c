/* SPDX-License-Identifier: Apache-2.0 */
/* Collects findings. */
#include "finding.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include <ovnha/text.h>

#include "libovnha/base/printable.h"

const struct ovnha_severity_words ovnha_severities[] = {
    [OVNHA_FINE] = {0, "OK", "fine", "info"},
    [OVNHA_WARNING] = {1, "WARNING", "doubt", "warning"},
    [OVNHA_CRITICAL] = {2, "CRITICAL", "refused", "critical"},
    [OVNHA_NOT_KNOWN] = {3, "UNKNOWN", "fine", "warning"},
};

#define ROW(name, code, traits, ...) [OVNHA_FINDING_##name] = {code, traits},

static const struct {
    const char *code;
    unsigned traits;
} kinds[] = {[OVNHA_FINDING_NONE] = {"", 0}, OVNHA_FINDING_KINDS(ROW)};

bool ovnha_finding_has(const struct ovnha_finding *finding,
                       enum ovnha_finding_trait trait)
{
    return (kinds[finding->kind].traits & trait) != 0;
}

bool ovnha_findings_include(const struct ovnha_findings *findings,
                            enum ovnha_finding_kind kind)
{
    for (size_t i = 0; i < findings->n; i++) {
        if (findings->finding[i].kind == kind) {
            return true;
        }
    }
    return false;
}

static bool is_same(const struct ovnha_finding *a, const struct ovnha_finding *b)
{
    return strcmp(a->text, b->text) == 0;
}

bool ovnha_findings_contain(const struct ovnha_findings *findings,
                            const struct ovnha_finding *finding)
{
    for (size_t i = 0; i < findings->n; i++) {
        if (is_same(&findings->finding[i], finding)) {
            return true;
        }
    }
    return false;
}

static void drop(struct ovnha_findings *findings, size_t i)
{
    findings->n--;
    memmove(&findings->finding[i], &findings->finding[i + 1],
            (findings->n - i) * sizeof findings->finding[i]);
}

static size_t find_least_severe(const struct ovnha_findings *findings)
{
    size_t least = 0;

    for (size_t i = 1; i < findings->n; i++) {
        if (findings->finding[i].severity <= findings->finding[least].severity) {
            least = i;
        }
    }
    return least;
}

/* A repeated finding moves to the end, where it gets its remedy, and keeps the worse
 * severity. */
static void add(struct ovnha_findings *findings, struct ovnha_finding finding)
{
    for (size_t i = 0; i < findings->n; i++) {
        if (is_same(&findings->finding[i], &finding)) {
            finding.severity = MAX(finding.severity, findings->finding[i].severity);
            drop(findings, i);
            break;
        }
    }
    if (findings->n == OVNHA_FINDINGS_MAX) {
        drop(findings, find_least_severe(findings));
    }
    findings->finding[findings->n++] = finding;
    findings->worst = MAX(findings->worst, finding.severity);
}

void ovnha_findings_add(struct ovnha_findings *findings, enum ovnha_severity severity,
                        enum ovnha_finding_kind kind, const char *node,
                        const char *format, ...)
{
    struct ovnha_finding finding = {.severity = severity,
                                    .kind = kind,
                                    .check = findings->check,
                                    .code = findings->check ? findings->check
                                                            : kinds[kind].code};
    va_list args;

    ovnha_text_copy(finding.node, sizeof finding.node, node);
    va_start(args, format);
    vsnprintf(finding.text, sizeof finding.text, format, args);
    va_end(args);
    ovnha_make_printable(finding.text);
    add(findings, finding);
}

void ovnha_findings_take(struct ovnha_findings *findings,
                         const struct ovnha_findings *from, enum ovnha_severity severity)
{
    for (size_t i = 0; i < from->n; i++) {
        if (from->finding[i].severity >= severity) {
            add(findings, from->finding[i]);
        }
    }
}

void ovnha_findings_adopt(struct ovnha_findings *findings, struct ovnha_finding finding)
{
    finding.code = kinds[finding.kind].code;
    add(findings, finding);
}

void ovnha_findings_sort(struct ovnha_findings *findings)
{
    struct ovnha_finding *list = findings->finding;

    for (size_t i = 1; i < findings->n; i++) {
        const struct ovnha_finding one = list[i];
        size_t at = i;

        for (; at > 0 && list[at - 1].severity < one.severity; at--) {
            list[at] = list[at - 1];
        }
        list[at] = one;
    }
}

struct ovnha_next ovnha_finding_next(const struct ovnha_finding *finding)
{
    const struct ovnha_remedy_text remedy = ovnha_remedy_render(&finding->remedy);
    struct ovnha_next next;

    snprintf(next.text, sizeof next.text, "%s%s%s%s%s", remedy.advice,
             remedy.advice[0] && remedy.pcs[0] ? ": " : "", remedy.pcs,
             remedy.crm_differs ? ", or: " : "", remedy.crm_differs ? remedy.crm : "");
    return next;
}

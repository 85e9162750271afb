/* SPDX-License-Identifier: Apache-2.0 */
/* What is found, and the commands of pcs and crmsh that mend it. */
#include "finding.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/printable.h"

const struct ovnha_severity_words ovnha_severities[] = {
    [OVNHA_FINE] = {0, "OK", "fine", "info"},
    [OVNHA_WARNING] = {1, "WARNING", "doubt", "warning"},
    [OVNHA_CRITICAL] = {2, "CRITICAL", "refused", "critical"},
    [OVNHA_NOT_KNOWN] = {3, "UNKNOWN", "fine", "warning"},
};

#define ROW(name, code, traits) [OVNHA_FINDING_##name] = {code, traits},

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

/* What has been found before gives way to it, and it has the worse severity then. */
static void add(struct ovnha_findings *findings, struct ovnha_finding finding)
{
    size_t n = 0;

    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];

        if (strcmp(one->text, finding.text) != 0) {
            findings->finding[n++] = *one;
        } else if (one->severity > finding.severity) {
            finding.severity = one->severity;
        }
    }
    n -= n == OVNHA_FINDINGS_MAX;
    findings->finding[n] = finding;
    findings->n = n + 1;
    findings->worst =
        finding.severity > findings->worst ? finding.severity : findings->worst;
}

void ovnha_findings_add(struct ovnha_findings *findings, enum ovnha_severity severity,
                        enum ovnha_finding_kind kind, const char *node,
                        const char *format, ...)
{
    struct ovnha_finding finding = {.severity = severity,
                                    .kind = kind,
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

/*
 * What to do about it.
 */

/* Each with the name behind it, if it has one. */
static const struct {
    const char *pcs, *crm;
} commands[] = {
    [OVNHA_END_MAINTENANCE_MODE] = {"pcs property set maintenance-mode=false",
                                    "crm configure property maintenance-mode=false"},
    [OVNHA_END_MAINTENANCE] = {"pcs node unmaintenance ", "crm node ready "},
    [OVNHA_END_STANDBY] = {"ovnha unstandby ", "ovnha unstandby "},
    [OVNHA_MANAGE] = {"pcs resource manage ", "crm resource manage "},
    [OVNHA_CLEAN_UP] = {"pcs resource cleanup ", "crm resource cleanup "},
    [OVNHA_DELETE_CONSTRAINT] = {"pcs constraint delete ", "crm configure delete "},
    [OVNHA_ENABLE] = {"pcs resource enable ", "crm resource start "},
};

void ovnha_by_remedy(struct ovnha_findings *findings, const char *when,
                     enum ovnha_remedy remedy, const char *name)
{
    ovnha_advise(findings, "%s", when);
    ovnha_by_pcs(findings, "%s%s", commands[remedy].pcs, name);
    ovnha_by_crm(findings, "%s%s", commands[remedy].crm, name);
}

void ovnha_by_resource_meta(struct ovnha_findings *findings, const char *resource,
                            const char *name, const char *value)
{
    ovnha_by_pcs(findings, "pcs resource meta %s %s=%s", resource, name, value);
    ovnha_by_crm(findings, "crm resource meta %s set %s %s", resource, name, value);
}

bool ovnha_finding_has_crm(const struct ovnha_finding *finding)
{
    return finding->crm[0] && strcmp(finding->crm, finding->pcs) != 0;
}

struct ovnha_next ovnha_finding_next(const struct ovnha_finding *finding)
{
    struct ovnha_next next;
    const bool by_command = finding->pcs[0], has_crm = ovnha_finding_has_crm(finding);

    snprintf(next.text, sizeof next.text, "%s%s%s%s%s", finding->advice,
             by_command && finding->advice[0] ? ": " : "", finding->pcs,
             by_command && has_crm ? ", or: " : "", has_crm ? finding->crm : "");
    return next;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Makes doctor's checks a part of the status. */
#include "examination.h"

#include <string.h>

/* The findings of the status that already report what a check would. */
static const struct {
    const char *check;
    enum ovnha_finding_kind kind;
} overlaps[] = {
    {"bundle-mounts", OVNHA_FINDING_MISSING_MOUNT},
    {"bundle-proxy", OVNHA_FINDING_NO_PROXY},
    {"bundle-replicas", OVNHA_FINDING_PROMOTED_MAX},
    {"certificates", OVNHA_FINDING_CERTIFICATE},
    {"disk", OVNHA_FINDING_DISK},
    {"files", OVNHA_FINDING_NOT_READY},
    {"instances", OVNHA_FINDING_PROMOTED_MAX},
    {"parameters", OVNHA_FINDING_REJECTED_PARAMETER},
    {"user", OVNHA_FINDING_NOT_READY},
};

static bool is_reported_by(const struct ovnha_finding *found,
                           const struct ovnha_finding *known)
{
    if (known->severity < OVNHA_WARNING || known->check) {
        return false;
    }
    for (size_t i = 0; i < sizeof overlaps / sizeof overlaps[0]; i++) {
        if (known->kind == overlaps[i].kind &&
            strcmp(found->check, overlaps[i].check) == 0) {
            return true;
        }
    }
    return known->kind == found->kind;
}

static void add_critical(struct ovnha_findings *findings, struct ovnha_finding found)
{
    for (size_t i = 0; i < findings->n; i++) {
        if (is_reported_by(&found, &findings->finding[i])) {
            return;
        }
    }
    found.severity = OVNHA_WARNING;
    if (found.kind == OVNHA_FINDING_NONE) {
        found.kind = OVNHA_FINDING_DOCTOR;
    }
    ovnha_findings_adopt(findings, found);
}

void ovnha_add_examination(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    static struct ovnha_findings found;

    ovnha_doctor_examine(facts, &found);
    for (size_t i = 0; i < found.n; i++) {
        if (found.finding[i].severity == OVNHA_CRITICAL) {
            add_critical(findings, found.finding[i]);
        }
    }
    ovnha_doctor_name_unchecked(facts, findings);
    ovnha_findings_sort(findings);
}

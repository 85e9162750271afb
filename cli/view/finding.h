/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FINDING_H
#define OVNHA_CLI_VIEW_FINDING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include <ovnha/err.h>
#include <ovnha/facts.h>

#include "finding_kinds.h"

/* What is found, and what to do about it: by `ovnha status`, by the checks before a move,
 * and by `ovnha doctor`. */

enum ovnha_severity { OVNHA_FINE, OVNHA_NOT_KNOWN, OVNHA_WARNING, OVNHA_CRITICAL };

/* A severity for each who asks. */
struct ovnha_severity_words {
    int code;           /* as monitoring plugins exit */
    const char *status; /* "WARNING" */
    const char *move;   /* "fine"; "doubt": somebody has to say that it is all right;
                         * "refused": it would fail, or do harm */
    const char *doctor;
};

extern const struct ovnha_severity_words ovnha_severities[];

#define OVNHA_FINDING_TEXT 1500

struct ovnha_cli_failure;

struct ovnha_finding {
    enum ovnha_severity severity; /* FINE: worth a word */
    enum ovnha_finding_kind kind;
    const char *code;                /* for output: of the kind, or of doctor's check */
    char node[OVNHA_NODE_SIZE];      /* "": the cluster */
    char text[OVNHA_FINDING_TEXT];   /* one sentence without a full stop */
    char advice[OVNHA_FINDING_TEXT]; /* what to do, or when to type the command; or "" */
    char pcs[OVNHA_FINDING_TEXT];    /* the command, or "" */
    char crm[OVNHA_FINDING_TEXT];

    /* The subject, for cli/status/fold.h.  Both belong to the overview. */
    const char *db;                          /* "nb"; NULL: not about one database */
    const struct ovnha_cli_failure *failure; /* NULL: not about a failed action */
};

#define OVNHA_FINDINGS_MAX 64

struct ovnha_findings {
    enum ovnha_severity worst;
    const char *check; /* the code of all that is found now; NULL: each has its own */
    size_t n;
    struct ovnha_finding finding[OVNHA_FINDINGS_MAX];
};

/* When there are too many, the last one is replaced. */
void ovnha_findings_add(struct ovnha_findings *findings, enum ovnha_severity severity,
                        enum ovnha_finding_kind kind, const char *node,
                        const char *format, ...) OVNHA_PRINTF(5, 6);

bool ovnha_finding_has(const struct ovnha_finding *finding,
                       enum ovnha_finding_trait trait);

bool ovnha_findings_include(const struct ovnha_findings *findings,
                            enum ovnha_finding_kind kind);

/* Those of `from` that are as severe as that. */
void ovnha_findings_take(struct ovnha_findings *findings,
                         const struct ovnha_findings *from, enum ovnha_severity severity);

/* With no code of its own, and of no node. */
#define ovnha_say(findings, severity, ...)                                               \
    ovnha_findings_add(findings, severity, OVNHA_FINDING_NONE, "", __VA_ARGS__)

/*
 * What to do about the last one.
 */

enum ovnha_remedy {
    OVNHA_END_MAINTENANCE_MODE, /* of the cluster */
    OVNHA_END_MAINTENANCE,      /* node */
    OVNHA_END_STANDBY,          /* node */
    OVNHA_MANAGE,               /* resource */
    OVNHA_CLEAN_UP,             /* resource */
    OVNHA_DELETE_CONSTRAINT,    /* constraint */
    OVNHA_ENABLE,               /* resource: without a target-role */
};

/* By hand; or by commands that mend nothing else: both are needed. */
#define ovnha_advise(findings, ...) OVNHA_FINDING_SAY(findings, advice, __VA_ARGS__)
#define ovnha_by_pcs(findings, ...) OVNHA_FINDING_SAY(findings, pcs, __VA_ARGS__)
#define ovnha_by_crm(findings, ...) OVNHA_FINDING_SAY(findings, crm, __VA_ARGS__)
/* A command that is the same for the users of pcs and of crmsh. */
#define ovnha_by_command(findings, ...)                                                  \
    (ovnha_by_pcs(findings, __VA_ARGS__), ovnha_by_crm(findings, __VA_ARGS__))
#define OVNHA_FINDING_SAY(findings, field, ...)                                          \
    (void)snprintf((findings)->finding[(findings)->n - 1].field, OVNHA_FINDING_TEXT,     \
                   __VA_ARGS__)

/* `when`: "when the work is done", or "". */
void ovnha_by_remedy(struct ovnha_findings *findings, const char *when,
                     enum ovnha_remedy remedy, const char *name);

void ovnha_by_resource_meta(struct ovnha_findings *findings, const char *resource,
                            const char *name, const char *value);

/* All of that on one line: "when the work is done: PCS, or: CRM"; "" for nothing. */
struct ovnha_next {
    char text[3 * OVNHA_FINDING_TEXT + 8];
};

struct ovnha_next ovnha_finding_next(const struct ovnha_finding *finding);

/* Whether crmsh needs another command than the one in `pcs`. */
bool ovnha_finding_has_crm(const struct ovnha_finding *finding);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FINDING_H
#define OVNHA_CLI_VIEW_FINDING_H

#include <stddef.h>
#include <stdio.h>

#include <ovnha/err.h>
#include <ovnha/facts.h>

#include "finding_kinds.h"
#include "remedy.h"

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
    const char *code;              /* for output: of the kind, or of doctor's check */
    const char *check;             /* of doctor, if it has found this; or NULL */
    char node[OVNHA_NODE_SIZE];    /* "": the cluster */
    char text[OVNHA_FINDING_TEXT]; /* one sentence without a full stop */
    struct ovnha_remedy remedy;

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

/* When there are too many, one of the least severe is dropped. */
void ovnha_findings_add(struct ovnha_findings *findings, enum ovnha_severity severity,
                        enum ovnha_finding_kind kind, const char *node,
                        const char *format, ...) OVNHA_PRINTF(5, 6);

bool ovnha_finding_has(const struct ovnha_finding *finding,
                       enum ovnha_finding_trait trait);

bool ovnha_findings_include(const struct ovnha_findings *findings,
                            enum ovnha_finding_kind kind);

/* Findings are the same if they say the same. */
bool ovnha_findings_contain(const struct ovnha_findings *findings,
                            const struct ovnha_finding *finding);

/* Those of `from` that are as severe as that. */
void ovnha_findings_take(struct ovnha_findings *findings,
                         const struct ovnha_findings *from, enum ovnha_severity severity);

/* Adds a finding of doctor under the code of its kind. */
void ovnha_findings_adopt(struct ovnha_findings *findings, struct ovnha_finding finding);
/* The worst first.  Findings of the same severity keep their order. */
void ovnha_findings_sort(struct ovnha_findings *findings);

/* With no code of its own, and of no node. */
#define ovnha_say(findings, severity, ...)                                               \
    ovnha_findings_add(findings, severity, OVNHA_FINDING_NONE, "", __VA_ARGS__)

/*
 * The remedy of the last finding (remedy.h).
 */

#define OVNHA_LAST_REMEDY(f) (&(f)->finding[(f)->n - 1].remedy)
#define OVNHA_OPERANDS(...)  ((const char *const[]){__VA_ARGS__ __VA_OPT__(, ) nullptr})

/* The advice: its first step, a further step, and the action that ends a step. */
#define ovnha_advise(f, ...) ovnha_remedy_advise(OVNHA_LAST_REMEDY(f), __VA_ARGS__)
#define ovnha_then(f, ...)   ovnha_remedy_add_step(OVNHA_LAST_REMEDY(f), __VA_ARGS__)
#define ovnha_run(f, action, ...)                                                        \
    ovnha_remedy_add_action(OVNHA_LAST_REMEDY(f), action, OVNHA_OPERANDS(__VA_ARGS__))

/* The commands: the first one, and a further one.  The parameters in one remedy must
 * belong to one resource. */
#define ovnha_by(f, action, ...)                                                         \
    ovnha_remedy_set_command(OVNHA_LAST_REMEDY(f), action, OVNHA_OPERANDS(__VA_ARGS__))
#define ovnha_and_by(f, action, ...)                                                     \
    ovnha_remedy_add_command(OVNHA_LAST_REMEDY(f), action, OVNHA_OPERANDS(__VA_ARGS__))
#define ovnha_by_parameter(f, resource, name, value)                                     \
    ovnha_and_by(f, OVNHA_SET_PARAMETER, resource, name, value)

/* Commands that have no action: for pcs, for crmsh, or for both. */
#define ovnha_by_pcs(f, ...)                                                             \
    ovnha_remedy_set_verbatim(OVNHA_LAST_REMEDY(f), OVNHA_PCS, __VA_ARGS__)
#define ovnha_by_crm(f, ...)                                                             \
    ovnha_remedy_set_verbatim(OVNHA_LAST_REMEDY(f), OVNHA_CRMSH, __VA_ARGS__)
#define ovnha_by_command(f, ...)                                                         \
    ovnha_remedy_set_verbatim(OVNHA_LAST_REMEDY(f), OVNHA_BOTH_TOOLS, __VA_ARGS__)

/* The remedy on one line: "when the work is done: PCS, or: CRM"; "" if there is none. */
struct ovnha_next {
    char text[3 * OVNHA_REMEDY_TEXT + 8];
};

struct ovnha_next ovnha_finding_next(const struct ovnha_finding *finding);

#endif

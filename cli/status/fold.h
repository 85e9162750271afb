/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_FOLD_H
#define OVNHA_CLI_STATUS_FOLD_H

#include <stddef.h>

#include "cli/view/overview.h"

/* Groups findings under their root causes, for the text output.  JSON, metrics and the
 * exit code use the findings as they are.
 *
 * A finding is folded only under one that explains it.  The root cause is shown with the
 * highest severity of its group, so folding never lowers the severity on the screen. */

struct ovnha_folding {
    size_t n_causes;
    size_t cause[OVNHA_FINDINGS_MAX]; /* indexes of the root causes, the worst first */
    size_t n_problems;                /* the root causes that are more than a note */

    /* By the index of a finding: */
    size_t root[OVNHA_FINDINGS_MAX];                  /* its root cause, or itself */
    enum ovnha_severity severity[OVNHA_FINDINGS_MAX]; /* of a root cause: of its group */
    const char *impact[OVNHA_FINDINGS_MAX]; /* of a folded one: a line to show, or NULL */

    /* By the index of a root cause: */
    bool outage[OVNHA_FINDINGS_MAX];   /* only a consequence shows that clients are not
                                        * served */
    size_t remedy[OVNHA_FINDINGS_MAX]; /* the finding whose next step comes first */
};

/* Pure.  `findings` are those of ovnha_overview_judge(); `folding` points into them. */
void ovnha_fold(const struct ovnha_overview *overview,
                const struct ovnha_findings *findings, struct ovnha_folding *folding);

#endif

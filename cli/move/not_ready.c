/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the daemons why the target of a move is not ready. */
#include "not_ready.h"

#include "cli/view/judge_readiness.h"

struct ovnha_finding ovnha_explain_not_ready(const char *resource,
                                             const struct ovnha_finding *finding)
{
    if (finding->kind != OVNHA_FINDING_NOT_READY) {
        return *finding;
    }
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);
    const struct ovnha_overview_node *node = ovnha_overview_node(overview, finding->node);
    struct ovnha_findings found = {0};
    struct ovnha_finding result = node && ovnha_find_not_ready(&found, overview, node)
                                      ? found.finding[0]
                                      : *finding;

    result.severity = finding->severity;
    ovnha_overview_free(overview);
    return result;
}

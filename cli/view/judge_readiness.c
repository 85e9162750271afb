/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the result of the daemons' readiness checks. */
#include "judge_readiness.h"

bool ovnha_find_not_ready(struct ovnha_findings *f, const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node)
{
    if (!node->not_ready[0]) {
        return false;
    }
    const char *effect =
        ovnha_overview_is_active(o, node) ? "would be unable to restart a crashed server"
        : ovnha_cli_score(node->seen->score) < 0
            ? "could not serve clients, and cannot be promoted"
            : "could not serve clients, and is the last choice for a promotion";

    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_READY, node->name, "%s %s: %s",
                       node->name, effect, node->not_ready);
    ovnha_advise(f, "fix the cause on %s; it is checked again every 5 s", node->name);
    return true;
}

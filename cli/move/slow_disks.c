/* SPDX-License-Identifier: Apache-2.0 */
/* Warns before a switchover of slow disks, and of another machine with the address. */
#include "slow_disks.h"

#include <string.h>

#include "cli/view/judge.h"
#include "cli/view/judge_address.h"
#include "cli/view/overview.h"

/* From here on, the flushes of a promotion take longer than all the rest of it. */
#define SLOW_MS 500

static void check_node(struct ovnha_overview *overview, const char *name,
                       struct ovnha_findings *f)
{
    const struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

    if (node && node->flush_ms >= SLOW_MS) {
        ovnha_say(f, OVNHA_WARNING,
                  "the disk of %s is slow: a flush takes %.1f s, and writes pause for at "
                  "least five flushes",
                  name, (double)node->flush_ms / 1000);
        ovnha_advise(f, "wait until the disk is fast again, or %s",
                     OVNHA_SEE("Hung or slow disk"));
    }
}

void ovnha_cli_check_disks(const char *resource, struct ovnha_cli_preflight *preflight)
{
    if (preflight->findings.worst == OVNHA_CRITICAL ||
        strcmp(preflight->from, preflight->to) == 0) {
        return;
    }
    struct ovnha_overview *overview = ovnha_overview_gather(resource, NULL);

    check_node(overview, preflight->from, &preflight->findings);
    check_node(overview, preflight->to, &preflight->findings);
    ovnha_find_address_conflict(&preflight->findings, OVNHA_WARNING, &overview->cluster);
    ovnha_overview_free(overview);
}

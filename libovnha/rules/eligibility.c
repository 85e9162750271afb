/* SPDX-License-Identifier: Apache-2.0 */
/* The promotion score, and the reason for it. */
#include <ovnha/eligibility.h>

#include <stdio.h>
#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "decisions.h"

static struct ovnha_eligibility verdict(int score, const char *reason)
{
    struct ovnha_eligibility eligibility = {.score = score};

    ovnha_text_copy(eligibility.reason, sizeof eligibility.reason, reason);
    return eligibility;
}

/* When the active dies, its replicas' sessions break before anyone is told; what
 * they followed until then still counts.  A session that is broken while the
 * cluster says the active is there counts no more. */
static bool followed_until_loss(const struct ovnha_facts *facts)
{
    return facts->memory.score_known && facts->memory.score == OVNHA_SCORE_FOLLOWING &&
           facts->cluster.promoted_known == OVNHA_YES && !facts->cluster.promoted[0];
}

/* By the record.  Of several that may, the one that was the active is preferred: it has
 * what the others had, and maybe more (protocol/promotion.h). */
static struct ovnha_eligibility guarded_eligibility(const struct ovnha_facts *facts)
{
    const struct ovnha_lineage_facts *lineage = &facts->lineage;

    if (!lineage->known) {
        return verdict(
            OVNHA_SCORE_NEVER,
            "cannot be promoted until the ovnha daemon has checked its data; the next "
            "monitor restarts the daemon");
    }
    if (lineage->candidacy != OVNHA_MAY) {
        return verdict(OVNHA_SCORE_NEVER, lineage->reason);
    }
    return verdict(lineage->preferred ? OVNHA_SCORE_PREFERRED : OVNHA_SCORE_FOLLOWING,
                   lineage->reason);
}

static struct ovnha_eligibility backup_eligibility(const struct ovnha_facts *facts)
{
    char unfit[OVNHA_ERR_SIZE];

    if (ovnha_facts_guarded(facts)) {
        return guarded_eligibility(facts);
    }
    /* Its promotion would be refused, and Pacemaker would then stop it permanently. */
    if (facts->has_guarded_peers) {
        return verdict(OVNHA_SCORE_NEVER, "is unguarded, and other instances are guarded");
    }
    ovnha_condition_unfit(facts, unfit);
    if (unfit[0]) {
        return verdict(OVNHA_SCORE_NEVER, "cannot replicate from the promoted node");
    }
    if (strcmp(ovnha_source_node(facts), facts->memory.promoted) == 0 &&
        ovnha_source_is_followed(facts)) {
        return verdict(OVNHA_SCORE_FOLLOWING, "replicates from the promoted node");
    }
    if (followed_until_loss(facts)) {
        return verdict(OVNHA_SCORE_FOLLOWING,
                       "replicated from the active node until that node was lost");
    }
    return verdict(OVNHA_SCORE_HELD, "has databases but is not replicating");
}

struct ovnha_eligibility ovnha_eligibility(const struct ovnha_facts *facts)
{
    switch (ovnha_condition(facts)) {
    case OVNHA_COPY_ACTIVE:
        return verdict(OVNHA_SCORE_ACTIVE, "is active");
    case OVNHA_COPY_BACKUP:
        return backup_eligibility(facts);
    case OVNHA_COPY_SELF_PROMOTED:
        return verdict(OVNHA_SCORE_NEVER,
                       "became active without a promotion and may have lost data");
    case OVNHA_COPY_STOPPED:
        return verdict(OVNHA_SCORE_NEVER, "is stopped");
    case OVNHA_COPY_UNKNOWN:
    case OVNHA_COPY_FOREIGN:
    case OVNHA_COPY_SILENT:
    case OVNHA_COPY_PARTIAL:
    case OVNHA_COPY_MIXED:
        break;
    }
    return verdict(OVNHA_SCORE_NEVER,
                   "its servers are in an inconsistent or unknown state");
}

void ovnha_score_format(int score, char text[16])
{
    if (score <= OVNHA_SCORE_NEVER) {
        snprintf(text, 16, "-INFINITY");
    } else {
        snprintf(text, 16, "%d", score);
    }
}

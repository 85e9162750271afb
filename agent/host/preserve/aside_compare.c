/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the changes that only a preserved database contains. */
#include "aside_compare.h"

#include "agent/base/log.h"
#include "libovnha/copies/salvage_plan.h"

enum ovnha_result ovnha_aside_compare(const struct ovnha_database *database,
                                      const struct ovnha_aside_store *store,
                                      const struct ovnha_aside_entry *entry,
                                      bool may_wait, ovnha_msec deadline, long *n_changes,
                                      struct ovnha_err *err)
{
    const struct ovnha_salvage_request request = {
        .store = store, .entry = entry, .deadline = deadline};
    struct salvage *plan;
    enum ovnha_result result = ovnha_salvage_plan(&request, &plan, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const struct ovnha_salvage_summary *summary = ovnha_salvage_summary(plan);
    const size_t n = summary->inserts + summary->updates + summary->deletions;

    *n_changes = (long)n;
    if (n + summary->undecided > 0 && summary->is_provisional && may_wait) {
        ovnha_salvage_free(plan);
        *n_changes = OVNHA_ASIDE_NOT_COMPARED;
        return OVNHA_OK;
    }
    if (n + summary->undecided > 0 && ovnha_salvage_remember(plan, err)) {
        ovnha_log(LOG_WARNING, "%s", err->text);
    }
    if (n == 0 && summary->undecided > 0) {
        result = ovnha_fail(err, OVNHA_ERR_CONFLICT,
                            "the file was compacted or resynced, and %zu %s of %s, found "
                            "only on the active node, may be newer data or lost "
                            "deletions: see 'ovnha salvage'",
                            summary->undecided,
                            summary->undecided == 1 ? "row or value" : "rows or values",
                            database->schema);
    }
    ovnha_salvage_free(plan);
    return result;
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a replica fell behind while it had no daemon. */
#include "outdated.h"

#include <string.h>

/* A promotion writes its marker, so a later attempt spoils the date. */
static bool dates_generation(const struct ovnha_node_report *active,
                             const struct ovnha_repl_state *record)
{
    if (active->serves || active->record->attempt_node[0]) {
        return false;
    }
    if (!active->has_same_clock) {
        return false;
    }
    return strcmp(active->record->generation.uuid, record->generation.uuid) == 0;
}

bool ovnha_replica_is_outdated(const struct ovnha_promotion_facts *facts,
                               int64_t written_at_ms, ovnha_msec max_lag_ms)
{
    const struct ovnha_node_report *own = ovnha_find_report(facts, facts->self);
    const bool counts_its_lag =
        ovnha_standing_stored(facts->standing) & OVNHA_CLAIM_LISTING;

    if (facts->is_synchronous || counts_its_lag) {
        return false;
    }
    if (!own || !written_at_ms) {
        return false;
    }
    const struct ovnha_repl_state *record = own->record;
    const struct ovnha_node_report *active = ovnha_find_report(facts, record->active);
    const bool is_last_replica =
        record->voters.n == 2 && ovnha_repl_is_current(record, facts->self);

    if (!is_last_replica || !active) {
        return false;
    }
    return dates_generation(active, record) &&
           active->written_at_ms > written_at_ms + max_lag_ms;
}

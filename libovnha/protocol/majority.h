/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_MAJORITY_H
#define OVNHA_PROTOCOL_MAJORITY_H

#include <stddef.h>

/* Majorities of voters.  Corosync's quorum is always required but never sufficient,
 * because it may come from a witness, a quorum device or an administrator.
 *
 * A record is committed if more than half of the voters store it.  Exactly half is enough
 * if each other voter is known to be off or has no record.  Fewer than half is never
 * enough, because the others could return and form a majority.
 *
 * To find the newest record, more than half must report (promotion.h).  A voter that is
 * off does not count for this, because it may hold the newest record. */

struct ovnha_tally {
    size_t members;
    size_t with; /* store the record, or have reported */
    size_t off;  /* of the others: known to be off, or without a record */
};

static inline bool ovnha_tally_may_write(const struct ovnha_tally *tally)
{
    return 2 * tally->with > tally->members ||
           (2 * tally->with == tally->members &&
            tally->with + tally->off == tally->members);
}

/* Whether no state of the other voters can make up a majority. */
static inline bool ovnha_tally_is_hopeless(const struct ovnha_tally *tally)
{
    return 2 * tally->with < tally->members;
}

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_MAJORITY_H
#define OVNHA_PROTOCOL_MAJORITY_H

#include <stdbool.h>
#include <stddef.h>

/* Who counts.  Corosync's quorum is needed for everything, and is never enough: it may
 * come from a witness, from a quorum device, or from an administrator's word.  These are
 * the rules for the record; tests/model explores them as they are here.
 *
 * To write: more than half of the members keep the record; or just half do, and each
 * other one is known to be off, or has no record that could say otherwise.  Fewer than
 * half never go on by themselves, since the others may come back without them and be
 * more.
 *
 * To read: more than half of the members have been heard; ovnha_candidacy() sees to that.
 * That a member is off lets others write without it, never read: it may hold the newest
 * record. */

struct ovnha_tally {
    size_t members;
    size_t with; /* keep the record, or have been heard */
    size_t off;  /* of the others: known to be off, or without a record */
};

static inline bool ovnha_tally_may_write(const struct ovnha_tally *tally)
{
    return 2 * tally->with > tally->members ||
           (2 * tally->with == tally->members &&
            tally->with + tally->off == tally->members);
}

/* However the others turn out: fewer than half. */
static inline bool ovnha_tally_is_hopeless(const struct ovnha_tally *tally)
{
    return 2 * tally->with < tally->members;
}

#endif

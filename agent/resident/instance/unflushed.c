/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the rows that only the memory of an active node with a failed disk had.
 *
 * That node cannot write a token, so a replica that connects gets all rows but is never
 * in sync.  After the repair, the node is promoted with a shorter file, and the replica's
 * servers would reload from it by themselves.  They are held instead, so that the agent
 * preserves their files before they replicate again. */
#include "private.h"

#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"

#define HOLD_MS 10000

void ovnha_instance_guard_unflushed_rows(struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (ovnha_instance_attachment(r)[0]) {
        r->instance->is_ahead_of_disk = !ovnha_instance_is_confirmed(r) && active &&
                                        (active->impediments & OVNHA_IS_UNWRITABLE);
    } else if (r->instance->is_ahead_of_disk && ovnha_resident_may_begin(r) &&
               ovnha_resident_is_managed(r) &&
               ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_LOAD_LATER, HOLD_MS,
                                            NULL)) {
        r->instance->is_ahead_of_disk = false;
    }
}

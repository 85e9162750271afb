/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this host has kept its power since its copy was confirmed, or opened.
 *
 * Database files are synced about once a second, so a power loss may take the tail of a
 * copy that the record rightly names.  A file below the runtime directory says that there
 * has been none: it goes with the power, as the tail does.
 *
 * While a copy can be promoted whose host has kept its power, copies whose hosts lost it
 * are not (promotion.h).  So each node tells the others whether its copy is such a
 * one. */

#include "private.h"

#include <unistd.h>

#include "agent/resident/peers.h"

/* A new daemon reads what the previous one has stored.  A start that finds a torn
 * file removes the file `unbroken`, and leaves `kept-power`. */
void ovnha_resident_load_unbroken(struct resident *r)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(r->context, OVNHA_STATE_KEPT_POWER, path);
    r->sync->unbroken = access(r->context->paths.unbroken, F_OK) == 0;
    r->sync->kept_power = access(path, F_OK) == 0;
    r->sync->lived_through = ovnha_peers_load_attachment(r);
}

void ovnha_resident_set_unbroken(struct resident *r, bool unbroken)
{
    if (unbroken == r->sync->unbroken && unbroken == r->sync->kept_power) {
        return;
    }
    ovnha_sync_set_flag(r, OVNHA_STATE_KEPT_POWER, unbroken);
    ovnha_sync_set_flag(r, OVNHA_STATE_UNBROKEN, unbroken);
    r->sync->unbroken = r->sync->kept_power = unbroken;
    ovnha_resident_tell(r);
}

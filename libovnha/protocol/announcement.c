/* SPDX-License-Identifier: Apache-2.0 */
/* Which revisions may be committed through the replication sessions. */
#include "announcement.h"

#include <string.h>

bool ovnha_may_announce(const struct ovnha_repl_state *record)
{
    return record->voters.n > 2 && record->before.n == 0 && !record->attempt_node[0];
}

/* Within one generation, there is no other history to tell apart.  The receipt does not
 * name the voter, so a host that has changed its ID must not send one. */
bool ovnha_heeds_announcement(const struct ovnha_repl_state *announced,
                              const struct ovnha_repl_state *own, const char *node,
                              const char *id)
{
    if (strcmp(announced->generation.uuid, own->generation.uuid) != 0) {
        return false;
    }
    return ovnha_may_announce(announced) &&
           ovnha_voters_have(&announced->voters, node, id);
}

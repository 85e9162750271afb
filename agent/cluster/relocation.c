/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which instances must move when no node with an instance can be promoted. */
#include "relocation.h"

#include <string.h>

enum usefulness { UNRELATED, VOTER, HAS_DATA };

static enum usefulness usefulness(const struct ovnha_repl_state *record, const char *node)
{
    if (ovnha_members_find(&record->in_sync, node) ||
        ovnha_members_find(&record->leaving, node) ||
        strcmp(record->attempt_node, node) == 0) {
        return HAS_DATA;
    }
    return ovnha_voters_find(&record->voters, node) ||
                   ovnha_voters_find(&record->before, node)
               ? VOTER
               : UNRELATED;
}

const char *ovnha_relocation_target(const struct ovnha_placement *live,
                                    const struct ovnha_repl_state *record,
                                    const char *self)
{
    const enum usefulness own = usefulness(record, self);
    size_t ahead = 0; /* instances that give way before this one */
    bool is_placed = false;

    for (size_t i = 0; i < live->n_placed; i++) {
        const enum usefulness other = usefulness(record, live->placed[i]);
        const int order = strcmp(live->placed[i], self);

        is_placed = is_placed || order == 0;
        ahead += other < own || (other == own && order < 0);
    }
    /* Those instances go to the most useful spare nodes. */
    for (enum usefulness level = HAS_DATA; is_placed && level > own; level--) {
        for (size_t i = 0; i < live->n_spare; i++) {
            if (usefulness(record, live->spare[i]) != level) {
                continue;
            }
            if (ahead == 0) {
                return live->spare[i];
            }
            ahead--;
        }
    }
    return NULL;
}

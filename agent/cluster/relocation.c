/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which instances must move when no node with an instance can be promoted. */
#include "relocation.h"

#include <string.h>

enum usefulness {
    UNRELATED,
    AWAITED, /* a promotion may need its report */
    IN_SYNC,
};

static enum usefulness usefulness(const struct ovnha_repl_state *record, const char *node)
{
    if (ovnha_repl_is_listed(record, node)) {
        return IN_SYNC;
    }
    if (ovnha_voters_find(&record->voters, node) ||
        ovnha_voters_find(&record->before, node) || ovnha_repl_is_leaving(record, node) ||
        strcmp(record->attempt_node, node) == 0) {
        return AWAITED;
    }
    return UNRELATED;
}

const char *ovnha_relocation_target(const struct ovnha_placement *live,
                                    const struct ovnha_repl_state *record,
                                    const char *self)
{
    const enum usefulness own = usefulness(record, self);
    size_t ahead = 0; /* instances that give way before this one */
    bool is_placed = false;

    /* If an instance is unplaced, something other than clone-max keeps it off the spare
     * nodes, such as a colocation. */
    if (live->n_placed < live->clone_max) {
        return NULL;
    }
    for (size_t i = 0; i < live->n_placed; i++) {
        const enum usefulness other = usefulness(record, live->placed[i]);
        const int order = strcmp(live->placed[i], self);

        is_placed = is_placed || order == 0;
        ahead += other < own || (other == own && order < 0);
    }
    /* Those instances go to the most useful spare nodes. */
    for (enum usefulness level = IN_SYNC; is_placed && level > own; level--) {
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

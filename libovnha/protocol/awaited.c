/* SPDX-License-Identifier: Apache-2.0 */
/* Which replicas the gate must await in synchronous mode. */
#include "awaited.h"

#include <string.h>

#include "lag.h"

/* The record does not show whether an earlier revision was committed, so that is
 * remembered.  A node that has joined again is forgotten. */
void ovnha_awaited_update(struct ovnha_awaited *awaited,
                          const struct ovnha_duty_facts *facts)
{
    struct ovnha_members *released = &awaited->released;
    size_t n = 0;

    if (ovnha_repl_is_committed(facts)) {
        *released = facts->record.leaving;
        return;
    }
    for (size_t i = 0; i < released->n; i++) {
        if (ovnha_repl_is_leaving(&facts->record, released->member[i].node)) {
            released->member[n++] = released->member[i];
        }
    }
    released->n = n;
}

/* A lagging entry (lag.h) can be promoted, so it counts like any other. */
bool ovnha_awaited_requires(const struct ovnha_awaited *awaited,
                            const struct ovnha_repl_state *record, const char *node)
{
    if (ovnha_repl_is_leaving(record, node)) {
        return !ovnha_members_find(&awaited->released, node);
    }
    return ovnha_repl_is_listed(record, node);
}

static bool has_session(const struct ovnha_gate_replica *replicas, size_t n,
                        const char *node)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(replicas[i].node, node) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_awaited_select(const struct ovnha_awaited *awaited,
                          const struct ovnha_repl_state *record, const char *self,
                          bool strict, struct ovnha_gate_replica *replicas, size_t n)
{
    const struct ovnha_members *sets[] = {&record->in_sync, &record->leaving};
    bool hold = strict && record->in_sync.n < 2;

    for (size_t i = 0; i < n; i++) {
        replicas[i].awaited = replicas[i].joins ||
                              ovnha_awaited_requires(awaited, record, replicas[i].node);
    }
    for (size_t k = 0; k < sizeof sets / sizeof sets[0]; k++) {
        for (size_t i = 0; i < sets[k]->n; i++) {
            const char *node = sets[k]->member[i].node;

            hold = hold || (strcmp(node, self) != 0 && !has_session(replicas, n, node) &&
                            ovnha_awaited_requires(awaited, record, node));
        }
    }
    return hold;
}

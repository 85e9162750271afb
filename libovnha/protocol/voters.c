/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of voters. */
#include "voters.h"

#include <string.h>

#include <ovnha/text.h>

bool ovnha_voter_is(const struct ovnha_voter *voter, const char *node, const char *id)
{
    return voter->id[0] ? strcmp(voter->id, id) == 0 : strcmp(voter->node, node) == 0;
}

bool ovnha_voters_have(const struct ovnha_voters *voters, const char *node,
                       const char *id)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (ovnha_voter_is(&voters->voter[i], node, id)) {
            return true;
        }
    }
    return false;
}

bool ovnha_voters_same(const struct ovnha_voters *a, const struct ovnha_voters *b)
{
    for (size_t i = 0; i < b->n; i++) {
        if (!ovnha_voters_have(a, b->voter[i].node, b->voter[i].id)) {
            return false;
        }
    }
    return a->n == b->n;
}

const struct ovnha_voter *ovnha_voters_find(const struct ovnha_voters *voters,
                                            const char *node)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (strcmp(voters->voter[i].node, node) == 0) {
            return &voters->voter[i];
        }
    }
    return NULL;
}

const struct ovnha_voter *ovnha_voters_find_id(const struct ovnha_voters *voters,
                                               const char *id)
{
    for (size_t i = 0; i < voters->n && id[0]; i++) {
        if (strcmp(voters->voter[i].id, id) == 0) {
            return &voters->voter[i];
        }
    }
    return NULL;
}

void ovnha_voters_remove(struct ovnha_voters *voters, const char *node)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (strcmp(voters->voter[i].node, node) == 0) {
            voters->voter[i] = voters->voter[--voters->n];
            return;
        }
    }
}

void ovnha_voters_put(struct ovnha_voters *voters, const char *node, const char *id)
{
    ovnha_voters_remove(voters, node);
    if (voters->n < OVNHA_NODES_MAX) {
        struct ovnha_voter *voter = &voters->voter[voters->n++];

        ovnha_text_copy(voter->node, sizeof voter->node, node);
        ovnha_text_copy(voter->id, sizeof voter->id, id);
    }
}

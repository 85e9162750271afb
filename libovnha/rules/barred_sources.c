/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a replica from connecting to a node that may have another history. */
#include "barred_sources.h"

#include <string.h>

#include <ovnha/source.h>

static bool is_barred(const struct ovnha_barred_sources *barred, const char *node)
{
    for (size_t i = 0; i < barred->n; i++) {
        if (strcmp(barred->node[i], node) == 0) {
            return true;
        }
    }
    return barred->all;
}

void ovnha_barred_sources_apply(struct ovnha_facts *facts)
{
    if (is_barred(&facts->barred, ovnha_source_node(facts))) {
        facts->promoting[0] = '\0';
        facts->cluster.promoted[0] = '\0';
        facts->memory.promoted[0] = '\0';
    }
}

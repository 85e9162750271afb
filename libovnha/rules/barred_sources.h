/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_BARRED_SOURCES_H
#define OVNHA_RULES_BARRED_SOURCES_H

#include <ovnha/facts.h>

/* The nodes that are not known to have this node's history (protocol/dispute.h).  A
 * resync from one of them could overwrite the site's data.  The zero value bars none. */
struct ovnha_barred_sources {
    bool all; /* this node has a history, and its daemon has not started yet */
    size_t n;
    char node[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];
};

/* If the promoted node is barred, changes `facts` as if no node were promoted. */
void ovnha_barred_sources_apply(const struct ovnha_barred_sources *barred,
                                struct ovnha_facts *facts);

#endif

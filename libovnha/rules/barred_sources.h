/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_BARRED_SOURCES_H
#define OVNHA_RULES_BARRED_SOURCES_H

#include <ovnha/facts.h>

/* If the promoted node is barred, changes `facts` as if no node were promoted. */
void ovnha_barred_sources_apply(struct ovnha_facts *facts);

#endif

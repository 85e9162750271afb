/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_MIXED_GUARD_H
#define OVNHA_AGENT_HOST_MIXED_GUARD_H

#include "agent/base/context.h"

/* An unguarded instance records nothing when it is promoted.  Guarded instances would
 * keep their old replication state, and a stale one could later overwrite all that it has
 * acknowledged.  So it may replicate beside them, but is never promoted. */

/* Sets facts->lineage to OVNHA_MAY_NOT for an unguarded instance beside guarded ones.  A
 * start and a promote read the CIB; most monitors use the last result. */
void ovnha_mixed_guard_gather(const struct ovnha_context *context, ovnha_msec deadline,
                              struct ovnha_facts *facts);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_MIXED_GUARD_RULE_H
#define OVNHA_RULES_MIXED_GUARD_RULE_H

#include <ovnha/facts.h>

/* An unguarded instance records nothing when it is promoted.  Guarded instances would
 * keep their old replication state, and a stale one could later overwrite all that it has
 * acknowledged.  So it may replicate beside them, but is never promoted. */

/* Whether the stored result in facts->guard must be replaced by asking the cluster. */
bool ovnha_mixed_guard_is_due(const struct ovnha_facts *facts, ovnha_msec now);

/* Sets `lineage` to OVNHA_MAY_NOT if that rule applies, and otherwise leaves it. */
void ovnha_mixed_guard_judge(const struct ovnha_facts *facts,
                             struct ovnha_lineage_facts *lineage);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_BUSY_RULE_H
#define OVNHA_RULES_BUSY_RULE_H

#include <ovnha/facts.h>

/* Judges each silent server again, together with `before`, the stalls of an earlier
 * check (base/server_progress.h). */
void ovnha_facts_continue_silences(struct ovnha_facts *facts,
                                   const struct ovnha_stall *before, ovnha_msec now);

#endif

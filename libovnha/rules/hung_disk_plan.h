/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_HUNG_DISK_PLAN_H
#define OVNHA_RULES_HUNG_DISK_PLAN_H

#include "job_plan.h"

/* Whether the state of the disk decides the job.  The plan then needs only the action,
 * the settings, the memory, the stalls and, for a stop, ovn-northd's status. */
bool ovnha_hung_disk_decides(const struct ovnha_facts *facts);

void ovnha_hung_disk_plan(const struct ovnha_facts *facts, struct ovnha_plan *plan);

#endif

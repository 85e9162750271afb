/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_ROLES_MANUAL_H
#define OVNHA_AGENT_RESIDENT_ROLES_MANUAL_H

#include "agent/host/operation/operation.h"
#include "agent/resident/resident.h"

/* Role changes that an administrator makes without Pacemaker. */

/* What this daemon knows of the recorded active, for a promote here.  Reads the CIB only
 * if `is_manual`. */
enum ovnha_active_state ovnha_resident_active_state(struct resident *r, bool is_manual);

/* Makes this replica replicate from the recorded active node, if no notification has. */
void ovnha_resident_follow_recorded_active(struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MEMBERSHIP_OUTAGE_H
#define OVNHA_AGENT_RESIDENT_MEMBERSHIP_OUTAGE_H

#include "agent/resident/resident.h"

/* For a daemon that lacks Corosync: whether only the way to Corosync has failed, so that
 * the servers may keep their role.  Stops the loop, to make room for a new daemon, once
 * that way works again. */
bool ovnha_membership_awaits_provider(struct resident *r);

#endif

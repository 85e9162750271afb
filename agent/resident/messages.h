/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MESSAGES_H
#define OVNHA_AGENT_RESIDENT_MESSAGES_H

#include "agent/resident/base.h"

/* Passes Corosync's events and the other daemons' messages to the modules, and composes
 * this daemon's messages from their state. */

[[nodiscard]] enum ovnha_result ovnha_messages_watch_cluster(struct resident *r,
                                                             struct ovnha_err *err);
/* Joins the Corosync group of the daemons. */
[[nodiscard]] enum ovnha_result ovnha_resident_join(struct resident *r,
                                                    struct ovnha_err *err);
/* Call on every turn.  Sends a heartbeat if the peers must hear of a change at once. */
void ovnha_messages_tell_changes(struct resident *r);

#endif

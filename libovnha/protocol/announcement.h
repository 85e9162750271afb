/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_ANNOUNCEMENT_H
#define OVNHA_PROTOCOL_ANNOUNCEMENT_H

#include "repl_state.h"

/* Revisions that are committed without Corosync.  The active node announces such a
 * revision in the replication sessions, and a replica returns a receipt once it is on
 * disk.  A receipt counts like that replica's report (duty.h).
 *
 * Other nodes do not hear of that.  One may still consider itself in sync, and each of
 * its promotion attempts raises its revision by one.  A removal therefore raises the
 * revision by more than all of them together, so no such attempt replaces it. */
#define OVNHA_REMOVAL_STRIDE 1000

/* With two voters, the receipt would have to come from the replica that has failed.
 * Promotions and changes of the voters need Corosync. */
bool ovnha_may_announce(const struct ovnha_repl_state *record);

/* Whether the voter with the record `own` takes `announced` as it would a report. */
bool ovnha_heeds_announcement(const struct ovnha_repl_state *announced,
                              const struct ovnha_repl_state *own, const char *node,
                              const char *id);

#endif

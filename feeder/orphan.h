/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ORPHAN_H
#define OVNHA_FEEDER_ORPHAN_H

/* Versions up to 0.3.0 know neither feeders nor exclusions.  After a downgrade, they
 * connect the replica directly, and it receives nothing.  The last daemon prevents that
 * when it exits, but it may have died.
 *
 * Watches for a direct connection of the server with the control socket `replica`.  Then
 * removes the exclusions, and ends the loop.  `replica` must remain valid. */
void feeder_orphan_watch(const char *replica);

#endif

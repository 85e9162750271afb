/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENERS_ADDRESS_MUTE_H
#define OVNHA_AGENT_HOST_LISTENERS_ADDRESS_MUTE_H

#include <ovnha/err.h>

/* A muted address stays on its interface, so the monitor of its resource succeeds.  But
 * the host sends no ARP or ICMPv6 packet from it, so no neighbor learns that it is here.
 *
 * The filter lasts as long as *fd (drop_table.h). */
[[nodiscard]] enum ovnha_result ovnha_address_mute(const char *resource,
                                                   const char *address, int *fd,
                                                   struct ovnha_err *err);
/* Also closes `fd`. */
void ovnha_address_unmute(const char *resource, const char *address, int fd);

/* Takes the address from its interface, and logs the result.  Use it only while no
 * Pacemaker runs on this host, because a monitor of the address would fail. */
void ovnha_address_remove(const char *address);

#endif

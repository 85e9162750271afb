/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENERS_ANNOUNCE_H
#define OVNHA_AGENT_HOST_LISTENERS_ANNOUNCE_H

#include <ovnha/err.h>

/* Tells the neighbors that this host has `address`, as IPaddr2 does when it starts.  It
 * does nothing unless an Ethernet interface has that address. */
[[nodiscard]] enum ovnha_result ovnha_announce_address(const char *address,
                                                       struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_ADDRESS_PROBE_H
#define OVNHA_CLI_VIEW_ADDRESS_PROBE_H

#include "cluster.h"

/* Asks this host's network who has `address`, by ARP or neighbor discovery, and waits a
 * moment.  `is_remote`: another node has it, so one answer is expected.  If there are
 * more, stores the MAC addresses of all, separated by commas; otherwise "".  Finds
 * nothing without root, or if the address is not in a local subnet. */
void ovnha_cli_find_claimants(const char *address, bool is_remote,
                              char claimants[OVNHA_CLI_CLAIMANTS_SIZE]);

/* Asks in the same way whether another machine has `address`.  Unlike a ping, that needs
 * no route and passes firewalls. */
bool ovnha_cli_neighbor_answers(const char *address);

#endif

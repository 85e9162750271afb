/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H
#define OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H

#include "ping.h"

/* Sets the addresses of up to `max` other hosts that are connected to `virtual_ip` on
 * this one, and returns their number.  The same connections give the same hosts. */
size_t ovnha_remote_clients(const char *virtual_ip, struct ovnha_ping hosts[],
                            size_t max);

#endif

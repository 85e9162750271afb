/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_PING_H
#define OVNHA_AGENT_HOST_WITNESS_PING_H

/* Sends `n` echo requests to the numeric `address` at once, and returns how many are
 * answered within `wait_ms`.  Returns -1 if the address is invalid, or this process may
 * not ping. */
int ovnha_ping(const char *address, int n, int wait_ms);

#endif

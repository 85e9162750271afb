/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_ARRIVALS_H
#define OVNHA_AGENT_HOST_CLIENT_ARRIVALS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/* What the kernel knows about the service on a port of this host. */

/* Watches for clients from other hosts that connect and receive a reply, including those
 * that disconnect between two calls. */
struct ovnha_arrivals;

/* `address` selects the address family.  Unless `counts_present`, the clients that are
 * connected now are ignored.  Returns NULL if out of memory. */
struct ovnha_arrivals *ovnha_arrivals_open(const char *address, uint16_t port,
                                           bool is_tls, bool counts_present);
void ovnha_arrivals_close(struct ovnha_arrivals *arrivals);

/* Whether there has been such a client.  Does not block. */
bool ovnha_arrivals_seen(struct ovnha_arrivals *arrivals);

/* Whether it is certain that process `pid` does not listen on `address` and `port`. */
bool ovnha_port_lacks_listener(const char *address, uint16_t port, pid_t pid);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_ARRIVALS_H
#define OVNHA_AGENT_HOST_CLIENT_ARRIVALS_H

#include <stdint.h>
#include <sys/types.h>

/* What the kernel knows about the service on a port of this host. */

/* Watches the clients from other hosts that have received a reply, including those that
 * disconnect between two checks. */
struct ovnha_arrivals;

struct ovnha_clients_seen {
    bool has_new;    /* one was accepted since the watch began */
    bool has_live;   /* one is connected now, and has answered since then */
    bool has_any;    /* an old or a new one has received more than a probe does */
    uint32_t silent; /* the inode of a session that has not answered, in turns; or 0 */
};

/* `address` selects the address family.  Returns NULL if out of memory. */
struct ovnha_arrivals *ovnha_arrivals_open(const char *address, uint16_t port,
                                           bool is_tls);
void ovnha_arrivals_close(struct ovnha_arrivals *arrivals);

/* Does not block. */
struct ovnha_clients_seen ovnha_arrivals_check(struct ovnha_arrivals *arrivals);

/* Whether it is certain that process `pid` does not listen on `address` and `port`.
 * Unless `is_bound`, it may listen on any address, and only another program's listener on
 * all addresses is proof. */
bool ovnha_port_lacks_listener(const char *address, uint16_t port, bool is_bound,
                               pid_t pid);

#endif

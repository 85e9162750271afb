/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_TCP_H
#define OVNHA_GATE_TCP_H

#include <stdint.h>

#include "address.h"

/* Socket options. */

#define GATE_DEFAULT_DSCP 48 /* as in ovsdb-server */

/* Sets TCP_NODELAY and the DSCP.  Returns false with errno. */
bool gate_tcp_configure(int fd, int family, int dscp);

/* Returns a nonblocking listening socket, or -1 with errno.  Accepted sockets inherit
 * TCP_NODELAY and the DSCP. */
int gate_tcp_listen(const struct gate_address *address, int dscp);

void gate_tcp_no_delay(int fd);

/* Makes the kernel notice within 10 s that an idle peer has vanished. */
void gate_tcp_keep_alive(int fd);

/* Whether sent data has waited that long for the peer's host.  Keepalive is off then. */
bool gate_tcp_is_unanswered(int fd);

/* Makes the connection fail when the peer's host has not acknowledged data for `ms`. */
void gate_tcp_limit_retries(int fd, int ms);

/* Makes close() reset the connection. */
void gate_tcp_reset_on_close(int fd);

/* The number of sent packets that did not arrive; 0 if that is unknown. */
int64_t gate_tcp_lost_packets(int fd);

#endif

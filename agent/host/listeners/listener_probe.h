/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENER_PROBE_H
#define OVNHA_AGENT_HOST_LISTENER_PROBE_H

/* Only an active server listens on the network, so an open replication port shows that a
 * node accepts writes.  The kernel accepts the connection, which makes the test
 * independent of TLS, of a busy server and of that node's daemon. */

enum ovnha_listener {
    OVNHA_LISTENER_CLOSED,
    OVNHA_LISTENER_UNREACHABLE,
    OVNHA_LISTENER_OPEN,
};

/* Connects to `method`, "tcp:ADDR:PORT" or "ssl:ADDR:PORT", and sends nothing.  A proxy
 * accepts connections for a server that is gone and then closes them, so the connection
 * counts as open only if it lasts for `hold_ms`. */
enum ovnha_listener ovnha_listener_probe(const char *method, int connect_ms, int hold_ms);

#endif

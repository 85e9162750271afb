/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_SESSIONS_H
#define OVNHA_AGENT_HOST_CLIENT_SESSIONS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include <jansson.h>

#include <ovnha/endpoint.h>
#include <ovnha/err.h>
#include "agent/base/params.h"

/* Sessions of clients with the virtual address, as this host's kernel lists them. */

struct ovnha_client {
    char addr[OVNHA_ADDR_SIZE]; /* numeric */
    uint16_t port;
    uint16_t server_port; /* at the virtual address */
};

/* Further clients detect a failover by their own probes. */
#define OVNHA_CLIENTS_MAX 4000

/* As [ADDR, PORT, SERVER-PORT]. */
json_t *ovnha_client_to_json(const struct ovnha_client *client);
bool ovnha_client_from_json(json_t *json, struct ovnha_client *client);

/* Those of other hosts with a server or relay here, in the kernel's order; as many as
 * there is room for. */
size_t ovnha_client_sessions(const struct ovnha_params *params,
                             struct ovnha_client *client, size_t max);

/* The connections to the client ports of database `i`, whether accepted or waiting. */
size_t ovnha_client_count(const struct ovnha_params *params, size_t i);

/* How many connections this host has taken since it was started, for whatever program:
 * while that stays, there is no new client.  0: not known. */
uint64_t ovnha_client_accepted(void);

/* End those of this host's own programs with an address that is elsewhere by now: they
 * began while it was here, and have it at both ends, so that no packet from outside can
 * end them.  Also ends the unmuted sessions that a relay still has there: if the address
 * returned, they could keep a client with the same port from being woken.  How many; none
 * where the kernel cannot do that. */
size_t ovnha_client_end_stranded(const struct ovnha_params *params);

/* The relays' clients at the other addresses of the virtual IP's family, as a new object
 * with a list for each address.  Also ends this host's own stranded sessions with them.
 */
json_t *ovnha_relay_sessions(const struct ovnha_params *params);
/* Disconnects the clients of the relay with client_resume=yes at `address`, and returns
 * their number. */
size_t ovnha_relay_end_sessions(const struct ovnha_params *params, const char *address);

/* New connections that a server has not accepted yet.  ovsdb-server asks the kernel to
 * keep ten (64 from Open vSwitch 3.4 on); of a crowd the others are turned away, and
 * try again after ever longer waits. */

struct ovnha_client_queue {
    uint32_t inode; /* of the socket that listens; 0: none does */
    uint32_t length;
    uint32_t drops; /* the packets of new clients that it has dropped; it wraps around */
};

/* That of a port at `address`, or at all of this host's addresses. */
struct ovnha_client_queue ovnha_client_queue_find(const char *address, uint16_t port);

/* Have the server `pid` keep `length`, by listening once more on its own socket. */
[[nodiscard]] enum ovnha_result
ovnha_client_queue_lengthen(const struct ovnha_client_queue *queue, pid_t pid, int length,
                            struct ovnha_err *err);

#define OVNHA_EXEMPT_MAX 128

struct ovnha_client_filter {
    unsigned permille; /* of the attempts to connect, which are dropped at random */
    /* Sources that are never dropped.  Only addresses of the first one's family count,
     * and only the last 32 bits of each. */
    size_t n_exempt;
    const char *exempt[OVNHA_EXEMPT_MAX];
};

/* Sets the filter of the listener of process `pid`.  It lasts until `permille` is set to
 * 0, or the socket is closed.  The clients repeat their attempts. */
[[nodiscard]] enum ovnha_result
ovnha_client_queue_drop(const struct ovnha_client_queue *queue, pid_t pid,
                        const struct ovnha_client_filter *filter, struct ovnha_err *err);

#endif

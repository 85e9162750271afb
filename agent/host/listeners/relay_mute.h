/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_MUTE_H
#define OVNHA_AGENT_HOST_RELAY_MUTE_H

#include "client_sessions.h"
#include "libovnha/base/socket_diag.h"

/* Unlike IPv4, IPv6 keeps sending from an address that has left the host.  A client would
 * then get updates from its former relay, and reconnect before the next one has them.
 *
 * Stops the relays' output from the virtual IP to these clients, and resumes it to all
 * others.  A client does not notice the end of a muted session, so it must be woken.
 * Does nothing for IPv4, or without access to the relays' sockets. */
void ovnha_relay_mute(const struct ovnha_params *params,
                      const struct ovnha_client *client, size_t n);

/* Resumes all output of one relay.  That is impossible once it has closed its sockets. */
void ovnha_relay_unmute(const char *pidfile);

bool ovnha_relay_is_muted(const struct ovnha_socket *session);

/* ovnha_socket_keep_alive() for a session of any relay. */
bool ovnha_relay_keep_alive(const struct ovnha_params *params, uint32_t inode);

#endif

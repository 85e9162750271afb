/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_MUTE_H
#define OVNHA_AGENT_HOST_RELAY_MUTE_H

#include "agent/base/params.h"

/* Unlike IPv4, IPv6 keeps sending from an address that has left the host.  A client would
 * then get updates from its former relay, and reconnect before the next one has them.
 *
 * Stops or resumes all output of the relays' sessions at the virtual IP.  Does nothing
 * for IPv4, or without access to the relays' sockets. */
void ovnha_relay_mute(const struct ovnha_params *params, bool is_muted);

#endif

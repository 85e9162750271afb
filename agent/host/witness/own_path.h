/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_OWN_PATH_H
#define OVNHA_AGENT_HOST_WITNESS_OWN_PATH_H

#include "remote_clients.h"

/* Whether this host has, for some time, lost neither a carrier, nor packets to its remote
 * clients or to the `witness`, which is an address or "".  Each call takes a sample, and
 * keeps the result in the runtime directory `root`, so call it about once a second. */
bool ovnha_own_path_is_sound(const char *root, const char *witness,
                             const struct ovnha_client_side *side);

/* Starts a process that takes more samples during the next second. */
void ovnha_own_path_keep_sampling(const char *root, const char *witness,
                                  const struct ovnha_client_side *side);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_GUARDED_PEER_H
#define OVNHA_AGENT_CLUSTER_GUARDED_PEER_H

#include <ovnha/deadline.h>

/* `ovnha-helper guarded-peer RESOURCE NODE MS`: prints {"guarded": NAME}, a node other
 * than `self` that has a guarded instance of the resource, or "".  Returns an exit code.
 *
 * Once a guarded instance has been promoted, every node that is configured as guarded
 * counts: it may be banned, stopped or off, and return with its data.  Before that, a
 * node counts only if the constraints let the resource run there. */
int ovnha_guarded_peer_print(const char *resource, const char *self, ovnha_msec deadline);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_WILL_H
#define OVNHA_AGENT_PROXY_WILL_H

#include "agent/cluster/provider.h"

/* When a container is killed, its daemon and servers die together, and Pacemaker runs no
 * stop operation.  The other daemons would assume that the servers still acknowledge
 * writes, and the host would keep its promotion score.  The session that served the
 * daemon corrects both.
 *
 * It acts only on proof: PID 1 of a namespace exits after all its other processes. */

struct ovnha_will {
    json_t *message; /* for the group, or NULL */
    int init;        /* a pidfd of the container's PID 1, or -1 */
};

#define OVNHA_WILL_NONE ((struct ovnha_will){.init = -1})

/* Keeps `message` for the container of the process at the other end of `socket`.  Does
 * nothing if that process is in this PID namespace. */
void ovnha_will_set(struct ovnha_will *will, int socket, json_t *message);
void ovnha_will_clear(struct ovnha_will *will);

/* Call it when the daemon has gone.  If its container exits too, withdraws the host's
 * promotion score and sends the message to the group `name`. */
void ovnha_will_execute(const struct ovnha_will *will,
                        const struct ovnha_provider *cluster, const char *name);

#endif

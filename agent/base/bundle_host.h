/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_BUNDLE_HOST_H
#define OVNHA_AGENT_BASE_BUNDLE_HOST_H

#include <jansson.h>

#include <ovnha/facts.h>

/* The file STATE_DIR/RESOURCE/host.json, in which the cluster proxy describes its host to
 * the bundle's container.  The file outlives the proxy, so that an instance never becomes
 * unguarded because the proxy has stopped. */

#define OVNHA_MACHINE_SIZE 64

struct ovnha_bundle_host {
    char node[OVNHA_NODE_SIZE];       /* Pacemaker's name for the host */
    char machine[OVNHA_MACHINE_SIZE]; /* see ovnha_machine() */
    bool is_here;                     /* the reader is in the proxy's PID namespace */
};

/* The UUID of this machine's mainboard, or "".  Container runtimes may hide it. */
void ovnha_machine(char machine[OVNHA_MACHINE_SIZE]);

/* The contents of the file for this host, as a new object. */
json_t *ovnha_bundle_host_describe(const char *node);

/* Returns false if there is no valid file. */
bool ovnha_bundle_host_read(const char *state_dir, const char *resource,
                            struct ovnha_bundle_host *host);

#endif

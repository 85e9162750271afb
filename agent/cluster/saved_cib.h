/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_SAVED_CIB_H
#define OVNHA_AGENT_CLUSTER_SAVED_CIB_H

#include <stdint.h>

/* The configuration that Pacemaker has saved on this node's disk.  It writes the file on
 * every change, so after Pacemaker has stopped, the file shows the changes that came
 * after our last query. */

/* A value that differs whenever the file has been written again; 0 if there is none. */
uint64_t ovnha_saved_cib_version(void);

/* Whether the file says that Pacemaker leaves 'resource' alone on 'node'. */
bool ovnha_saved_cib_is_unmanaged(const char *resource, const char *node);

#endif

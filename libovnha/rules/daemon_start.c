/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether an instance may run without its daemon. */
#include "daemon_start.h"

/* Nothing can be guarded on a remote node, in a bundle without the proxy, or without a
 * cluster.  With a replication state, or after the start, Corosync is only down for now.
 */
enum ovnha_no_cluster_action
ovnha_no_cluster_decide(const struct ovnha_no_cluster_facts *facts)
{
    if (facts->synchronous) {
        return OVNHA_NO_CLUSTER_REJECT_SYNCHRONOUS;
    }
    return facts->action == OVNHA_START && !facts->is_proxied && facts->lacks_state
               ? OVNHA_NO_CLUSTER_RUN_UNGUARDED
               : OVNHA_NO_CLUSTER_FAIL;
}

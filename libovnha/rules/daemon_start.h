/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DAEMON_START_H
#define OVNHA_RULES_DAEMON_START_H

#include <ovnha/facts.h>

/* The facts about an instance whose daemon cannot start, because it reaches no cluster.
 */
struct ovnha_no_cluster_facts {
    enum ovnha_action action;
    bool synchronous; /* any database is */
    bool is_proxied;
    bool lacks_state; /* it is certain that this node has no replication state */
};

enum ovnha_no_cluster_action {
    OVNHA_NO_CLUSTER_FAIL,
    OVNHA_NO_CLUSTER_REJECT_SYNCHRONOUS, /* fail, and name the parameter as the cause */
    OVNHA_NO_CLUSTER_RUN_UNGUARDED,
};

enum ovnha_no_cluster_action
ovnha_no_cluster_decide(const struct ovnha_no_cluster_facts *facts);

#endif

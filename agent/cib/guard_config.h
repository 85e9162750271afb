/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_GUARD_CONFIG_H
#define OVNHA_AGENT_CIB_GUARD_CONFIG_H

#include <ovnha/facts.h>

#include "config.h"

/* Which nodes run a guarded instance of a resource according to the CIB, whether they are
 * online or not.  An instance is guarded on a corosync node where the parameter `guard`
 * is not false.  In a bundle, it also needs the cluster proxy (bundle.h), and the nodes
 * are the hosts.  The result is OVNHA_UNKNOWN where the parameter is unknown (config.h).
 */

#define OVNHA_GUARD_NODES_MAX ((size_t)2 * OVNHA_NODES_MAX)

struct ovnha_guard_node {
    const char *name; /* owned by the CIB */
    bool is_remote;   /* Pacemaker Remote or guest node */
    enum ovnha_tristate guarded;
};

struct ovnha_guard_config {
    bool has_record;        /* a guarded instance has been promoted in this cluster */
    const char *setting_id; /* of an nvpair that sets guard to false, or "" */
    size_t n;               /* 0 for an unguarded bundle or an unknown resource */
    struct ovnha_guard_node node[OVNHA_GUARD_NODES_MAX]; /* corosync nodes first */
};

void ovnha_guard_config_read(const struct ovnha_config *cib, const char *resource,
                             struct ovnha_guard_config *config);

#endif

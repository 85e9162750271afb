/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_CLUSTER_PARTS_H
#define OVNHA_CLI_VIEW_CLUSTER_PARTS_H

#include <glib.h>

#include "agent/cib/config.h"
#include "agent/cib/resources.h"
#include "agent/cib/xml.h"
#include "cluster.h"

/* How the struct of cluster.h is filled; for its own files. */

/* A new last element, zeroed, of `list`, which has `n`.  Elements move: take their
 * addresses when the list is complete. */
#define OVNHA_CLI_ADD(list, n)                                                           \
    ((list) = ovnha_cli_grow((list), (n), sizeof *(list)), &(list)[(n)++])
void *ovnha_cli_grow(void *list, size_t n, size_t size);

struct ovnha_cli_documents {
    xmlDoc *mon, *cib;
    struct ovnha_config config;
    /* From a name to its position in the cluster's `resource` or `node`.  `hosts` has the
     * names of the containers. */
    GHashTable *resources, *nodes, *hosts;
    GHashTable *states; /* from a node's name to its <node_state> */
    /* The names of the nodes that constraints allow and forbid for the databases. */
    GHashTable *allowed, *forbidden;
};

/* The first position of a name counts. */
void ovnha_cli_index(GHashTable *positions, const char *name, size_t position);
/* The host of a bundle's guest, or NULL. */
struct ovnha_cli_node *ovnha_cli_host_of(const struct ovnha_cli_cluster *cluster,
                                         const char *guest);

/* The properties, the resources without their parameters, colocations and orders. */
void ovnha_cli_read_cib(struct ovnha_cli_cluster *cluster);

/* The location constraints of cluster->db. */
void ovnha_cli_read_locations(struct ovnha_cli_cluster *cluster);

/* The values that `query` finds, in a list that the caller frees. */
struct ovnha_cli_pairs ovnha_cli_query(const struct ovnha_cli_cluster *cluster,
                                       const struct ovnha_query *query);

/* The parameters of all resources, and the defaults for the databases.  The status has
 * been read. */
void ovnha_cli_read_parameters(struct ovnha_cli_cluster *cluster);

/* Whether the constraints let the databases run on `node`. */
bool ovnha_cli_is_placeable(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_config_node *node);

/* Fills in cluster->bundle if cluster->db is in one. */
void ovnha_cli_read_bundle(const xmlNode *cib, struct ovnha_cli_cluster *cluster);

/* All that `crm_mon` says, of the resources that the configuration has; db is known. */
void ovnha_cli_read_mon(const xmlNode *mon, struct ovnha_cli_cluster *cluster);

/* The lrm_resource element of the resource `id` on `node`, or NULL. */
const xmlNode *ovnha_cli_history_of(const struct ovnha_cli_cluster *cluster,
                                    const char *id, const char *node);

#endif

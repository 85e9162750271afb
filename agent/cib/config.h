/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_CONFIG_H
#define OVNHA_AGENT_CIB_CONFIG_H

#include <time.h>

#include <libxml/tree.h>

#include "nvpairs.h"

/* The reader of the CIB: the value of a name on a node at a time, as Pacemaker's
 * scheduler finds it.  It follows references, templates and inheritance, orders sets by
 * score, and evaluates rules.  It reads no clock, socket or file. */

enum ovnha_node_kind {
    OVNHA_NODE_CLUSTER,
    OVNHA_NODE_REMOTE, /* a Pacemaker Remote node, or a virtual machine */
    OVNHA_NODE_GUEST,  /* a bundle's container */
};

struct ovnha_config_node {
    char *name;
    enum ovnha_node_kind kind;
    const xmlNode *bundle;           /* of a guest */
    struct ovnha_nvpairs attributes; /* permanent, transient and built-in */
};

struct ovnha_config {
    time_t now;
    const xmlNode *root, *resources, *constraints;
    struct ovnha_nvpairs properties;
    size_t n_nodes;
    struct ovnha_config_node *node; /* the cluster nodes come first */
    /* Private. */
    const xmlNode *tags, *rsc_defaults, *op_defaults;
    void *positions; /* a GHashTable from a name in lower case to its index in `node` */
};

/* `root` is the root of a CIB, or of a query result with some of its sections.  It may be
 * NULL, and must outlive `config`. */
void ovnha_config_open(struct ovnha_config *config, const xmlNode *root, time_t now);
void ovnha_config_close(struct ovnha_config *config);

enum ovnha_scope {
    OVNHA_SCOPE_PARAMETERS, /* with those of the template, group, clone and bundle */
    OVNHA_SCOPE_META,       /* likewise, and with rsc_defaults */
    OVNHA_SCOPE_OWN_META,   /* only of the resource and its template */
    OVNHA_SCOPE_DEFAULTS,   /* only the rsc_defaults for the resource */
    OVNHA_SCOPE_OPERATION,  /* the meta attributes of an operation, with op_defaults */
};

struct ovnha_query {
    enum ovnha_scope scope;
    const xmlNode *resource; /* a primitive, group, clone or bundle */
    /* Only parameters can differ between nodes.  If the node is NULL, or is the host of a
     * bundled resource, a parameter is unknown unless it is the same on all nodes. */
    const char *node;
    const char *operation; /* its name */
    long long interval_ms;
    const xmlNode *op; /* NULL if the operation is not configured */
};

/* The caller frees the result. */
struct ovnha_nvpairs ovnha_config_values(const struct ovnha_config *config,
                                         const struct ovnha_query *query);
struct ovnha_nvpair ovnha_config_value(const struct ovnha_config *config,
                                       const struct ovnha_query *query, const char *name);

/* The text of a cluster property, of a node attribute and of a meta attribute, or NULL if
 * it is absent or unknown. */
const char *ovnha_config_property(const struct ovnha_config *config, const char *name);
const char *ovnha_config_attribute(const struct ovnha_config *config, const char *node,
                                   const char *name);
const char *ovnha_config_meta(const struct ovnha_config *config, const xmlNode *resource,
                              const char *name);

/* Whether the DC, whose version is the property "dc-version", obeys the properties
 * "fencing-*".  From Pacemaker 3.0.2 on they override "stonith-*"; older versions ignore
 * them.  True if `dc_version` is NULL or invalid, as in a CIB that no cluster has used.
 */
bool ovnha_config_knows_fencing_names(const char *dc_version);

/* NULL if there is no such node.  Node names ignore case. */
const struct ovnha_config_node *ovnha_config_node(const struct ovnha_config *config,
                                                  const char *name);

#endif

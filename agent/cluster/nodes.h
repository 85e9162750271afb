/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_NODES_H
#define OVNHA_AGENT_CLUSTER_NODES_H

#include <stdint.h>

#include <jansson.h>

#include <ovnha/facts.h>

#include "agent/base/context.h"
#include "libovnha/protocol/quorum_site.h"

/* The nodes of the cluster: corosync says which there are and over which links they talk,
 * Pacemaker what they are called.
 *
 * To ask for that may take long (corosync answers nobody while a quorum device votes, a
 * resolver may be silent), so it is done by a process of its own (node_lookup.h) that
 * leaves the answer in a file; everybody else reads that. */

#define OVNHA_LINKS_MAX 8 /* corosync's INTERFACE_MAX */

/* As corosync.conf has one. */
struct ovnha_listed_node {
    uint32_t id;
    char name[OVNHA_NODE_SIZE]; /* "" without `name:` */
    /* ring0_addr to ring7_addr, each an address or a host's name; "" where there is no
     * such link. */
    char link[OVNHA_LINKS_MAX][OVNHA_NODE_SIZE];
};

struct ovnha_listed_nodes {
    size_t n;
    uint32_t self; /* the id of this one; 0: not known */
    struct ovnha_listed_node node[OVNHA_NODES_MAX];
};

struct ovnha_node_link {
    char host[OVNHA_NODE_SIZE]; /* to be resolved; "": the address is a number */
    char addr[OVNHA_ADDR_SIZE]; /* "" while it is not resolved */
};

struct ovnha_cluster_node {
    uint32_t id;                /* corosync's, by which Pacemaker knows it, too */
    char name[OVNHA_NODE_SIZE]; /* Pacemaker's; "" while nobody here can tell */
    size_t n_links;             /* at least one */
    struct ovnha_node_link link[OVNHA_LINKS_MAX];
};

struct ovnha_cluster_nodes {
    size_t n;
    struct ovnha_cluster_node node[OVNHA_NODES_MAX];
    struct ovnha_quorum_settings quorum; /* all zero if the file lacks them */
};

/* Where a node reports that it listens for replicas.  That contradicts this node's
 * parameters if only one of the two has rejected a value. */
struct ovnha_announced {
    char node[OVNHA_NODE_SIZE];
    char addr[OVNHA_ADDR_SIZE];  /* "": unknown */
    uint16_t port[OVNHA_DB_MAX]; /* 0: unknown */
};

/* What Pacemaker calls the nodes of corosync's list: `names` is the CIB's {ID: NAME},
 * `self` what this node is called.  One that Pacemaker has not seen yet gets the name
 * that it will have, unless only that node knows it. */
void ovnha_nodes_name(const struct ovnha_listed_nodes *listed, const json_t *names,
                      const char *self, struct ovnha_cluster_nodes *nodes);

/* What is not known now and was before: names, and addresses of the same hosts. */
void ovnha_nodes_complete(struct ovnha_cluster_nodes *nodes,
                          const struct ovnha_cluster_nodes *before);

/* NULL when there is none. */
const struct ovnha_cluster_node *ovnha_nodes_find(const struct ovnha_cluster_nodes *nodes,
                                                  const char *name);

/* The file, which is gone after a reboot.  OVNHA_ERR_MISSING when there is none. */
enum ovnha_result ovnha_nodes_read(const struct ovnha_context *context,
                                   struct ovnha_cluster_nodes *nodes,
                                   struct ovnha_err *err) OVNHA_MUST_USE;

/* Have them looked up and the file written, in `ms` at most, by the helper's program.
 * OVNHA_ERR_UNAVAILABLE when there is no corosync.  The file may have been written, but
 * for addresses, after OVNHA_ERR_TIMEOUT, too. */
enum ovnha_result ovnha_nodes_run_lookup(const struct ovnha_context *context, int ms,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* Likewise, but also resolves the host names that already have an address. */
enum ovnha_result ovnha_nodes_run_refresh(const struct ovnha_context *context, int ms,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

enum ovnha_result ovnha_nodes_write(const struct ovnha_context *context,
                                    const struct ovnha_cluster_nodes *nodes,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

#endif

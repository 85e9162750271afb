/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATHER_H
#define OVNHA_AGENT_HOST_GATHER_H

#include <jansson.h>

#include "agent/base/context.h"
#include "agent/cluster/links.h"

/* Looking may take this much of an operation's time, so that something is left to
 * act in; a server that does not answer by then is silent. */
#define OVNHA_GATHER_PERCENT 50

/* What the resident helper knows, for an operation that it has in hand; all zeros where
 * there is none. */
struct ovnha_helper_facts {
    bool runs;
    bool has_recovered;   /* what had died was seen to, as far as that can be done */
    bool awaits_quorum;   /* that is why this copy is read-only */
    bool northd_hangs;    /* otherwise a monitor takes a silent one for busy */
    bool northd_waits;    /* for its lock, and for longer than after a promotion */
    bool controls_northd; /* it activates ovn-northd by itself after a promotion */
    char active[OVNHA_NODE_SIZE]; /* by its record; "": not known */
    struct ovnha_announced announced;     /* by that node */
    enum ovnha_active_state active_state; /* for a promote */
    bool announces_active; /* the daemon stands in for Pacemaker's notification */
    struct ovnha_barred_sources barred;
    struct ovnha_lineage_facts lineage;
    struct ovnha_stall stall[OVNHA_DB_MAX]; /* of the servers, at its last check */
    bool others_can_commit; /* a replication state needs no vote from this node */
    bool can_fence;         /* the cluster */
};

/* Look at everything, change nothing. */
void ovnha_gather(const struct ovnha_context *context, enum ovnha_action action,
                  const struct ovnha_helper_facts *helper, struct ovnha_facts *facts);

/* Compares the schemas with those of the source.  Call it last: an unreachable source
 * uses up the time. */
void ovnha_gather_schemas(const struct ovnha_context *context, ovnha_msec deadline,
                          struct ovnha_facts *facts);

/* One server's part, which execute uses to verify a step (gather_server.c). */
void ovnha_gather_server(const struct ovnha_context *context, size_t i,
                         ovnha_msec deadline, struct ovnha_server_facts *server);

/* Only what is on this host and cheap: the servers, memory. */
void ovnha_gather_local(const struct ovnha_context *context, enum ovnha_action action,
                        struct ovnha_facts *facts);

/* Pacemaker's view, into `cluster`.  Runs crm_mon. */
void ovnha_gather_cluster(const struct ovnha_context *context, ovnha_msec deadline,
                          struct ovnha_cluster_facts *cluster);

/* What northd says; for an action that must not wait, a second at most. */
void ovnha_gather_northd(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_facts *facts);

/* Adds this node's address to the facts of ovnha_gather_local(), without a lookup. */
void ovnha_gather_own_address(const struct ovnha_context *context,
                              struct ovnha_facts *facts);

/* The same for the address and the ports of a replica's source. */
void ovnha_gather_source(const struct ovnha_context *context,
                         const struct ovnha_announced *announced,
                         struct ovnha_facts *facts);

/* Whether our rows in an active copy are as they should be, as far as a monitor looks. */
void ovnha_gather_rows(const struct ovnha_context *context, ovnha_msec deadline,
                       struct ovnha_facts *facts);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REACHABILITY_H
#define OVNHA_AGENT_RESIDENT_REACHABILITY_H

#include <ovnha/announcement.h>

#include "agent/resident/base.h"
#include "libovnha/rules/takeover.h"

/* Whether clients are served.  Every node tries the client ports of the active node, and
 * reports the results in its heartbeats.  The active node judges them
 * (libovnha/rules/reachability.h), and whether a move could help
 * (libovnha/rules/outage_rule.h). */

void ovnha_reachability_destroy(struct resident_reachability *reachability);
void ovnha_ports_load(struct resident *r);

/* Call on every turn, after a check of the servers. */
void ovnha_reachability_run(struct resident *r);

/* This node's part of a heartbeat, and that of the peer with index `p`, which an older
 * daemon leaves NULL. */
json_t *ovnha_reachability_to_json(const struct resident *r);
void ovnha_reachability_hear(struct resident *r, size_t p, json_t *report);

/* The impediments and the trial of this node, and of the peer with index `p`.  A relay
 * that is not current is an impediment of a peer only while chassis would need it. */
unsigned ovnha_reachability_impediments(const struct resident *r);
struct ovnha_trial ovnha_reachability_trial(const struct resident *r);
bool ovnha_reachability_has_failed_every_port(const struct resident *r);
/* Whether this node's trial ranks it in place of `impediment`, which is
 * OVNHA_LACKS_RELAY or OVNHA_IS_NOT_READY. */
bool ovnha_reachability_has_measured(const struct resident *r, unsigned impediment);
unsigned ovnha_reachability_peer_impediments(const struct resident *r, size_t p);
struct ovnha_trial ovnha_reachability_peer_trial(const struct resident *r, size_t p);
/* Whether this node passes the checks of a start.  Call on every turn. */
void ovnha_reachability_note_readiness(struct resident *r, bool is_ready);
/* Whether the other nodes are told that this one has no steady carrier. */
void ovnha_reachability_note_carrier(struct resident *r, bool is_lacking);
/* The `is_withheld` of the peer's decision. */
bool ovnha_reachability_is_withheld(const struct resident *r, size_t p);
/* Whether a release would restore the score of `node`; and all such nodes, as the keys of
 * a new object. */
bool ovnha_reachability_can_release(const struct resident *r, const char *node);
json_t *ovnha_reachability_list_withheld(const struct resident *r);
/* An administrator is about to move the role to this node. */
void ovnha_reachability_release(struct resident *r);

/* Whether the peer `node` has failed to serve its clients in the current outage. */
bool ovnha_reachability_has_given_way(const struct resident *r, const char *node);

/* Whether this replica reaches a client port, or a replica reaches one of this active
 * node.  It is OVNHA_NO only if that has worked before. */
enum ovnha_tristate ovnha_reachability_crosses_network(const struct resident *r);
/* Whether clients can connect only at master_ip, and that is not on this host. */
bool ovnha_reachability_lacks_address(const struct resident *r);
/* Since when a confirmed failure keeps clients from this node's databases, or 0. */
ovnha_msec ovnha_reachability_failed_since(const struct resident *r);
/* Whether a client port of this active node may be failing. */
bool ovnha_reachability_is_in_doubt(const struct resident *r);
/* Whether only the nodes' own attempts have ever connected to this client port. */
bool ovnha_reachability_is_unused(const struct resident *r, uint16_t number);

/* Why this replica's TLS files would not serve clients, or NULL. */
const char *ovnha_resident_rejected_by_tls(const struct resident *r);

/* Whether the relay of `node` may have older rows than that of the active node. */
bool ovnha_reachability_relay_is_behind(const struct resident *r, const char *node);

/* OVNHA_LACKS_RELAY or OVNHA_RELAY_LOADS if another in-sync replica has a better relay.
 * Always 0 for the recorded active node, which may have writes that the others lack. */
unsigned ovnha_reachability_relay_impediment(const struct resident *r);
/* The text for OVNHA_LACKS_RELAY. */
const char *ovnha_reachability_relay_hindrance(const struct resident *r);

/* For the status: the service of database `i` on the active node, and why this node has
 * given way.  Each returns a new reference, or NULL if there is nothing to report. */
json_t *ovnha_reachability_describe(const struct resident *r, size_t i);
json_t *ovnha_reachability_describe_trial(const struct resident *r);
/* Likewise, a port that this node has ceased to reach while others still do. */
json_t *ovnha_reachability_describe_loss(const struct resident *r);
/* The name of this node's path to the clients (libovnha/rules/client_path.h); and an
 * object with those of all nodes.  Both are new references. */
json_t *ovnha_reachability_describe_path(const struct resident *r);
json_t *ovnha_reachability_list_paths(const struct resident *r);
/* A port of this active node that has begun to fail, but never had a client; or NULL. */
json_t *ovnha_reachability_describe_spare(const struct resident *r);
/* Why a move would not help the clients that this active node fails, or "". */
const char *ovnha_reachability_reason_to_stay(const struct resident *r);

/* Appends the addresses that this active node does not serve. */
void ovnha_reachability_list_failed(struct resident *r,
                                    char text[OVNHA_ANNOUNCEMENT_SIZE]);

/* Whether another node reports a current relay with client_resume=yes. */
bool ovnha_reachability_peer_has_relay(const struct resident *r);

#endif

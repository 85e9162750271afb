/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REACHABILITY_H
#define OVNHA_AGENT_RESIDENT_REACHABILITY_H

#include <ovnha/announcement.h>
#include <ovnha/eligibility.h>

#include "agent/resident/resident.h"

/* Whether clients are served.  Every node tries the client ports of the active node, and
 * reports the results in its heartbeats.  The active node judges them
 * (libovnha/rules/reachability.h), and gives way if it is not served
 * (libovnha/rules/service_search.h). */

/* Returns NULL if out of memory. */
struct resident_reachability *ovnha_reachability_create(void);
void ovnha_reachability_destroy(struct resident_reachability *reachability);
void ovnha_reachability_start(struct resident *r);

/* Call on every turn, after a check of the servers. */
void ovnha_reachability_run(struct resident *r);

/* This node's part of a heartbeat, and that of the peer with index `p`, which an older
 * daemon leaves NULL. */
json_t *ovnha_reachability_to_json(const struct resident *r);
void ovnha_reachability_hear(struct resident *r, size_t p, json_t *report);

/* Sets the score to -INFINITY if this node was not served, and a better one is there. */
void ovnha_reachability_lower_score(struct resident *r,
                                    struct ovnha_eligibility *eligibility);

/* Whether the peer `node` has failed to serve its clients in the current outage. */
bool ovnha_reachability_has_given_way(const struct resident *r, const char *node);

/* Why this replica's TLS files would not serve clients, or NULL. */
const char *ovnha_resident_rejected_by_tls(const struct resident *r);

/* Whether the relay of `node` may have older rows than that of the active node. */
bool ovnha_reachability_relay_is_behind(const struct resident *r, const char *node);

/* Why this replica's relay could not serve the chassis, while another in-sync replica's
 * could; or "".  Always "" for the recorded active node, which may have writes that
 * the others lack. */
const char *ovnha_reachability_relay_hindrance(const struct resident *r);

/* For the status: the service of database `i` on the active node, and why this node has
 * given way.  Each returns a new reference, or NULL if there is nothing to report. */
json_t *ovnha_reachability_describe(const struct resident *r, size_t i);
json_t *ovnha_reachability_describe_trial(const struct resident *r);
/* Likewise, a port that this node has recently ceased to reach while others still do. */
json_t *ovnha_reachability_describe_loss(const struct resident *r);

/* Appends the addresses that this active node does not serve. */
void ovnha_reachability_list_failed(struct resident *r,
                                    char text[OVNHA_ANNOUNCEMENT_SIZE]);

#endif

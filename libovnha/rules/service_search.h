/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_SERVICE_SEARCH_H
#define OVNHA_RULES_SERVICE_SEARCH_H

#include <stdint.h>

#include <ovnha/deadline.h>

/* The ranks of the nodes in the search for one that serves its clients.
 *
 * An active node that has a reason to move (outage_rule.h) records that in its trial.  It
 * then gives way (takeover.h) to a node that ranks higher: first those without a trial,
 * then those with fewer failed ports, then those that were tried earlier.  The number of
 * a node's failed ports falls at most once during an outage, when a fault that the node
 * had diagnosed has ended.  So the search ends, at the original node unless another one
 * served more. */

/* All zeros for a node that has not failed. */
struct ovnha_trial {
    uint32_t turn;     /* the order of the failures in this outage, from 1 */
    uint32_t n_failed; /* the most ports that have failed at once */
};

/* Initialize with zeros. */
struct ovnha_search {
    struct ovnha_trial trial;
    uint32_t n_unexplained;  /* trial.n_failed without the diagnosed faults */
    uint32_t n_outages;      /* that began here since this node last served */
    ovnha_msec failed_since; /* this node is active, and has a reason to move; or 0 */
    ovnha_msec served_since; /* the active node has no failing port; or 0 */
    ovnha_msec ready_since;  /* this node is a replica, and passes its checks; or 0 */
    bool was_active;
    bool has_recovered; /* from a diagnosed fault, in this outage */
    bool is_released;   /* by an administrator, or because the virtual IP is lost */
    bool is_equal;      /* the active node has failed at least as many ports */
};

struct ovnha_search_facts {
    bool is_active;
    uint32_t n_failing;   /* the ports of the active node that are failing now */
    uint32_t n_diagnosed; /* those of them for whose fault a replica checks itself */
    bool may_move;        /* the failing ports are a reason to move */
    bool is_ready;        /* this node passes those checks */
    bool has_active;      /* a node is active, and is not busy */
    uint32_t last_turn;   /* the highest of the other nodes */
    uint32_t n_failed;    /* in the trial of the active node, if that is another one */
    bool has_lost_path;   /* to the clients (client_path.h) */
};

/* Call on every turn of the loop. */
void ovnha_search_observe(struct ovnha_search *search,
                          const struct ovnha_search_facts *facts, ovnha_msec now);

/* An administrator is about to move the role to this node. */
void ovnha_search_release(struct ovnha_search *search);

/* Whether the node must have no score while a better one can take over.  Otherwise, a
 * trial only makes it a later choice. */
bool ovnha_search_withholds(const struct ovnha_search *search, ovnha_msec now);

/* Whether the trial remains although another node serves.  The node has regained the role
 * and failed again, as a location preference would make it do without end. */
bool ovnha_search_is_final(const struct ovnha_search *search);

/* Whether the trial of the current outage counts a diagnosed fault.  It has then measured
 * what the node serves despite that fault. */
bool ovnha_search_is_diagnosed(const struct ovnha_search *search);

bool ovnha_trial_is_better(const struct ovnha_trial *trial,
                           const struct ovnha_trial *than);

#endif

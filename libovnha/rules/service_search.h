/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_SERVICE_SEARCH_H
#define OVNHA_RULES_SERVICE_SEARCH_H

#include <stdbool.h>
#include <stdint.h>

#include <ovnha/deadline.h>

/* The search for a node that serves its clients.
 *
 * An active node that is not served records that in its trial.  It then leaves the role
 * to any available node that ranks higher: first those without a trial, then those with
 * fewer failed ports, then those that were tried earlier.  Every move therefore goes to a
 * node of higher rank, and a node's rank only falls during an outage.  So the search
 * ends, at the best node, which is the original one unless another served more ports. */

/* All zeros for a node that has not failed. */
struct ovnha_trial {
    uint32_t turn;     /* the order of the failures in this outage, from 1 */
    uint32_t n_failed; /* the most ports that have failed at once */
};

/* Initialize with zeros. */
struct ovnha_search {
    struct ovnha_trial trial;
    uint32_t n_outages;      /* that began here since this node last served */
    ovnha_msec failed_since; /* this node is active and not served; or 0 */
    ovnha_msec served_since; /* the active node has no failing port; or 0 */
};

struct ovnha_search_facts {
    bool is_active;
    uint32_t n_failing; /* the ports of the active node that are failing now */
    bool is_confirmed;  /* one of them has failed for long enough */
    bool has_active;    /* a node is active, and is not busy */
    uint32_t last_turn; /* the highest of the other nodes */
};

/* Call on every turn of the loop. */
void ovnha_search_observe(struct ovnha_search *search,
                          const struct ovnha_search_facts *facts, ovnha_msec now);

/* Whether the node leaves the active role to one with `other`, if that can take over. */
bool ovnha_search_yields_to(const struct ovnha_search *search, bool is_active,
                            const struct ovnha_trial *other, ovnha_msec now);

/* Whether the trial remains although another node serves.  The node has regained the role
 * and failed again, as a location preference would make it do without end. */
bool ovnha_search_is_final(const struct ovnha_search *search);

#endif

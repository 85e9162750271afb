/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_TAKEOVER_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_TAKEOVER_PRIVATE_H

#include "agent/loop/task.h"
#include "agent/resident/takeover.h"

/* Only the files in this directory, and tests, include this header. */

/* What Pacemaker last said about a peer. */
struct resident_prospect {
    unsigned in_cib; /* impediments */
    ovnha_msec cib_due;
    unsigned in_forecast; /* impediments */
    ovnha_msec forecast_due;
    unsigned n_objections;
    struct ovnha_err objection; /* of the forecast, or "" */
};

struct resident_takeover {
    struct resident_prospect prospect[OVNHA_NODES_MAX]; /* by the index of the peer */
    struct ovnha_task forecast;
    size_t forecast_peer;

    uint64_t attempt;        /* the counter of the last promotion attempt by any node */
    ovnha_msec vacant_since; /* there is a successor, but no node serves; or 0 */
    ovnha_msec stay_until;   /* this node does not give way before then */
    bool has_amended;        /* the last verdict */

    char left_generation[OVNHA_UUID_SIZE]; /* in which it gives way, or "" */
    bool is_withheld, blocks_successor;
    struct ovnha_err obstacle;
};

/* facts.c.  Only ovnha_takeover_read_cib() waits for Pacemaker. */
void ovnha_takeover_gather(const struct resident *r, struct ovnha_takeover_facts *facts);
unsigned ovnha_takeover_read_cib(const struct resident *r, size_t p);

/* forecast.c.  Returns the impediments that the scheduler finds in a move to peer `p`.
 * It is asked in the background, and until it has answered the move counts as impeded. */
unsigned ovnha_takeover_forecast(struct resident *r, size_t p);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_DECISION_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_DECISION_PRIVATE_H

#include "agent/loop/task.h"
#include "agent/resident/decision.h"

/* Written in holder.c. */
struct resident_holder {
    char node[OVNHA_NODE_SIZE];
    struct ovnha_task probe;
    ovnha_msec probe_due, asked_at; /* the next probe, and the last with a result */
    enum ovnha_evidence evidence;   /* when the running probe began */
    enum ovnha_tristate answers;
    /* The start of the last probe with a response, or else of the first with an open
     * port; 0 if there is no server. */
    ovnha_msec alive_at;
};

struct resident_decision {
    struct ovnha_role_decision last;
    struct ovnha_role_memory memory;
    struct resident_response response;
    struct resident_holder holder;
    char write_trouble[OVNHA_ERR_SIZE]; /* the text of that fact */
};

/* gather.c.  The facts point into the state of the modules. */
void ovnha_decision_gather(struct resident *r, struct ovnha_role_facts *facts);
/* holder.c.  Call after the decision of each turn. */
void ovnha_decision_probe_holder(struct resident *r);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_DECISION_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_DECISION_PRIVATE_H

#include "agent/loop/task.h"
#include "agent/resident/decision.h"

/* Only the files in this directory, and tests, include this header. */

struct resident_decision {
    struct ovnha_role_decision last;
    struct ovnha_role_memory memory;
    char write_trouble[OVNHA_ERR_SIZE]; /* the text of that fact */
};

/* gather.c.  The facts point into the state of the modules. */
void ovnha_decision_gather(struct resident *r, struct ovnha_role_facts *facts);

#endif

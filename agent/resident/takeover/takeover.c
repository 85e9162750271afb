/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the takeover module, and access to it. */
#include "private.h"

void ovnha_takeover_destroy(struct resident_takeover *takeover)
{
    ovnha_task_abandon(&takeover->forecast);
    ovnha_task_kill(&takeover->readiness.task);
}

const char *ovnha_takeover_objection(const struct resident *r, size_t p)
{
    return r->takeover->prospect[p].objection.text;
}

bool ovnha_takeover_doubts_carrier(const struct resident *r)
{
    return r->takeover->carrier.is_doubtful;
}

unsigned ovnha_takeover_readiness(const struct resident *r)
{
    const struct resident_readiness *readiness = &r->takeover->readiness;

    return (readiness->is_measured ? 0 : readiness->impediment) |
           ovnha_impediment_if(readiness->checked.host.is_fatal, OVNHA_IS_UNFIT) |
           ovnha_impediment_if(*ovnha_takeover_gate_obstacle(r), OVNHA_LACKS_GATE);
}

const char *ovnha_takeover_gate_obstacle(const struct resident *r)
{
    return ovnha_instance_condition(r) == OVNHA_COPY_BACKUP
               ? r->takeover->readiness.checked.gate.text
               : "";
}

/* SPDX-License-Identifier: Apache-2.0 */
/* Makes the decision. */
#include "private.h"

#include <stdlib.h>

struct resident_decision *ovnha_decision_create(void)
{
    return calloc(1, sizeof(struct resident_decision));
}

void ovnha_decision_destroy(struct resident_decision *decision)
{
    free(decision);
}

const struct ovnha_role_decision *ovnha_decision(const struct resident *r)
{
    return &r->decision->last;
}

const struct ovnha_role_memory *ovnha_decision_memory(const struct resident *r)
{
    return &r->decision->memory;
}

void ovnha_decision_make(struct resident *r, const struct ovnha_order_facts *order)
{
    struct ovnha_role_facts facts;

    ovnha_decision_gather(r, &facts);
    facts.order = order;
    ovnha_role_decide(&facts, &r->decision->memory, &r->decision->last);
}

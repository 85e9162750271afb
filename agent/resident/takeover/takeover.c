/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the takeover module, and access to it. */
#include "private.h"

#include <stdlib.h>

struct resident_takeover *ovnha_takeover_create(void)
{
    return calloc(1, sizeof(struct resident_takeover));
}

void ovnha_takeover_destroy(struct resident_takeover *takeover)
{
    if (takeover) {
        ovnha_task_abandon(&takeover->forecast);
    }
    free(takeover);
}

const char *ovnha_takeover_objection(const struct resident *r, size_t p)
{
    return r->takeover->prospect[p].objection.text;
}

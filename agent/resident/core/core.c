/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the main loop, and access to it. */
#include "private.h"

#include <stdlib.h>

struct resident_core *ovnha_core_create(void)
{
    struct resident_core *core = calloc(1, sizeof *core);

    if (!core) {
        return NULL;
    }
    core->lock = -1;
    return core;
}

void ovnha_core_destroy(struct resident_core *core)
{
    free(core);
}

bool ovnha_core_is_woken(const struct resident *r)
{
    return r->core->woken;
}

bool ovnha_core_is_exiting(const struct resident *r)
{
    return r->core->exit.request || r->core->exit.votes_until;
}

bool ovnha_core_is_leaving(const struct resident *r)
{
    return r->core->exit.leaving;
}

bool ovnha_core_has_stopped(const struct resident *r)
{
    return r->core->exit.stopped;
}

void ovnha_core_blocking_call_begins(struct resident *r, ovnha_msec deadline)
{
    r->core->context.deadline = deadline;
}

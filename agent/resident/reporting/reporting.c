/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the reporting module, and access to it. */
#include "private.h"

#include <stdlib.h>
#include <time.h>

struct resident_reporting *ovnha_reporting_create(void)
{
    return calloc(1, sizeof(struct resident_reporting));
}

void ovnha_reporting_destroy(struct resident_reporting *reporting)
{
    if (reporting) {
        json_decref(reporting->change);
    }
    free(reporting);
}

void ovnha_reporting_start_history(struct resident *r)
{
    r->reporting->role_history = ovnha_role_history_create(r);
}

int64_t ovnha_reporting_time_ms(void)
{
    struct timespec now;

    clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

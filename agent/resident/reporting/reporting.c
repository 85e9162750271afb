/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the reporting module, and access to it. */
#include "private.h"

void ovnha_reporting_destroy(struct resident_reporting *reporting)
{
    ovnha_task_kill(&reporting->changes.task);
    json_decref(reporting->change);
}

void ovnha_reporting_start_history(struct resident *r)
{
    r->reporting->role_history = ovnha_role_history_create(r);
}

void ovnha_reporting_run_history(struct resident *r)
{
    json_t *news = ovnha_role_history_run(r);

    if (news) {
        ovnha_resident_beat_with(r, OVNHA_ROLE_CHANGE_KEY, news);
    }
}

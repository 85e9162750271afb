/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the reporting module, and access to it. */
#include "private.h"

void ovnha_reporting_destroy(struct resident_reporting *reporting)
{
    ovnha_task_kill(&reporting->changes.task);
    json_decref(reporting->change);
}

/* SPDX-License-Identifier: Apache-2.0 */
/* The released decision, which has none of the private facts. */
#include <ovnha/decide.h>

#include "libovnha/rules/job_plan.h"

void ovnha_decide(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const struct ovnha_job_facts job = {.base = *facts};
    struct ovnha_job_plan job_plan;

    ovnha_job_decide(&job, &job_plan);
    *plan = job_plan.base;
}

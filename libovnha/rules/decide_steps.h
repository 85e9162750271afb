/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_DECIDE_STEPS_H
#define OVNHA_RULES_DECIDE_STEPS_H

#include <ovnha/plan.h>

/* The steps and the outcome of an action that job_plan.c has not refused (decide.c). */
void ovnha_decide_steps(const struct ovnha_facts *facts, struct ovnha_plan *plan);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_STEP_PLAN_H
#define OVNHA_RULES_STEP_PLAN_H

#include "substeps.h"

/* Lists the substeps of a step; none if the step is not divided.  A fact that a substep
 * finds affects only the substeps after it. */
void ovnha_step_decide(const struct ovnha_step_input *in, struct ovnha_substeps *list);

/* Performs a substep.  One that checks something stores it in the step's facts. */
typedef enum ovnha_result ovnha_substep_run(enum ovnha_substep kind, void *aux,
                                            struct ovnha_err *err);

/* Runs the substeps, and decides again after each one.  Returns the failure that ended
 * the step, OVNHA_ERR_REFUSED for a refusal, or else the first failure of a substep that
 * `continues`. */
[[nodiscard]] enum ovnha_result ovnha_step_run(const struct ovnha_facts *facts,
                                               const struct ovnha_step *step,
                                               struct ovnha_step_facts *found,
                                               ovnha_substep_run *run, void *aux,
                                               struct ovnha_err *err);

#endif

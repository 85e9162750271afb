/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PREPARE_H
#define OVNHA_AGENT_HOST_PREPARE_H

#include "agent/base/context.h"
#include "libovnha/rules/job_plan.h"

/* Executes the preparations of `plan`.  After a failure, no step may be executed. */
[[nodiscard]] enum ovnha_result ovnha_prepare(const struct ovnha_context *context,
                                              const struct ovnha_facts *facts,
                                              const struct ovnha_plan *plan,
                                              struct ovnha_err *err);

#endif

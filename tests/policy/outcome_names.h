/* SPDX-License-Identifier: Apache-2.0 */
#ifndef TESTS_POLICY_OUTCOME_NAMES_H
#define TESTS_POLICY_OUTCOME_NAMES_H

#include <ovnha/plan.h>

static const char *const outcome_names[] = {
    [OVNHA_OUTCOME_SUCCESS] = "success",
    [OVNHA_OUTCOME_PROMOTED] = "promoted",
    [OVNHA_OUTCOME_STOPPED] = "stopped",
    [OVNHA_OUTCOME_FAILED] = "failed",
    [OVNHA_OUTCOME_FAILED_PROMOTED] = "failed-promoted",
    [OVNHA_OUTCOME_DEGRADED] = "degraded",
    [OVNHA_OUTCOME_DEGRADED_PROMOTED] = "degraded-promoted",
};

#endif

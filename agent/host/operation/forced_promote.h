/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FORCED_PROMOTE_H
#define OVNHA_AGENT_HOST_FORCED_PROMOTE_H

#include "agent/base/context.h"
#include "libovnha/rules/job_facts.h"

/* Completes facts->promotion, as far as libovnha/rules/forced_promotion.h wants it.  A
 * promotion that Pacemaker did not order may block for about a second per node. */
void ovnha_forced_promote_gather(const struct ovnha_context *context,
                                 struct ovnha_job_facts *facts);

#endif

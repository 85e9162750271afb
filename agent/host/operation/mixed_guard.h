/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_MIXED_GUARD_H
#define OVNHA_AGENT_HOST_MIXED_GUARD_H

#include "agent/base/context.h"

/* Sets facts->guard for an unguarded instance (libovnha/rules/mixed_guard_rule.h).  A
 * start and a promote read the CIB; most monitors use the stored result. */
void ovnha_mixed_guard_gather(const struct ovnha_context *context, ovnha_msec deadline,
                              struct ovnha_facts *facts);

/* Stores the result for later monitors.  A failure is logged. */
void ovnha_mixed_guard_save(const struct ovnha_context *context,
                            const struct ovnha_guard_facts *guard);

#endif

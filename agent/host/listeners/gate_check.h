/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_CHECK_H
#define OVNHA_AGENT_HOST_GATE_CHECK_H

#include "agent/base/context.h"

/* Checks that the gate of database `i`, if it is synchronous, could use its ports and TLS
 * files.  Otherwise the result is OVNHA_ERR_CONFLICT or OVNHA_ERR_REFUSED.  If the server
 * does not answer, the ports are not checked, and `is_complete` is false. */
[[nodiscard]] enum ovnha_result
ovnha_gate_check(const struct ovnha_context *context, const struct ovnha_facts *facts,
                 size_t i, bool *is_complete, ovnha_msec deadline, struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_HELPER_WRITES_H
#define OVNHA_AGENT_BASE_HELPER_WRITES_H

#include "context.h"

/* Whether the daemon has a child that writes a state file, and may be waiting for it. */
bool ovnha_helper_writes(const struct ovnha_context *context);

#endif

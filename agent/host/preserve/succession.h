/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SUCCESSION_H
#define OVNHA_AGENT_HOST_SUCCESSION_H

#include <ovnha/aside_store.h>

#include "agent/base/context.h"

/* Records in the databases how much of its parent a new generation has, so that other
 * nodes can tell whether their old files hold lost changes. */

/* For servers that have served all of the parent, and keep serving: writes the marker of
 * the generation, and marks the parent as complete.  Waits only briefly.  `parent` is ""
 * for the first generation. */
[[nodiscard]] enum ovnha_result
ovnha_succession_renew(const struct ovnha_context *context, const char *parent,
                       const char *generation, struct ovnha_err *err);

/* Whether the former active node's file `entry` reached the handover of its generation:
 * the present `barrier` follows the generation's marker, or the node stored the handover
 * when it stopped.  A reverted host has neither, and may have written on. */
bool ovnha_has_handed_over(const struct ovnha_context *context,
                           const struct ovnha_aside_entry *entry, const char *barrier);

#endif

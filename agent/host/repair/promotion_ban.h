/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PROMOTION_BAN_H
#define OVNHA_AGENT_HOST_PROMOTION_BAN_H

#include "agent/base/context.h"

/* A node whose database file was damaged or reverted is banned from promotion until it
 * has resynchronized.  The ban survives a reboot. */

/* The ban is on disk on return. */
[[nodiscard]] enum ovnha_result
ovnha_promotion_ban_add(const struct ovnha_context *context, const char *reason,
                        struct ovnha_err *err);

/* Stores the first reason for the ban in `reason`, or "" if there is no ban. */
void ovnha_promotion_ban_read(const struct ovnha_context *context, char *reason,
                              size_t size);

[[nodiscard]] enum ovnha_result
ovnha_promotion_ban_lift(const struct ovnha_context *context, struct ovnha_err *err);

#endif

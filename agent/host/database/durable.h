/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DATABASE_DURABLE_H
#define OVNHA_AGENT_HOST_DATABASE_DURABLE_H

#include "agent/base/context.h"
#include "libovnha/base/flush_state.h"

/* Whether the writes to database `i` are confirmed only after a flush. */
bool ovnha_is_durable(const struct ovnha_context *context, size_t i);

/* Returns NULL unless the database is durable, and on a failure. */
struct ovnha_flush_state *ovnha_durable_open_state(const struct ovnha_context *context,
                                                   size_t i);

/* The process ID of its flusher if that is blocked on a hung disk, or 0. */
pid_t ovnha_durable_hung_flusher(const struct ovnha_context *context, size_t i);

#endif

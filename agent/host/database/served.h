/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVED_H
#define OVNHA_AGENT_HOST_SERVED_H

#include "agent/base/context.h"

/* A record is about the databases that were served when it was made.  One that is added
 * later carries no marker of it, and nobody could be promoted; one that is left out and
 * comes back would be old.  So a resource with a record keeps to its databases: a start
 * with others is refused.  Without a record these are noted, beside where it will be. */
[[nodiscard]] enum ovnha_result ovnha_served_note(const struct ovnha_context *context,
                                                  struct ovnha_err *err);

/* The same without writing anything. */
[[nodiscard]] enum ovnha_result ovnha_served_check(const struct ovnha_context *context,
                                                   struct ovnha_err *err);

#endif

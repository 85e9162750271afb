/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_MEMORY_H
#define OVNHA_AGENT_BASE_MEMORY_H

#include <jansson.h>

#include "context.h"

/* struct ovnha_memory as a small JSON file under /run: what this node did last on
 * purpose.  It is replaced as a whole, so a reader sees the old one or the new
 * one.  An absent, unreadable or foreign one is no memory: role unknown. */

/* Which of ovnha_databases this node runs, a bit each, by what it did last: none after a
 * stop. */
unsigned ovnha_memory_databases(const char *path);

void ovnha_memory_load(const struct ovnha_context *context, struct ovnha_memory *memory);

enum ovnha_result ovnha_memory_save(const struct ovnha_context *context,
                                    const struct ovnha_memory *memory,
                                    struct ovnha_err *err) OVNHA_MUST_USE;

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_DUPLICATE_H
#define OVNHA_AGENT_HOST_PRESERVE_DUPLICATE_H

#include "agent/base/context.h"

/* A duplicate is a copy of a server's file that has taken its place, and is so recent
 * that a start would accept it.  It lacks the writes that the server has acknowledged
 * since. */

/* If the file of database `i` is a duplicate of the file at `original`, whose server has
 * ended, appends the missing records and marks it as complete.  Returns 0, EEXIST for any
 * other file, or another errno value.  Blocks on the disk. */
int ovnha_duplicate_complete(const struct ovnha_context *context, size_t i,
                             const char *original);

#endif

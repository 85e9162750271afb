/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TABLE_TLS_H
#define OVNHA_AGENT_HOST_TABLE_TLS_H

#include <jansson.h>

#include "agent/base/context.h"

/* If the user's own rows give the client port of database `i` TLS, it replicates with the
 * files of its SSL table.  A replica's table may be empty or outdated, so the active node
 * announces the paths, and each daemon notes them: [KEY, CERTIFICATE, CA]. */

/* Notes `paths`.  Anything but such an array means that the table is not used. */
void ovnha_table_tls_note(const struct ovnha_context *context, size_t i, json_t *paths);

bool ovnha_table_tls_is_noted(const struct ovnha_context *context, size_t i);

/* The noted paths as a new reference, or NULL. */
json_t *ovnha_table_tls_load(const struct ovnha_context *context, size_t i);

/* The files in `paths`, or those of the parameters if that is NULL. */
struct ovnha_tls_files ovnha_table_tls_files(const struct ovnha_context *context,
                                             size_t i, const json_t *paths);

#endif

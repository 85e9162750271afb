/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_START_RECORD_H
#define OVNHA_AGENT_HOST_START_RECORD_H

#include <jansson.h>

#include "agent/base/context.h"

/* The file that describes the last start of a server.  start_settings.h writes it. */

void ovnha_start_record_path(const struct ovnha_context *context,
                             const struct ovnha_database *database,
                             char path[OVNHA_PATH_SIZE]);

/* The identity of ovnha's state directory as a new reference, or NULL if it is missing.
 */
json_t *ovnha_start_record_state_directory(const struct ovnha_context *context);

/* Whether ovnha's state directory is another one than at the start of server `i`, as
 * after a mount.  `pid` is that of the server, or 0 for the one that was started last. */
bool ovnha_start_record_state_has_moved(const struct ovnha_context *context, size_t i,
                                        pid_t pid);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_FOREIGN_FILE_H
#define OVNHA_AGENT_HOST_PRESERVE_FOREIGN_FILE_H

#include "agent/base/context.h"

/* A foreign file has appeared at the database's path under a running server.  The server
 * compacts by itself from time to time, which would replace that file.  A hard link keeps
 * it until the next start, which may be long in coming in maintenance mode. */

/* Links the file of database 'i', unless there is a link already.  Returns whether the
 * link is to the present file. */
bool ovnha_foreign_file_protect(const struct ovnha_context *context, size_t i);

/* Removes the link.  If the server has replaced the file, it is quarantined first and
 * reported as damaged.  A failure is logged and leaves the link. */
void ovnha_foreign_file_release(const struct ovnha_context *context, size_t i);

#endif

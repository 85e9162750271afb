/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DATABASE_CHECK_H
#define OVNHA_AGENT_HOST_DATABASE_CHECK_H

#include <ovnha/database.h>
#include <ovnha/err.h>

/* Before `path` is started as `database`.  OVNHA_ERR_REFUSED, with what to do, of what
 * ovsdb-server would serve although it is something else, or refuse without saying why.
 * An empty file, as a full disk or a power loss leaves one, is removed: what is not there
 * is created. */
[[nodiscard]] enum ovnha_result
ovnha_stored_database_prepare(const char *path, const struct ovnha_database *database,
                              struct ovnha_err *err);

#endif

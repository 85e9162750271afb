/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_DATABASE_DIRECTORY_H
#define OVNHA_AGENT_BASE_DATABASE_DIRECTORY_H

#include "context.h"

/* Where this resource keeps its databases.  Without ovn_dbdir, that is where there are
 * any: Debian has them in /var/lib/ovn, OVN's own default is /etc/ovn, and other
 * distributions' units and ovn-ctl do not agree.  Where there are several, this node
 * knows which of them it used last. */

/* Into context->database_dir. */
void ovnha_database_directory_find(struct ovnha_context *context);

/* Before a start.  OVNHA_ERR_REFUSED when two directories have databases with rows, and
 * nothing says which are to be served; or when they would go with a container. */
[[nodiscard]] enum ovnha_result
ovnha_database_directory_check(const struct ovnha_context *context,
                               struct ovnha_err *err);

/* Whether the directory that was used last, which is stored in `last`, has databases and
 * context->database_dir has none. */
bool ovnha_database_directory_is_abandoned(const struct ovnha_context *context,
                                           char last[OVNHA_PATH_SIZE]);

/* A server was started there. */
void ovnha_database_directory_note(const struct ovnha_context *context);

#endif

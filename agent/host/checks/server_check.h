/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVER_CHECK_H
#define OVNHA_AGENT_HOST_SERVER_CHECK_H

#include "agent/base/context.h"

/* Finds the server of database `i`, and asks for its role.  The listeners in `server` are
 * left closed.  If the server has answered and `remotes` is not NULL, it receives the
 * server's remotes, one on each line; free() them. */
void ovnha_server_check(const struct ovnha_context *context, size_t i,
                        ovnha_msec deadline, struct ovnha_server_facts *server,
                        char **remotes);

#endif

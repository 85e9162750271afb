/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CHANGE_CHECK_H
#define OVNHA_AGENT_HOST_CHANGE_CHECK_H

#include "agent/base/context.h"

/* Whether an instance of ovndb-servers that has run before can continue with the
 * parameters in the environment.  It changes nothing, and runs other programs only with
 * `host`. */
enum ovnha_ocf ovnha_change_check(const struct ovnha_invocation *invocation, bool host,
                                  struct ovnha_err *err);

#endif

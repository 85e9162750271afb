/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GUARD_CHECK_H
#define OVNHA_AGENT_HOST_GUARD_CHECK_H

#include "agent/base/context.h"
#include "agent/base/ocf.h"

/* An instance starts only if it can be guarded, or if all nodes have guard=no.  The exit
 * code of a refusal bans the resource from this node alone. */
enum ovnha_ocf ovnha_guard_check_start(const struct ovnha_context *context,
                                       struct ovnha_err *err);

/* An unguarded instance records no promotion, so guarded ones could later overwrite what
 * it has acknowledged.  It can still run beside them if it was started by ovnha 1.4.0, or
 * before a rule changed the parameter for other nodes. */
enum ovnha_ocf ovnha_guard_check_promote(const struct ovnha_context *context,
                                         struct ovnha_err *err);

/* Whether the CIB shows that guarded instances exist. */
bool ovnha_guard_check_finds_guarded(const struct ovnha_context *context);

#endif

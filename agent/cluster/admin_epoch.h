/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_ADMIN_EPOCH_H
#define OVNHA_AGENT_CLUSTER_ADMIN_EPOCH_H

#include "cib_connection.h"
#include "libovnha/protocol/repl_state.h"

/* Pacemaker adopts the CIB of a joining node if that has had more changes.  The CIB of a
 * discarded node may have the chosen one in standby, or ban it.  A higher admin_epoch
 * makes that CIB obsolete too.
 *
 * Raises admin_epoch if `fresh`, which is about to replace `old` in the CIB, brings a
 * history that `ovnha accept-loss` has chosen. */
[[nodiscard]] enum ovnha_result ovnha_admin_epoch_follow_choice(
    struct ovnha_cib_connection *connection, const struct ovnha_repl_state *old,
    const struct ovnha_repl_state *fresh, struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPERATION_ROLE_PROBE_H
#define OVNHA_AGENT_HOST_OPERATION_ROLE_PROBE_H

#include "agent/base/context.h"
#include "libovnha/protocol/repl_state.h"

/* Whether a server of the recorded active node answers on its replication port.  Blocks
 * for a connection, and for `answer_ms` for each database. */
bool ovnha_active_node_answers(const struct ovnha_context *context,
                               const struct ovnha_facts *local,
                               const struct ovnha_repl_state *record, int answer_ms);

/* Has Pacemaker probe this instance if it is unmanaged and no instance is promoted;
 * otherwise OVNHA_ERR_UNAVAILABLE. */
enum ovnha_result ovnha_reprobe_if_forgotten(const struct ovnha_context *context,
                                             struct ovnha_err *err);

#endif

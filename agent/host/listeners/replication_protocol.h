/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REPLICATION_PROTOCOL_H
#define OVNHA_AGENT_HOST_REPLICATION_PROTOCOL_H

#include "agent/base/context.h"

/* Replication has TLS by the protocol parameter, or by the user's rows (table_tls.h).
 * These functions set the protocol of each database in `facts`. */

/* To the one in use.  This needs the memory in `facts`. */
void ovnha_replication_protocols_recall(const struct ovnha_context *context,
                                        struct ovnha_facts *facts);

/* To the one that the rows ask for, if this node is active or is being promoted. */
void ovnha_replication_protocols_choose(const struct ovnha_context *context,
                                        ovnha_msec deadline, struct ovnha_facts *facts);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_NORTHD_CONNECTION_H
#define OVNHA_AGENT_HOST_NORTHD_CONNECTION_H

#include "agent/base/context.h"

/* ovn-northd runs and reports "standby" without a database, too. */

/* The index in context->northd_db of a database to which the ovn-northd with this pid
 * reports no connection, or -1.  One that is too busy to answer counts as connected. */
int ovnha_northd_find_disconnected(const struct ovnha_context *context, pid_t pid,
                                   ovnha_msec deadline);

/* The index of a TLS database that refuses a test connection with ovn-northd's settings,
 * or -1.  With TLS 1.3, a client counts as connected until the server's rejection of its
 * certificate arrives. */
int ovnha_northd_find_rejected(const struct ovnha_context *context, ovnha_msec deadline);

/* Finds out why, by connecting with the same settings. */
void ovnha_northd_explain_disconnected(const struct ovnha_context *context, int db,
                                       ovnha_msec deadline, struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_MONITOR_H
#define OVNHA_AGENT_HOST_TLS_MONITOR_H

#include "tls_renewal.h"

/* Renewals where no daemon watches the files.  They never fail a monitor. */

/* For a running relay or separate ovn-northd, which has no TLS files if `tls` is NULL.
 * Reports trouble in the node attribute ovnha-RESOURCE-tls-trouble. */
void ovnha_tls_monitor(const struct ovnha_invocation *invocation, const char *pidfile,
                       const struct ovnha_tls_files *tls, bool is_server, bool is_client,
                       ovnha_msec deadline);

/* For the databases.  Logs any trouble. */
void ovnha_tls_monitor_databases(const struct ovnha_context *context);

#endif

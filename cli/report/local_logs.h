/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_REPORT_LOCAL_LOGS_H
#define OVNHA_CLI_REPORT_LOCAL_LOGS_H

#include "log_set.h"

/* Each function adds a log of this host, with its rotated files, if there is one. */

#define OVNHA_COROSYNC_CONF "/etc/corosync/corosync.conf"
#define OVNHA_BUNDLE_LOGS   "/var/log/pacemaker/bundles"

void ovnha_add_pacemaker_log(struct ovnha_log_set *logs);
void ovnha_add_corosync_log(struct ovnha_log_set *logs);
void ovnha_add_container_logs(struct ovnha_log_set *logs, const char *bundle);

#endif

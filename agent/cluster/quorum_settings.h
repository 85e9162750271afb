/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_QUORUM_SETTINGS_H
#define OVNHA_AGENT_CLUSTER_QUORUM_SETTINGS_H

#include <ovnha/err.h>

#include "libovnha/protocol/quorum_site.h"

/* Reads the settings of the running Corosync.  Blocks like ovnha_corosync_nodes(). */
[[nodiscard]] enum ovnha_result
ovnha_quorum_settings_read(struct ovnha_quorum_settings *settings, struct ovnha_err *err);

#endif

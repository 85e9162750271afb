/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_GUARD_SETTING_H
#define OVNHA_AGENT_CLUSTER_GUARD_SETTING_H

#include <ovnha/deadline.h>

/* `ovnha-helper guard-setting RESOURCE MS`: prints what the CIB says, and returns an exit
 * code.  The output is {"varies": BOOLEAN, "in-use": BOOLEAN}: whether the parameter
 * `guard` differs between nodes, and whether it is on anywhere and a replication state
 * exists. */
int ovnha_guard_setting_print(const char *resource, ovnha_msec deadline);

#endif

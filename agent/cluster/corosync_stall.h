/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_COROSYNC_STALL_H
#define OVNHA_AGENT_CLUSTER_COROSYNC_STALL_H

#include <ovnha/deadline.h>

/* Whether, in the last `ms`, Corosync has come out of a stall of about its token timeout
 * or more.  False if it does not answer. */
bool ovnha_corosync_has_stalled(ovnha_msec ms);

#endif

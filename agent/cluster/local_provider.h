/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_LOCAL_PROVIDER_H
#define OVNHA_AGENT_CLUSTER_LOCAL_PROVIDER_H

#include "provider.h"

/* The Corosync and Pacemaker that run on this host. */
extern const struct ovnha_provider_class ovnha_local_provider;

#endif

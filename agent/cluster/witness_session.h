/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_WITNESS_SESSION_H
#define OVNHA_AGENT_CLUSTER_WITNESS_SESSION_H

#include <stdint.h>

/* The connection of corosync-qdevice to the witness.  provider.h describes both. */

uint64_t ovnha_witness_session(uint16_t port);
bool ovnha_witness_has_voted(void);

#endif

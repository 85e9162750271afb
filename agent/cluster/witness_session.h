/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_WITNESS_SESSION_H
#define OVNHA_AGENT_CLUSTER_WITNESS_SESSION_H

#include <netinet/in.h>
#include <stdint.h>

/* The connection of corosync-qdevice to the witness. */
struct ovnha_witness_session {
    uint64_t id;                    /* as in protocol/witness.h; 0 if there is none */
    char address[INET6_ADDRSTRLEN]; /* of the witness */
};

struct ovnha_witness_session ovnha_witness_session(uint16_t port);

#endif

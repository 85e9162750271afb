/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_WITNESS_VOTE_H
#define OVNHA_AGENT_CLUSTER_WITNESS_VOTE_H

/* False if that is unknown. */
bool ovnha_witness_has_voted(void);

#endif

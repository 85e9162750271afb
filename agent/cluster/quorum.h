/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_QUORUM_H
#define OVNHA_AGENT_CLUSTER_QUORUM_H

#include "provider.h"

/* Corosync's quorum service.  provider.h describes the arguments. */

struct ovnha_quorum;

/* OVNHA_ERR_INVALID if Corosync has no quorum provider; for other failures, see
 * ovnha_corosync_fail().  *quorum is NULL after a failure. */
[[nodiscard]] enum ovnha_result ovnha_quorum_open(ovnha_quorum_callback *changed,
                                                  void *aux, struct ovnha_quorum **quorum,
                                                  bool *quorate, int *fd,
                                                  struct ovnha_err *err);

/* `quorum` may be NULL. */
void ovnha_quorum_close(struct ovnha_quorum *quorum);

[[nodiscard]] enum ovnha_result ovnha_quorum_dispatch(struct ovnha_quorum *quorum,
                                                      struct ovnha_err *err);

#endif

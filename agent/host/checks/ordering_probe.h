/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_ORDERING_PROBE_H
#define OVNHA_AGENT_HOST_ORDERING_PROBE_H

#include <ovnha/deadline.h>
#include <ovnha/err.h>

/* The number of messages that the gate sends to a replica before its echo request. */
#define OVNHA_ORDERING_PADDING 50

/* Tests on scratch databases that the installed ovsdb-server writes, replies and
 * replicates in the order that the gate relies on (gate/README.md).  Takes a fraction of
 * a second.
 *
 * Returns OVNHA_ERR_CONFLICT if the server uses another order, and OVNHA_ERR_MISSING if
 * it is not in PATH.  Any other failure leaves the question open. */
[[nodiscard]] enum ovnha_result
ovnha_ordering_probe(unsigned padding, ovnha_msec deadline, struct ovnha_err *err);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_FEEDER_H
#define OVNHA_AGENT_HOST_RELAY_FEEDER_H

#include "agent/base/server_user.h"
#include "run_relay.h"

/* The feeder of a relay with resync=incremental (feeder/README.md).  It starts before the
 * relay and stops after it.  For any other relay, these functions succeed. */

/* Replaces any running feeder, and returns once the new one listens. */
enum ovnha_result ovnha_relay_feeder_start(const struct ovnha_relay *relay,
                                           const struct ovnha_server_user *user,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

/* Fails if the feeder has exited or is hung.  The relay does not notice the latter. */
enum ovnha_result ovnha_relay_feeder_check(const struct ovnha_relay *relay,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

enum ovnha_result ovnha_relay_feeder_stop(const struct ovnha_relay *relay,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

#endif

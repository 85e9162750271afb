/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_FEEDER_H
#define OVNHA_AGENT_HOST_RELAY_FEEDER_H

#include "agent/base/server_user.h"
#include "run_relay.h"

/* The feeder of a relay with resync=incremental (feeder/README.md).  It starts before the
 * relay and stops after it.  For any other relay, these functions succeed. */

/* Replaces any running feeder, and returns once the new one listens. */
[[nodiscard]] enum ovnha_result
ovnha_relay_feeder_start(const struct ovnha_relay *relay,
                         const struct ovnha_server_user *user, struct ovnha_err *err);

/* For the watcher: starts a feeder in place of one that has exited. */
[[nodiscard]] enum ovnha_result
ovnha_relay_feeder_run(const struct ovnha_relay *relay,
                       const struct ovnha_server_user *user, struct ovnha_err *err);

/* Ends a hung feeder, which the watcher then replaces.  Fails if one that has exited is
 * not replaced in time. */
[[nodiscard]] enum ovnha_result ovnha_relay_feeder_check(const struct ovnha_relay *relay,
                                                         struct ovnha_err *err);

[[nodiscard]] enum ovnha_result ovnha_relay_feeder_stop(const struct ovnha_relay *relay,
                                                        struct ovnha_err *err);

#endif

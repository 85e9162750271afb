/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_WATCHER_H
#define OVNHA_AGENT_HOST_RELAY_WATCHER_H

#include "run_relay.h"

/* The watcher is a process beside each relay, and one of its clients.  It keeps the other
 * clients from being stale without knowing it:
 *
 * - New clients wait while the relay is not known to be current.
 * - All clients are disconnected if the relay has canceled their monitors, or a request
 *   whose client may see no change.
 * - A feeder that has exited is started again. */

/* Does nothing if it runs, and replaces one that is hung. */
[[nodiscard]] enum ovnha_result ovnha_relay_watcher_start(const struct ovnha_relay *relay,
                                                          struct ovnha_err *err);

[[nodiscard]] enum ovnha_result ovnha_relay_watcher_stop(const struct ovnha_relay *relay,
                                                         struct ovnha_err *err);

#endif

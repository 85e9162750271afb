/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_PROGRESS_H
#define OVNHA_AGENT_HOST_RELAY_PROGRESS_H

#include "run_relay.h"

/* What the monitors of a relay remember about its progress, in files beside its pidfile.
 */

/* For a relay without a database: whether it, or its feeder, is connected to the source,
 * or was so at a monitor in the last OVNHA_RELAY_NEW_S.  That lasts only while data
 * arrives, with pauses of up to OVNHA_BUSY_MAX_MS for a source to compose its reply. */
bool ovnha_relay_is_loading(const struct ovnha_relay *relay, pid_t pid);

void ovnha_relay_forget_progress(const struct ovnha_relay *relay);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RELAY_PROGRESS_H
#define OVNHA_AGENT_HOST_RELAY_PROGRESS_H

#include <ovnha/stall.h>

#include "run_relay.h"

/* What the monitors of a relay remember about its progress, in files beside its pidfile.
 */

/* Call this before a request.  Continues the silence that the last monitor has seen. */
struct ovnha_stall ovnha_relay_silence_begin(const struct ovnha_relay *relay);

/* Call this after the request, with the silent process, or 0 if the relay has responded.
 * Returns OVNHA_STILL if that process has had no activity during the request. */
enum ovnha_stall_verdict ovnha_relay_silence_end(const struct ovnha_relay *relay,
                                                 struct ovnha_stall *stall, pid_t silent);

/* For a relay without a database: whether it, or its feeder, is connected to the source,
 * or was so at a monitor in the last OVNHA_RELAY_NEW_S.  That lasts only while data
 * arrives, with pauses of up to OVNHA_BUSY_MAX_MS for a source to compose its reply. */
bool ovnha_relay_is_loading(const struct ovnha_relay *relay, pid_t pid);

void ovnha_relay_forget_progress(const struct ovnha_relay *relay);

#endif

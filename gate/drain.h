/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_DRAIN_H
#define OVNHA_GATE_DRAIN_H

#include "agent/loop/control_server.h"

void gate_drain_init(void);

/* Answers `request` when the server's output so far is sent, or after `timeout_ms`. */
void gate_drain_start(struct ovnha_request *request, int timeout_ms);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_FORWARD_H
#define OVNHA_GATE_FORWARD_H

#include "listener.h"

/* The sessions of --forward, which relay both directions and hold nothing. */

extern const struct gate_service gate_forward_service;

/* Serves the forwarder's control socket, or exits. */
void gate_forward_open_control(const char *path);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_LINK_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_LINK_H

#include "agent/loop/control_link.h"
#include "agent/resident/resident.h"

/* The control link of a gate.  The simulator replaces these functions. */
struct gate_link;

typedef ovnha_control_link_callback gate_link_callback;

/* Returns NULL if the gate of database `i` does not accept the connection. */
struct gate_link *ovnha_gate_link_open(const struct resident *r, size_t i,
                                       gate_link_callback *callback, void *aux);
void ovnha_gate_link_close(struct gate_link *link);

/* Only one command may be outstanding.  After a failure, the link must be closed. */
bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command,
                          struct ovnha_err *err);

#endif

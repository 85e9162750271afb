/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_LINK_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_LINK_H

#include <ovnha/unixctl.h>

#include "agent/resident/resident.h"

/* A connection to the control socket of a gate, on which no call blocks. */
struct gate_link;

/* Gets the reply to a command, or an error text.  After any error but OVNHA_ERR_REFUSED,
 * which may also occur between commands, the callback must close the link. */
typedef void gate_link_callback(enum ovnha_result result, const char *text, void *aux);

/* Returns NULL if the gate of database `i` does not accept the connection. */
struct gate_link *ovnha_gate_link_open(const struct resident *r, size_t i,
                                       gate_link_callback *callback, void *aux);
void ovnha_gate_link_close(struct gate_link *link);

/* Only one command may be outstanding.  After a failure, the link must be closed. */
bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command);

#endif

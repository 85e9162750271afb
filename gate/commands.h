/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_COMMANDS_H
#define OVNHA_GATE_COMMANDS_H

/* Serves the control socket, or exits.  `database` must remain valid. */
void gate_commands_open(const char *path, const char *database);

#endif

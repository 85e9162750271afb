/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_COMMANDS_H
#define OVNHA_FEEDER_COMMANDS_H

#include "options.h"

/* Serves the control socket, or exits.  The arguments must remain valid. */
void feeder_commands_open(const struct feeder_options *options, const char *database);

/* Answers feeder/wait if the status has changed. */
void feeder_commands_notify(void);

#endif

/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ANSWER_COMMAND_H
#define OVNHA_FEEDER_ANSWER_COMMAND_H

#include "options.h"

/* These run --answer and --keep, and return the exit code. */
int feeder_answer_command(const struct feeder_options *options);
int feeder_keep_command(const struct feeder_options *options);

#endif

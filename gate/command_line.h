/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_COMMAND_LINE_H
#define OVNHA_GATE_COMMAND_LINE_H

#include <getopt.h>
#include <stdbool.h>

/* Checks of the command line.  These functions exit on an error. */

/* Returns the option at `optind`, which must be less than `argc`. */
int gate_next_option(int argc, char **argv, const struct option *options);

void gate_require(bool given, const char *what);

/* A detached program runs in the root directory.  `path` may be NULL. */
void gate_require_absolute(const char *path);

#endif

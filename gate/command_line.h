/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_COMMAND_LINE_H
#define OVNHA_GATE_COMMAND_LINE_H

#include <stddef.h>

/* Parsing and checks of the command line.  These functions exit on an error. */

/* A long option has either a flag to set, or a variable or a parser for its argument. */
struct gate_option {
    const char *name;
    bool *flag;
    const char **text;
    void (*parse)(void *aux, const char *text);
};

/* Also implements --help and --version, which exit. */
void gate_parse_command_line(int argc, char **argv, const struct gate_option *options,
                             size_t n, void *aux, const char *usage);

void gate_require(bool given, const char *what);

/* A detached program runs in the root directory.  `path` may be NULL. */
void gate_require_absolute(const char *path);

#endif
